import Narrators
import RaftSim
import RaftTrials
import TestSupport
import Testing

@testable import RaftWorld

@Suite("Events and why answers name the right cause")
struct CauseTests {
    private static let seedsPerBatch: Int = tiered(fast: 10, extended: 25)

    @Test(
        "causes match those seen by a witness that replays each node event by event",
        arguments: sample(1, of: 0..<20))
    func causes(batch: Int) {
        var compared = 0
        for seed in 1...Self.seedsPerBatch {
            var run = TroubledRun(seed: UInt64(batch * Self.seedsPerBatch + seed))
            run.go(steps: 250)
            let witness = run.witness
            compared += witness.compared
            let wrong = witness.wrong + wrongAnswers(to: witness)
            guard wrong.isEmpty else {
                let few = wrong.prefix(3).joined(separator: "\n")
                Issue.record("seed \(run.seed): \(wrong.count) wrong\n\(few)")
                return
            }
        }
        #expect(compared > 100 * Self.seedsPerBatch, "too little happened")
    }

    @Test("events are numbered the same whether or not earlier events were recorded")
    func silence() {
        for seed in sample(8, of: 1...60) {
            var run = TroubledRun(seed: UInt64(seed))
            run.go(steps: 200)
            for start in [0, 40, 130] where start < run.moves.count {
                var world = Simulation(run.witness.world.setup, recordsEvents: false)
                var events: [Event] = []
                for (place, move) in run.moves.enumerated() {
                    if place == start {
                        #expect(events.isEmpty)
                        world.setRecording(true)
                    }
                    move(&world, &events)
                }
                let kept = run.witness.events.suffix(events.count)
                // Milestones are left out, because a world that records nothing keeps no stages.
                #expect(
                    events.map { "\($0)" } == kept.map { "\($0)" },
                    "seed \(seed), silent for \(start) moves")
            }
        }
    }

    @Test("events are the same whether reached by stepping, jumping or going back")
    func travel() {
        var options = Options()
        options.prevote = true
        var history = History(setup: ClusterSetup(nodeCount: 3, seed: 5, options: options))
        var known: [Int: Event] = [:]
        for turn in 0..<6_000 {
            if turn == 0 {
                let clients = Workload(clients: 2, keys: 3, puts: 500_000, rate: 100)
                history.perform(.workload(clients))
            } else if turn % 700 == 650 {
                let id = NodeID(1 + turn / 700 % 3)
                history.perform(
                    history.world.node(id)?.isUp == true ? .crash(id, keep: nil) : .restart(id))
            } else {
                history.stepForward()
            }
            for event in history.events[history.lastMove] { known[event.number] = event }
        }
        for target in [5_000, 300, 4_700, 4_699, 1_500, 6_000] {
            history.go(toMove: target)
            #expect(history.events.count > 100)
            let wrong = history.events.first { known[$0.number] != $0 }
            #expect(wrong == nil, "at move \(target): \(wrong.flatMap { known[$0.number] })")
        }
    }

    /// The wrong answers that `why` gives for the rows of the event list.
    private func wrongAnswers(to witness: CauseWitness) -> [String] {
        var story = EventList()
        story.follow(witness.events, of: History(setup: ClusterSetup()))
        let finder = CauseFinder(events: witness.events)
        return story.rows.compactMap { row in
            let headline = witness.events[row.headline]
            guard let reasons = witness.reasons(behind: headline, in: row) else { return nil }
            let cause = finder.cause(of: row, in: witness.events)
            let said = cause.event.map { witness.origins[$0.number] ?? -1 } ?? 0
            guard !reasons.contains(said) else { return nil }
            return "why \(headline) says \(cause), not \(reasons)"
        }
    }
}

extension CauseWitness {
    /// The causes of a row's headline event: the first cause outside the row or, for a message,
    /// what made its sender send it.
    fileprivate func reasons(behind headline: Event, in row: EventRow) -> Set<Int>? {
        let numbers = events.numbers(of: row)
        var number = headline.number
        while let next = reasons[number]?.first, next != number, numbers.contains(next) {
            number = next
        }
        guard let found = reasons[number] else { return nil }
        guard events.event(numbered: number)?.kind.isArrival == false else { return found }
        // An item queued until the end of a round is traced to the message that brought it.
        return found.reduce(into: found) { all, arrival in
            guard events.event(numbered: arrival)?.kind.isArrival == true else { return }
            all.formUnion(reasons[arrival] ?? [])
        }
    }
}

extension Event.Kind {
    fileprivate var isArrival: Bool {
        switch self {
        case .network(.delivered), .transfer(.chunkDelivered), .transfer(.replyDelivered): true
        default: false
        }
    }
}

/// A cluster that gets a random fault every few steps, and its witness.
private struct TroubledRun {
    typealias Move = (inout Simulation, inout [Event]) -> Void

    let seed: UInt64
    /// Every step and input so far, for replay.
    private(set) var moves: [Move] = []
    private(set) var witness: CauseWitness
    private var trouble: FaultGenerator

    init(seed: UInt64) {
        self.seed = seed
        trouble = FaultGenerator(random: Random(seed: seed))
        var setup = FuzzCase(seed: seed, nodes: nil, members: true).setup
        // The witness passes every message to a Raft node, so no node may be destroyed.
        setup.options.destroy = false
        witness = CauseWitness(setup)
        if trouble.random.chance(partsPerMillion: 300_000) {
            give(.workload(Workload(clients: 2, keys: 3, puts: 500_000, rate: 40)))
        }
        give(.campaign(NodeID(1)))
    }

    mutating func go(steps: Int) {
        for _ in 0..<steps {
            if trouble.random.next(below: 8) == 0, let input = trouble.next(in: witness.world) {
                give(input)
            }
            moves.append { $0.step(into: &$1) }
            guard witness.step(), witness.world.violation == nil else { return }
        }
    }

    private mutating func give(_ input: Input) {
        moves.append { _ = $0.apply(input, into: &$1) }
        witness.give(input)
    }
}
