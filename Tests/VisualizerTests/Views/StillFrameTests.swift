import Narrators
import RaftSim
import SideViews
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("The frame holds still")
struct StillFrameTests {
    private static let openPanes: [PaneName] = [.history, .why, .time, .snapshots, .invariants]

    private func cluster(_ script: String, nodes: Int = 5, _ width: Int, _ height: Int) -> Model {
        var model: Model = modelAfter(
            "cluster nodes=\(nodes) seed=11\ncampaign n1\nrun 100ms\n\(script)",
            size: Size(width: width, height: height), layout: .rows)
        model.state.clearNotice()
        return model
    }

    /// The rows of the cards with each pane and each side view open.
    private func cardRows(withEachPaneOf model: Model) throws -> Set<[Int?]> {
        var model: Model = model
        var rows: Set<[Int?]> = []
        for pane in Self.openPanes {
            model.selection.focus(on: pane, in: model.world)
            rows.insert(try cardRows(of: model))
        }
        for view in SideView.allCases {
            model.selection.show(side: view)
            rows.insert(try cardRows(of: model))
        }
        return rows
    }

    private func cardRows(of model: Model) throws -> [Int?] {
        let table = try model.table
        return model.world.nodes.map { table.point(of: $0.id)?.y }
    }

    private func row(_ y: Int, of model: Model) -> String {
        screen(of: model).text(in: Rect(model.size).row(y))
    }

    @Test(
        "switching panes moves no card", arguments: [3, 5, 9],
        [(60, 16), (80, 23), (80, 24), (120, 29)])
    func shortWindow(nodes: Int, size: (width: Int, height: Int)) throws {
        let model: Model = cluster("", nodes: nodes, size.width, size.height)
        #expect(try cardRows(withEachPaneOf: model).count == 1)
    }

    @Test(
        "from 30 rows up, opening a pane moves no card", arguments: [3, 5, 7, 9],
        [(80, 30), (100, 33), (120, 36), (200, 50)])
    func tallWindow(nodes: Int, size: (width: Int, height: Int)) throws {
        for script in ["", "partition n1 | n2 n3"] {
            var model: Model = cluster(script, nodes: nodes, size.width, size.height)
            for preset in [Arrangement.rows, .panes] {
                model.state.pin(preset)
                #expect(try cardRows(withEachPaneOf: model) == [cardRows(of: model)], "\(preset)")
            }
        }
    }

    @Test(
        "History gives up rows, so that five nodes keep their lines",
        arguments: [(80, 23, 3), (80, 24, 3), (120, 36, 4)],
        ["", "partition n1 n2 | n3 n4 n5", "partition n1 | n2 | n3 n4 n5"])
    func lines(size: (width: Int, height: Int, lines: Int), script: String) throws {
        let layout = try #require(cluster(script, size.width, size.height).state.layout)
        #expect(layout.metrics.lines == size.lines)
        #expect(layout.rect(of: .history) != nil)
        #expect(layout.rect(of: .time) != nil)
    }

    @Test("the Ready diagram fits whole", arguments: [(80, 24), (120, 36)])
    func ready(width: Int, height: Int) throws {
        var model: Model = cluster("", width, height)
        model.selection.show(side: .loop)
        let pane = try #require(model.state.layout?.rect(of: .messages))
        let diagram = try #require(SideView.loop.diagramSize(in: model.world))
        #expect(pane.height >= diagram.height)
        #expect(pane.width >= diagram.width)
    }

    @Test("the list of actions leaves the cluster in view", arguments: [(80, 24), (120, 36)])
    func actionList(width: Int, height: Int) throws {
        var model: Model = cluster("crash n3", width, height)
        press("=", on: &model)
        #expect(model.state.layout?.metrics.shown == 5)
        expectOnScreen("n1 LEADER", ": crash n3", in: model)
    }

    @Test(
        "the clock ends the first row, and is nowhere else",
        arguments: [(45, 14), (60, 16), (80, 24), (120, 36), (200, 50)])
    func clock(width: Int, height: Int) throws {
        let size = Size(width: width, height: height)
        var lesson: Model = try modelPresenting(size: size)
        press("⇟", on: &lesson)
        var models: [Model] = [lesson]
        for keys in ["", " ", "r", "rz", "w", "Y", ":say Hello\n"] {
            var model: Model = cluster("run 7ms", width, height)
            press(keys, on: &model)
            model.state.clearNotice()
            models.append(model)
        }
        for model in models {
            let time: String = model.l10n.time(model.state.pictured.world.now)
            let top: String = row(0, of: model)
            #expect(top.hasSuffix(time), "\(top)")
            #expect(top.count == width - (width < 100 ? 1 : 2))
            let status = try #require(model.state.layout).status
            #expect(status.y == 0 || !row(status.y, of: model).contains(time))
        }
    }

    @Test("a click on the clock plays and pauses")
    func clickingTheClock() throws {
        var model: Model = cluster("", 80, 24)
        let place = try #require(point(of: "paused", in: model))
        model.handle(.mouse(MouseEvent(.click, at: place)))
        #expect(model.playback.isPlaying)
        model.handle(.mouse(MouseEvent(.click, at: Point(x: 78, y: 0))))
        #expect(!model.playback.isPlaying)
    }

    @Test("the timeline doesn't snap back as time passes", arguments: [(80, 24), (200, 50)])
    func timeline(width: Int, height: Int) throws {
        var model: Model = cluster("run 1s\ncrash n1\ncampaign n2\nrun 1s", width, height)
        var labels: [Int] = []
        for _ in 0..<40 {
            model.perform("run 10ms")
            let scale = TimelineScale(model.state, from: 0, to: width)
            #expect(scale.x(of: scale.now) == width - 1)
            labels.append(try #require(point(of: "leads term 2", in: model)).x)
        }
        #expect(zip(labels, labels.dropFirst()).allSatisfy { (0...1).contains($0 - $1) })
        #expect(labels.first != labels.last)
    }

    @Test("the status line says the speed only while it isn't the usual one")
    func speed() throws {
        var model: Model = cluster("", 80, 24)
        let y: Int = try #require(model.state.layout).status.y
        #expect(row(y, of: model).hasSuffix("━━━"))
        press(">", on: &model)
        #expect(row(y, of: model).contains("2x the usual speed"))
    }

    @Test(
        "a warning is in the status line, whichever pane is open",
        arguments: [(45, 14), (80, 24), (120, 36), (200, 50)], ["", "r", "rz", "w", "="])
    func warning(size: (width: Int, height: Int), keys: String) throws {
        var model: Model = cluster("set timeouts=manual", size.width, size.height)
        press(keys, on: &model)
        #expect(row(try #require(model.state.layout).status.y, of: model).contains("manual"))
    }

    @Test("History ends with the next event", arguments: [(80, 23), (80, 24), (120, 36)])
    func nextEvent(width: Int, height: Int) throws {
        var model: Model = cluster("propose n1 put x 1\nrun 1ms", width, height)
        model.updateForecast()
        let history = try #require(model.state.inside(of: .history))
        let last: String? = screen(of: model).text(in: history).split(separator: "\n").last.map(
            String.init)
        #expect(last?.trimmed.hasPrefix("next:  n1 ") == true)
    }
}
