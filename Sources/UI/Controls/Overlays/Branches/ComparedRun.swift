import Debugger
import Narrators
import RaftSim

/// A copy of one branch that runs on past its tip, with a cursor of its own.
package struct ComparedRun: Sendable {
    @Shared package private(set) var history: History
    /// The cluster at the outcome, and what led there.
    @Shared package private(set) var end: Simulation
    @Shared package private(set) var summary: RunSummary
    private let past: RunSummary
    /// Where the recorded branch ends.
    package let tip: VirtualTime
    package let commands: CommandRunner

    /// Nodes that agree are checked again at least this often in an election timeout, but at most
    /// once a tick. A lesson's timeout may have a thousand ticks.
    private static let rechecksPerTimeout = 25

    package var name: String { history.branch.name }
    package var world: Simulation { history.world }
    /// The latest story-level event between the fork and the cursor.
    package var latest: History.FoundEvent? { summary.story.last { $0.moves <= history.moves } }
    /// Whether anything happens by itself after the tip.
    var canGoOn: Bool { commands.canRun(in: end) && end.pace != .manual }
    package var isSettled: Bool { end.verdict.isStopped || end.agreement != nil }
    /// Ten election timeouts.
    package var patience: Duration { timeout * 10 }
    /// Attached code doesn't tell its timeout, so that is a guess.
    private var timeout: Duration {
        end.options.tick * (end.access == nil ? 40 : end.options.election)
    }

    /// - Parameter past: the summary up to the fork.
    init(_ history: History, after past: RunSummary, _ commands: CommandRunner) {
        (tip, self.commands, self.past) = (history.branch.tip.time, commands.forTrial(), past)
        end = history.world
        summary = past
        self.history = history
    }

    /// Runs on until the nodes agree and that lasts longer than any election timer.
    /// - Returns: when they began to agree, or else when `patience` ran out.
    package mutating func settle() -> VirtualTime {
        guard canGoOn else { return tip }
        let tick: Duration = end.options.tick
        let deadline: VirtualTime = tip + patience
        let longestTimer: Duration = timeout * 2
        let recheckInterval: Duration =
            tick
            * max(
                1, Int(clamping: timeout.microseconds / tick.microseconds) / Self.rechecksPerTimeout
            )
        var time = tip
        var since = tip
        var agreement: Position? = world.agreement
        // One session for the whole wait: each new one would copy the recent events.
        var session = sessionAtTip()
        defer { history = session.history ?? history }
        while canGoOn, commands.proceeds, since <= deadline {
            let isOver = agreement == nil ? time >= deadline : time > since + longestTimer
            if isOver { break }
            if let world = session.history?.world, world.verdict.isStopped { return world.now }
            time = time + (agreement == nil ? tick : recheckInterval)
            extend(&session, until: time)
            let current: Position? = session.history?.world.agreement
            if current != agreement {
                agreement = current
                since = time
            }
        }
        return agreement == nil ? time : since
    }

    /// Makes the branch reach a time, and leaves the cursor at its tip.
    mutating func extend(until time: VirtualTime) {
        var session = sessionAtTip()
        guard canGoOn, time >= world.now else { return }
        extend(&session, until: time)
        history = session.history ?? history
    }

    private mutating func sessionAtTip() -> SessionRunner {
        history.go(toMove: history.tipMoves)
        return SessionRunner(history: history)
    }

    private func extend(_ session: inout SessionRunner, until time: VirtualTime) {
        while commands.proceeds, commands.extend(&session, until: time) {}
        let isStopped = session.history?.world.verdict.isStopped == true
        if canGoOn, commands.proceeds, !isStopped { session.history?.moveClock(to: time) }
    }

    /// Takes the state at a time as the outcome. A run that is far behind that time ends earlier.
    package mutating func conclude(at time: VirtualTime) {
        extend(until: min(time, history.branch.tip.time + patience * 10))
        go(to: time)
        summary.read(history)
        end = world
    }

    package mutating func go(to time: VirtualTime) {
        guard time < history.branch.tip.time else { return history.go(toMove: history.tipMoves) }
        if time < world.now { history.go(toMove: history.move(at: time), clock: time) }
        history.advance(to: time)
        // The last move of a branch sets the clock to its end.
        if world.now > time { history.go(toMove: history.moves, clock: time) }
    }

    /// The same actions with other random numbers, concluded no earlier than this run.
    /// - Returns: nil if an action on a message no longer finds it, which is another experiment.
    func shifted(by shift: Int) -> ComparedRun? {
        var replay = EditedReplay(
            trialOf: history, from: past.fork + 1, shift: shift, until: tip, commands)
        replay.finish()
        guard replay.isDone, !replay.intent.hasMissedMessage else { return nil }
        var run = ComparedRun(replay.history, after: past, replay.commands)
        run.conclude(at: max(end.now, run.settle()))
        return commands.proceeds && run.canGoOn ? run : nil
    }
}

extension Simulation {
    /// The term and last index on which the leader and all nodes that it reaches agree; nil while
    /// they have work to do. A workload never ends, so with one only the term counts.
    fileprivate var agreement: Position? {
        guard let leader = leader.map(state), let term = leader.term, reachesMajority(leader.id)
        else { return nil }
        let others = reachable(from: leader.id).intersection(leader.configuration.members).map(
            state)
        guard others.allSatisfy({ $0.term == term }) else { return nil }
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
