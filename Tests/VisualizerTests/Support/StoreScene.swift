import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import SideViews
@testable import UIState
@testable import Visualizer

/// Moments in the ready loop and on the disk of a cluster that n1 leads.
enum StoreScene {
    /// n1 writes two entries in one Ready, while the replies to an earlier entry wait.
    static let sharedReady = """
        disk n1 latency=20ms
        propose n1 put x 1
        propose n1 put z 3
        propose n1 get x
        run 33ms
        """

    /// n3 is writing a batch for each of three committed entries.
    static let applying = """
        propose n1 put x 1
        propose n1 put y 2
        propose n1 put z 3
        run 9ms
        cut n1 -> n3
        run 50ms
        heal
        disk n3 latency=40ms
        beat n1
        run 25ms
        look n3
        """

    /// n1 has truncated its log, and is deleting the entries.
    static let deleting = """
        propose n1 put x 1
        propose n1 put y 2
        run 100ms
        disk n1 latency=30ms
        compact n1 7
        """

    /// n3 is in the first of the three writes of 30 ms that install and load a snapshot.
    static let installing = """
        isolate n3
        propose n1 put x 1
        propose n1 put y 2
        run 100ms
        compact n1 8
        run 10ms
        disk n3 latency=30ms
        heal
        beat n1
        run until n3.commit == 8
        run 10ms
        look n3
        """

    static func model(
        _ script: String, showing view: SideView, cluster: String = "nodes=3 rules=tinykv"
    ) throws -> Model {
        let timing = "seed=1 election=1000 heartbeat=900 latency=5ms disk=1ms"
        let session = try Session(script: "raftarium 1\ncluster \(cluster) \(timing)")
        var runner = SessionRunner()
        for line in session.lines { _ = runner.run(line) }
        let setup = try #require(runner.history).world.setup
        var model = Model(setup: setup, size: Size(width: 80, height: 24))
        model.handle(.character(" "))
        model.setUp("campaign n1\nrun 100ms\n\(script)\nlook \(view)")
        return model
    }
}

/// Expects each text to be on the screen, where any run of blanks counts as one.
func expectOnScreen(
    _ texts: String..., in model: Model, sourceLocation: SourceLocation = #_sourceLocation
) {
    let whole = screen(of: model).text
    let shown = whole.split(separator: " ").joined(separator: " ")
    let missing = texts.filter { !shown.contains($0) }
    #expect(missing == [], "\(whole)", sourceLocation: sourceLocation)
}
