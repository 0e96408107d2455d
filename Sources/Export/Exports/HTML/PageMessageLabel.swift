import Localization
import Narrators
import RaftSim

/// The label of a message in the article's picture: its name, then what it carries.
struct PageMessageLabel {
    /// Decides the color, and which word remains where room is short.
    enum Kind: Int { case question, yes, no, entries, snapshot }

    let text: String
    let kind: Kind
}

/// Labels the messages in flight on the web page.
struct PageMessageLabeler: Localizing {
    let l10n: Localizer

    init(_ l10n: Localizer) { self.l10n = l10n }

    /// - Returns: nil for heartbeats and other messages that carry no news.
    func label(of flight: Flight) -> PageMessageLabel? {
        guard flight.completeMessage != nil else { return nil }
        switch flight.cargo {
        case .message: return label(of: flight.message)
        case .chunk(let chunk):
            let text = "\(l10n.shortName(.snapshot)) \(chunk.number + 1)/\(chunk.count)"
            return PageMessageLabel(text: text, kind: .snapshot)
        case .reply: return nil
        }
    }

    private func label(of message: Message) -> PageMessageLabel? {
        let name = l10n.shortName(message.kind)
        switch message.kind {
        case .vote, .preVote, .timeoutNow, .transferLeader:
            return PageMessageLabel(text: name, kind: .question)
        case .voteResponse, .preVoteResponse: return reply(message)
        case .appendResponse: return message.reject ? reply(message) : nil
        case .append:
            return summary(of: message.entries).map {
                PageMessageLabel(text: "\(name) \($0)", kind: .entries)
            }
        case .snapshot: return PageMessageLabel(text: name, kind: .snapshot)
        case .proposal: return PageMessageLabel(text: name, kind: .entries)
        case .heartbeat, .heartbeatResponse, .readIndex, .readIndexResponse: return nil
        }
    }

    private func reply(_ message: Message) -> PageMessageLabel {
        let reply = l10n.wording == .paper ? say("export.reply") : l10n.name(message.kind)
        return PageMessageLabel(
            text: say(message.reject ? "export.no" : "export.yes", "reply" => reply),
            kind: message.reject ? .no : .yes)
    }

    /// Lists the commands of up to two entries; for more, gives their index range.
    private func summary(of entries: [Entry]) -> String? {
        guard let first = entries.first, let last = entries.last else { return nil }
        return entries.count > 2
            ? "#\(first.index)–\(last.index)"
            : entries.map(CommandFormatter(l10n).cell).joined(separator: ", ")
    }
}
