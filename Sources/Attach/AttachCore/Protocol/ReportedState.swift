import LogEvents
import RaftCore

/// A node's state as its adapter reports it. A nil field is unknown.
package struct ReportedState: Hashable, Sendable {
    package var role: Role
    package var term: Int
    /// `NodeID.none` if the node has not voted.
    package var vote: NodeID?
    package var commit: Int?
    package var log: ReportedLog?
    /// A leader's matchIndex and nextIndex for each node, in order. Empty if they are unknown.
    package var matchIndexes: [Int] = []
    package var nextIndexes: [Int] = []
    /// The negative values that the adapter has reported as 0, by field.
    var negatives: [String: Int]?

    package init(role: Role, term: Int) { (self.role, self.term) = (role, term) }

    init(_ reader: inout JSONReader) throws(ProtocolError) {
        self.init(role: .follower, term: 0)
        var (role, term): (Role?, Int?) = (nil, nil)
        try reader.object { reader, key throws(ProtocolError) in
            switch key {
            case "role": role = try Role(&reader)
            case "term": term = try reader.integer()
            case "vote": vote = NodeID(number: try reader.integer())
            case "commit": commit = try reader.integer()
            case "log": log = try ReportedLog(&reader)
            case "match": matchIndexes = try reader.integers()
            case "next": nextIndexes = try reader.integers()
            case "negative": negatives = try reader.namedIntegers()
            default: try reader.skipValue()
            }
        }
        self.role = try reader.required(role, "role")
        self.term = try reader.required(term, "term")
    }

    package func nextIndex(of node: NodeID) -> Int? { nextIndexes.dropFirst(node.arrayIndex).first }

    /// The state without the leader's view of its followers, whose changes are not steps.
    package var withoutProgress: ReportedState {
        var state = self
        (state.matchIndexes, state.nextIndexes, state.negatives) = ([], [], nil)
        return state
    }

    /// The state with its negative values, for sentences. Checks and recordings use 0 instead.
    var signed: ReportedState {
        guard let negatives else { return self }
        var state = self
        state.commit = negatives["commit"] ?? commit
        state.matchIndexes = zip(1..., matchIndexes).map { negatives["match\($0)"] ?? $1 }
        state.nextIndexes = zip(1..., nextIndexes).map { negatives["next\($0)"] ?? $1 }
        return state
    }
}

/// A node's log: the entries after `base`.
package struct ReportedLog: Hashable, Sendable {
    /// The last compacted index.
    package var base = 0
    package var baseTerm: Int?
    package var terms: [Int] = []
    /// Parallel to `terms`, or empty if the commands are unknown.
    package var commands: [Int] = []

    package init(base: Int = 0, terms: [Int] = [], commands: [Int] = []) {
        (self.base, self.terms, self.commands) = (base, terms, commands)
    }

    init(_ reader: inout JSONReader) throws(ProtocolError) {
        try reader.object { reader, key throws(ProtocolError) in
            switch key {
            case "base": base = try reader.integer()
            case "baseTerm": baseTerm = try reader.integer()
            case "terms": terms = try reader.integers()
            case "commands": commands = try reader.integers()
            default: try reader.skipValue()
            }
        }
        if commands.count != terms.count { commands = [] }
    }

    package var lastIndex: Int { base + terms.count }
    package var indices: Range<Int> { base + 1..<lastIndex + 1 }

    /// Nil if the entry is compacted or beyond the end.
    package func term(at index: Int) -> Int? {
        indices.contains(index) ? terms[index - base - 1] : nil
    }

    package func command(at index: Int) -> Int? {
        indices.contains(index) && !commands.isEmpty ? commands[index - base - 1] : nil
    }

    /// The last index up to which both logs are the same, or may be.
    func lastCommonIndex(with other: ReportedLog) -> Int {
        var index = min(lastIndex, other.lastIndex)
        while term(at: index).differs(from: other.term(at: index)) { index -= 1 }
        return index
    }

    /// The log in the form that the screen and the log checker use.
    package var termLog: TermLog {
        var runs: [TermLog.Run] = []
        for (index, term) in zip(indices, terms) where runs.last?.term != term {
            runs.append(TermLog.Run(start: index, term: term))
        }
        return TermLog(runs: runs, lastIndex: lastIndex, baseTerm: baseTerm)
    }
}

extension Role {
    init(_ reader: inout JSONReader) throws(ProtocolError) {
        switch try reader.key() {
        case "follower": self = .follower
        case "precandidate": self = .preCandidate
        case "candidate": self = .candidate
        case "leader": self = .leader
        default: throw reader.error(.expected("follower, precandidate, candidate, leader"))
        }
    }
}

extension NodeID {
    /// The node with this number, or `none` if no cluster can have such a node.
    init(number: Int) {
        self = (1...AttachSetup.nodeCounts.upperBound).contains(number) ? NodeID(number) : .none
    }
}
