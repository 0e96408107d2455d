import RaftCore
import RaftStore

/// Evaluating script conditions.
extension Simulation {
    /// Returns whether `condition` is known to hold now.
    /// - Parameter before: The message counts at the start of the period that `sent` covers.
    ///   `changes` needs the earlier world instead.
    public func holds(_ condition: Condition, since before: SentCounts) -> Bool {
        holds(condition, since: ConditionBaseline(sent: before))
    }

    /// Returns whether `condition` is known to hold now.
    /// - Parameter earlier: The world at the start of the period that `sent` and `changes` cover.
    public func holds(_ condition: Condition, after earlier: Simulation) -> Bool {
        holds(condition, since: ConditionBaseline(for: condition, in: earlier))
    }

    package func holds(_ condition: Condition, since before: ConditionBaseline) -> Bool {
        answer(condition, since: before) == true
    }

    /// - Parameter readsPlaceholders: whether to treat an observed cluster like a simulated one.
    /// - Returns: nil if the answer depends on something unknown.
    package func answer(
        _ condition: Condition, since before: ConditionBaseline, readsPlaceholders: Bool = false
    ) -> Bool? {
        // No closures here: each would copy the world, at every step of `run until`.
        switch condition {
        case .not(let inner):
            return answer(inner, since: before, readsPlaceholders: readsPlaceholders).map(!)
        case .and(let parts), .or(let parts):
            let deciding: Bool = if case .or = condition { true } else { false }
            var result: Bool? = !deciding
            for part in parts {
                let own = answer(part, since: before, readsPlaceholders: readsPlaceholders)
                if own == deciding { return deciding }
                if own == nil { result = nil }
            }
            return result
        case .changes(let field):
            guard let old = before.value(of: field), let new = value(of: field) else { return nil }
            return old != new
        case .fields(let one, let comparison, let other):
            guard let one = value(of: one), let other = value(of: other) else { return nil }
            return one.holds(comparison, other)
        case .progress(let node, let field, let comparison, let number):
            return value(of: FieldReference(node, FieldName(field)))?
                .holds(comparison, .number(number))
        default:
            let readsPeers = readsPlaceholders || !isObserved
            guard readsPeers || unknowns(in: condition).isEmpty else { return nil }
            return test(condition, since: before, readsPeers)
        }
    }

    /// Whether a line of a script passes. Recordings that are not strict may have lines that were
    /// accepted by reading placeholders, and those must still open.
    func accepts(_ condition: Condition, since before: ConditionBaseline, isWritten: Bool) -> Bool {
        holds(condition, since: before)
            || isWritten && isObserved && !setup.isStrict
                && answer(condition, since: before, readsPlaceholders: true) == true
    }

    /// Tests a condition whose values are known.
    private func test(
        _ condition: Condition, since before: ConditionBaseline, _ readsPeers: Bool
    ) -> Bool {
        switch condition {
        case .not, .and, .or, .changes, .fields, .progress: holds(condition, since: before)
        case .violation: readsPeers ? violation != nil : missteps.contains { !$0.isDoubtful }
        case .sent(let kind): network.sentByKind[kind] > before.sent[kind]
        case .sentBetween: !messages(matching: condition, since: before).isEmpty
        case .quiet:
            network.isEmpty && nodes.allSatisfy { !$0.isUp || $0.isAtRest }
        case .count(let word, let comparison, let number): comparison.holds(count(of: word), number)
        case .leader: leader != nil
        case .leaderIs(let equality, let id): leader.map { equality.holds($0, id) } ?? false
        case .leaders(let comparison, let count): comparison.holds(leaderCount, count)
        case .role(let node, let equality, let word):
            status(of: node).map { equality.holds($0.roleWord, word.rawValue) } ?? false
        case .number(let node, let field, let comparison, let number):
            status(of: node).map { comparison.holds($0[field], number) } ?? false
        case .peer(let node, let field, let equality, let id):
            status(of: node).map { equality.holds($0[field], id) } ?? false
        case .alive(let node, let isAlive): status(of: node)?.isUp == isAlive
        case .committed(let index):
            readsPeers ? peersHaveCommitted(index) : lastCommitted.index >= index
        case .applied(let index, let subset):
            statuses(of: subset).allSatisfy { $0[.applied] >= index }
        case .agree: liveNodesAgree(readsPeers)
        case .value(let key, let equality, let value, let subset):
            values(of: key, on: subset).allSatisfy { [expected = value.bytes] in
                equality.holds($0, expected)
            }
        case .noValue(let key, let subset): values(of: key, on: subset).allSatisfy { $0 == nil }
        case .logsEqual(let one, let other):
            isSameLog(status(of: one), status(of: other), readsPeers)
        }
    }

    /// How many nodes consider themselves leader.
    var leaderCount: Int { nodes.count { NodeState($0).role == .leader } }

    private func peersHaveCommitted(_ index: LogIndex) -> Bool {
        if setup.engine.countsCommitAtOnce { return highestCommitted >= index }
        // Older recordings ask whether a majority knows that the entry is committed.
        let quorum = Quorum(of: newestConfiguration)
        let holders = quorum.voters.filter { node($0).map(NodeState.init)?.commit ?? 0 >= index }
        return quorum.isReached(by: NodeSet(holders))
    }

    private func liveNodesAgree(_ readsPeers: Bool) -> Bool {
        let live = states.filter({ $0.isUp })
        guard let first = live.first else { return false }
        // A node that is still loading a snapshot has not applied any of it yet.
        return live.allSatisfy {
            isSameLog($0, first, readsPeers) && $0[.applied] == first[.applied]
        }
            && nodes.allSatisfy { !$0.isUp || $0.simulatedPeer?.raft.holdsApply != true }
            && (!setup.engine.convergesAfterSnapshots || !isSendingSnapshots)
    }

    private func values(of key: [UInt8], on subset: NodeSetReference) -> [[UInt8]?] {
        nodeIndices(of: subset).map { nodes[$0].simulatedPeer?.machine.data[key] }
    }

    /// Whether a live node is still waiting for a live node's reply to a snapshot.
    private var isSendingSnapshots: Bool {
        nodes.contains { sender in
            sender.outgoingSnapshots.contains { node($0.message.to)?.isUp == true }
        }
    }

    /// Whether two logs match and end at the same entry; one may be compacted further.
    private func isSameLog(_ one: NodeState?, _ other: NodeState?, _ readsPeers: Bool) -> Bool {
        guard let one = one?.knownLog, let other = other?.knownLog else { return false }
        if readsPeers {
            return one.last == other.last
                && one.digest(at: one.lastIndex) == other.digest(at: other.lastIndex)
        }
        // The digest of an observed log begins at its base, so compare the entries that both have.
        let start = max(one.firstIndex, other.firstIndex)
        let lastTerms = Set([one.last.term, other.last.term]).subtracting([0])
        return one.lastIndex == other.lastIndex && lastTerms.count <= 1
            && one.entries(from: start).elementsEqual(other.entries(from: start)) {
                $0.mayEqual($1)
            }
    }

    func status(of reference: NodeReference) -> NodeState? {
        resolve(reference).flatMap(node).map(NodeState.init)
    }

    func nodeIndices(of reference: NodeSetReference) -> [Int] {
        resolve(reference).map({ $0.arrayIndex }).filter { $0 < nodes.count }
    }

    func statuses(of reference: NodeSetReference) -> [NodeState] {
        nodeIndices(of: reference).map { NodeState(nodes[$0]) }
    }
}

/// The values that a condition reads. An unknown one is a placeholder, which only a recording that
/// is not strict ever gets to see.
extension NodeState {
    var roleWord: String { isUp ? (role ?? .follower).word : RoleWord.down.rawValue }

    subscript(field: NumberField) -> Int {
        switch field {
        case .term: term ?? 0
        case .commit: commit ?? 0
        case .applied: applied ?? 0
        case .first: knownLog.firstIndex
        case .last: knownLog.lastIndex
        case .truncated: knownLog.base.index
        case .deleted: deleted ?? knownLog.base.index
        case .snapshot: snapshot?.index ?? 0
        }
    }

    subscript(field: PeerField) -> NodeID { (field == .vote ? vote : leader) ?? NodeID.none }
}

extension Simulation {
    /// The current value of a count such as `waiting`.
    package func count(of word: CountWord) -> Int {
        switch word {
        case .waiting: requests.openCount + clients.count { $0.state != .idle }
        case .answered: requests.successCount
        case .reads: reads.count { $0.index != nil }
        case .voters: configuration.voters.count
        case .outgoing: configuration.outgoing.count
        case .learners: configuration.learners.count
        case .transfers: nodes.reduce(0) { $0 + $1.outgoingSnapshots.count }
        case .cuts: cutLinkCount
        }
    }

    private var cutLinkCount: Int {
        let all = NodeSet(first: nodes.count)
        var count = 0
        for one in all {
            for other in all where one.arrayIndex < other.arrayIndex {
                if network[one, other].isCut || network[other, one].isCut { count += 1 }
            }
        }
        return count
    }

    /// Returns the node that `reference` denotes, or nil for `leader` if there is no leader.
    public func resolve(_ reference: NodeReference) -> NodeID? {
        switch reference {
        case .node(let id): id
        case .leader: leader
        }
    }

    /// Returns the nodes that `reference` denotes. `leader` adds none if there is no leader.
    public func resolve(_ reference: NodeSetReference) -> NodeSet {
        reference.items.reduce(NodeSet()) { $0.union(resolve($1)) }
    }

    private func resolve(_ item: NodeSetReference.Item) -> NodeSet {
        let all = NodeSet(first: nodes.count)
        switch item {
        case .node, .range: return item.numbered
        case .all: return all
        case .leader: return leader.map { [$0] } ?? []
        case .followers: return leader.map { all.subtracting([$0]) } ?? all
        case .majority: return majority
        case .minority: return all.subtracting(majority)
        }
    }

    /// The leader, then the live nodes with the lowest numbers, until they are more than half.
    private var majority: NodeSet {
        var result: NodeSet = leader.map { [$0] } ?? []
        for node in nodes where node.isUp && result.count <= nodes.count / 2 {
            result.insert(node.id)
        }
        return result
    }
}

/// Running or searching until a condition holds.
extension History {
    /// Steps until a condition holds, or until the next step would come after `deadline`.
    /// - Returns: Whether it holds.
    mutating func step(until condition: Condition, by deadline: VirtualTime, isWritten: Bool)
        -> Bool
    {
        let cost = testCost(of: condition)
        var before = ConditionBaseline(for: condition, in: world)
        while !world.accepts(condition, since: before, isWritten: isWritten) {
            if cost > 0 { charge(cost) }
            before.move(to: world)
            guard let due = nextStepTime(), due <= deadline, stepForward() else { return false }
        }
        return true
    }

    /// The cost of testing a condition once, measured in steps.
    func testCost(of condition: Condition) -> Int { condition.cost * world.nodes.count / 16 }

    /// Returns the first move count, from `start` on, at which `condition` holds on a branch.
    public func firstMove(of id: BranchID, from start: Int, where condition: Condition) -> Int? {
        firstMove(of: id, from: start, limit: .max, where: condition, isWritten: false)
    }

    func firstMove(
        of id: BranchID, from start: Int, limit: Int, where condition: Condition, isWritten: Bool
    ) -> Int? {
        var baseline: ConditionBaseline?
        return firstMove(of: id, from: start, limit: limit) { world, _ in
            if baseline == nil { baseline = ConditionBaseline(for: condition, in: world) }
            guard let before = baseline else { return false }
            baseline?.move(to: world)
            return world.accepts(condition, since: before, isWritten: isWritten)
        }
    }

    /// Returns the last move count below `end` at which `condition` became true on a branch.
    public func lastMove(of id: BranchID, before end: Int, where condition: Condition) -> Int? {
        var watch: ConditionWatch?
        return lastMove(of: id, before: end) { world in
            watch = ConditionWatch(condition, in: world)
            return watch?.holds == true
        } fires: { world in
            watch?.fires(in: world) == true
        }
    }
}

extension Condition {
    /// Roughly how many node lookups one test takes; a large value counts as several.
    var cost: Int {
        switch self {
        case .not(let condition): condition.cost
        case .and(let all), .or(let all): all.reduce(0) { $0 + $1.cost }
        // It looks at every pair of nodes.
        case .count(.cuts, _, _), .sentBetween: 16
        default: 1 + fillerSize / 1_024
        }
    }
}
