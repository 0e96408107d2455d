import Debugger
import Narrators
import Panes
import RaftSim

/// What one branch has done since a fork: its decisions, and what became of the user's writes.
package struct RunSummary: Sendable {
    /// Something that a run decided, whenever it did. Timing alone is no difference.
    enum Decision: Hashable, Sendable {
        case campaigns(NodeID, Term)
        case votes(NodeID, for: NodeID, Term, isGranted: Bool)
        case wins(NodeID, Term)
        case stepsDown(NodeID, Term)
        case commits(String)
        case loses(String)
        case violates
    }

    package enum WriteFate: Hashable, Sendable {
        /// The user may have proposed the same command several times.
        case committed(times: Int)
        /// It can never be committed.
        case lost
        case uncommitted
        /// No log has had it.
        case absent
    }

    /// A log entry with a write of the user.
    package struct Write: Sendable {
        package let name: String
        package let position: Position
        /// The same for all retries of a client's request.
        package let stamp: RequestStamp?
        package var fate = WriteFate.uncommitted
        /// When it reached each node's log.
        package var arrivals: [NodeID: VirtualTime] = [:]
    }

    typealias Made = (decision: Decision, found: History.FoundEvent)

    private(set) var decisions: [Made] = []
    package private(set) var writes: [Write] = []
    /// The nodes that install a snapshot after the fork.
    private(set) var snapshotReceivers = NodeSet()
    package private(set) var actions: [(action: PastAction, time: VirtualTime)] = []
    /// The main story-level event of each move that has one.
    package private(set) var story: [History.FoundEvent] = []
    /// Each node's role and term, whenever one changes. These begin before the fork.
    package private(set) var roles: [(time: VirtualTime, nodes: [TimelineLane.Slice])] = []

    let fork: Int
    private let commands: CommandRunner
    /// How many moves have been read.
    private var moves: Int
    /// The offset of each entry in `writes`, and of the writes that may still be committed.
    private var offsets: [Position: Int] = [:]
    private var open: [Int] = []
    /// The term that each node was last seen to have at each index after `floor`.
    private var terms: [NodeID: [LogIndex: Term]] = [:]
    private var floor: LogIndex = 0
    /// What the user told clients to send. A workload's requests are not the user's.
    private var requests: Set<[KeyValueCommand.Operation]> = []

    /// Reads the past that the branches share. That begins at the user's first write, because the
    /// logs at the fork may have been compacted.
    init(of history: History, fork: Int, _ commands: CommandRunner) {
        let first = history.actionMoves.first {
            history.action(atMove: $0)?.resolved.kind?.asksForEntry == true
        }
        (self.fork, self.commands) = (fork, commands)
        moves = max(0, min(fork - 200, (first ?? fork) - 1))
        var history = history
        history.go(toMove: moves, clock: .start)
        noteRoles(in: history.world, at: history.world.now)
        floor = history.world.lastCommitted.index
        for state in history.world.states { noteLog(of: state, at: history.world.now) }
        history.go(toMove: fork, clock: .start)
        read(history)
    }

    /// The fate of each write, by its name.
    var fates: [String: WriteFate] {
        Dictionary(grouping: writes, by: { $0.name }).mapValues { all in
            let stamps = all.filter { $0.fate == .committed(times: 1) }.map { $0.stamp }
            let times = stamps.count { $0 == nil } + Set(stamps.compactMap { $0 }).count
            if times > 0 { return .committed(times: times) }
            return all.allSatisfy { $0.fate == .lost } ? .lost : .uncommitted
        }
    }

    /// Reads on up to the cursor of the branch.
    package mutating func read(_ branch: History) {
        for case .request(_, let command) in branch.journal.map({ $0.input }) {
            requests.insert(command.operations)
        }
        var history = branch
        history.go(toMove: moves)
        while moves < branch.moves, moves % 1_024 != 0 || commands.proceeds {
            let steps = history.stepCount
            guard history.stepForward() else { break }
            moves = history.moves
            let events = history.events[history.lastMove]
            if moves > fork, let action = history.action(atMove: moves) {
                actions.append((action, action.time ?? history.world.lastStepAt))
            }
            if let event = events.first(where: { $0.mayChangeRole }) {
                noteRoles(in: history.world, at: event.time)
            }
            if moves > fork, let event = events.last(where: { $0.news.isHighlight }) {
                // An action says more than its first consequences.
                let action = events.first { $0.news.isHighlight && history.stepCount == steps }
                story.append(History.FoundEvent(event: action ?? event, moves: moves))
            }
            for event in events {
                let found = History.FoundEvent(event: event, moves: moves)
                for decision in take(event, history) where moves > fork {
                    // Attached code reports a change, and then the fact that explains it.
                    if decisions.last?.decision == decision { decisions.removeLast() }
                    decisions.append((decision, found))
                }
            }
        }
        _ = decideWrites(at: .none, in: branch.world)
    }

    private mutating func take(_ event: Event, _ history: borrowing History) -> [Decision] {
        func becomes(_ role: Role, _ term: Term) -> [Decision] {
            if role == .leader { return [.wins(event.node, term)] }
            return role == .candidate ? [.campaigns(event.node, term)] : []
        }
        switch event.kind {
        case .fact(.election(.roleChanged(let change))) where change.isStepDown:
            return [.stepsDown(event.node, change.oldTerm)]
        case .fact(.election(.roleChanged(let change))): return becomes(change.to, change.term)
        case .observed(.became(let role, let term?)): return becomes(role, term)
        case .fact(.election):
            guard let answer = event.voteAnswer, answer.isVote || answer.refusal != nil else {
                return []
            }
            return [
                .votes(event.node, for: answer.candidate, answer.term, isGranted: answer.isVote)
            ]
        case .fact(.leader(.commitAdvanced)), .observed(.committed):
            return decideWrites(at: event.node, in: history.world)
        case .fact(.follower(.appendAccepted)) where event.acceptedAppend?.appended == nil:
            return []
        case .fact(.leader(.proposalAppended)), .fact(.follower(.appendAccepted)),
            .fact(.membership), .observed(.logGrew), .observed(.logReplaced):
            noteLog(of: history.world.state(of: event.node), at: event.time)
            return []
        case .fact(.snapshot(.snapshotRestored)) where moves > fork:
            snapshotReceivers.insert(event.node)
            return []
        case .violated: return [.violates]
        case .observed(.misstep(let finding)): return finding.isDoubtful ? [] : [.violates]
        default: return []
        }
    }

    private mutating func noteRoles(in world: Simulation, at time: VirtualTime) {
        let nodes = world.states.map { state in
            TimelineLane.Slice(
                role: state.isUp ? state.role ?? .follower : nil, term: state.term ?? 0,
                reach: world.isIsolated(state.id) ? .nobody : .majority)
        }
        if nodes != roles.last?.nodes { roles.append((time, nodes)) }
    }

    private mutating func noteLog(of state: NodeState, at time: VirtualTime) {
        guard let log = state.log else { return }
        var known = log.lastIndex
        while known > max(floor, log.base.index), terms[state.id]?[known] != log.term(at: known) {
            known -= 1
        }
        for entry in log.entries(from: known + 1) {
            terms[state.id, default: [:]][entry.index] = entry.term
            if offsets[entry.position] == nil, let write = write(in: entry) {
                offsets[entry.position] = writes.count
                open.append(writes.count)
                writes.append(write)
            }
            if let offset = offsets[entry.position] { writes[offset].arrivals[state.id] = time }
        }
    }

    private func write(in entry: Entry) -> Write? {
        let command = entry.change == nil ? KeyValueCommand(payload: entry.payload) : nil
        let formatter = CommandFormatter(commands.l10n)
        var name = formatter.full(entry.displayPayload)
        if let command {
            guard command.stamp == nil || requests.contains(command.operations) else { return nil }
            switch command.operations.count == 1 ? command.operations[0] : nil {
            case .put: name = formatter.cell(entry)
            case .get, .scan, .compactLog: return nil
            case .delete, nil: break
            }
        }
        // Attached code has only labels: `?x` is a read, and `gc` a compaction.
        guard !entry.isNoOp, entry.change?.isLeave != true, name != "gc", name.first != "?" else {
            return nil
        }
        return Write(name: name, position: entry.position, stamp: command?.stamp)
    }

    /// - Parameter node: the node whose commitIndex has advanced.
    private mutating func decideWrites(at node: NodeID, in world: Simulation) -> [Decision] {
        var made: [Decision] = []
        for offset in open {
            let (position, name) = (writes[offset].position, writes[offset].name)
            let fate = world.fate(of: position)
            guard fate.isSuperseded || position.index <= world.committedIndex else { continue }
            // Attached code may compact an entry as it commits it, which hides the entry's term.
            let term = terms[node]?[position.index] ?? position.term
            let isCommitted = !fate.isSuperseded && term <= position.term
            writes[offset].fate = isCommitted ? .committed(times: 1) : .lost
            made.append(isCommitted ? .commits(name) : .loses(name))
        }
        open = open.filter { writes[$0].fate == .uncommitted }
        return made
    }
}

extension Event {
    fileprivate var mayChangeRole: Bool {
        switch kind {
        case .fact(.election(.roleChanged)), .order, .observed, .cluster, .network(.linkChanged):
            true
        default: false
        }
    }
}
