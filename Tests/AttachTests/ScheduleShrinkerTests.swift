@testable import AttachTrials
import RaftCore
import Testing

@testable import AttachCore

@Suite("Shrinking that ends early")
struct ScheduleShrinkerTests {
    /// A tick sends a message to n2, a message raises the term, and a second one lowers it.
    private final class Wavering: Adapter {
        let greeting = Greeting()
        private(set) var generation = 0
        private var terms: [NodeID: Int] = [:]

        func stop() { generation += 1 }

        func ask(_ request: NodeRequest) -> NodeAnswer {
            switch request.action {
            case .start: terms[request.node] = 0
            case .deliver: terms[request.node] = 1 - terms[request.node, default: 0]
            default: return NodeAnswer().sending(.heartbeat, to: 2, term: 0)
            }
            return .state(.follower, term: terms[request.node, default: 0])
        }
    }

    private let adapter = Wavering()

    private func failure() throws -> FailingSchedule {
        let schedule = try ScheduleParser.schedule(
            "cluster snapshot-every=2; tick n1; deliver n1 -> n2; tick n3; deliver n3 -> n2",
            defaultSetup: AttachSetup())
        return try #require(FailingSchedule(running: schedule, on: adapter, ignoring: []))
    }

    private func shrunk(interruptedAfter limit: Int) throws -> FailingSchedule {
        var polls = 0
        return AttachFuzzer(stage: .snapshots, usesAllFaults: true)
            .shortestRun(like: try failure(), on: adapter) {
                polls += 1
                return polls > limit
            }
    }

    @Test("the commands reproduce the failure after an interruption", arguments: [0, 5, 20, 60])
    func interruption(polls: Int) throws {
        let result = try shrunk(interruptedAfter: polls)
        #expect(result.isRepeatable && result.repeated(on: adapter) != nil)
    }

    @Test("no stage is blamed after an interruption")
    func unknownStage() throws {
        let result = try shrunk(interruptedAfter: 0)
        #expect(StageProbe(ScriptedAdapter()).unfinishedStage(behind: result) == nil)
    }

    @Test("needless snapshots are removed even when the budget is used up")
    func needlessSnapshots() throws {
        let result = ScheduleShrinker.shrink(try failure(), on: AnswerTree(adapter), budget: 0)
        #expect(result.schedule.stage == .elections && result.repeated(on: adapter) != nil)
    }

    /// Counts ticks in a global variable. From the second one on, a tick lowers the term.
    private final class Counting: Adapter {
        let greeting = Greeting()
        private(set) var generation = 0
        var ticks = 0

        func stop() { (generation, ticks) = (generation + 1, 0) }

        func ask(_ request: NodeRequest) -> NodeAnswer {
            if request.action == .tick { ticks += 1 }
            return .state(.follower, term: request.action == .tick && ticks > 1 ? 0 : 1)
        }
    }

    @Test("a failure is repeatable unless its own run needs an earlier one", arguments: [0, 1])
    func globalVariable(earlierTicks: Int) throws {
        let adapter = Counting()
        adapter.ticks = earlierTicks
        let schedule = try ScheduleParser.schedule("tick n1; tick n2", defaultSetup: AttachSetup())
        let found = try #require(FailingSchedule(running: schedule, on: adapter, ignoring: []))
        let result = ScheduleShrinker.shrink(found, on: AnswerTree(adapter), budget: 1_000)
        #expect(result.isRepeatable == (earlierTicks == 0))
    }
}
