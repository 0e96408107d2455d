import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Demonstrating a split vote")
struct SplitVoteTests {
    /// A five-node cluster with a leader, paused, at a typical lecture screen size.
    private static func lecture(seed: UInt64 = 1) -> Model {
        modelAfter("run until leader", seed: seed)
    }

    private func newest(_ model: Model) -> String {
        model.state.explainedRow.map { model.state.headline(of: $0) } ?? ""
    }

    private func why(_ model: Model) -> String {
        WhyView(state: model.state).paragraphs.map(\.text).joined(separator: "\n")
    }

    @Test(
        "six keys crash the leader, align the timers, split the vote and start a new election",
        arguments: 1...6
    )
    func sixKeys(seed: UInt64) {
        var model = Self.lecture(seed: seed)
        press("xAc", on: &model)
        #expect(model.world.nodes.count { $0.isUp && $0.peer.raft.role == .candidate } == 4)
        let term = model.world.nodes.map(\.peer.raft.term).max() ?? 0
        press("c", on: &model)
        #expect(
            newest(model).hasPrefix("nobody can win term \(term): each candidate was granted 1"))
        press("c", on: &model)
        #expect(newest(model).contains("becomes a follower"))
        press("c", on: &model)
        #expect(newest(model).contains("times out and becomes a candidate in term \(term + 1)"))
        let text = why(model)
        #expect(text.contains("Nobody won term \(term), so"))
        #expect(text.contains("timeout: ") || text.contains("expired first: "))
        #expect(text.contains("A candidate that has not won before its election timeout"))
        #expect(!text.contains("without hearing from a leader"))
    }

    @Test("a split vote is reported once per term")
    func tally() {
        var model = Model(setup: ClusterSetup(nodeCount: 5, seed: 1))
        for line in ["run until leader", "crash leader", "timers align", "run 300ms"] {
            model.setUp(line)
        }
        let lost = model.state.story.rows.filter {
            if case .termLost = model.history.events[$0.headline].kind { return true }
            return false
        }
        #expect(
            lost.map { model.state.headline(of: $0) }.allSatisfy { $0.contains("nobody can win") })
        #expect(lost.count <= Set(lost.map { model.state.headline(of: $0) }).count)
        #expect(!lost.isEmpty)
    }

    @Test("a term reported as having no winner never gets a leader", arguments: 1...60)
    func truth(seed: UInt64) {
        let setup = ClusterSetup(nodeCount: 3 + Int(seed % 5), seed: seed)
        var world = Simulation(setup)
        var events: [Event] = []
        var random = Random(seed: seed)
        for _ in 0..<12 {
            let node = NodeID(1 + random.next(below: setup.nodeCount))
            let inputs: [Input] = [
                .alignTimers, .links(.isolate(node)), .links(.healAll), .crash(node, keep: nil),
                .restart(node),
                .campaign(node), .freeze(node), .thaw(node),
            ]
            _ = world.apply(inputs[random.next(below: inputs.count)], into: &events)
            world.advance(to: world.now + .milliseconds(random.next(below: 400)), into: &events)
        }
        var lost: Set<Term> = []
        for event in events {
            switch event.kind {
            case .termLost(let term, _): #expect(lost.insert(term).inserted, "twice: \(term)")
            case .fact(.election(.roleChanged(let change))) where change.to == .leader:
                #expect(!lost.contains(change.term), "term \(change.term) was won")
            default: break
            }
        }
    }

    @Test("aligning timers under a live leader suggests crashing it first")
    func leaderAlive() {
        var model = Self.lecture()
        let leader = model.world.leader.map(\.description) ?? ""
        press("A", on: &model)
        #expect(model.input.notice?.text.contains("leader \(leader)'s heartbeats") == true)
        #expect(model.input.notice?.text.contains("crash it first (x), then press A") == true)
        press("xA", on: &model)
        #expect(model.input.notice?.text == "timers align")
    }

    @Test("why not counts no vote from a node that is down or never got the request")
    func votesThatNeverCome() {
        var model = Model(setup: ClusterSetup(nodeCount: 5, seed: 3))
        for line in ["crash n4", "crash n5", "isolate n3", "campaign n1", "run 20ms"] {
            model.setUp(line)
        }
        #expect(model.world.expectedWinners.isEmpty)
        model.perform("heal")
        model.perform("restart n4")
        #expect(model.world.expectedWinners.isEmpty)
        model.state.selectedNode = NodeID(1)
        press("W", on: &model)
        guard let page = model.modes.page else { return #expect(Bool(false)) }
        let text = page.lines.joined(separator: "\n")
        #expect(text.contains("could get at most 2"))
        #expect(text.contains("n3 never got the request: m2 was lost"))
        #expect(text.contains("n5 is down"))
    }
}
