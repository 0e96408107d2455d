import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Keys explain the selection")
struct WhySelectionTests {
    private func page(_ model: Model) -> String {
        guard let page = model.modes.page else { return "" }
        return ([page.title] + page.lines).joined(separator: "\n")
    }

    /// An isolated stale leader, with an entry that conflicts with the new leader's.
    private static func twoLeaders() throws -> (model: Model, old: NodeID) {
        var model = Model(setup: ClusterSetup(nodeCount: 5, seed: 3))
        model.perform("run until leader and committed 1")
        let old = try #require(model.world.leader)
        for line in [
            "isolate \(old)", "propose \(old) put lost 1", "run until leader != \(old)",
            "propose leader put y 2", "run 100ms",
        ] {
            model.setUp(line)
        }
        model.selection.focus = .log
        return (model, old)
    }

    @Test("why not for a conflicting entry names its holder and the committed entry")
    func replaced() throws {
        var (model, old) = try Self.twoLeaders()
        model.state.selectedNode = old
        model.selection.logCursor = 2
        press("W", on: &model)
        let text = page(model)
        #expect(text.hasPrefix("Why entry 2 from term 1 is not committed"))
        #expect(text.contains("Entry 2 from term 1 is on \(old), but"))
        #expect(text.contains("term 2 is committed, so entry 2 from term 1 never will be"))
    }

    @Test("why not for an entry in flight lists its holders and the pending messages")
    func inFlight() throws {
        var (model, _) = try Self.twoLeaders()
        model.perform("propose leader put z 3")
        model.perform("run 3ms")
        let leader = try #require(model.world.leader.flatMap(model.world.node))
        model.state.selectedNode = leader.id
        model.selection.logCursor = leader.peer.raft.log.entries.lastIndex
        press("W", on: &model)
        let text = page(model)
        #expect(text.contains(" voters (") && text.contains("What is missing:"))
        #expect(text.contains(/AppendEntries m\d+ is in flight/))
    }

    @Test("why not for a committed entry jumps to its commit")
    func committed() throws {
        var (model, _) = try Self.twoLeaders()
        let leader = try #require(model.world.leader)
        model.state.selectedNode = leader
        model.selection.logCursor = 2
        press("W", on: &model)
        #expect(model.modes.overlay == nil)
        #expect(
            model.state.explainedRow.map { model.state.headline(of: $0) }?.contains("commit")
                == true)
    }

    @Test("enter on a node opens its details, for a stale, a current and a crashed leader")
    func nodes() throws {
        var (model, old) = try Self.twoLeaders()
        let leader = try #require(model.world.leader)
        model.perform("break figure-8 \(old)")
        model.selection.focus = .nodes
        model.state.selectedNode = old
        press("\n", on: &model)
        var text = page(model)
        #expect(text.hasPrefix("Node \(old)\nRole: stale leader\nPersistent state: currentTerm 1,"))
        #expect(text.contains("entry 2: in conflict with \(leader)'s log"))
        #expect(text.contains("isolated from ") && text.contains("figure-8: "))
        press("⎋", on: &model)
        model.state.selectedNode = leader
        press("\n", on: &model)
        text = page(model)
        #expect(text.contains(" until its next heartbeat"))
        #expect(text.contains("Volatile state on leaders: nextIndex[] "))
        press("⎋", on: &model)
        model.perform("crash \(old)")
        press(":inspect \(old)\n", on: &model)
        #expect(page(model).contains("Role: crashed\nPersistent state: currentTerm 1,"))
    }
}
