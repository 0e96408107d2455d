import RaftCore
import RaftStore

/// A comparison of two branches of one history: where they diverge, and what differs at the end.
public struct BranchComparison: Hashable, Sendable {
    /// One of the two branches, with its tip.
    public struct Side: Hashable, Sendable {
        public let name: String
        public let tip: Branch.Tip
    }

    /// The first move that is not the same on both.
    public struct Split: Hashable, Sendable {
        /// How many moves the branches have in common.
        public let sharedMoves: Int
        /// How many of those moves are steps.
        public let step: Int
        public let time: VirtualTime
        /// The events of the next move on each branch; empty if the branch ends here.
        public let one: [Event]
        public let other: [Event]
    }

    /// One property of a node that differs between the two branches at the end.
    public struct Difference: Hashable, Sendable {
        public let node: NodeID
        public let subject: Subject
        public let one: Value
        public let other: Value
    }

    /// The value that a node has for a `Subject`.
    public enum Value: Hashable, Sendable {
        /// The node's role; nil if it is down.
        case role(Role?)
        case number(Int)
        case node(NodeID)
        case place(Position)
        case entry(Position, payload: [UInt8])
        /// The entry has been compacted.
        case truncated
        /// The value of a key; nil if it has none.
        case data([UInt8]?)
    }

    public enum Subject: Hashable, Sendable {
        case role, term, vote, commit, applied
        /// The last entry of the log.
        case last
        /// The entries that neither log has compacted match up to this index, and then conflict.
        case logsPart(after: LogIndex)
        case value(key: String)
    }

    public let one: Side
    public let other: Side
    /// Where the branches diverge; nil if they have the same moves up to the same end.
    public let split: Split?
    /// Node by node, in the order of the subjects.
    public let differences: [Difference]

    /// The maximum number of differing keys that are listed for one node.
    public static let valueLimit = 8

    /// - Parameter time: when to compare the branches; nil compares each at its own tip.
    /// - Returns: nil if one of the branches no longer exists.
    public init?(
        _ history: History, _ one: BranchID, _ other: BranchID, at time: VirtualTime? = nil
    ) {
        guard let first = history.branch(one), let second = history.branch(other),
            let firstEnd = history.world(of: one, at: time ?? first.tip.time),
            let secondEnd = history.world(of: other, at: time ?? second.tip.time)
        else { return nil }
        self.one = Side(name: first.name, tip: first.tip)
        self.other = Side(name: second.name, tip: second.tip)
        split = BranchComparison.split(first, second, after: history.sharedMoves(of: first, second))
        differences = zip(firstEnd.nodes, secondEnd.nodes).flatMap {
            BranchComparison.differences($0, $1)
        }
    }

    /// Finds the split by replaying both branches in lockstep, after their shared moves.
    private static func split(_ one: Branch, _ other: Branch, after shared: Int) -> Split? {
        var left = one.replay(from: shared)
        var right = other.replay(from: shared)
        left.fastForward(to: shared)
        right.fastForward(to: shared)
        while true {
            let step = left.world.steps
            let time = left.world.now
            let moves = left.moves
            let leftContinues = moves < one.tip.moves && left.next()
            let rightContinues = moves < other.tip.moves && right.next()
            guard leftContinues || rightContinues else { return nil }
            if leftContinues, rightContinues, left.events == right.events,
                left.world.steps == right.world.steps, left.world.now == right.world.now
            {
                continue
            }
            return Split(
                sharedMoves: moves, step: step, time: time, one: leftContinues ? left.events : [],
                other: rightContinues ? right.events : [])
        }
    }

    package static func differences(_ one: Node, _ other: Node) -> [Difference] {
        let left = NodeState(one)
        let right = NodeState(other)
        var found: [Difference] = []
        func compare(_ subject: Subject, _ value: (NodeState) -> Value) {
            let (first, second) = (value(left), value(right))
            guard first != second else { return }
            found.append(Difference(node: left.id, subject: subject, one: first, other: second))
        }
        compare(.role) { .role($0.role) }
        compare(.term) { .number($0.term ?? 0) }
        compare(.vote) { .node($0.vote ?? NodeID.none) }
        compare(.commit) { .number($0.commit ?? 0) }
        compare(.applied) { .number($0.applied ?? 0) }
        compare(.last) { .place($0.knownLog.last) }
        if let index = lastCommonIndex(left.knownLog, right.knownLog) {
            found.append(
                Difference(
                    node: left.id, subject: .logsPart(after: index),
                    one: entry(index + 1, of: left.knownLog),
                    other: entry(index + 1, of: right.knownLog)))
        }
        return found + values(one, other)
    }

    /// The last index up to which both logs match; nil if one is a prefix of the other.
    private static func lastCommonIndex(_ one: EntryLog, _ other: EntryLog) -> LogIndex? {
        let end = min(one.lastIndex, other.lastIndex)
        let base = max(one.base.index, other.base.index)
        guard end > base, one.digest(at: end) != other.digest(at: end) else { return nil }
        guard one.digest(at: base) == other.digest(at: base) else {
            // Compacted entries differ, and so do all later digests.
            return (base..<end).first { entry($0 + 1, of: one) != entry($0 + 1, of: other) }
        }
        // Binary search works because the digest at an index covers everything before it.
        return (base + 1..<end).partitioningIndex { one.digest(at: $0) != other.digest(at: $0) } - 1
    }

    /// The position and command of an entry.
    private static func entry(_ index: LogIndex, of log: EntryLog) -> Value {
        guard let term = log.term(at: index) else { return .truncated }
        return .entry(Position(index: index, term: term), payload: log[index].payload)
    }

    /// The keys whose values differ between the two nodes' applied states.
    private static func values(_ one: Node, _ other: Node) -> [Difference] {
        guard one.peer.machine.data.digest != other.peer.machine.data.digest else { return [] }
        var found: [Difference] = []
        let left = one.peer.machine.data.pairs
        let right = other.peer.machine.data.pairs
        var (i, j) = (0, 0)
        while (i < left.count || j < right.count), found.count < valueLimit {
            let isLeft =
                j == right.count || (i < left.count && !isBefore(right[j].key, left[i].key))
            let isRight =
                i == left.count || (j < right.count && !isBefore(left[i].key, right[j].key))
            let key = isLeft ? left[i].key : right[j].key
            let first = isLeft ? left[i].value : nil
            let second = isRight ? right[j].value : nil
            if first != second {
                found.append(
                    Difference(
                        node: one.id, subject: .value(key: String(decoding: key, as: UTF8.self)),
                        one: .data(first), other: .data(second)))
            }
            if isLeft { i += 1 }
            if isRight { j += 1 }
        }
        return found
    }

    private static func isBefore(_ one: [UInt8], _ other: [UInt8]) -> Bool {
        one.lexicographicallyPrecedes(other)
    }
}

extension History {
    /// How many moves two branches share, judging only by where they forked.
    public func sharedMoves(of one: Branch, _ other: Branch) -> Int {
        // The first branch and its ancestors, each with how many moves it shares with `one`.
        var reach: [(id: BranchID, moves: Int)] = [(one.id, one.tip.moves)]
        var here = one
        while let parent = here.parent.flatMap(branch) {
            reach.append((parent.id, min(reach[reach.count - 1].moves, here.forkMoves)))
            here = parent
        }
        var there = other
        var moves = other.tip.moves
        while true {
            if let common = reach.first(where: { $0.id == there.id }) {
                return min(moves, common.moves)
            }
            guard let parent = there.parent.flatMap(branch) else { return 0 }
            moves = min(moves, there.forkMoves)
            there = parent
        }
    }
}
