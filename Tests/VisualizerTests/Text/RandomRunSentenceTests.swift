import Narrators
import RaftSim
import RaftTrials
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import LinearUI
@testable import Panes
@testable import UIState
@testable import Visualizer

/// Whatever happens, every sentence about it is well formed and agrees with the simulation.
@Suite("Sentences during a random run with faults")
struct RandomRunSentenceTests {
    private static func model(_ seed: UInt64) throws -> Model {
        let text = FuzzCase(seed: seed, nodes: nil, members: true).run().script
        var model = Model(
            walkthrough: try Walkthrough(script: text),
            size: Size(width: 200, height: 60))
        model.playback.detail = .phases
        return model
    }

    @Test(
        "sentences are well formed, and claims about equal logs and heartbeats are true",
        arguments: sample(1, of: [101, 106, 109, 201, 209]))
    func sentences(_ seed: UInt64) throws {
        var model = try Self.model(seed)
        let tip = try #require(model.history.branch(model.history.current)).tip.moves
        for move in sample(30, of: stride(from: 1, through: tip, by: max(1, tip / 150))) {
            model.state.travel(to: Place(branch: model.history.current, moves: move))
            let (world, l10n) = (model.world, model.l10n)
            let headline = HeadlineFormatter(l10n).headline(of: world, model.history.events)
            let why = LinearHistoryPresenter(model.state).why()
            var app = LinearApp(model: model)
            let lines = [headline.text, headline.more] + why + app.answer("W")
            for line in lines {
                let isWhole = !["{", "()", "?.", " 1 are ", "  "].contains { line.contains($0) }
                #expect(isWhole || line.contains("scan"), "seed \(seed), move \(move): \(line)")
            }
            let leader = world.leader.flatMap(world.node).map(NodeState.init)
            if headline.text.hasSuffix("all logs match") {
                let logs = Set(world.nodes.map { NodeState($0).knownLog.last })
                #expect(logs.count == 1, "seed \(seed), move \(move)")
            }
            if headline.more.hasPrefix("its heartbeats keep"), let leader {
                let isHeard = world.nodes.allSatisfy {
                    $0.isRunning && $0.peer.raft.term == leader.term
                }
                #expect(isHeard, "seed \(seed), move \(move)")
            }
        }
    }
}
