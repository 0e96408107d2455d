import Narrators
import RaftSim

/// Tests the end of a chain of causes by experiment. An action is the cause of an effect that never
/// happens without it, and happens again with it, even under other random numbers.
///
/// The chain's own action is tried first, then each of the latest faults, and then both together.
struct CauseCheck: Sendable {
    enum Verdict: Sendable {
        /// Nothing can be replayed, or the replays were too long or ended early.
        case unchecked
        case confirmed
        /// Other random numbers prevent the effect too, or bring it about without the action.
        case chance
        case otherFault(History.FoundEvent)
        /// It takes the removal of both the action and this fault to prevent the effect.
        case either(History.FoundEvent)
        case noSingleCause
    }

    /// Nil while the check is running.
    var verdict: Verdict?
    private let effect: WhyEffect
    /// The moves of the chain's own action; empty if it has none.
    private let action: [Int]
    private let window: ClosedRange<VirtualTime>
    /// When the chain's last event happened, who led just before, and who does so in the replay.
    private let origin: (time: VirtualTime, leader: NodeID?)
    private var replayedLeader: NodeID?
    /// The actions that no replay repeats.
    private let omitted: Set<Int>
    /// The sets of actions that are still to be tried.
    private var suspects: [[Int]]
    /// The replays for each suspect, and for those that are done, whether the effect happened.
    private let plan: [(isRemoved: Bool, shift: Int)]
    private var results: [Bool] = []
    private var replay: EditedReplay?
    /// The verdict if none of the remaining suspects is confirmed.
    private var fallback = Verdict.noSingleCause
    /// What took the place of the event in the replay without the action.
    private var recurrence: Event?
    private var slicesLeft = 256

    private static let maxFaults = 8

    /// - Parameter end: the last link of the effect's chain.
    init(of effect: WhyEffect, endingAt end: WhyLink, in history: History) {
        (self.effect, action) = (effect, end.action.map(Array.init) ?? [])
        let move =
            end.action?.lowerBound ?? history.branch.moves(atStep: end.subject.step, inputs: 0)
        let before = history.world(at: Place(branch: history.current, moves: move - 1))
        // A replay gives attached code its action right after the step before.
        origin = (
            history.action(atMove: move)?.time ?? before?.lastStepAt ?? .start, before?.leader
        )
        window = effect.window(after: action.isEmpty ? .start : origin.time)
        let actions = history.actionMoves
        func command(_ move: Int) -> ActionCommand? { history.action(atMove: move)?.resolved }
        // Without its election, `elect` would wait for seconds. Time passes in a replay anyway.
        omitted = Set(actions.filter { $0 > effect.moves || command($0)?.awaitsElection == true })
        let faults = actions.filter {
            $0 <= effect.moves && end.action?.contains($0) != true
                && command($0)?.kind?.isDisruptive == true
        }
        let recent: [[Int]] = faults.suffix(Self.maxFaults).reversed().map { [$0] }
        suspects =
            action.isEmpty ? recent : [action] + recent + recent.map { [action] in $0 + action }
        let (without, with) = history.world.canShiftRandomNumbers ? (8, 5) : (1, 1)
        plan = (0..<without).map { (true, $0) } + (0..<with).map { (false, $0) }
    }

    /// Replays for a few hundredths of a second.
    mutating func advance(in history: History, _ commands: CommandRunner) {
        guard let suspect = suspects.first else { return verdict = fallback }
        guard slicesLeft > 0, commands.canRun(in: history.world) else {
            return verdict = .unchecked
        }
        slicesLeft -= 1
        let (isRemoved, shift) = plan[results.count]
        if replay == nil { replayedLeader = origin.leader }
        var trial =
            replay.take()
            ?? EditedReplay(
                trialOf: history, from: suspect.min() ?? 1,
                without: isRemoved ? omitted.union(suspect) : omitted, shift: shift,
                until: window.upperBound, commands)
        // Under other random numbers, another node may win the election that the action causes.
        let isLoose =
            !suspect.contains(where: action.contains) || !isRemoved && effect.followsTimeout
        var isSeen = false
        trial.advance { event, world in
            if event.time < origin.time { replayedLeader = world.leader }
            guard !isSeen, window.contains(event.time) else { return }
            isSeen = effect.matches(event, in: world, loosely: isLoose)
            if isSeen, suspect == action, results.isEmpty, !effect.isAbsence { recurrence = event }
        }
        guard isSeen || trial.isDone else { return replay = trial }
        // A replay that ends early does not show that the effect stays away.
        guard isSeen || !trial.isCutShort else { return dismiss(as: .unchecked) }
        // A fault that only decided who leads has changed what the later actions mean.
        let isComparable =
            suspect == action || origin.leader == nil || replayedLeader == origin.leader
        guard isComparable || shift != 0 else { return dismiss(as: .chance) }
        // If the random numbers have done that, a missing effect says nothing against the fault.
        results.append(isSeen != effect.isAbsence || !isRemoved && !isComparable)
        judge(suspect, in: history)
    }

    private mutating func judge(_ suspect: [Int], in history: History) {
        let (isRemoved, shift) = plan[results.count - 1]
        if isRemoved, results.last == true {
            return dismiss(as: shift == 0 ? .noSingleCause : .chance)
        }
        if !isRemoved, shift == 0, results.last == false { return dismiss(as: .unchecked) }
        // Removing any action prevents a rare event. No chain speaks for a fault that is only a
        // suspect, so with that fault, the effect must happen every time.
        let misses = results.dropFirst(plan.count { $0.isRemoved }).count { !$0 }
        // If the chain's action is needed, another fault can only have decided the details.
        if suspect == action, misses > 2 { return verdict = .chance }
        guard suspect == action || misses == 0 else { return dismiss(as: .chance) }
        guard results.count == plan.count else { return }
        guard suspect != action else { return verdict = .confirmed }
        history.forEachMove(of: history.current, from: suspect[0] - 1) { events in
            let fault = events.first.map { History.FoundEvent(event: $0, moves: suspect[0]) }
            verdict =
                fault.map(suspect.count > 1 ? Verdict.either : Verdict.otherFault) ?? .unchecked
            return false
        }
    }

    private mutating func dismiss(as reason: Verdict) {
        results = []
        guard suspects.removeFirst() == action else { return }
        fallback = reason
        if case .unchecked = reason { verdict = reason }
        // This run needed the action, so only an earlier fault can be a better answer.
        if case .chance = reason {
            suspects = suspects.filter { $0.count == 1 && $0[0] < action[0] }
        }
    }

    /// The result so far; nil if the chain ends without an action, and no fault explains it.
    /// - Parameter author: the sentence that says who gave the action.
    func sentence(author: String, in history: History, _ l10n: Localizer) -> String? {
        let name = effect.name(l10n)
        var brief = l10n
        brief.brevity = 1
        let similar: String =
            recurrence.map {
                let text = EventNarrator(brief).sentence($0.kind, at: $0.node)
                return l10n.say("why.check.similar", ["time": l10n.time($0.time), "event": text])
            } ?? l10n.say("why.check.stillStalls")
        switch verdict {
        case .confirmed:
            let (action, replays) = (history.quote(suspects[0], l10n), plan.count { $0.isRemoved })
            // An action only exposes a bug.
            return (effect.isViolation ? l10n.say("why.check.exposed") : author) + " "
                + l10n.say(
                    "why.check.confirmed", count: replays, ["effect": name, "action": action])
        case .otherFault(let fault), .either(let fault):
            let sentence =
                fault.event.kind.changesSettings
                ? history.quote([fault.moves], l10n)
                : EventNarrator(l10n).sentence(fault.event.kind, at: fault.event.node)
            if suspects[0].count > 1 {
                return l10n.say(
                    "why.check.either",
                    [
                        "effect": name, "step": fault.event.step, "fault": sentence,
                        "similar": similar,
                    ])
            }
            let start =
                recurrence == nil ? "" : l10n.say("why.check.notNeeded", ["similar": similar]) + " "
            return start
                + l10n.say(
                    action.isEmpty || recurrence != nil
                        ? "why.check.fault" : "why.check.otherFault",
                    ["effect": name, "step": fault.event.step, "fault": sentence])
        case _ where action.isEmpty: return nil
        case nil: return l10n.say("why.check.running", ["effect": name])
        case .unchecked: return l10n.say("why.check.unchecked", ["effect": name])
        case .chance: return l10n.say("why.check.chance", ["effect": name])
        case .noSingleCause:
            return l10n.say("why.check.noSingleCause", ["effect": name, "similar": similar])
        }
    }
}
