import LogChecker
import LogReports
import RaftSim
import TestSupport
import Testing

@testable import raftarium

@Suite("Viewing a log in the UI")
struct WatchedLogTests {
    private static let log = """
        0 CLUSTER n=3
        0 BOOT S0
        1 STAT S1 role=C term=5 vote=S1 log=..0 commit=0 applied=0
        2 SEND S1>S0 RV id=7 term=5 last=0/0
        3 RECV S1>S0 RV id=7 term=5 last=0/0
        4 STAT S0 role=F term=5 vote=S1 log=10:4,12:5..14 snap=9/4 commit=12 applied=12
        5 SEND S0>S1 RVR id=7 term=5 ok=1
        6 SEND S2>S0 AE id=8 term=5 prev=14/5 n=2 commit=12
        7 STAT S2 role=L term=5 last=9/5
        8 START S2 index=16 term=5 cmd=77c1
        9 APPLY S0 index=13 term=5 cmd=8a3f
        9.5 SNAP S0 index=12 term=5
        what the lab says beside
        11 KILL S0

        """

    private static func window() throws -> RunWindow {
        var rest = Array(log.utf8)
        var lines = LogLineSplitter {
            defer { rest = [] }
            return rest
        }
        var reader = LogReader(keepsRun: true)
        reader.read(&lines)
        reader.finish()
        return try #require(reader.window)
    }

    @Test("an observed log and its replayed recording produce the same events and state")
    func bothWays() throws {
        let told = try Self.window().lines.map(\.observed)
        var runner = SessionRunner()
        runner.beginRecord()
        var plan = ClusterPlan(nodes: 3, pace: .observed)
        plan.names = ["S0", "S1", "S2"]
        _ = runner.run(SessionLine(.cluster(plan)))
        runner.addObserved(told)
        _ = runner.run(SessionLine(.step(count: told.count, .event)))
        runner.noteProgress(now: true)
        let text = runner.takeRecord().map { $0 + "\n" }.joined()
        let again = try Walkthrough(try Session(script: text), keepsEvents: true)
        let (one, other) = (try #require(runner.history), try #require(again.runner.history))
        #expect(one.stepCount == told.count)
        #expect(Array(one.events) == Array(other.events))
        #expect(one.world.digest == other.world.digest)
        #expect(Array(one.events).contains { "\($0)".contains("77c1") })
    }

    @Test("fields that no line reports are unknown, also in the status line")
    func unknown() throws {
        let statuses = try #require(
            try Self.window().presenter.walkthrough(hasCaption: false).runner.history
        )
        .world.states
        #expect(statuses.compactMap(\.commit).max() == 12 && statuses[2].commit == nil)
        #expect(statuses.map { $0.log != nil } == [true, true, false])
        #expect(statuses.allSatisfy { !$0.isSimulated })
    }
}
