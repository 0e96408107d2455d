import Narrators
import RaftSim

/// A copy of one branch that runs on past its tip, with a cursor of its own.
package struct ComparedRun: Sendable {
    @Shared private(set) var history: History
    /// The cluster at the outcome, and what led there.
    @Shared private(set) var end: Simulation
    @Shared private(set) var summary: RunSummary
    /// Where the recorded branch ends.
    let tip: VirtualTime
    let commands: CommandRunner

    package var name: String { history.branch.name }
    package var world: Simulation { history.world }
    /// The latest story-level event between the fork and the cursor.
    var latest: History.FoundEvent? { summary.story.last { $0.moves <= history.moves } }
    /// Whether anything happens by itself after the tip.
    var canGoOn: Bool { commands.canRun(in: end) && end.setup.pace != .manual }
    var isSettled: Bool { end.verdict.isStopped || end.agreement != nil }
    /// Ten election timeouts.
    var patience: Duration { timeout * 10 }
    /// Attached code doesn't tell its timeout, so that is a guess.
    private var timeout: Duration {
        end.options.tick * (end.access == nil ? 40 : end.options.election)
    }

    init(_ id: BranchID, of original: History, fork: Int, _ commands: CommandRunner) {
        var history = original
        (history.limits, history.exceededLimit, history.remainingMoves) = (nil, nil, nil)
        history.switchBranch(to: id)
        (tip, self.commands) = (history.branch.tip.time, commands.forTrial)
        end = history.world
        summary = RunSummary(of: history, fork: fork, commands.l10n)
        self.history = history
    }

    /// Runs on until the nodes agree and that lasts longer than any election timer.
    /// - Returns: when they began to agree, or else when `patience` ran out.
    mutating func settle() -> VirtualTime {
        var (time, since, agreement) = (tip, tip, world.agreement)
        while canGoOn, agreement == nil ? time < tip + patience : time <= since + timeout * 2 {
            guard !world.verdict.isStopped else { return world.now }
            time = time + end.options.tick
            extend(until: time)
            if world.agreement != agreement { (since, agreement) = (time, world.agreement) }
            if since > tip + patience { break }
        }
        return agreement == nil ? time : since
    }

    /// Makes the branch reach a time, and leaves the cursor at its tip.
    mutating func extend(until time: VirtualTime) {
        history.go(toMove: history.tipMoves)
        guard canGoOn, time >= world.now else { return }
        var session = SessionRunner(history: history)
        while commands.extend(&session, until: time) {}
        history = session.history ?? history
        if canGoOn, !world.verdict.isStopped { history.moveClock(to: time) }
    }

    /// Takes the state at a time as the outcome. A run that is far behind that time ends earlier.
    mutating func conclude(at time: VirtualTime) {
        extend(until: min(time, history.branch.tip.time + patience * 10))
        go(to: time)
        summary.read(history)
        end = world
    }

    mutating func go(to time: VirtualTime) {
        guard time < history.branch.tip.time else { return history.go(toMove: history.tipMoves) }
        if time < world.now { history.go(toMove: history.move(at: time), clock: time) }
        history.advance(to: time)
        // The last move of a branch sets the clock to its end.
        if world.now > time { history.go(toMove: history.moves, clock: time) }
    }

    /// The same actions with other random numbers, concluded no earlier than this run.
    /// - Returns: nil if an action on a message no longer finds it, which is another experiment.
    func shifted(by shift: Int, after fork: Int) -> ComparedRun? {
        var replay = EditedReplay(
            trialOf: history, from: fork + 1, shift: shift, until: tip, commands)
        while !replay.isDone { replay.advance() }
        guard !replay.intent.hasMissedMessage else { return nil }
        var run = ComparedRun(replay.history.current, of: replay.history, fork: fork, commands)
        run.conclude(at: max(end.now, run.settle()))
        return run
    }
}

extension Simulation {
    /// The running members that the leader can talk to, itself included; nil without a majority.
    var ledMajority: [NodeID]? {
        guard let leader, nodes[leader.arrayIndex].isRunning else { return nil }
        let reached = state(of: leader).configuration.members.filter {
            node($0)?.isRunning == true && !network[leader, $0].isCut && !network[$0, leader].isCut
        }
        return quorum.isReached(by: NodeSet(reached)) ? Array(reached) : nil
    }

    /// The term and last index on which the leader and all nodes that it reaches agree; nil while
    /// they have work to do. A workload never ends, so with one only the term counts.
    fileprivate var agreement: Position? {
        guard let leader = leader.map(state), let others = ledMajority?.map(state),
            let term = leader.term, others.allSatisfy({ $0.term == term })
        else { return nil }
        if workload != nil {
            return lastCommitted.term == term ? Position(index: 0, term: term) : nil
        }
        // A leader can't commit entries of earlier terms by themselves (§5.4.2).
        let isDone = leader.commit ?? .max >= leader.lastIndex ?? 0 || leader.last?.term != term
        let areLevel = others.allSatisfy {
            $0.lastIndex ?? 0 >= leader.lastIndex ?? 0 && $0.commit ?? 0 >= leader.commit ?? 0
                && $0.applied ?? 0 >= leader.applied ?? 0
        }
        let isApplied = access == nil || leader.applied == leader.commit
        guard isDone, areLevel, isApplied, clients.allSatisfy({ $0.state == .idle }) else {
            return nil
        }
        return Position(index: leader.lastIndex ?? 0, term: term)
    }
}
