import Foundation
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// A snapshot of one layout with every node state in it, stored as text and a style grid.
struct LayoutFixture: CustomStringConvertible, Sendable {
    let arrangement: Arrangement
    let size: TerminalUI.Size
    let glyphs: Glyphs
    let nodes: Int

    var description: String {
        "layout-\(arrangement.rawValue)-\(nodes)\(glyphs == .ascii ? "-ascii" : "")"
    }

    static let all: [LayoutFixture] = [5, 9].flatMap { nodes in
        Glyphs.symbolSets.flatMap { glyphs in
            Arrangement.allCases.filter { $0 != .panes }.map { arrangement in
                LayoutFixture(
                    arrangement: arrangement, size: size(for: arrangement), glyphs: glyphs,
                    nodes: nodes)
            }
        }
    }

    private static func size(for arrangement: Arrangement) -> TerminalUI.Size {
        switch arrangement {
        case .panes, .onePane: Size(width: 45, height: 14)
        case .hall: Size(width: 70, height: 20)
        case .rows, .small: Size(width: 80, height: 24)
        case .medium: Size(width: 120, height: 40)
        case .large: Size(width: 200, height: 60)
        }
    }

    /// A crashed leader whose last entries conflict, a leader with unsynced and uncommitted
    /// entries, a candidate, a chunked snapshot in flight, clients and cut links. With nine nodes,
    /// also a pre-candidate, a frozen node and a learner.
    static func session(_ nodes: Int) -> String {
        let large = nodes == 9
        let sides = large ? "n1 n2 | n3 n4 n5 n6 n7 n8 n9" : "n1 | n2 n3 n4 n5"
        return """
            cluster nodes=\(nodes)\(large ? " learners=n9" : "") seed=3 ordered=off gc-limit=8 \
            gc-tick=20ms chunk=16B bandwidth=16KiB
            campaign n1
            run until leader == n1
            run 40ms
            crash n5
            propose n1 put x 1
            propose n1 put 城市 "São Paulo"
            run 60ms
            workload clients=2 keys=5 puts=100% rate=100/s
            run 300ms
            workload off
            run 200ms
            mark "cut"
            partition \(sides)
            propose n1 put lost 1
            propose n1 put lost 2
            run 30ms
            campaign n3
            run until leader == n3
            propose n3 put z 9
            run 30ms
            crash n1
            isolate \(large ? "n8" : "n2")
            campaign \(large ? "n8" : "n2")
            \(large ? "isolate n7\nset prevote=on\ncampaign n7\nfreeze n6" : "run 1ms")
            restart n5
            run until transfers > 0
            propose n3 put y 4
            run 17ms
            """
    }

    /// The model after that script, paused.
    static func world(_ nodes: Int) -> Model {
        var model = Model()
        model.setUp(session(nodes))
        model.handle(.character(" "))
        return model
    }

    static let models = [5: world(5), 9: world(9)]

    func rendered() -> String {
        guard var model = LayoutFixture.models[nodes] else { return "" }
        model.handle(.resize(size))
        model.state.pin(arrangement)
        model.glyphs = glyphs
        model.input.notice = nil
        model.updateForecast()
        var buffer = ScreenBuffer(size: size, glyphs: glyphs)
        RootView(model).render(in: buffer.bounds, on: &buffer)
        return buffer.snapshotText
    }

    var path: String { "Tests/VisualizerTests/Snapshots/Screens/\(self).txt" }
}

@Suite("Layouts")
struct LayoutTests {
    @Test("a layout matches its snapshot (UPDATE=1 rewrites it)", arguments: LayoutFixture.all)
    func matchesSnapshot(_ layout: LayoutFixture) throws {
        try expectSnapshot(layout.rendered(), at: layout.path)
    }

    @Test("the fixture shows every state", arguments: [5, 9])
    func states(nodes: Int) throws {
        let screen = LayoutFixture(
            arrangement: .large, size: Size(width: 200, height: 60), glyphs: .unicode, nodes: nodes
        ).rendered()
        let roles = ["follower", "candidate", "LEADER", "crashed"]
        let more = nodes == 9 ? ["pre-vote", "frozen", "learner"] : []
        for text in roles + more + ["compacted", "chunks", "conflict", "PARTITION"] {
            #expect(screen.contains(text), "\(text)")
        }
    }

    @Test("the size selects the layout, unless a requested layout fits")
    func rules() {
        func fitting(_ width: Int, _ height: Int, _ wish: Arrangement = .panes) -> Arrangement? {
            Arrangement.fitting(Size(width: width, height: height), wish: wish)
        }
        #expect(fitting(39, 12) == nil && fitting(40, 11) == nil)
        #expect(fitting(40, 12) == .onePane && fitting(59, 60) == .onePane)
        #expect(fitting(60, 16) == .small && fitting(200, 29) == .small)
        #expect(fitting(100, 30) == .medium && fitting(159, 60) == .medium)
        #expect(fitting(160, 50) == .large)
        #expect(fitting(200, 60, .hall) == .hall && fitting(69, 20, .hall) == .small)
        #expect(fitting(60, 16, .rows) == .rows && fitting(59, 16, .rows) == .onePane)
        #expect(fitting(120, 40, .small) == .small && fitting(80, 24, .large) == .small)
    }

    @Test(
        "panes are within the screen, do not overlap, and have their minimum height",
        arguments: [1, 3, 5, 7, 9, 50])
    func slots(nodes: Int) {
        for width in [40, 60, 80, 99, 100, 120, 160, 200, 300] {
            for height in [12, 16, 24, 29, 30, 40, 50, 60, 90] {
                var model = Model(
                    setup: ClusterSetup(nodeCount: nodes), size: Size(width: width, height: height))
                for wish in Arrangement.allCases {
                    model.state.pin(wish)
                    guard let layout = model.state.layout else { continue }
                    for place in layout.slots {
                        let isInside = place.rect.intersection(Rect(model.size)) == place.rect
                        let least = place.title == .absent ? 1 : 2
                        #expect(isInside && place.rect.height >= least, "\(place) \(model.size)")
                        for other in layout.slots where other.pane != place.pane {
                            let shared = place.rect.intersection(other.rect)
                            #expect(shared.isEmpty)
                        }
                    }
                }
            }
        }
    }

    @Test(
        "the focused pane is visible in every layout", arguments: [1, 5, 9, 63])
    func focused(nodes: Int) {
        for wish in Arrangement.allCases {
            for size in [wish.smallest, Size(width: 80, height: 24), Size(width: 250, height: 70)] {
                var model = Model(setup: ClusterSetup(nodeCount: nodes), size: size)
                model.state.pin(wish)
                for pane in PaneName.allCases {
                    model.selection.focus(on: pane, in: model.world)
                    let rect = model.state.layout?.rect(of: pane == .log ? .nodes : pane)
                    #expect(rect?.height ?? 0 >= 2, "\(pane) in \(wish) at \(size)")
                }
            }
        }
    }

    @Test("up to fifteen nodes are all shown at 80x24", arguments: [1, 3, 5, 7, 9, 15])
    func fifteen(nodes: Int) {
        var model = Model(setup: ClusterSetup(nodeCount: nodes), size: Size(width: 80, height: 24))
        model.perform("run 300ms")
        let rows = screen(of: model).text.split(separator: "\n")
        let cards = rows.compactMap { $0.firstMatch(of: /n(\d+) +(?:follower|candidate|LEADER)/) }
        #expect(cards.map { Int($0.1) } == Array(1...nodes))
    }
}
