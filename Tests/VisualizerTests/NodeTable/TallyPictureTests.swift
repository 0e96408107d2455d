import RaftSim
import TerminalUI
import Testing

@testable import Visualizer

@Suite("A leader's tally")
struct TallyPictureTests {
    private func model(_ script: String, width: Int = 120) -> Model {
        modelAfter(
            script.replacing("; ", with: "\n"),
            size: Size(width: width, height: width < 100 ? 24 : 36),
            layout: .rows)
    }

    @Test("it counts among all voters and names the majority, as the headline does")
    func write() throws {
        var model = model("cluster nodes=5 latency=10ms; campaign n1; run 99ms; propose n1 put x 1")
        model.setUp("link n1 n2 latency=1ms\nrun 12ms")
        #expect(try model.band(of: 1).contains("■■□□□ entry 2: 2 of 5, needs 3"))
        #expect(try model.band(of: 2).contains("■ has entry 2") && !model.band(of: 3).contains("■"))
        model.setUp("run until n1.commit == 2")
        #expect(try model.band(of: 1).contains("entry 2: 3 of 5, committed"))
        model.setUp("run 200ms")
        #expect(try model.band(of: 1).contains("committed up to entry 2"))
    }

    /// As in Figure 8 (c), n1 leads again, and has an entry from its earlier term on a majority.
    private static let figure8 =
        "cluster nodes=5 rules=paper election=1000; campaign n1; run 50ms; isolate n1; "
        + "propose n1 put x 1; run 20ms; crash n1; restart n1; heal; campaign n1; run 300ms"

    @Test("copies alone can't commit an older term's entry", arguments: [80, 120])
    func olderTerm(width: Int) throws {
        var model = model(Self.figure8, width: width)
        #expect(model.world.committedIndex == 0)
        let band: String = try model.band(of: 1)
        #expect(band.contains("entry 1: 5 of 5") && !band.contains("needs"), "\(band)")
        #expect(band.contains("copies alone can't commit"), "\(band)")
        model.setUp("propose n1 put y 1\nrun 3ms")
        #expect(try model.band(of: 1).contains(/entry 2: \d of 5, needs 3(.|\n)*copies alone/))
        model.setUp("run 100ms")
        #expect(try !model.band(of: 1).contains("copies alone") && model.world.committedIndex == 2)
    }

    @Test("copies don't tell a restarted leader what it had committed", arguments: [80, 120])
    func forgottenCommit(width: Int) throws {
        let model = model(
            "cluster nodes=3 rules=paper; campaign n1; run 60ms; propose n1 put x 1; run 200ms; "
                + "crash n1; restart n1; campaign n1; run 100ms", width: width)
        #expect(model.world.committedIndex == 1 && model.world.state(of: NodeID(1)).commit == 0)
        #expect(try model.band(of: 1).contains(/entry 1: 3 of 3(.|\n)*copies alone don't prove/))
    }

    @Test("with a bug in the cluster, it says only what the rule demands")
    func withBug() throws {
        let band: String = try model(Self.figure8 + "; break double-vote n5").band(of: 1)
        #expect(band.contains("must not commit") && !band.contains("can't"), "\(band)")
    }

    @Test("a stale leader is unaware of the newer term")
    func stale() throws {
        let model = model("campaign n1; run 60ms; isolate n1; campaign n2; run 60ms")
        #expect(try model.band(of: 1).contains("unaware of term 2"))
        #expect(try !model.band(of: 2).contains("unaware"))
    }
}
