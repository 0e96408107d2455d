import AttachCore
import Localization
import Narrators

/// Describes the messages of attached nodes under the paper's field names.
struct MessageDescription: Localizing {
    let l10n: Localizer

    /// Such as "AppendEntries (term 2, prevLogIndex 4, 1 entry)". Unknown fields are left out.
    func text(_ message: NodeMessage) -> String {
        let message = message.signed
        let names: (index: String, term: String) =
            switch message.kind {
            case .append: ("prevLogIndex", "prevLogTerm")
            case .vote, .preVote: ("lastLogIndex", "lastLogTerm")
            case .snapshot: ("lastIncludedIndex", "lastIncludedTerm")
            default: ("index", "logTerm")
            }
        // An RPC has signed numbers, as in MIT's lab. Elsewhere, a negative index has underflowed.
        let index: String? = message.index.map {
            guard $0 < 0, message.call == nil, message.reply == nil else { return "\($0)" }
            return say(
                "attach.message.underflow",
                "signed" => "\($0)", "unsigned" => "\(UInt(bitPattern: $0))")
        }
        let fields: [String?] = [
            result(of: message), message.term.map { "term \($0)" },
            index.map { "\(names.index) \($0)" },
            message.logTerm.map { "\(names.term) \($0)" },
            message.count.map { say("attach.message.entries", count: $0) },
            message.commit.map { "leaderCommit \($0)" },
        ]
        let known = fields.compactMap(\.self).joined(separator: ", ")
        return known.isEmpty ? name(message.kind) : "\(name(message.kind)) (\(known))"
    }

    /// A message with its sender, and for a reply also its request.
    func text(_ flight: MessageInFlight) -> String {
        let own = say(
            "attach.message.from", "node" => "\(flight.from)", "message" => text(flight.message))
        guard let request = flight.request, flight.message.kind.name.hasSuffix("Reply") else {
            return own
        }
        return say("attach.message.answering", "reply" => own, "request" => text(request))
    }

    func name(_ kind: NodeMessage.Kind) -> String {
        let name = PrintedOutput.word(kind.name)
        if name.isEmpty { return say("attach.message.unnamed") }
        guard name.hasSuffix("Reply"), name.count > 5 else { return name }
        return say("attach.message.reply", "request" => String(name.dropLast(5)))
    }

    private func result(of message: NodeMessage) -> String? {
        switch (message.kind, message.isSuccess) {
        case (.voteReply, true), (.preVoteReply, true): say("attach.message.granted")
        case (.voteReply, false), (.preVoteReply, false): say("attach.message.denied")
        case (.appendReply, true): say("attach.message.accepted")
        case (_, false): say("attach.message.rejected")
        default: nil
        }
    }
}
