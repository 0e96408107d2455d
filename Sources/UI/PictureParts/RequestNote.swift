import Narrators
import RaftSim
import Scenes
import TerminalUI

/// What a picture says about the user's request, beside the node that has it.
package struct RequestNote {
    /// The longest first.
    package let forms: [Phrase]

    package init(_ request: UserRequest, at node: SceneNode, _ l10n: Localizer) {
        let format = UserRequestFormatter(request, l10n)
        let warning = Ink(.noticeWarning, .bold)
        let answer = Ink(request.isSuccess ? .messageReplyOK : .messageReplyNo, .bold)
        switch request.outcome {
        case .waiting, .forwarded: forms = format.labels.phrases(.text)
        case .refusal(.staleCommand) where l10n.wording != .tinykv:
            // The name of that error means nothing outside TinyKV's code.
            let texts: [String] = l10n.forms("ending.label.unknown", ["command": format.command])
            forms = Array(texts.dropFirst()).phrases(warning)
        case .unknown, .refusal(.staleCommand): forms = format.labels.phrases(warning)
        case _ where request.isSuccess && !request.hasValue:
            forms = Self.confirmations(format, at: node, l10n).phrases(answer)
        case .success, .refusal, .reported: forms = format.labels.phrases(answer)
        }
    }

    private static func confirmations(
        _ format: UserRequestFormatter, at node: SceneNode, _ l10n: Localizer
    ) -> [String] {
        // Beside an entry that is not committed, a bare OK would seem to confirm that.
        let hasOpenEntry: Bool = node.log.last > node.status.commit ?? 0
        let named: [String] = [format.labels[0], format.reply].map {
            l10n.say("card.replyTo", ["command": format.command, "reply": $0])
        }
        return hasOpenEntry ? named : named.prefix(1) + format.labels
    }
}
