import RaftCore

/// A predicate on the cluster's state, as tested by `run until`, `stop when` and `expect`.
public indirect enum Condition: Hashable, Sendable {
    /// Some live node is a leader.
    case leader
    /// The live leader with the highest term is (or is not) this node; false if there is no leader.
    case leaderIs(Equality, NodeID)
    /// Compares the number of live leaders, of any term, with a number.
    case leaders(Comparison, Int)
    /// Compares a current count, or a total since the start, with a number.
    case count(CountWord, Comparison, Int)
    case role(NodeReference, Equality, RoleWord)
    case number(NodeReference, NumberField, Comparison, Int)
    /// Compares a node's vote or known leader with a node, or with `NodeID.none`.
    case peer(NodeReference, PeerField, Equality, NodeID)
    /// Whether a node is up; a frozen node counts as up.
    case alive(NodeReference, Bool)
    /// The entry at this index is committed, whether or not the followers know that yet.
    case committed(LogIndex)
    /// Every one of these nodes has applied the entry at this index.
    case applied(LogIndex, on: NodeSetReference)
    /// All live nodes have the same log and have applied the same entries.
    case agree
    /// No message is in flight, and the nodes have nothing to do but tick.
    case quiet
    /// The key has (or has not) this value on every one of these nodes.
    case value(key: [UInt8], Equality, ProposedValue, on: NodeSetReference)
    /// The key has no value on any of these nodes.
    case noValue(key: [UInt8], on: NodeSetReference)
    case logsEqual(NodeReference, NodeReference)
    /// A message of this kind was sent in this step or, for `expect`, since the last mark.
    case sent(MessageKind)
    /// An invariant has been violated.
    case violation
    case not(Condition)
    /// All of two or more conditions hold.
    case and([Condition])
    /// At least one of two or more conditions holds.
    case or([Condition])
    /// The field has another value than before this step or, for `expect`, than at the last mark.
    case changes(FieldReference)
    /// Compares two fields of one kind; false if either has no value. Only numbers have an order.
    case fields(FieldReference, Comparison, FieldReference)
    /// Compares the leader's matchIndex or nextIndex for a node; false if there is no leader.
    case progress(NodeReference, ProgressField, Comparison, Int)
    /// Like `sent`, for one sender, one receiver, or both. Nil stands for any node.
    case sentBetween(MessageKind, from: NodeReference?, to: NodeReference?)

    /// The simple conditions that `and`, `or` and `not` combine.
    package var parts: [Condition] {
        switch self {
        case .not(let inner): inner.parts
        case .and(let all), .or(let all): all.flatMap { $0.parts }
        default: [self]
        }
    }

    /// The conditions of which any one is enough.
    package var alternatives: [Condition] {
        if case .or(let all) = self { all.flatMap { $0.alternatives } } else { [self] }
    }

    /// The fields of which it asks whether they change.
    var watchedFields: [FieldReference] {
        switch self {
        case .changes(let field): [field]
        case .not(let inner): inner.watchedFields
        case .and(let all), .or(let all): all.flatMap { $0.watchedFields }
        default: []
        }
    }

    /// Whether a part of it asks what a move has done, rather than what the state is.
    package var asksAboutMove: Bool { parts.contains { $0.needsMove } }

    /// Whether it can hold only because of what a move has done, and so holds anew each time.
    var needsMove: Bool {
        switch self {
        case .changes, .sent, .sentBetween: true
        case .and(let all): all.contains { $0.needsMove }
        case .or(let all): all.allSatisfy { $0.needsMove }
        default: false
        }
    }

    /// Whether the condition mentions `violation`, so that it may be waiting for one.
    var asksForViolation: Bool {
        switch self {
        case .violation: true
        case .not(let condition): condition.asksForViolation
        case .and(let all), .or(let all): all.contains(where: { $0.asksForViolation })
        default: false
        }
    }

    /// Whether `violation` appears outside any `not`, so that a violation helps to make it true.
    var wantsViolation: Bool {
        switch self {
        case .violation: true
        case .and(let all), .or(let all): all.contains(where: { $0.wantsViolation })
        default: false
        }
    }

    /// How deeply parentheses and `not` may be nested.
    static let depthLimit = 64
}

/// `==` or `!=`.
public enum Equality: String, Hashable, Sendable, CaseIterable {
    case equal = "=="
    case different = "!="

    public func holds<Value: Equatable>(_ one: Value, _ other: Value) -> Bool {
        (one == other) == (self == .equal)
    }
}

/// How two numbers are compared.
public enum Comparison: String, Hashable, Sendable, CaseIterable {
    case equal = "=="
    case different = "!="
    case less = "<"
    case lessOrEqual = "<="
    case greater = ">"
    case greaterOrEqual = ">="

    public func holds(_ one: Int, _ other: Int) -> Bool {
        switch self {
        case .equal: one == other
        case .different: one != other
        case .less: one < other
        case .lessOrEqual: one <= other
        case .greater: one > other
        case .greaterOrEqual: one >= other
        }
    }
}

/// A node's role, as spelled in conditions and in machine-readable output.
public enum RoleWord: String, Hashable, Sendable, CaseIterable {
    case follower, precandidate, candidate, leader, down
}

/// A numeric field of a node, such as `n2.term`.
public enum NumberField: String, Hashable, Sendable, CaseIterable {
    case term, commit, applied
    /// The lowest index in the log, which is `truncated` + 1.
    case first
    /// The highest index in the log.
    case last
    /// The highest index that compaction removed.
    case truncated
    /// The highest index whose entry has also been deleted from disk.
    case deleted
    /// The index of the newest stored snapshot.
    case snapshot
}

/// What a condition such as `waiting == 0` can count.
public enum CountWord: String, Hashable, Sendable, CaseIterable {
    /// Unanswered requests, plus clients that will retry.
    case waiting
    /// Requests that have succeeded since the start.
    case answered
    /// Snapshots in flight.
    case transfers
    /// ReadIndex requests that have received their read index since the start.
    case reads
    /// The voters according to the leader. In joint consensus, those of the new and of the old
    /// configuration.
    case voters, outgoing
    case learners
    /// Pairs of nodes whose link is cut in one or both directions.
    case cuts
}

/// A field of a node that refers to another node, such as `n2.vote`.
public enum PeerField: String, Hashable, Sendable, CaseIterable {
    case vote, lead
}

extension Condition: CustomStringConvertible {
    public var description: String {
        switch self {
        case .leader: "leader"
        case .leaderIs(let equality, let node): "leader \(equality.rawValue) \(node)"
        case .leaders(let comparison, let count): "leaders \(comparison.rawValue) \(count)"
        case .count(let word, let comparison, let count):
            "\(word.rawValue) \(comparison.rawValue) \(count)"
        case .role(let node, let equality, let role):
            "\(node).role \(equality.rawValue) \(role.rawValue)"
        case .number(let node, let field, let comparison, let number):
            "\(node).\(field.rawValue) \(comparison.rawValue) \(number)"
        case .peer(let node, let field, let equality, let peer):
            "\(node).\(field.rawValue) \(equality.rawValue) \(peer)"
        case .alive(let node, let isAlive): "\(node).alive == \(isAlive ? "yes" : "no")"
        case .committed(let index): "committed \(index)"
        case .applied(let index, let nodes): "applied \(index) on \(nodes)"
        case .agree: "agree"
        case .quiet: "quiet"
        case .value(let key, let equality, let value, let nodes):
            "value \(Quoting.word(key)) \(equality.rawValue) \(value) on \(nodes)"
        case .noValue(let key, let nodes): "no value \(Quoting.word(key)) on \(nodes)"
        case .logsEqual(let one, let other): "log \(one) == log \(other)"
        case .sent(let kind): "sent \(kind.word)"
        case .sentBetween(let kind, let from, let to):
            "sent \(kind.word)" + (from.map { " from \($0)" } ?? "")
                + (to.map { " to \($0)" } ?? "")
        case .changes(let field): "\(field) changes"
        case .fields(let one, let comparison, let other): "\(one) \(comparison.rawValue) \(other)"
        case .progress(let node, let field, let comparison, let number):
            "\(node).\(field.rawValue) \(comparison.rawValue) \(number)"
        case .violation: "violation"
        case .not(.leader): "no leader"
        case .not(.violation): "no violation"
        case .not(let condition): "not \(condition.asOperand)"
        case .and(let conditions): conditions.map({ $0.asOperand }).joined(separator: " and ")
        case .or(let conditions):
            conditions.map { $0.isOr ? "(\($0))" : $0.description }.joined(separator: " or ")
        }
    }

    private var isOr: Bool { if case .or = self { true } else { false } }

    /// The text, in parentheses if a surrounding `and` or `not` would bind only part of it.
    private var asOperand: String {
        if case .and = self { return "(\(self))" }
        return isOr ? "(\(self))" : description
    }
}
