import RaftSim
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Partial compaction")
struct PartialCompactionTests {
    private func notice(_ cluster: String, _ lines: String...) -> String {
        var model = Model(setup: ClusterSetup())
        let start = ["campaign n1", "run 50ms", "propose n1 put x 1", "propose n1 put y 1"]
        for line in ["cluster nodes=3 " + cluster] + start + ["run 200ms"] + lines {
            model.acceptCommand(line)
        }
        return model.input.notice?.text ?? ""
    }

    @Test("compact reports stopping before the last applied entry, even if nothing changed")
    func applied() {
        for text in [notice("", "compact n3 3"), notice("", "compact n3 2", "compact n3 3")] {
            #expect(text.contains("index 2, not 3") && text.contains("lastApplied"))
        }
    }

    @Test("compact reports stopping at the snapshot of a volatile state machine")
    func snapshot() {
        let text = notice("machine=volatile", "compact n3 3")
        #expect(text.contains("index 0, not 3") && text.contains("snapshot"))
    }

    @Test("compact adds no note when it reaches the requested index")
    func reached() { #expect(notice("", "compact n3 2") == "compact n3 2") }
}
