import Foundation
import Localization
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Screens")
struct ScreenSnapshotTests {
    @Test("a screen matches its snapshot (UPDATE=1 rewrites it)", arguments: ScreenFixture.all)
    func matchesSnapshot(_ screen: ScreenFixture) throws {
        try expectSnapshot(screen.drawn().snapshotText, at: screen.path)
    }

    @Test(
        "sizes from 0x0 to 200x60 render",
        arguments: sample(3, of: [0, 1, 5, 16, 24, 40, 60]))
    func everySize(height: Int) {
        for width in sample(4, of: [0, 1, 2, 20, 59, 60, 79, 80, 99, 100, 120, 200]) {
            for nodes in sample(2, of: [1, 5, 9, 50]) {
                let size = Size(width: width, height: height)
                var model = Model(setup: ClusterSetup(nodeCount: nodes), size: size)
                model.perform("run 400ms")
                var buffer = ScreenBuffer(size: size)
                RootView(model).render(in: buffer.bounds, on: &buffer)
                #expect(buffer.text.split(separator: "\n").count <= max(height, 1))
            }
        }
    }

    @Test("a hundred entries and a 200-column value do not overflow the screen")
    func bigWorld() {
        var model = Model(size: Size(width: 120, height: 40))
        model.perform("set disk=0 latency=0..1ms")
        model.perform("run until leader")
        let wide = String(repeating: "漢", count: 100)
        model.perform("propose leader put \(wide) \(wide)")
        for _ in 0..<100 {
            model.perform("propose leader raw \"\(String(repeating: "v", count: 10))\"")
        }
        model.perform("run 300ms")
        var buffer = ScreenBuffer(size: model.size)
        RootView(model).render(in: buffer.bounds, on: &buffer)
        #expect(
            buffer.text.split(separator: "\n").allSatisfy { TextMetrics.width(String($0)) <= 120 })
        #expect(model.world.nodes[0].peer.raft.log.applied > 100)
    }
}
