import Debugger
import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Moving an action by one event")
struct MovedActionTests {
    /// A write, and the leader's crash right after its commit.
    private func story() -> Model {
        var model: Model = modelAfter(
            "run until leader\nrun 200ms\nsay Calm", nodes: 3, seed: 7, isRecorded: true)
        press("p\n", on: &model)
        for _ in 0..<9 where model.world.committedIndex < 2 { press("s", on: &model) }
        press("x:say Crashed\n=k", on: &model)
        return model
    }

    private func move(_ key: String, in model: inout Model) {
        press(key, on: &model)
        while model.state.isSearching { model.advanceSearch() }
    }

    /// The cluster right before the last action.
    private func beforeCrash(_ model: Model) throws -> Simulation {
        let move: Int = try #require(model.history.actionMoves.last)
        return try #require(
            model.history.world(at: Place(branch: model.history.current, moves: move - 1)))
    }

    @Test("a crash moves before the commit and back, and its caption goes with it")
    func thereAndBack() throws {
        var model: Model = story()
        let original: Simulation = try beforeCrash(model)
        move("(", in: &model)
        #expect(try beforeCrash(model).committedIndex == 1)
        #expect(model.input.notice?.text.contains(/moved before ".*commit/) == true)
        let caption: Narrated = try #require(model.runner.narrationHere.last)
        #expect(caption.place.moves == model.history.actionMoves.last && !caption.isUnchecked)
        move(")", in: &model)
        #expect(try beforeCrash(model).steps == original.steps)
        #expect(model.input.notice?.text.contains(/moved after ".*commit/) == true)
        #expect(model.history.journal.count == 2)
        model.runner.noteProgress(now: true)
        let recorded = try Walkthrough(script: model.takeRecord().map { $0 + "\n" }.joined())
        #expect(recorded.runner.history?.journal == model.history.journal)
    }

    @Test("an action doesn't overtake another, and a caption doesn't move")
    func refusals() {
        var model: Model = modelAfter("run until leader\ncrash n1\nrestart n1\nsay Back")
        move("=(", in: &model)
        #expect(model.input.notice?.text.contains("type :move") == true)
        move("k(", in: &model)
        #expect(model.input.notice?.text.contains("directly follows 'crash n1'") == true)
        #expect(model.history.branches.count == 1)
    }

    @Test("without captions, the comparison says how the action has moved")
    func experiment() {
        var model: Model = modelAfter("run until leader\ncrash leader\nrun 1s")
        move("=)", in: &model)
        #expect(screen(of: model).text.contains("one event later"))
    }
}
