import RaftSim

/// Reduces a failing run to the smallest counterexample that it can find for the same failure.
///
/// Several searches (`ShrinkSearch`) edit schedules at random and keep what is simpler and still
/// fails. One starts from the run itself. The others start from sketches for a small deterministic
/// cluster, because a random run rarely still fails once a node is removed. Call `advance` as often
/// as time allows: the result is valid after every call, and the same for the same number of calls.
package struct Shrinker: Sendable {
    /// The length of the original run.
    package let original: (commands: Int, steps: Int)
    package private(set) var rounds = 0
    /// The round that last found something shorter.
    private var improvedIn = 0
    private var best: ShrinkCandidate
    private var searches: [ShrinkSearch]
    private let failure: FuzzFailure

    /// Returns nil if the schedule does not fail in this way.
    package init?(_ schedule: Schedule, failing failure: FuzzFailure, seed: UInt64 = 1) {
        var work = 0
        guard
            let first = ShrinkCandidate(
                schedule, failing: failure, stepLimit: .max / 4, work: &work)
        else {
            return nil
        }
        (best, self.failure) = (first, failure)
        original = (schedule.actions.count, first.steps)
        let kinds = first.schedule.actionKinds
        searches = (0..<4).map { number in
            ShrinkSearch(
                run: first, failure: failure, kinds: kinds,
                random: Random(seed: Random.mix(seed) &+ Random.mix(UInt64(number + 1))),
                candidate: number == 0 ? first : nil)
        }
    }

    /// Shrinks the failure that occurred up to the cursor of a history; nil if there is none.
    package init?(_ history: History, seed: UInt64 = 1) {
        let world = history.world
        let violation = world.violation ?? world.overruled.last
        guard violation != nil || world.nodes.contains(where: { !$0.bugs.isEmpty }) else {
            return nil
        }
        self.init(
            Schedule(history).withoutLastWait,
            failing: violation.map { .broken($0) } ?? .neverAtRest(world.livenessFailure),
            seed: seed)
    }

    /// Whether more rounds are unlikely to help. A longer counterexample is given more rounds.
    package var isSettled: Bool {
        let count = best.schedule.actions.count + 10 * best.randomnessCount
        return rounds - improvedIn > min(200, 5 + count * count)
    }

    /// Runs one round of the search, which takes a few hundredths of a second.
    package mutating func advance(with executor: ParallelExecutor) {
        searches = executor.map(jobs: searches.count) { [searches, best] number in
            var search = searches[number]
            search.advance(beside: best)
            return search
        }
        rounds += 1
        for case let candidate? in searches.map({ $0.best }) where candidate.cost < best.cost {
            (best, improvedIn) = (candidate, rounds)
        }
    }

    /// The best counterexample found so far.
    package var counterexample: Counterexample {
        var (candidate, work) = (best, 0)
        for polish in Schedule.polishes {
            let schedule = polish(candidate.schedule)
            let polished = ShrinkCandidate(
                schedule, failing: failure, stepLimit: candidate.stepLimit, work: &work)
            if let polished, polished.cost < candidate.cost + 50 { candidate = polished }
        }
        return Counterexample(candidate, failing: failure)
    }

    /// About how long the best counterexample is, without playing it.
    package var length: (commands: Int, steps: Int) { (best.schedule.actions.count, best.steps) }
}

/// One search: a chain of edits, which starts over when it is stuck.
private struct ShrinkSearch: Sendable {
    let run: ShrinkCandidate
    let failure: FuzzFailure
    let kinds: [ActionKind]
    var random: Random
    /// The current candidate; nil while the search is looking for a sketch that fails.
    var candidate: ShrinkCandidate?
    /// The best candidate since the search last started over.
    var best: ShrinkCandidate?
    /// Tries since the search started over, or since `best` was found.
    var misses = 0
    /// Work carried over to the next rounds: one try of a long run takes many rounds.
    var work = 0

    private static let workPerRound = 8_000

    mutating func advance(beside globalBest: ShrinkCandidate) {
        if let best,
            misses > 200 + 40 * best.schedule.actions.count
                || best.steps > 20 * globalBest.steps + 500
        {
            (candidate, self.best, misses) = (random.next(below: 4) == 0 ? globalBest : nil, nil, 0)
        } else if candidate == nil, misses > 40 * globalBest.schedule.actions.count + 500 {
            (candidate, misses) = (random.pick([globalBest, globalBest, run]), 0)
        }
        while work < ShrinkSearch.workPerRound {
            // A long run is given up sooner, because each try takes long.
            misses += 1 + (candidate?.steps ?? 0) / 200
            tryOne(beside: globalBest)
            if let candidate, candidate.cost < best?.cost ?? .max {
                (best, misses) = (candidate, 0)
            }
        }
        work -= ShrinkSearch.workPerRound
    }

    private mutating func tryOne(beside globalBest: ShrinkCandidate) {
        guard let old = candidate else {
            let model = random.pick([run, globalBest]).schedule
            let isShort = model.actions.count < 40
            // Find a deterministic counterexample first, and only then favor plain ones.
            let isPlain = random.next(below: globalBest.randomnessCount == 0 ? 2 : 8) == 0
            let sketch = model.sketch(
                with: isShort ? model.actionKinds : kinds, isPlain: isPlain, &random)
            candidate = ShrinkCandidate(sketch, failing: failure, stepLimit: 500, work: &work)
            return
        }
        var schedule = old.schedule
        for _ in 0..<random.pick([1, 1, 2, 2, 3]) { schedule.edit(with: kinds, &random) }
        guard
            let new = ShrinkCandidate(
                schedule, failing: failure, stepLimit: old.stepLimit, work: &work)
        else {
            return
        }
        // Sometimes accept a slightly worse candidate, which may lead to a better one later.
        let leeway = random.pick([0, 0, 10, 40, 150])
        if new.cost <= min(old.cost + leeway, (best ?? old).cost + 250) { candidate = new }
    }
}

extension ShrinkCandidate {
    /// The step count at which an edited version of this candidate is abandoned.
    fileprivate var stepLimit: Int { steps + steps / 4 + 40 }
}
