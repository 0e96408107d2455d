import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("A command that is forwarded to a crashed leader")
struct LostForwardTests {
    @Test("has one stop, and one row in History", arguments: ["1p\n", "1P"])
    func isTold(keys: String) throws {
        var user = try Stepper("cluster nodes=3 seed=7\ncampaign n2\nrun 100ms\ncrash n2")
        press(keys, on: &user.model)
        let stops = user.stops { [$0.headline, $0.markedRow] }
        #expect(stops.count { $0.allSatisfy { $0.contains("n2 is lost") } } == 1, "\(stops)")
    }
}
