import RaftCore

/// One field of one node, such as `n2.term`.
public struct FieldReference: Hashable, Sendable {
    public let node: NodeReference
    public let name: FieldName

    public init(_ node: NodeReference, _ name: FieldName) {
        self.node = node
        self.name = name
    }
}

extension FieldReference: CustomStringConvertible {
    public var description: String { "\(node).\(name.rawValue)" }
}

/// Every field of a node that a condition can name.
public enum FieldName: String, Hashable, Sendable, CaseIterable {
    case role, term, commit, applied, first, last, truncated, deleted, snapshot, vote, lead, alive
    /// The leader's matchIndex and nextIndex for the node.
    case match, next

    /// Fields can be compared if they are of one kind.
    enum Kind { case number, node, role, flag }

    var kind: Kind {
        switch self {
        case .term, .commit, .applied, .first, .last, .truncated, .deleted, .snapshot, .match,
            .next:
            .number
        case .vote, .lead: .node
        case .role: .role
        case .alive: .flag
        }
    }

    init(_ field: NumberField) {
        switch field {
        case .term: self = .term
        case .commit: self = .commit
        case .applied: self = .applied
        case .first: self = .first
        case .last: self = .last
        case .truncated: self = .truncated
        case .deleted: self = .deleted
        case .snapshot: self = .snapshot
        }
    }

    init(_ field: PeerField) { self = field == .vote ? .vote : .lead }

    init(_ field: ProgressField) { self = field == .match ? .match : .next }
}

/// What the leader has recorded about a node, such as `n2.match`.
public enum ProgressField: String, Hashable, Sendable, CaseIterable {
    case match, next
}

/// The value of a node's field at one point in time.
enum FieldValue: Hashable, Sendable {
    case number(Int)
    case word(String)
    /// There is no such node, or no leader that keeps the field for it.
    case absent

    func holds(_ comparison: Comparison, _ other: FieldValue) -> Bool {
        switch (self, other) {
        case (.number(let one), .number(let other)): comparison.holds(one, other)
        case (.word(let one), .word(let other)):
            Equality(rawValue: comparison.rawValue)?.holds(one, other) ?? false
        default: false
        }
    }

    /// The value as a script spells it.
    var text: String {
        switch self {
        case .number(let number): String(number)
        case .word(let word): word
        case .absent: NodeID.none.description
        }
    }
}
