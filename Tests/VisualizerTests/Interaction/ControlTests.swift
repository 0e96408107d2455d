import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import NodeTable
@testable import Panes
@testable import PictureParts
@testable import SideViews
@testable import UIState
@testable import Visualizer

@Suite("Controls and their labels")
struct ControlTests {
    private let elected = "campaign n1\nrun 60ms"

    @Test(
        "the menu shows an action's direct key, which does the same as its own",
        arguments: ["x1", "e3", "i8", "f9", "E5"])
    func directKeys(keys: String) {
        var direct = modelAfter(elected)
        press("2a", on: &direct)
        #expect(screen(of: direct).text.contains("\(keys.prefix(1)) (\(keys.suffix(1))) "))
        var own = direct
        let moves = own.history.moves
        press(String(keys.prefix(1)), on: &direct)
        press(String(keys.suffix(1)), on: &own)
        #expect(own.history.moves > moves)
        #expect(screen(of: direct).text == screen(of: own).text)
    }

    @Test("no row of the menu is cut off at 80 columns")
    func wholeRows() {
        var model = modelAfter(elected, size: Size(width: 80, height: 24))
        press("a", on: &model)
        let text: String = screen(of: model).text
        #expect(text.contains("(n1 is up)") && !text.contains(/\S…│/), "\(text)")
    }

    @Test("lost messages have a heading, also if none is in flight and the pane is full")
    func lostMessages() {
        let script = "campaign n1\nrun 60ms\nisolate n1\nrun 110ms"
        var model = modelAfter(script, size: Size(width: 80, height: 19))
        press("r", on: &model)
        #expect(model.world.network.flights.isEmpty)
        #expect(
            screen(of: model).text.contains("these were recently lost"), "\(screen(of: model).text)"
        )
    }

    @Test(
        "a range names each node, also in the key bar",
        arguments: [("S1..S3", "S2"), ("S0..2", "S1"), ("a..c", "(b)"), ("x..y..z,b2", "b2")])
    func names(list: String, second: String) {
        let model = modelAfter("cluster nodes=3 names=\(list)\ncampaign n2\nrun 60ms")
        let text: String = screen(of: model).text
        #expect(text.contains("x crash \(second)"), "\(text)")
    }

    @Test("a filter for a candidate shows the answer of a voter that was busy")
    func busyVoter() {
        var model = modelAfter(
            "cluster nodes=3 seed=7 disk=20ms\ncampaign n2\nrun 10ms\ncampaign n1\nrun 100ms")
        press(":filter n1\n", on: &model)
        #expect(screen(of: model).text.contains("n3 refuses to vote for n1"))
    }

    @Test("the selected node has a pointer, and its whole band takes a click")
    func selectedNode() throws {
        var model = modelAfter(elected, size: Size(width: 200, height: 50))
        model.state.pin(.rows)
        press("4", on: &model)
        let buffer = screen(of: model)
        let name = try #require(model.table.point(of: NodeID(4)))
        #expect(buffer[name.x - 1, name.y].scalar == "►")
        for y in try #require(model.table.layout.band(of: NodeID(4))).rows {
            #expect(
                RootView(model).target(at: Point(x: name.x, y: y)) == .cluster(.node(NodeID(4))))
        }
    }

    @Test("a node's details list all of its data")
    func data() {
        var model = modelAfter(elected + "\npropose n1 put name ada\npropose n1 put town bath")
        press("P:run 300ms\n1\n", on: &model)
        #expect(screen(of: model).text.contains("name=ada"))
        #expect(screen(of: model).text.contains("town=bath"))
    }
}
