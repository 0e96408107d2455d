import Narrators
import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("The views' names")
struct ViewNameTests {
    private func place(of name: String, in model: Model) -> Point? {
        guard let row = model.state.layout?.viewNames else { return nil }
        let text: String = screen(of: model).text(in: row)
        return text.firstRange(of: name).map {
            Point(x: row.x + text.distance(from: text.startIndex, to: $0.lowerBound), y: row.y)
        }
    }

    @Test(
        "they stay under the pointer when another view opens",
        arguments: [Arrangement.rows, .panes, .onePane, .hall],
        [(80, 24), (100, 30), (120, 36), (200, 60)])
    func steady(layout: Arrangement, size: (width: Int, height: Int)) throws {
        var model: Model = modelWithLeader()
        model.state.pin(layout)
        model.handle(.resize(Size(width: size.width, height: size.height)))
        press("r", on: &model)
        let names: [String] = ["Disk", "Network", "History", "Ready", "Snapshots", "Messages"]
        let places: [Point?] = names.map { place(of: $0, in: model) }
        for point in places {
            let before: Selection = model.selection
            model.click(RootView(model).target(at: try #require(point)))
            #expect(model.selection != before && names.map { place(of: $0, in: model) } == places)
        }
    }
}
