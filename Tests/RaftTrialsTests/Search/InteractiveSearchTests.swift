import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Searching from the UI")
struct InteractiveSearchTests {
    private func model(after lines: [String]) -> Model {
        var runner = SessionRunner(history: History(setup: ClusterSetup(nodeCount: 3)))
        runner.beginRecord()
        var model = Model(runner: runner, otherwise: ClusterSetup())
        for line in lines {
            model.acceptCommand(line)
            while model.state.isSearching { model.advanceSearch() }
        }
        return model
    }

    @Test("the path becomes a branch to step through, and its recording replays")
    func branch() throws {
        var model = model(after: ["can n2.role == leader"])
        #expect(model.input.notice?.text.hasPrefix("yes, in 3 steps") == true)
        for step in 1...3 {
            #expect(model.world.leader == nil)
            model.handle(.character("s"))
            #expect(model.state.captions.last?.text.hasPrefix("Step \(step) of 3") == true)
        }
        #expect(model.world.leader == NodeID(2) && model.history.branch.name == "can-1")
        let replayed = try Walkthrough(script: model.takeRecord().joined(separator: "\n"))
        #expect(replayed.runner.history?.world.digest == model.world.digest)
    }

    @Test(
        "a search can start at any past step, even in the middle of a write",
        arguments: sample(5, of: 0..<40))
    func past(step: Int) throws {
        var model = model(after: ["run 400ms", "goto \(step)", "can n2.term == 2 and n3.term == 2"])
        #expect(model.input.notice?.text.hasPrefix("yes, in") == true)
        let replayed = try Walkthrough(script: model.takeRecord().joined(separator: "\n"))
        #expect(replayed.runner.history?.world.nodes[2].peer.raft.term == 2)
    }

    @Test("other keys are ignored during a search, and esc ends it with a partial result")
    func escape() {
        var model = model(after: [])
        model.acceptCommand("can violation")
        for _ in 0..<3 { model.advanceSearch() }
        model.handle(.character("s"))
        model.handle(.escape)
        guard let page = model.modes.page else {
            return #expect(Bool(false), "no page")
        }
        #expect(page.lines.first?.hasPrefix("inconclusive: not found within 3 steps") == true)
        #expect(
            !model.state.isSearching && model.history.moves == 0
                && model.history.branches.count == 1)
    }

    @Test(
        "an invalid search shows an error",
        arguments: [
            ("can", "can CONDITION"), ("can leadr", "leader"), ("can n7.term > 1", "no node n7"),
            ("can leader depth=x", "from 0 to 200"), ("shortest", "no invariant violated"),
            ("shortest nothing", "shortest [BUG]"),
        ])
    func refused(line: String, part: String) {
        let notice = model(after: [line]).input.notice
        #expect(notice?.isError == true && notice?.text.contains(part) == true)
    }

    @Test("a counterexample opens as a lesson, and closing it restores the cluster", .slow)
    func story() {
        var model = model(after: ["break double-vote", "timers align", "run 1s", "shortest"])
        #expect(model.lessonState.presentation != nil && model.world.violation == nil)
        for _ in 0..<30 { model.update(.nextStop) }
        var buffer = ScreenBuffer(size: model.size, glyphs: model.glyphs)
        HeadlineView(state: model.state).render(in: buffer.bounds, on: &buffer)
        #expect(buffer.text.contains("Rule violated: a node votes for at most one"))
        model.acceptCommand("lessons off")
        #expect(model.world.nodes.count == 3 && model.world.violation != nil)
    }

    @Test("a long caption uses the space below the page number")
    func longSentence() {
        let sentence = String(repeating: "n1 asks. ", count: 15) + "Done."
        var model = model(after: ["say \"\(sentence)\"", "present"])
        model.handle(.resize(Size(width: 80, height: 24)))
        model.state.pin(.rows)
        var buffer = ScreenBuffer(size: Size(width: 80, height: 2), glyphs: model.glyphs)
        HeadlineView(state: model.state).render(in: buffer.bounds, on: &buffer)
        #expect(!model.playback.isPlaying)
        #expect(buffer.text.contains("Done."))
    }
}
