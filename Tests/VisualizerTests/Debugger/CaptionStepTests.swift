import RaftSim
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Captions after an edited action")
struct CaptionStepTests {
    @Test("a longer value delays the messages, and the caption stays on its event")
    func longerValue() throws {
        var model = modelAfter(
            """
            set bandwidth=200KiB
            campaign n1
            run 60ms
            propose n1 put x 9
            run until committed 2
            """, nodes: 3, isRecorded: true)
        press(":say Committed.\n", on: &model)
        let original = model.world.now
        press("=k;9\n", on: &model)
        let caption = try #require(model.runner.narrationHere.last)
        let world = try #require(model.history.world(at: caption.place))
        #expect(world.lastStepAt > original && world.states[0].commit == 2)
    }
}
