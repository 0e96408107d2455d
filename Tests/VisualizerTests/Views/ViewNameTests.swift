import Narrators
import RaftSim
import TerminalUI
import Testing

@testable import Visualizer

@Suite("The views' names")
struct ViewNameTests {
    @Test(
        "they stay under the pointer when another view opens",
        arguments: [Arrangement.rows, .panes, .onePane, .hall], [(80, 24), (100, 30), (200, 60)])
    func steady(layout: Arrangement, size: (width: Int, height: Int)) throws {
        var model: Model = modelWithLeader()
        model.pin(layout)
        model.handle(.resize(Size(width: size.width, height: size.height)))
        press("r", on: &model)
        let names: [String] = ["Disk", "Network", "History", "Ready", "Snapshots", "Messages"]
        let places: [Point?] = names.map { point(of: $0, in: model) }
        for place in places {
            let before: Selection = model.selection
            model.click(RootView(model).target(at: try #require(place)))
            #expect(model.selection != before && names.map { point(of: $0, in: model) } == places)
        }
    }
}
