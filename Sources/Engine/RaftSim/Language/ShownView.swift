import RaftCore

/// The node and the side view that were on the screen when a caption was added. A script writes it
/// before the caption, as in `showing n2 loop say "…"`.
package struct ShownView: Hashable, Sendable {
    package var node: NodeID?
    package var pane = LookPane.nodes
    package var isZoomed = false
    /// The message or the request that was selected in that view.
    package var number: Int?

    package init() {}
}

extension ShownView: CustomStringConvertible {
    package var description: String {
        let words: [String?] = [
            "showing", node?.description, isZoomed ? "zoom" : nil, pane.rawValue,
            number?.description,
        ]
        return words.compactMap { $0 }.joined(separator: " ")
    }
}

extension TokenReader {
    /// Parses what follows `showing`.
    mutating func shownView() throws(ParseError) -> ShownView {
        var view = ShownView()
        view.node = bareWord.flatMap { TokenReader.nodeID($0[...]) }
        if view.node != nil { skip() }
        view.isZoomed = take("zoom")
        view.pane = try choice(LookPane.self)
        if view.pane == .messages || view.pane == .request, bareWord?.first?.isNumber == true {
            view.number = try number(.number)
        }
        return view
    }
}
