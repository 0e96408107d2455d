import Localization
import TerminalUI

/// Provides the hints and help texts of actions.
package struct ActionFormatter: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// One or two words for hints and messages.
    package func hint(_ action: Action) -> String {
        action.selectedNode.map(l10n.name)
            ?? say(.member("\(action.rawValue).hint", of: "action"))
    }

    /// An action's hint. In the list of messages, the fault and undo keys drop and deliver instead.
    package func hint(_ action: Action, ofMessages: Bool) -> String {
        guard ofMessages else { return hint(action) }
        return switch action {
        case .fault: say("notice.dropOfMessages")
        case .undo: hint(.deliver)
        default: hint(action)
        }
    }

    /// One sentence for the help screen.
    package func help(_ action: Action) -> String {
        if let node = action.selectedNode { return say("action.select.help", "node" => node) }
        return say(.member("\(action.rawValue).help", of: "action"))
    }

    /// The names of keys, for the error about an unknown one.
    package var keyNames: String {
        say("notice.keyNames", "names" => Key.named.map { $0.name }.joined(separator: ", "))
    }

    package func name(_ group: ActionRow.Group) -> String {
        say(.member(group.rawValue, of: "action.group"))
    }
}
