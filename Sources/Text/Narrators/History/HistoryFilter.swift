import RaftSim

/// A filter for the rows of the history: by node, by kind and by text. A row must match every
/// criterion that is set.
package struct HistoryFilter: Hashable, Sendable {
    package typealias Kind = EventSubject

    package var nodes: NodeSet = []
    package var kinds: Set<Kind> = []
    /// Text that the row's sentence must contain, in lower case.
    package var text = ""

    package init() {}

    /// Parses what the user typed: node names, kind names, and anything else as search text.
    /// - Parameter nodes: the world's nodes.
    package init(_ line: String, among nodes: [NodeID]) {
        var words: [Substring] = []
        for word in line.split(separator: " ") {
            if let node = nodes.first(where: { $0.description == word }) {
                self.nodes.insert(node)
            } else if let kind = Kind(rawValue: word.lowercased()) {
                kinds.insert(kind)
            } else {
                words.append(word)
            }
        }
        text = words.joined(separator: " ").lowercased()
    }

    package var isEmpty: Bool { self == HistoryFilter() }

    /// The filter as the user would type it.
    package var description: String {
        let names = nodes.map { $0.description }
        let kinds = Kind.allCases.filter(kinds.contains).map { $0.rawValue }
        return (names + kinds + (text.isEmpty ? [] : [text])).joined(separator: " ")
    }

    /// The same, with the node names that the screen shows.
    package func text(_ l10n: Localizer) -> String {
        l10n.nodeNames.displaying(description, as: .words)
    }

    /// Whether a row passes.
    /// - Parameter events: the history's events; only the row's own are read.
    package func shows(
        _ row: EventRow, of events: some EventCollection, _ l10n: Localizer
    ) -> Bool {
        if !nodes.isEmpty, !row.events.contains(where: { concerns(events[$0]) }) { return false }
        let subjects = row.events.lazy.compactMap { events[$0].kind.subject }
        if !kinds.isEmpty, !subjects.contains(where: kinds.contains) { return false }
        guard !text.isEmpty else { return true }
        return EventNarrator(l10n).sentence(of: row, in: events).lowercased().containsSubstring(
            text)
    }

    /// Whether an event happened at one of the nodes, delivers or loses a message of theirs,
    /// answers their request for a vote, or changes one of their links.
    private func concerns(_ event: Event) -> Bool {
        if nodes.contains(event.node) { return true }
        // A busy voter answers later than the request arrives, in a row of its own.
        if let answer = event.voteAnswer { return nodes.contains(answer.candidate) }
        if let lost = event.lostMessage {
            return nodes.contains(lost.from) || nodes.contains(lost.to)
        }
        switch event.kind {
        case .network(.delivered(_, _, let from)): return nodes.contains(from)
        case .network(.linkChanged(let from, let to, _)),
            .network(.linkFaultsChanged(let from, let to)):
            return nodes.contains(from) || nodes.contains(to)
        default: return false
        }
    }
}

extension EventSubject {
    /// The names of all subjects, for a usage line.
    package static let usage = allCases.map { $0.rawValue }.joined(separator: " | ")

    /// The names of all subjects, separated by commas for reading aloud.
    package static var names: String { allCases.map { $0.rawValue }.joined(separator: ", ") }
}
