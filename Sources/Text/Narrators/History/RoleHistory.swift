import RaftSim

/// Each node's role, term and cut links over a whole branch, stored as a list of changes per node.
///
/// It takes memory in proportion to the number of elections and faults, not of steps.
package struct RoleHistory: Sendable {
    /// A node's state from one move until its next change.
    package struct Phase: Sendable {
        package var moves = 0
        package var time = VirtualTime.start
        package var role = Role.follower
        package var term: Term = 0
        package var isUp = true
        /// The nodes that it cannot send to, and those that it cannot receive from.
        package var cutTo: NodeSet = []
        package var cutFrom: NodeSet = []
        /// The quorum as this node sees it; nil until its configuration first changes.
        package var quorum: Quorum?
    }

    /// For each node, its phases in order. A node that has not changed yet has none.
    private var phases: [[Phase]] = []
    /// The move at which each node was added; the first nodes are not listed.
    private var additions: [(node: NodeID, moves: Int)] = []
    /// The time of a move, whenever the clock has advanced by another 0.4 %.
    private var clock: [(moves: Int, time: VirtualTime)] = []
    /// How many moves have been processed.
    private(set) var processedMoves = 0

    package func phases(of node: NodeID) -> [Phase] {
        node.arrayIndex < phases.count ? phases[node.arrayIndex] : []
    }

    /// The highest term that any node was in after a number of moves.
    package func highestTerm(at moves: Int) -> Term {
        phases.map { phases in
            let count = phases.partitioningIndex { $0.moves > moves }
            return count > 0 ? phases[count - 1].term : 0
        }.max() ?? 0
    }

    /// The move at which a node was added, which starts its first phase; nil for the first nodes.
    package func addition(of node: NodeID) -> Int? { additions.first { $0.node == node }?.moves }

    /// The time after a number of moves, to within a column of the timeline.
    package func time(at moves: Int) -> VirtualTime {
        let count = clock.partitioningIndex { $0.moves > moves }
        return count > 0 ? clock[count - 1].time : .start
    }

    /// Processes the moves after `known`, all of which `history` must hold in full.
    mutating func follow(_ history: History) {
        let events = history.events
        let first = events.indices.partitioningIndex { history.move(ofEvent: $0) > processedMoves }
        for index in first..<events.endIndex {
            record(events[index], moves: history.move(ofEvent: index))
        }
        processedMoves = history.moves
    }

    /// Processes one move, unless it was processed before.
    mutating func record(_ events: some Sequence<Event>, ofMove moves: Int) {
        guard moves > processedMoves else { return }
        for event in events { record(event, moves: moves) }
        processedMoves = moves
    }

    mutating func forget(after moves: Int) {
        processedMoves = min(processedMoves, moves)
        additions.removeAll { $0.moves > moves }
        while let last = clock.last, last.moves > moves { clock.removeLast() }
        for index in phases.indices {
            while let last = phases[index].last, last.moves > moves { phases[index].removeLast() }
        }
    }

    private mutating func record(_ event: Event, moves: @autoclosure () -> Int) {
        func change(_ node: NodeID, _ body: (inout Phase) -> Void) {
            guard node != .none else { return }
            while phases.count <= node.arrayIndex { phases.append([]) }
            var phase = phases[node.arrayIndex].last ?? Phase()
            body(&phase)
            // One partition cuts many links in one move; only the result is kept.
            if case .network = event.kind, phases[node.arrayIndex].last?.moves == moves() {
                phases[node.arrayIndex].removeLast()
            }
            (phase.moves, phase.time) = (moves(), event.time)
            phases[node.arrayIndex].append(phase)
        }
        let sampled = clock.last?.time.microseconds ?? 0
        if event.time.microseconds > sampled + sampled / 250 { clock.append((moves(), event.time)) }
        switch event.kind {
        case .fact(.election(.roleChanged(let new))):
            change(event.node) { ($0.role, $0.term) = (new.to, new.term) }
        case .fact(.membership(.configurationAdopted(let voters, let old, _, _, _))):
            var configuration = Configuration(voters: voters)
            configuration.outgoing = old
            change(event.node) { $0.quorum = Quorum(of: configuration) }
        case .order(.crashed), .observed(.killed):
            change(event.node) { ($0.isUp, $0.role) = (false, .follower) }
        case .order(.restarted(let term, _)):
            change(event.node) { ($0.isUp, $0.term) = (true, term) }
        case .observed(.started): change(event.node) { ($0.isUp, $0.role) = (true, .follower) }
        case .observed(.became(let role, let term)):
            change(event.node) { ($0.isUp, $0.role, $0.term) = (true, role, term ?? $0.term) }
        case .observed(.termRose(let term)): change(event.node) { $0.term = term }
        case .cluster(.added):
            additions.append((event.node, moves()))
            change(event.node) { _ in }
        case .network(.linkChanged(let from, let to, let isCut)):
            change(from) { $0.cutTo = isCut ? $0.cutTo.union([to]) : $0.cutTo.subtracting([to]) }
            change(to) {
                $0.cutFrom = isCut ? $0.cutFrom.union([from]) : $0.cutFrom.subtracting([from])
            }
        default: break
        }
    }
}
