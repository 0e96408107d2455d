import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import SideViews
@testable import UIState
@testable import Visualizer

@Suite("An entry's lifecycle")
struct WhyEntryTests {
    @Test("its steps are those at which the entry was appended, committed and applied")
    func moments() throws {
        let model = modelAfter(ScreenFixture.repair)
        let history = model.history
        for index in 1...4 {
            let story = try #require(EntryLifecycle(index, on: NodeID(1), in: history))
            let appended = try #require(story.appended)
            let proposed = try #require(
                history.move(of: .proposed(index, term: story.position.term)))
            #expect(appended.step == history.branch.steps(atMove: proposed))
            guard let committed = story.committed else { continue }
            let landmark = try #require(history.move(of: .committed(index)))
            #expect(committed.step == history.branch.steps(atMove: landmark))
            for node in [1, 2, 4].map(NodeID.init) {
                let moves = try #require(
                    history.firstMove(of: history.current, from: 0) { world, _ in
                        world.nodes[node.arrayIndex].peer.machine.position.index >= index
                    })
                #expect(story.applied[node]?.step == history.branch.steps(atMove: moves))
            }
        }
    }

    @Test("the summary line gives the entry's origin and state, and fits its width")
    func line() throws {
        var model = modelAfter(ScreenFixture.repair)
        model.state.selectedNode = NodeID(1)
        model.selection.logCursor = 2
        let line = try #require(model.state.entryLine(columns: 120))
        #expect(line.hasPrefix("2 t1 put x 1 on n1: appended by n3 at step "))
        #expect(line.contains("committed by n3 at") && line.contains("applied here at"))
        for columns in 0...120 {
            let cut = try #require(model.state.entryLine(columns: columns))
            #expect(TextMetrics.width(cut) <= columns)
        }
        model.selection.logCursor = 7
        #expect(
            model.state.entryLine(columns: 120)?.contains("not committed: stored on n1 n4") == true)
        model.state.selectedNode = NodeID(2)
        #expect(model.state.entryLine(columns: 120)?.contains(": not on n2") == true)
        model.selection.logCursor = 99
        #expect(model.state.entryLine(columns: 120) == nil)
    }

    @Test("with the half-quorum bug, the lifecycle and the explanations use the same quorum")
    func halfQuorum() throws {
        var model = modelAfter(ScreenFixture.repair)
        #expect(
            try #require(EntryLifecycle(7, on: NodeID(1), in: model.history)).quorum.needed == 3)
        model.perform("break half-quorum")
        #expect(
            try #require(EntryLifecycle(7, on: NodeID(1), in: model.history)).quorum.needed == 2)
        let quorum = model.world.nodes[0].peer.raft.quorum
        let fact = Fact.election(.quorumChecked(active: [NodeID(1)], isQuorum: false))
        #expect(
            DecisionExplainer(model.l10n, node: NodeID(1), quorum: quorum).step(fact).operands
                == "1 active, needs 2 in all")
    }

    @Test("a conflicting entry is flagged, and later names the leader that replaced it")
    func overwritten() throws {
        var model = modelAfter(ScreenFixture.overwritten)
        model.state.selectedNode = NodeID(1)
        model.selection.logCursor = 2
        #expect(
            model.state.entryLine(columns: 120)?.contains("the leader's entry is from term 2")
                == true)
        model.perform("run 200ms")
        let story = try #require(EntryLifecycle(2, on: NodeID(1), in: model.history))
        #expect(story.replaced?.leader == NodeID(2) && story.replaced?.newTerm == 2)
        model.acceptCommand("entry 2 n1")
        guard let page = model.modes.page else {
            Issue.record("no page")
            return
        }
        #expect(
            page.lines.contains { $0.contains("conflicted with leader n2's entry from term 2") })
        #expect(page.lines.contains { $0.hasPrefix("n2 appended it") })
        #expect(page.lines.contains { $0.hasPrefix("n1 received it at step ") })
    }

    @Test("a client's entry names the client")
    func client() throws {
        var model = modelAfter("run until leader\nclient c1 put x 1\nrun 300ms")
        model.selection.logCursor = 2
        #expect(model.state.entryLine(columns: 120)?.contains("for c1") == true)
    }

    @Test("a leader whose entry has reached everyone lacks only the replies")
    func repliesCut() throws {
        let model: Model = try StoreScene.model(
            "cut n2 -> n1\ncut n3 -> n1\npropose n1 put x 1\nrun 20ms", showing: .disk,
            cluster: "nodes=3")
        #expect(model.world.states.allSatisfy { $0.lastIndex == 2 })
        #expect(model.headline.more.contains("n1 cannot hear back from a majority"))
    }
}
