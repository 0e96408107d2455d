import RaftSim

/// Looks for a path that is too deep for the exhaustive search, and then shrinks it.
///
/// The search remembers the cheapest path to each kind of situation that it has seen, and starts
/// random walks from those that it has tried least. That leads it away from the common situations,
/// where plain random walks spend nearly all their time.
struct RandomSearch: Sendable {
    /// How many moves have been taken.
    private(set) var work = 0
    private let problem: SearchProblem
    private var random = Random(seed: 1)
    /// The situations at each of `RandomWalk`'s levels of detail, and their offsets by digest.
    private var situations: [[Situation]]
    private var offsets: [UInt64: Int] = [:]
    /// The shortest path to the condition so far, which may exceed the depth bound.
    private var best: [SearchMove]?
    /// The path that is being shrunk; nil while the search looks for another one.
    private var candidate: [RandomWalk.Step]?
    /// The rounds since `best` and `candidate` last got shorter.
    private var idleRounds = (best: 0, candidate: 0)

    private struct Situation: Sendable {
        var moves: [SearchMove] = []
        var cost = 0
        var tries = 0

        /// Cheap situations get more tries, because they have more of the bounds left.
        var rank: Int { (tries + 1) * (cost + 20) * (cost + 20) }
    }

    init(_ problem: SearchProblem) {
        self.problem = problem
        situations = Array(repeating: [Situation()], count: RandomWalk.levels)
    }

    /// The shortest path to the condition so far, if the user's bounds allow it.
    var finding: [SearchMove]? { best?.count ?? 0 <= problem.bounds.randomDepth ? best : nil }

    /// Whether there is a finding that is unlikely to shrink. A longer one is given more rounds.
    var isSettled: Bool {
        finding.map { idleRounds.best >= min(100, $0.count * $0.count / 3) } ?? false
    }

    /// Runs one round of walks, which takes a few hundredths of a second.
    mutating func advance(with executor: ParallelExecutor) {
        let plans = (0..<64).map { _ in
            (prefix: candidate == nil ? pickSituation() : [], seed: random.next())
        }
        let walks = executor.map(jobs: plans.count) { [problem, candidate] job in
            var walk = RandomWalk(problem, seed: plans[job].seed)
            if let candidate {
                walk.imitate(candidate)
            } else {
                walk.wander(after: plans[job].prefix)
            }
            return walk
        }
        idleRounds = (idleRounds.best + 1, idleRounds.candidate + 1)
        for walk in walks {
            let count = walk.steps.count
            work += count + 1
            for sighting in walk.sightings { remember(sighting, along: walk.steps) }
            // An equally long path is accepted too, because it may be easier to shrink.
            guard walk.hasArrived, count <= candidate?.count ?? .max else { continue }
            if count != candidate?.count { idleRounds.candidate = 0 }
            if count < best?.count ?? .max {
                (best, idleRounds.best) = (walk.steps.map { $0.move }, 0)
            }
            candidate = walk.steps
        }
        // A shorter path may be too different to be reached by small edits.
        if idleRounds.candidate >= 12 { candidate = nil }
    }

    private mutating func pickSituation() -> [SearchMove] {
        let level = random.next(below: situations.count)
        let drawn = (0..<8).map { _ in random.next(below: situations[level].count) }
        let offset = drawn.min { situations[level][$0].rank < situations[level][$1].rank } ?? 0
        situations[level][offset].tries += 1
        return situations[level][offset].moves
    }

    private mutating func remember(_ seen: RandomWalk.Sighting, along steps: [RandomWalk.Step]) {
        var situation: Situation {
            Situation(moves: steps.prefix(seen.length).map { $0.move }, cost: seen.cost)
        }
        if let offset = offsets[seen.digest] {
            guard seen.cost < situations[seen.level][offset].cost else { return }
            situations[seen.level][offset] = situation
        } else if situations[seen.level].count < 50_000 {
            offsets[seen.digest] = situations[seen.level].count
            situations[seen.level].append(situation)
        }
    }
}
