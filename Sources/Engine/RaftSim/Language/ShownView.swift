import RaftCore

/// What was on the screen when a caption was added. A script writes it before the caption, as in
/// `showing n2 loop say "…"`.
package struct ShownView: Hashable, Sendable {
    /// The panes that `look` can point at, and the others that can have the focus.
    package enum Pane: String, Hashable, Sendable, CaseIterable {
        case nodes, log, messages, network, snapshots, loop, disk, request, clients, history, why
        case ballots, invariants, time
    }

    /// The subject of a page that covered the panes.
    package enum Inspected: Hashable, Sendable {
        case node(NodeID)
        case message(Int)
        case entry(LogIndex, NodeID)
        /// The selected cell of the ballot grid.
        case ballot
        /// The answer to `why` with these words.
        case why(String)
        /// The answer to "why not" about the selection.
        case whyNot
    }

    /// Nil for the side view of a `focus`, which leaves the picture as it is.
    package var picture: PictureKind? = .rows
    package var node: NodeID?
    package var pane = Pane.nodes
    package var isZoomed = false
    /// What was selected in that pane: a message, a request, a log index, or a column of ballots.
    /// An event in History or Why is counted back from the latest, so that it survives a change to
    /// an earlier part of the script.
    package var number: Int?
    /// How many causes were followed from that event.
    package var causeCount = 0
    package var inspected: Inspected?

    package init() {}
}

extension ShownView: CustomStringConvertible {
    package var description: String {
        let words: [String?] = [
            "showing", picture == .ring ? "ring" : nil, node?.description, isZoomed ? "zoom" : nil,
            pane.rawValue,
            number?.description, causeCount > 0 ? "cause \(causeCount)" : nil,
            inspected.map { "inspect \($0.words)" },
        ]
        return words.compactMap { $0 }.joined(separator: " ")
    }
}

extension ShownView.Inspected {
    fileprivate var words: String {
        switch self {
        case .node(let node): "node \(node)"
        case .message(let number): "message \(number)"
        case .entry(let index, let node): "entry \(index) \(node)"
        case .ballot: "ballot"
        case .why(let question): "why \(question.inQuotes)"
        case .whyNot: "why-not"
        }
    }
}

extension TokenReader {
    /// Parses what follows `showing`.
    mutating func shownView() throws(ParseError) -> ShownView {
        var view = ShownView()
        if take("ring") { view.picture = .ring }
        view.node = bareWord.flatMap { TokenReader.nodeID($0[...]) }
        if view.node != nil { skip() }
        view.isZoomed = take("zoom")
        view.pane = try choice(ShownView.Pane.self)
        let selecting: [ShownView.Pane] = [.messages, .request, .log, .ballots, .history, .why]
        if selecting.contains(view.pane), bareWord?.first?.isNumber == true {
            view.number = try number(.number)
        }
        if view.pane == .why, take("cause") { view.causeCount = try number(.count) }
        if take("inspect") { view.inspected = try inspected() }
        return view
    }

    private enum InspectedWord: String, CaseIterable {
        case node, message, entry, ballot, why
        case whyNot = "why-not"
    }

    private mutating func inspected() throws(ParseError) -> ShownView.Inspected {
        switch try choice(InspectedWord.self) {
        case .node: return .node(try inspectedNode())
        case .message: return .message(try number(.number))
        case .entry: return .entry(try number(.index), try inspectedNode())
        case .ballot: return .ballot
        case .why: return .why(try text(.question))
        case .whyNot: return .whyNot
        }
    }

    private mutating func inspectedNode() throws(ParseError) -> NodeID {
        guard let node = bareWord.flatMap({ TokenReader.nodeID($0[...]) }) else {
            throw fail(.misplaced, expected: .a(.plainNode))
        }
        skip()
        return node
    }
}
