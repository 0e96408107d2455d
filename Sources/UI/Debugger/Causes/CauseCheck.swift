import Localization
import Narrators
import RaftSim

/// Tests the end of a chain of causes by experiment. An action is the cause of an effect that never
/// happens without it, and happens again with it, even under other random numbers.
///
/// The chain's own action is tried first, then each of the latest faults, and then both together.
package struct CauseCheck: Sendable {
    package enum Verdict: Sendable {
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

    /// One replay for a suspect.
    private struct Trial {
        let removesSuspect: Bool
        /// Selects other random numbers; 0 keeps those of the original run.
        let shift: Int

        var keepsRandomNumbers: Bool { shift == 0 }
    }

    /// Nil while the check is running.
    package var verdict: Verdict?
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
    private let plan: [Trial]
    private var results: [Bool] = []
    @Shared private var replay: EditedReplay?
    /// The verdict if none of the remaining suspects is confirmed.
    private var fallback = Verdict.noSingleCause
    /// What took the place of the event in the replay without the action.
    private var recurrence: Event?
    private var slicesLeft = CauseCheck.maxSlices

    /// Each slice takes a few hundredths of a second, so the check gives up within seconds.
    private static let maxSlices = 256
    /// Each suspect costs several replays, so only the latest faults are tried.
    private static let maxFaults = 8
    /// How often to replay without a suspect, and with it. "Never without it" is the stronger
    /// claim, so it gets more replays.
    private static let trialCounts = (without: 8, with: 5)
    /// With the chain's own action, the effect must happen in most replays: three of the five.
    private static let maxMisses = 2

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
        func command(_ move: Int) -> ParsedLine? { history.action(atMove: move)?.resolved }
        // Without its election, `elect` would wait for seconds. Time passes in a replay anyway.
        omitted = Set(actions.filter { $0 > effect.moves || command($0)?.awaitsElection == true })
        let faults = actions.filter {
            $0 <= effect.moves && end.action?.contains($0) != true
                && command($0)?.kind?.isDisruptive == true
        }
        let recent: [[Int]] = faults.suffix(Self.maxFaults).reversed().map { [$0] }
        suspects =
            action.isEmpty ? recent : [action] + recent + recent.map { [action] in $0 + action }
        let (without, with) = history.world.canShiftRandomNumbers ? Self.trialCounts : (1, 1)
        plan =
            (0..<without).map { Trial(removesSuspect: true, shift: $0) }
            + (0..<with).map { Trial(removesSuspect: false, shift: $0) }
    }

    /// Runs the current trial for a few hundredths of a second, and judges it if it is over.
    package mutating func advance(in history: History, _ commands: CommandRunner) {
        guard let suspect = suspects.first else {
            verdict = fallback
            return
        }
        guard slicesLeft > 0, commands.canRun(in: history.world) else {
            verdict = .unchecked
            return
        }
        slicesLeft -= 1
        let trial = plan[results.count]
        var running = replay.take() ?? start(trial, of: suspect, in: history, commands)
        let match: Event? = searchNextSlice(of: &running, for: trial, of: suspect)
        if match == nil, !running.isDone {
            replay = running
        } else if match == nil, running.isCutShort {
            // A replay that ends early does not show that the effect stays away.
            dismiss(as: .unchecked)
        } else {
            finish(trial, of: suspect, match: match, in: history)
        }
    }

    private mutating func start(
        _ trial: Trial, of suspect: [Int], in history: History, _ commands: CommandRunner
    ) -> EditedReplay {
        replayedLeader = origin.leader
        return EditedReplay(
            trialOf: history, from: suspect.min() ?? 1,
            without: trial.removesSuspect ? omitted.union(suspect) : omitted, shift: trial.shift,
            until: window.upperBound, commands)
    }

    /// Advances a replay, and returns its first event that counts as the effect's event.
    private mutating func searchNextSlice(
        of running: inout EditedReplay, for trial: Trial, of suspect: [Int]
    ) -> Event? {
        let isOnlyAnotherFault = !suspect.contains(where: action.contains)
        // Under other random numbers, another node may win the election that the action causes.
        let mayElectAnotherNode = !trial.removesSuspect && effect.followsTimeout
        let rolesMayDiffer = isOnlyAnotherFault || mayElectAnotherNode
        var match: Event?
        running.advance { event, world in
            if event.time < origin.time { replayedLeader = world.leader }
            guard match == nil, window.contains(event.time) else { return }
            if effect.matches(event, in: world, loosely: rolesMayDiffer) { match = event }
        }
        return match
    }

    /// Records whether the effect happened in a trial.
    private mutating func finish(
        _ trial: Trial, of suspect: [Int], match: Event?, in history: History
    ) {
        let isOwnAction = suspect == action
        let differsOnlyByAction = isOwnAction && trial.removesSuspect && trial.keepsRandomNumbers
        if differsOnlyByAction, !effect.isAbsence { recurrence = match }

        // With another leader, the later actions mean something else.
        let hasOtherLeader = !isOwnAction && origin.leader != nil && replayedLeader != origin.leader
        // The fault has then only decided who leads, which chance could have done too.
        if hasOtherLeader, trial.keepsRandomNumbers { return dismiss(as: .chance) }
        // If the random numbers chose that leader, a missing effect says nothing against the fault.
        let isExcused = hasOtherLeader && !trial.removesSuspect
        let hasEffect = effect.isAbsence ? match == nil : match != nil
        results.append(hasEffect || isExcused)
        judge(suspect, after: trial, in: history)
    }

    /// Dismisses or confirms a suspect, as soon as the results allow it.
    private mutating func judge(_ suspect: [Int], after trial: Trial, in history: History) {
        let hasEffect = results.last == true
        if trial.removesSuspect, hasEffect {
            return dismiss(as: trial.keepsRandomNumbers ? .noSingleCause : .chance)
        }
        // If even an unchanged replay lacks the effect, the replays prove nothing.
        let isUnchanged = !trial.removesSuspect && trial.keepsRandomNumbers
        if isUnchanged, !hasEffect { return dismiss(as: .unchecked) }

        let misses = zip(plan, results).count { trial, hasEffect in
            !trial.removesSuspect && !hasEffect
        }
        let isLastTrial = results.count == plan.count
        if suspect == action {
            // The chain's action is needed, so another fault can only have decided the details.
            if misses > Self.maxMisses {
                verdict = .chance
            } else if isLastTrial {
                verdict = .confirmed
            }
        } else if misses > 0 {
            // Removing any action prevents a rare event. No chain speaks for a fault that is only a
            // suspect, so with that fault, the effect must happen every time.
            dismiss(as: .chance)
        } else if isLastTrial {
            blame(suspect, in: history)
        }
    }

    /// Ends the check with a fault other than the chain's action, or with both.
    /// - Parameter suspect: the move of that fault, followed by the action's if both are needed.
    private mutating func blame(_ suspect: [Int], in history: History) {
        history.forEachMove(of: history.current, from: suspect[0] - 1) { events in
            let fault = events.first.map { History.FoundEvent(event: $0, moves: suspect[0]) }
            verdict =
                fault.map(suspect.count > 1 ? Verdict.either : Verdict.otherFault) ?? .unchecked
            // Only the fault's own move is needed.
            return false
        }
    }

    /// Moves on to the next suspect. The reason counts only for the chain's own action: it is the
    /// verdict unless a later suspect is confirmed.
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
    package func sentence(author: String, in history: History, _ l10n: Localizer) -> String? {
        let name = effect.name(l10n)
        var brief = l10n
        brief.brevity = 1
        let similar: String =
            recurrence.map {
                let text = EventNarrator(brief).sentence($0)
                return l10n.say("why.check.similar", "time" => l10n.time($0.time), "event" => text)
            } ?? l10n.say("why.check.stillStalls")
        switch verdict {
        case .confirmed:
            let (action, replays) = (
                history.quote(suspects[0], l10n), plan.count { $0.removesSuspect }
            )
            // An action only exposes a bug.
            return (effect.isViolation ? l10n.say("why.check.exposed") : author) + " "
                + l10n.say(
                    "why.check.confirmed", count: replays, "effect" => name, "action" => action)
        case .otherFault(let fault), .either(let fault):
            let sentence =
                fault.event.kind.changesSettings
                ? history.quote([fault.moves], l10n)
                : EventNarrator(l10n).sentence(fault.event)
            if suspects[0].count > 1 {
                return l10n.say(
                    "why.check.either",
                    "effect" => name, "step" => l10n.step(of: fault.event), "fault" => sentence,
                    "similar" => similar)
            }
            let start =
                recurrence == nil ? "" : l10n.say("why.check.notNeeded", "similar" => similar) + " "
            return start
                + l10n.say(
                    action.isEmpty || recurrence != nil
                        ? "why.check.fault" : "why.check.otherFault",
                    "effect" => name, "step" => l10n.step(of: fault.event), "fault" => sentence)
        case _ where action.isEmpty: return nil
        case nil: return l10n.say("why.check.running", "effect" => name)
        case .unchecked: return l10n.say("why.check.unchecked", "effect" => name)
        case .chance: return l10n.say("why.check.chance", "effect" => name)
        case .noSingleCause:
            return l10n.say("why.check.noSingleCause", "effect" => name, "similar" => similar)
        }
    }
}
