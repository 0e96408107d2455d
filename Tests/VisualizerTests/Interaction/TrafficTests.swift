import Narrators
import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Steady client traffic")
struct TrafficTests {
    @Test("the action menu starts it with short commands, records it, and stops it")
    func menu() throws {
        var user = try Stepper("cluster nodes=3 seed=7\ncampaign n1\nrun 100ms")
        press("aW", on: &user.model)
        #expect(user.headline == "A client starts sending requests")
        press(":run 140ms\n", on: &user.model)
        let log: EntryLog = try #require(user.model.world.state(of: NodeID(1)).log)
        let cells: [String] = log.entries(from: 2).map(CommandFormatter(Localizer()).cell)
        #expect(cells == ["x=1", "y=2", "z=3"])
        press("aW:run 500ms\n", on: &user.model)
        #expect(user.model.world.workload == nil && user.model.world.requests.count == 3)
        let digest: WorldDigest = user.model.world.digest
        #expect(try user.reopened().model.world.digest == digest)
    }
}
