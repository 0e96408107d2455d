import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import LinearUI
@testable import Panes
@testable import SideViews
@testable import UIState
@testable import Visualizer

@Suite("The layout of side views")
struct SideViewLayoutTests {
    @Test("the views are listed in one order", arguments: SideView.allCases)
    func title(view: SideView) throws {
        let model = try StoreScene.model("", showing: view)
        let names = SideView.allCases.map { model.l10n.say(.member($0.rawValue, of: "view.short")) }
        expectOnScreen((["History"] + names).joined(separator: " "), in: model)
    }

    @Test(
        "a script, a caption and linear mode can each name every view", arguments: SideView.allCases
    )
    func names(view: SideView) {
        #expect(LookPane(rawValue: view.rawValue) != nil)
        #expect(ShownView.Pane(rawValue: view.rawValue) != nil)
        #expect(LinearQuery.table.contains { $0.name == view.rawValue })
    }

    @Test("with three nodes, every view has nine rows", arguments: SideView.allCases)
    func threeNodes(view: SideView) throws {
        let model = try StoreScene.model("isolate n3", showing: view)
        #expect(try #require(model.state.inside(of: .messages)).height >= 9)
    }

    @Test("a diagram folds before a node is hidden", arguments: [3, 5, 7, 9, 14])
    func everyNode(count: Int) throws {
        let model = try StoreScene.model("", showing: .disk, cluster: "nodes=\(count)")
        #expect(model.state.layout?.metrics.shown == count)
        expectOnScreen("Raft store", "key-value store", in: model)
    }

    @Test("a diagram stays inside its pane at any size", arguments: [SideView.loop, .disk])
    func bounds(view: SideView) throws {
        var model = try StoreScene.model(StoreScene.applying, showing: view)
        press("z", on: &model)
        let pane = model.state.pane(of: view)
        for width in [1, 20, 40, 69, 80, 120] {
            for height in [0, 1, 3, 8, 9, 12, 16, 26] {
                let rect = Rect(x: 2, y: 2, width: width, height: height)
                var buffer = ScreenBuffer(size: Size(width: width + 9, height: height + 9))
                pane.render(rect, &buffer)
                buffer.fill(rect)
                let stray = buffer.text.filter { !$0.isWhitespace }
                #expect(stray == "", "\(width)x\(height)")
            }
        }
    }
}
