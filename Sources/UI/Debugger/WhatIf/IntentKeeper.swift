import Localization
import Narrators
import RaftSim

/// Repeats the lines of one branch on another as the user meant them, and notes where that differs.
package struct IntentKeeper: Localizing, Sendable {
    package var edit = BranchEdit()
    /// Whether an action on a message was skipped because the new branch lacks that message.
    package private(set) var hasMissedMessage = false
    private var commands: CommandRunner
    /// For each command that would end a fault of the original, the one that ends it now.
    private var repairs: [Command: Command] = [:]
    /// The lines of the last note, if they were skipped and nothing has followed them.
    private var skipped: (first: String, count: Int, problem: String?)?
    /// The index of the note about dropped `expect` and `goal` lines, and how many there are.
    private var dropped: (note: Int, count: Int)?
    /// Whether the edit changed nothing.
    private var isUnchanged = false

    package var l10n: Localizer { commands.l10n }

    init(_ commands: CommandRunner) {
        self.commands = commands
        // The longest form of a reason has advice for someone who is typing.
        self.commands.l10n.brevity = 1
    }

    /// - Parameter old: nil if the action was inserted.
    package mutating func follow(_ old: PastAction?, editedTo new: PastAction) {
        isUnchanged = old?.resolved == new.resolved
        if let repair = old?.resolved.script?.repair {
            repairs[repair] = new.resolved.script?.repair
        }
    }

    /// Notes a line of narration if the new branch doesn't get it.
    mutating func pass(_ item: Narrated, at time: VirtualTime, in world: Simulation) {
        skipped = nil
        switch item.narration {
        case .say, .mark, .ask, .wait, .look: break
        // The recorder writes `expect violation` itself.
        case .expect(.violation) where world.verdict.isStopped: break
        case .expect, .goal: noteDropped(item.narration, at: time)
        case .title, .teaches, .unsay, .forbid, .check: break
        }
    }

    /// A lesson has an `expect` on every page, so they all share one note.
    private mutating func noteDropped(_ line: Narration, at time: VirtualTime) {
        guard let (note, count) = dropped else {
            dropped = (edit.notes.count, 1)
            return edit.notes.append(
                say("whatIf.dropped", "time" => l10n.time(time), "line" => line))
        }
        dropped = (note, count + 1)
        edit.notes[note] = say("whatIf.droppedSeveral", "count" => count + 1)
    }

    /// - Parameter old: the original cluster after `move`, right before the action.
    package mutating func replay(
        _ action: PastAction, after move: Int, of source: History, _ old: Simulation,
        at time: VirtualTime, in session: inout SessionRunner
    ) {
        guard let before = session.history?.world, let moves = session.history?.moves else {
            return
        }
        let command: Command? = action.resolved.script
        let time: String = l10n.time(time)
        let (line, objection) = aim(action, from: old, at: before)
        let problem = objection ?? commands.run(line, in: &session)?.problem
        let new = session.history?.action(atMove: moves + 1)
        if let repair = command?.repair { repairs[repair] = new?.resolved.script?.repair }
        // One note is enough for a burst of proposals.
        let isInBurst =
            action.resolved.isPropose && source.action(atMove: move)?.resolved.isPropose == true
        let earlier = skipped.take().flatMap { isInBurst && $0.problem == problem ? $0 : nil }
        guard let new, let history = session.history else {
            let (first, count) = (earlier?.first ?? l10n.quoted(line), earlier?.count ?? 0)
            let lines = count > 0 ? say("whatIf.burst", count: count, "first" => first) : first
            if count > 0 { edit.notes.removeLast() }
            skipped = (first, count + 1, problem)
            return edit.notes.append(
                say("whatIf.skipped", "time" => time, "problem" => "\(lines): \(problem ?? "")"))
        }
        if new.resolved != action.resolved, !isInBurst {
            edit.notes.append(
                say(
                    "whatIf.redirected",
                    "time" => time, "line" => l10n.quoted(action.given),
                    "new" => l10n.quoted(new.resolved)))
        }
        let events = Array(history.events[history.lastMove])
        guard !history.world.verdict.isStopped, !isUnchanged,
            let reason = whyIdle(command, events, before, history.world) ?? problem
        else { return }
        var wasIdle = false
        source.forEachMove(of: source.current, from: move) { events in
            let after = source.world(at: Place(branch: source.current, moves: move + 1))
            wasIdle = whyIdle(command, events, old, after ?? old) != nil
            return false
        }
        guard !wasIdle else { return }
        edit.notes.append(
            say("whatIf.noEffect", "time" => time, "line" => l10n.quoted(line), "reason" => reason))
    }

    /// The line that means in the new cluster what this one meant in the old, or why none does.
    private mutating func aim(_ action: PastAction, from old: Simulation, at new: Simulation)
        -> (line: ParsedLine, objection: String?)
    {
        let line: ParsedLine = action.given
        // Message numbers differ between branches, so find the message by its contents.
        if case .message(let number, let order)? = line.script {
            let twin = old.network.flight(number).flatMap(new.network.twin)
            hasMissedMessage = hasMissedMessage || twin == nil
            return (
                ParsedLine(.message(twin ?? number, order)),
                twin == nil ? say("whatIf.notInFlight") : nil
            )
        }
        guard let command = action.resolved.script else { return (line, nil) }
        if let repair = repairs.removeValue(forKey: command) {
            let meansTheSame = repair == command && old.leader == new.leader
            return (meansTheSame ? line : ParsedLine(repair), nil)
        }
        switch command {
        case .wipe(let node, let start):
            guard case .restart(let now) = repairs[.restart(node)] else { break }
            return (ParsedLine(.wipe(now, from: start)), nil)
        case .restart where repairs.values.contains(command),
            .thaw where repairs.values.contains(command):
            return (line, say("whatIf.otherFault"))
        // Attached code would crash a node that is up in order to restart it.
        case .restart where command.disabledReason(in: old, l10n) == nil:
            return (line, command.disabledReason(in: new, l10n))
        default: break
        }
        return (line, nil)
    }

    /// Why an action that the cluster accepted did nothing; nil if it did something.
    private func whyIdle(
        _ command: Command?, _ events: [Event], _ before: Simulation, _ after: Simulation
    ) -> String? {
        func keeps<Value: Equatable>(_ value: (Simulation) -> Value) -> String? {
            value(before) == value(after) ? say("whatIf.alreadySo") : nil
        }
        func links(_ world: Simulation) -> [Link] {
            let all = NodeSet(first: world.nodes.count)
            return all.flatMap { from in all.map { world.network[from, $0] } }
        }
        switch command {
        case .heal, .rejoin:
            return keeps { links($0).map { $0.isCut } }.map { _ in say("whatIf.nothingCut") }
        case .partition, .isolate, .cut: return keeps { links($0).map { $0.isCut } }
        case .link: return keeps { links($0).map { $0.faults } }
        case .set: return keeps { $0.options }
        case .workload: return keeps { $0.workload }
        case .breakRule, .mendRule: return keeps { $0.nodes.map { $0.bugs } }
        case .clock: return keeps { $0.nodes.map { $0.clockRate } }
        case .disk:
            return keeps { $0.nodes.map { $0.isDiskFull } }.flatMap { _ in
                keeps { $0.nodes.map { $0.diskFaults.latency } }
            }
        case .campaign, .propose, .change, .transfer: break
        default: return nil
        }
        return events.first {
            switch $0.kind {
            case .fact(.election(.campaignRefused)), .fact(.leader(.proposalDropped)),
                .fact(.membership(.changeRefused)), .fact(.leadership(.transferRefused)),
                .client(.answered(_, .notLeader)):
                true
            default: false
            }
        }.map { event in
            guard case .fact = event.kind else { return ErrorFormatter(l10n).message(.notLeader) }
            return EventNarrator(l10n).sentence(event)
        }
    }

}

extension Command {
    /// The command that ends this fault; nil if it is no fault of one node or link.
    fileprivate var repair: Command? {
        switch self {
        case .crash(let node, _, _): .restart(node)
        case .freeze(let node): .thaw(node)
        case .isolate(let node): .rejoin(node)
        case .cut(let link): .heal(link)
        case .breakRule(let bug, let node): .mendRule(bug, node)
        default: nil
        }
    }
}

extension Network {
    /// The number of the message in flight that equals one of another branch; nil if there is none,
    /// or if several are equally good.
    fileprivate func twin(of old: Flight) -> Int? {
        let wanted = old.message
        let equal = flights.filter { flight in
            let new = flight.message
            return (new.kind, new.from, new.to) == (wanted.kind, wanted.from, wanted.to)
                && (new.term, new.position, new.reject) == (
                    wanted.term, wanted.position, wanted.reject
                )
                && new.entries == wanted.entries && flight.fields?.count == old.fields?.count
        }.map { $0.number }
        return equal.contains(old.number)
            ? old.number : equal.count == 1 && old.isWholeMessage ? equal[0] : nil
    }
}
