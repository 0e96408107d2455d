import ContentLibrary
import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("The first screen")
struct FirstScreenTests {
    private func model(_ width: Int = 80, _ height: Int = 24) throws -> Model {
        var model = Model(size: Size(width: width, height: height))
        model.state.pin(.rows)
        model.state.pause()
        model.offer(
            tour: Tour(try Session(script: try #require(ScenarioLibrary.named("tour")).text)))
        return model
    }

    @Test(
        "it says what the nodes are trying to do, and offers only keys that work at once",
        arguments: [(80, 24), (120, 36), (200, 50)])
    func content(width: Int, height: Int) throws {
        let model: Model = try model(width, height)
        let text: String = screen(of: model).text
        #expect(HallScreenReader(model).shows("RAFTARIUM"))
        #expect(text.contains("5 servers must agree on one log") && text.contains("ms"))
        #expect(["space  play", "Y  tour", "?  help"].allSatisfy(text.contains))
        #expect(!text.contains("propose") && !text.contains("crash"))
    }

    @Test("the tour starts from it, by key or by click")
    func tour() throws {
        var (typed, clicked) = (try model(), try model())
        press("Y", on: &typed)
        try clicked.mouse(.click, on: "tour")
        #expect(
            typed.state.tourTitle == "No leader yet" && clicked.state.tourTitle == "No leader yet")
    }

    @Test("a lesson doesn't have it")
    func lesson() throws {
        #expect(!screen(of: try modelPresenting()).text.contains("must agree"))
    }
}
