import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("The timeline")
struct TimelineTests {
    private func model(_ width: Int = 120, _ height: Int = 44) -> Model {
        var model = modelAfter(
            """
            cluster nodes=3 seed=2
            campaign n1
            run 300ms
            mark "cut"
            isolate n1
            campaign n2
            run 300ms
            heal
            run 100ms
            crash n3
            run 300ms
            """, size: Size(width: width, height: height))
        model.state.pin(.rows)
        model.state.clearNotice()
        return model
    }

    private func lanes(_ model: Model) throws -> [String] {
        let rect = try #require(model.state.layout?.rect(of: .time))
        return screen(of: model).text(in: rect).split(separator: "\n").map(String.init)
    }

    private func click(_ text: String, on model: inout Model) throws {
        let (rect, lanes) = (try #require(model.state.layout?.rect(of: .time)), try lanes(model))
        let row = try #require(lanes.firstIndex { $0.contains(text) })
        let range = try #require(lanes[row].firstRange(of: text))
        let x = lanes[row].distance(from: lanes[row].startIndex, to: range.lowerBound)
        model.handle(.mouse(MouseEvent(.click, at: Point(x: rect.x + x, y: rect.y + row))))
    }

    @Test("each lane shows the node's elections, terms, isolation and crash in order")
    func order() throws {
        let lanes = try lanes(model())
        #expect(lanes[1].contains(/n1 +▒+ leads term 1 +× isolated +t2─+$/), "\(lanes[1])")
        #expect(lanes[2].contains(/n2 .*t1─+▒+ leads term 2/), "\(lanes[2])")
        #expect(lanes[3].contains(/n3 .*t1─+t2─+× crashed ·+$/), "\(lanes[3])")
    }

    @Test("a narrow screen has the terms and their leaders in one row")
    func terms() throws {
        let row = try #require(lanes(model(80, 24)).first)
        #expect(row.contains(/━ n1 led term 1 ━+ n2 leads term 2 ━/), "\(row)")
    }

    @Test("the terms row says that there is no leader only while that is so")
    func noLeader() throws {
        var model = modelAfter(
            "cluster nodes=5\ncrash n5\nrun 100ms", size: Size(width: 80, height: 24))
        model.state.pin(.rows)
        #expect(try lanes(model)[0].contains("no leader"))
        model.perform("run until leader")
        #expect(try !lanes(model)[0].contains("no leader"))
    }

    @Test("a click jumps backward or forward to that time, and makes no new moves")
    func clicking() throws {
        var model = model()
        let tip = model.history.tipMoves
        try click("isolated", on: &model)
        #expect(model.world.isIsolated(NodeID(1)) && model.world.nodes[2].isUp)
        try click("crashed", on: &model)
        #expect(!model.world.nodes[2].isUp)
        try click("◆", on: &model)
        #expect(model.history.place == model.state.marksHere[0].place)
        let rect = try #require(model.state.layout?.rect(of: .time))
        model.handle(.mouse(MouseEvent(.click, at: Point(x: rect.maxX - 1, y: rect.y + 1))))
        #expect(model.history.moves == tip && model.history.tipMoves == tip)
    }

    @Test("a mark in an idle cluster is drawn at its own time")
    func idleMark() throws {
        var model = modelAfter("cluster nodes=3\nrun 3s\nmark \"idle\"\nrun 3s")
        model.state.pin(.rows)
        let rule = try lanes(model)[0]
        let place = rule.distance(from: rule.startIndex, to: try #require(rule.firstIndex(of: "◆")))
        #expect((50...66).contains(place), "\(rule)")
    }

    @Test("the future is hidden when the forecast is, and a new branch forgets the old one")
    func future() throws {
        var model = model()
        model.jump(to: model.state.marksHere[0])
        #expect(try lanes(model)[3].contains("crashed"))
        model.playback.isForecastShown = false
        #expect(try !lanes(model).joined().contains(/crashed|isolated|term 2/))
        model.playback.isForecastShown = true
        for line in ["propose n1 put x 1", "run 900ms"] { model.setUp(line) }
        #expect(try !lanes(model).joined().contains(/crashed|isolated|term 2/))
    }
}
