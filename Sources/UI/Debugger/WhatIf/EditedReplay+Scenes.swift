import Narrators
import RaftSim

/// Any edit changes all later latencies, so a race may end differently. A revision therefore tries
/// each scene until it goes as in the original. A scene begins with an action on a cluster that is
/// at rest under a leader: there, waiting for a heartbeat changes nothing but the random numbers.
///
/// The tries are deterministic, because `BranchEdit` finds an edit again by replaying it.
extension EditedReplay {
    /// One try of a scene.
    struct Attempt: Sendable {
        @Shared private(set) var start: EditedReplay
        let first: Arrival
        @Shared private(set) var end: EditedReplay
        let failures: Int
    }

    private static let mostTries = 12
    private static let triesAfterGoingBack = 3

    func beginsScene(_ arrival: Arrival) -> Bool {
        guard followsStops, arrival.action != nil, let anchor = arrival.anchor, let guide,
            let before = arrival.before
        else { return false }
        // The screen waits during a scene, so a very long story gets one try.
        return guide.isComplete && anchor.rest != nil && !guide.isRightAfterAction(anchor)
            && before.currentLeader != nil && before.pace == .auto
    }

    /// Continues with the earliest try that has the fewest failures.
    mutating func replayScene(from first: Arrival) {
        let previous: Attempt? = lastAttempt.popLast()
        var spare: Int = spareMoves
        var best: Attempt = bestTry(from: first, of: Self.mostTries, spending: &spare)
        // Who times out first may have been settled by a restart in the scene before.
        for count in 1..<Self.mostTries where best.failures > 0 && spare > 0 {
            guard let previous else { break }
            var trial: EditedReplay = previous.start
            var budget = Int.max
            let failures: Int = trial.tryScene(from: previous.first, waiting: count)
            spare -= trial.history.moves - previous.start.history.moves
            guard failures <= previous.failures, let arrival = trial.arrive(&budget, { _, _ in })
            else { continue }
            let other: Attempt = trial.bestTry(
                from: arrival, of: Self.triesAfterGoingBack, spending: &spare)
            if other.failures < best.failures { best = other }
        }
        self = best.end
        lastAttempt = [best]
        spareMoves = spare
    }

    private func bestTry(from first: Arrival, of tries: Int, spending spare: inout Int) -> Attempt {
        var best = Attempt(start: self, first: first, end: self, failures: .max)
        for count in 0..<tries where best.failures > 0 && (count == 0 || spare > 0) {
            var trial: EditedReplay = self
            let failures: Int = trial.tryScene(from: first, waiting: count)
            if failures > 0 { spare -= trial.history.moves - history.moves }
            guard failures < best.failures else { continue }
            best = Attempt(start: self, first: first, end: trial, failures: failures)
        }
        return best
    }

    /// Replays up to the first action of the next scene.
    /// - Returns: at how many lines the story differs from the original.
    private mutating func tryScene(from first: Arrival, waiting heartbeats: Int) -> Int {
        let wait: Duration = world.options.tick * (world.options.heartbeat * heartbeats)
        var budget = Int.max
        if wait > .zero { _ = run(until: world.now + wait, steps: .max, &budget) { _, _ in } }
        perform(first) { _, _ in }
        var failures = 0
        while let arrival = arrive(&budget, { _, _ in }) {
            if differs(at: arrival) { failures += 1 }
            if beginsScene(arrival) { break }
            perform(arrival) { _, _ in }
        }
        return failures
    }

    private func differs(at arrival: Arrival) -> Bool {
        guard let before = arrival.before else { return false }
        switch arrival.cue {
        case .end, .movedAction: return false
        case .narration(let item):
            let hasOtherLeaders: Bool = before.leaders.map { $0.id } != world.leaders.map { $0.id }
            return item.narration.isCaption && (arrival.missed != nil || hasOtherLeaders)
        case .action:
            let hasSameCast: Bool = before.states.elementsEqual(world.states) {
                $0.role == $1.role && $0.term == $1.term
            }
            return arrival.missed != nil || !hasSameCast
        }
    }
}
