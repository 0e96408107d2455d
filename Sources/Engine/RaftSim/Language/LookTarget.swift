import RaftCore

/// What the `look` command draws attention to.
public enum LookTarget: Hashable, Sendable {
    case node(NodeReference)
    /// The entry at this index of the log.
    case log(LogIndex?)
    case pane(LookPane)
    /// Zooms one pane to the whole screen; nil shows all panes again.
    case zoom(LookPane?)
    /// The current branch and the one it forked from, side by side.
    case branches
    /// What a page is about. A script writes this as the `focus` command.
    case focus(PageFocus)
    /// The picture of the cluster from here on.
    case picture(PictureKind)
}

/// A part of the screen that `look` can point at.
public enum LookPane: String, Hashable, Sendable, CaseIterable {
    case nodes, log, messages, network, snapshots, loop, disk, request, clients, history, why
}

extension LookTarget {
    /// The words that can follow `look`, besides node names.
    static let words: [String] =
        LookPane.allCases.map { $0.rawValue } + ["zoom", "leader", "branches", "rows", "ring"]
}

extension LookTarget: CustomStringConvertible {
    public var description: String {
        switch self {
        case .node(let node): node.description
        case .log(let index): "log" + (index.map { " \($0)" } ?? "")
        case .pane(let pane): pane.rawValue
        case .zoom(let pane): "zoom \(pane?.rawValue ?? "off")"
        case .branches: "branches"
        case .picture(let picture): picture.rawValue
        case .focus(let focus): (["focus"] + focus.words).joined(separator: " ")
        }
    }
}

extension TokenReader {
    /// Parses what follows `look`.
    mutating func lookTarget() throws(ParseError) -> LookTarget {
        if take("zoom") { return .zoom(take("off") ? nil : try choice(LookPane.self)) }
        if take("branches") { return .branches }
        if take("log") {
            return .log(isAtEnd ? nil : try number(.index))
        }
        let word = try word(.a(.lookTarget))
        if let pane = LookPane(rawValue: String(word.text)) { return .pane(pane) }
        if let picture = PictureKind(rawValue: String(word.text)) { return .picture(picture) }
        if word.text == "leader" { return .node(.leader) }
        guard let node = TokenReader.nodeID(word.text) else {
            throw word.fail(.notToLookAt, expected: .a(.lookTarget), among: LookTarget.words)
        }
        return .node(.node(node))
    }
}
