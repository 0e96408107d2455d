import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import LinearUI
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("The target of a key")
struct KeyTargetTests {
    private static func led(_ session: String = "") -> Model {
        var model = ActionFixture.model(ActionFixture.leader + "\n" + session, nodes: 5)
        _ = model.takeRecord()
        model.handle(.resize(Size(width: 120, height: 40)))
        return model
    }

    /// The commands recorded since the last call, excluding narration.
    private func deeds(_ model: inout Model) throws -> [String] {
        try model.takeRecord().compactMap { line in
            let command = try SessionParser().parseLine(line)?.command
            return command.flatMap { $0.isNarration ? nil : "\($0)" }
        }
    }

    private func bottom(_ model: Model) -> String {
        String(screen(of: model).text.split(separator: "\n").last ?? "")
    }

    @Test("a digit always selects its node, even a second time; esc deselects")
    func digits() {
        var model = KeyTargetTests.led()
        press("5ic5", on: &model)
        #expect(model.state.selectedNode == NodeID(5))
        press("i", on: &model)
        #expect(!model.world.isIsolated(NodeID(5)))
        press("⎋", on: &model)
        #expect(model.state.selectedNode == nil)
    }

    @Test("i reconnects a node with one command, which one S undoes")
    func rejoin() throws {
        var model = KeyTargetTests.led("isolate n3")
        press("3i", on: &model)
        let deeds = try deeds(&model)
        #expect(deeds == ["heal n3"])
        #expect(model.input.notice?.text == "heal n3")
        #expect(!model.world.isIsolated(NodeID(3)))
        let row = try #require(model.state.story.rows.last)
        #expect(model.state.headline(of: row) == "n3 is reconnected to all other nodes")
        press("S", on: &model)
        #expect(model.world.isIsolated(NodeID(3)))
    }

    @Test("heal NODE restores only that node's links")
    func healNode() {
        var model = KeyTargetTests.led("isolate n3\ncut n1 n2")
        model.perform("heal n3")
        #expect(!model.world.isIsolated(NodeID(3)))
        #expect(model.world.network[NodeID(1), NodeID(2)].isCut)
        model.perform("heal n1 n2")
        #expect(!model.world.network[NodeID(1), NodeID(2)].isCut)
    }

    @Test("in the Messages pane, x and X never act on nodes, even if the message is gone")
    func messages() throws {
        var model = ActionFixture.model("run until leader", nodes: 5)
        model.handle(.resize(Size(width: 120, height: 40)))
        let count = model.world.network.inFlightCount
        model.selection.focus = .messages
        press("x", on: &model)
        #expect(model.input.notice?.text.hasPrefix("drop: no message is selected") == true)
        press("jx", on: &model)
        #expect(model.world.network.inFlightCount == count - 1)
        let dropped = try #require(model.selection.message)
        press(":drop m\(dropped)\n", on: &model)
        model.selection.message = dropped
        for key in "xX+D" {
            press(String(key), on: &model)
            #expect(
                model.input.notice?.text.hasSuffix("m\(dropped) is no longer in flight") == true)
        }
        #expect(model.world.nodes.allSatisfy { $0.isUp })
        #expect(model.world.network.inFlightCount == count - 2)
    }

    @Test(
        "without a leader, a key prompts for a node and accepts only a valid digit",
        arguments: "xefipP")
    func asks(key: Character) {
        var model = ActionFixture.model("", nodes: 5)
        model.handle(.resize(Size(width: 120, height: 40)))
        let before = model.world.digest
        press(String(key), on: &model)
        #expect(bottom(model).contains("which node (1 to 5)?"))
        #expect(screen(of: model).text.contains("There is no leader") == "pP".contains(key))
        press("xq 90\n", on: &model)
        #expect(model.world.digest == before && model.modes.prompt != nil)
        press("⎋", on: &model)
        #expect(model.world.digest == before && model.modes.prompt == nil)
        press("\(key)4", on: &model)
        if key == "p" { press("\n", on: &model) }
        #expect(model.state.selectedNode == NodeID(4))
        #expect(model.world.digest != before)
        #expect(model.world.nodes[0].isUp && !model.world.isIsolated(NodeID(1)))
    }

    @Test("without a selection, x crashes the leader, and X restarts only a crashed node")
    func leader() throws {
        var model = KeyTargetTests.led()
        let leader = try #require(model.world.leader)
        press("X", on: &model)
        #expect(model.input.notice?.text.hasPrefix("restart: every node is up") == true)
        press("x", on: &model)
        #expect(model.world.node(leader)?.isUp == false)
        press("X", on: &model)
        #expect(model.world.node(leader)?.isUp == true)
    }

    @Test("a proposal goes to the leader unless a digit right before it selects a node")
    func proposals() throws {
        var model = KeyTargetTests.led()
        let leader = try #require(model.world.leader)
        let other = leader == NodeID(5) ? 4 : 5
        press("\(other)ip", on: &model)
        #expect(bottom(model).contains("propose \(leader) put"))
        press("⎋\(other)p", on: &model)
        #expect(bottom(model).contains("propose at n\(other) (isolated)"))
        press("⎋", on: &model)
        model.perform("change leader l\(other) v\(other)")
        #expect(model.input.notice?.text.contains("name each node only once") == true)
    }

    @Test("the hint names the node, and the prompt shows that it is isolated")
    func cutOff() {
        var model = KeyTargetTests.led("isolate n4")
        press("4", on: &model)
        #expect(bottom(model).contains("p propose n4"))
        press("p", on: &model)
        #expect(bottom(model).hasPrefix(" propose at n4 (isolated) put x 1"))
    }

    @Test("an exercise forbids a key based on the command that it would run now")
    func forbidden() {
        var model = KeyTargetTests.led("isolate n3\nforbid heal")
        press("3i", on: &model)
        #expect(model.input.notice?.text == "isolate: heal is not allowed in this exercise")
        #expect(model.world.isIsolated(NodeID(3)))
        press("2i", on: &model)
        #expect(model.world.isIsolated(NodeID(2)))
    }

    @Test("linear mode prompts for and picks targets the same way")
    func linear() throws {
        var app = LinearApp(model: ActionFixture.model("", nodes: 3))
        #expect(app.answer("x").last?.contains("enter a node from 1 to 3") == true)
        #expect(app.answer("7").first?.hasPrefix("Error") == true)
        _ = app.answer("2")
        #expect(app.model.world.nodes.map(\.isUp) == [true, false, true])
        app = LinearApp(model: KeyTargetTests.led())
        #expect(app.answer("drop").last?.hasPrefix("Error") == true)
        #expect(app.model.world.nodes.allSatisfy { $0.isUp })
        _ = app.answer("propose leader put x 1")
        _ = app.answer("play 4ms")
        let message = try #require(app.model.world.network.numbersInFlight.first)
        _ = app.answer("message m\(message)")
        _ = app.answer("crash")
        #expect(app.model.world.network.flight(message) != nil)
        #expect(app.model.world.leader == nil)
    }
}
