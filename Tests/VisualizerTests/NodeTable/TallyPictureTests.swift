import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("A leader's tally")
struct TallyPictureTests {
    private func model(_ script: String, width: Int = 120) -> Model {
        modelAfter(
            script.replacing("; ", with: "\n"),
            size: Size(width: width, height: width < 100 ? 24 : 36),
            layout: .rows)
    }

    @Test("it counts among all voters and says what is missing, as the headline does")
    func write() throws {
        var model = model("cluster nodes=5 latency=10ms; campaign n1; run 99ms; propose n1 put x 1")
        model.setUp("link n1 n2 latency=1ms\nrun 12ms")
        #expect(try model.note(of: 1).contains(/^●●○│○○ entry 2:? needs 1 more/))
        model.setUp("run until n1.commit == 2")
        #expect(try model.note(of: 1).contains(/^●●●│○○ entry 2:? committed/))
        model.setUp("run 200ms")
        #expect(try !model.note(of: 1).contains("●"), "a commit that all know is no news")
    }

    /// As in Figure 8 (c), n1 leads again, and has an entry from its earlier term on a majority.
    private static let figure8 =
        "cluster nodes=5 rules=paper election=1000; campaign n1; run 50ms; isolate n1; "
        + "propose n1 put x 1; run 20ms; crash n1; restart n1; heal; campaign n1; run 300ms"

    @Test("copies alone can't commit an older term's entry", arguments: [80, 120])
    func olderTerm(width: Int) throws {
        var model = model(Self.figure8, width: width)
        #expect(model.world.committedIndex == 0)
        let band: String = try model.note(of: 1)
        #expect(band.contains("●●●│●● entry 1") && !band.contains("needs"), "\(band)")
        #expect(band.contains("copies alone can't commit"), "\(band)")
        model.setUp("propose n1 put y 1\nrun 3ms")
        #expect(try model.note(of: 1).contains(/(│○○ entry |#)2.*copies alone/))
        model.setUp("run 100ms")
        #expect(try !model.band(of: 1).contains("copies alone") && model.world.committedIndex == 2)
    }

    @Test("copies don't tell a restarted leader what it had committed", arguments: [80, 120])
    func forgottenCommit(width: Int) throws {
        let model = model(
            "cluster nodes=3 rules=paper; campaign n1; run 60ms; propose n1 put x 1; run 200ms; "
                + "crash n1; restart n1; campaign n1; run 100ms", width: width)
        #expect(model.world.committedIndex == 1 && model.world.state(of: NodeID(1)).commit == 0)
        #expect(
            try model.note(of: 1).contains(/●●│● entry 1 copies (alone don't prove|are no proof)/))
    }

    @Test("with a bug in the cluster, it says only what the rule demands")
    func withBug() throws {
        let band: String = try model(Self.figure8 + "; break double-vote n5").note(of: 1)
        #expect(band.contains("must not commit") && !band.contains("can't"), "\(band)")
    }

    @Test("a leader can't commit only while no majority can still acknowledge the entry")
    func stuck() throws {
        var model = model("cluster nodes=5 latency=10ms; campaign n1; run 99ms; propose n1 put x 1")
        model.setUp("run 15ms\ncut n1 -> n2\ncut n1 -> n3\ncut n1 -> n4")
        #expect(try !model.note(of: 1).contains("can't"), "their acknowledgments are in flight")
        model.setUp("run 30ms\npropose n1 put y 1\nrun 30ms")
        #expect(try model.note(of: 1).contains(/^●●○│○○.* can't commit/))
        model.setUp("heal")
        #expect(try !model.note(of: 1).contains("can't"))
    }

    @Test("a rival's vote request is no acknowledgment in flight")
    func stuckDuringElection() throws {
        let model = model(
            "cluster nodes=5 latency=10ms; campaign n1; run 99ms; cut n1 -> n2; cut n1 -> n3; "
                + "cut n1 -> n4; propose n1 put x 1; run 30ms; campaign n2; run 5ms")
        #expect(try model.band(of: 1).contains("can't commit"))
    }

    @Test("a stale leader is unaware of the newer term")
    func stale() throws {
        let model = model("campaign n1; run 60ms; isolate n1; campaign n2; run 60ms")
        #expect(try model.band(of: 1).contains("unaware of term 2"))
        #expect(try !model.band(of: 2).contains("unaware"))
    }
}
