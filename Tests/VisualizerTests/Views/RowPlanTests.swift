import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("The rows in free play")
struct RowPlanTests {
    @Test(
        "a taller screen loses no pane, node, line or lane",
        arguments: [1, 3, 5, 7, 9, 20], [PaneName.nodes, .history, .messages, .why])
    func growing(nodes: Int, focus: PaneName) throws {
        for (width, groups) in [(60, 1), (80, 1), (80, 2), (120, 1), (120, 3), (200, 1)] {
            let needs = ScreenNeeds(nodes: nodes, groups: min(groups, nodes), focus: focus)
            let layouts = try (16...90).map {
                try #require(
                    ScreenLayout(Rect(Size(width: width, height: $0)), wish: .rows, needs: needs))
            }
            for (short, tall) in zip(layouts, layouts.dropFirst()) {
                let keepsAll = zip(parts(of: short), parts(of: tall)).allSatisfy { $0 <= $1 }
                #expect(keepsAll, "\(width)x\(tall.bottom.maxY), \(groups) groups")
            }
        }
    }

    private func parts(of layout: ScreenLayout) -> [Int] {
        let timeline = layout.rect(of: .time)?.height ?? 0
        let panes = PaneName.allCases.map { layout.rect(of: $0) == nil ? 0 : 1 }
        return [layout.metrics.shown, layout.metrics.lines, timeline] + panes
    }

    @Test(
        "cards cost no node that rows of one line would have room for",
        arguments: [5, 9, 63], [(80, 24), (120, 36), (200, 50)])
    func nodeCount(nodes: Int, size: (width: Int, height: Int)) throws {
        let needs = ScreenNeeds(nodes: nodes)
        let screen = Rect(Size(width: size.width, height: size.height))
        let layout = try #require(ScreenLayout(screen, wish: .rows, needs: needs))
        // The headline, the status line, the heading, the count of the others, and the keys.
        #expect(layout.metrics.shown == min(nodes, size.height - 6))
        if nodes < 10 { #expect(layout.rect(of: .history)?.height ?? 0 >= 3) }
    }

    @Test("History stays in place, also at the first partition", arguments: [(80, 24), (120, 40)])
    func steadyBorders(width: Int, height: Int) throws {
        var model = modelAfter("", size: Size(width: width, height: height), layout: .rows)
        #expect(model.state.layout?.rect(of: .time) == nil)
        press("s", on: &model)
        let history = try #require(model.state.layout?.rect(of: .history))
        for keys in [":run 100ms\n", "p\n", "2", "x", "|12\n"] {
            press(keys, on: &model)
            #expect(model.state.layout?.rect(of: .history) == history)
            #expect(model.state.layout?.rect(of: .time) != nil)
        }
    }
}
