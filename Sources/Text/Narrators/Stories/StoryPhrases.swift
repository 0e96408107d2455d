import Localization
import RaftSim

/// Names entries, messages and data in full words, so that a story needs no legend.
struct StoryPhrases: Localizing {
    let l10n: Localizer

    init(_ l10n: Localizer) { self.l10n = l10n }

    func entries(_ first: LogIndex, _ last: LogIndex) -> String {
        guard first < last else { return say("tale.entry", "last" => last) }
        return say(
            first + 1 == last ? "tale.twoEntries" : "tale.entries", "first" => first, "last" => last
        )
    }

    func entries(upTo last: LogIndex) -> String {
        last <= 2 ? entries(1, last) : say("tale.upTo", "last" => last)
    }

    /// Names an entry, with its term if the story has another entry at the same index.
    func entry(_ entry: Position, _ context: StoryContext) -> String {
        let isPlain = context.isStory ? !context.contested.contains(entry.index) : entry.term == 1
        return isPlain
            ? say("tale.entry", "last" => entry.index)
            : say("tale.place", "index" => entry.index, "term" => entry.term)
    }

    func entries(_ first: LogIndex, to last: Position, _ context: StoryContext) -> String {
        guard first >= last.index else { return entries(first, last.index) }
        guard context.contested.contains(last.index), let payload = context.payloads[last] else {
            return entry(last, context)
        }
        return say("tale.entryWith", "index" => last.index, "command" => quoted(payload))
    }

    /// Names a range of entries that this log holds or once held.
    func entries(_ first: LogIndex, _ last: LogIndex, of log: EntryLog?, _ context: StoryContext)
        -> String
    {
        guard let term = log?.term(at: last) else { return entries(first, last) }
        return entries(first, to: Position(index: last, term: term), context)
    }

    func clause(voters: NodeSet) -> String {
        say("tale.voters", count: voters.count, "voters" => l10n.series(voters))
    }

    /// What a log ends with, as the end of a sentence about it.
    func end(ofLog last: Position) -> String {
        last.index == 0
            ? say("tale.isEmpty") : say("tale.endsWith", "index" => last.index, "term" => last.term)
    }

    func message(_ kind: MessageKind) -> String { say(.member("\(kind)", of: "tale.message")) }

    /// Names a message; an AppendEntries is named after what it carries.
    func message(_ message: Message, _ context: StoryContext) -> String {
        if message.kind == .append, message.entries.isEmpty, message.commit > 0 {
            return say("tale.appendOfCommit", "index" => message.commit)
        }
        guard message.kind == .append, let first = message.entries.first,
            let last = message.entries.last
        else { return self.message(message.kind) }
        return say("tale.appendOf", "entries" => entries(first.index, to: last.position, context))
    }

    func contents(of data: KeyValueMap) -> String {
        contents(of: data.pairs.flatMap { [$0.key, $0.value] })
    }

    /// - Parameter pairs: keys and values in turn.
    func contents(of pairs: [[UInt8]]) -> String {
        guard !pairs.isEmpty else { return say("tale.noData") }
        return l10n.series(
            stride(from: 1, to: pairs.count, by: 2).map { index in
                // The byte 0xFF never occurs in UTF-8 text.
                pairs[index - 1].contains(0xFF)
                    ? say("tale.garbledKey")
                    : "\(l10n.text(pairs[index - 1])) = \(l10n.text(pairs[index]))"
            })
    }

    func quoted(_ payload: [UInt8]) -> String {
        say("tale.command", "command" => CommandFormatter(l10n).full(payload))
    }
}
