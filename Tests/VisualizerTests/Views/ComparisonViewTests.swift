import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Debugger
@testable import LinearUI
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Two branches side by side")
struct ComparisonViewTests {
    private func type(_ text: String, _ model: inout Model) {
        for key in ":\(text)" { model.handle(.character(key)) }
        model.handle(.enter)
    }

    private func sides(_ model: Model) -> ComparisonViewModel? {
        guard let sides = model.modes.overlay?.unwrapped(as: ComparisonOverlay.self)?.sides else {
            return nil
        }
        return sides
    }

    /// Two branches that differ only in PreVote.
    static let futures = """
        run until leader
        run until applied 1 on all within 300ms
        rename "main" "off"
        isolate n3
        propose n1 put x 1
        run 700ms
        heal
        run 300ms
        branch "on" from "off" at 41 after 0
        set prevote=on
        isolate n3
        propose n1 put x 1
        run 700ms
        heal
        run 300ms
        """

    static func model(_ size: Size = Size(width: 120, height: 40)) -> Model {
        modelAfter(futures, nodes: 3, seed: 1, size: size)
    }

    @Test("at every step, both sides show their branch's state at the same time")
    func sameMoment() throws {
        var model = Self.model()
        type("compare off", &model)
        model.handle(.end)
        var steps = 0
        while let here = sides(model) {
            // Occasionally cross-check against a replay from the start.
            for (side, name) in [(here.one, "on"), (here.other, "off")] where steps % 6 == 0 {
                let branch = try #require(model.history.branch(named: name))
                var history = model.history
                history.switchBranch(to: branch.id, moves: 0)
                history.advance(to: here.time)
                let world = history.world
                #expect(side.name == name)
                #expect(ComparisonViewModel.differences(side.world, world).isEmpty)
            }
            steps += 1
            model.handle(.character("S"))
            guard let next = sides(model), next.time < here.time else { break }
        }
        #expect(steps > 10)
        #expect(model.input.notice?.text == model.l10n.say("comparison.theyAreTheSame"))
        let start = try #require(sides(model))
        #expect(start.differences.isEmpty)
        model.handle(.character("s"))
        #expect(sides(model).map { $0.time > start.time } == true)
        model.handle(.end)
        let end = try #require(sides(model))
        #expect(end.differences.contains { $0.node == NodeID(3) && $0.subject == .term })
        model.handle(.character("s"))
        #expect(model.input.notice?.text == model.l10n.say("comparison.bothBranchesEndHere"))
    }

    @Test(
        "it fits every size, and from 80x24 on shows every node",
        arguments: [(80, 24), (120, 40), (200, 60), (60, 16)])
    func fits(width: Int, height: Int) {
        var model = Self.model(Size(width: width, height: height))
        type("compare off", &model)
        let text = screen(of: model).text
        #expect(text.contains("n1 stays leader") && text.contains("LEADER"))
        for node in ["n1", "n2", "n3"] where height >= 24 {
            #expect(text.ranges(of: node).count >= 2)
        }
        for line in text.split(separator: "\n") {
            #expect(TextMetrics.width(String(line)) <= width)
        }
    }

    @Test("it opens on the outcome, which no branch has reached, and w explains both runs")
    func opening() throws {
        var model = Model(setup: ClusterSetup(nodeCount: 3, seed: 7))
        press("ssss3i⎋p\n:run 100ms\nxH3es=⇞-", on: &model)
        let text = screen(of: model).text
        #expect(text.contains("Without the isolation of n3, n1 votes for n3, and n3 wins term 2."))
        #expect(text.contains("▼ n1 refuses n3") && !text.contains("chance"), "\(text)")
        #expect(model.world.leader == nil)
        press("w", on: &model)
        #expect(screen(of: model).text.contains("n3 is isolated"))
        var app = LinearApp(model: model)
        #expect(app.answer("compare").joined().contains("n3 wins term 2"))
        #expect(app.answer("why").joined().contains("n3 is isolated"))
    }

    @Test("a write that was committed before the change is not said to be missing")
    func repeatedWrite() {
        let (start, put) = ("campaign n1\nrun 40ms\n", "propose n1 put x 1\nrun 40ms\n")
        var model = modelAfter(
            start + put + "compact n1 2\ncompact n2 2\ncompact n3 2\nrun 1s\n" + put, nodes: 3)
        press("=⇞jjjjj-", on: &model)
        let text = screen(of: model).text
        #expect(text.contains("x=1 is committed 2 times") && !text.contains("never"), "\(text)")
        // The crash loses the reply, so the client retries.
        model = modelAfter(start + "client c1 put x 1\nrun until committed 2\ncrash n1", nodes: 3)
        press("=⇞jj-", on: &model)
        #expect(screen(of: model).text.contains("Without the crash of n1, n1 stays leader."))
    }

    @Test("esc cancels a comparison, its w and its s at any point", arguments: [1, 40, 700])
    func cancel(polls: Int) throws {
        var (model, time) = (Self.model(), 0)
        let task = LongTask()
        func clock() -> Microseconds {
            time += 1
            return time > polls ? 1_000_000 : 0
        }
        (task.screen, model.state.searches.longTask) = ((clock, { _ in .escape }), task)
        type("compare off", &model)
        #expect(task.isCanceled && sides(model)?.claims.chance == nil)
        task.screen = nil
        task.reset(afterKey: true)
        model.acceptCommand("compare off")
        let before = try #require(sides(model))
        (task.screen, time) = ((clock, { _ in .escape }), polls - 1)
        press("ws", on: &model)
        let after = try #require(model.modes.overlay?.unwrapped(as: ComparisonOverlay.self))
        #expect(after.sides.time == before.time && after.explanation == nil)
        #expect(after.sides.runs.map(\.history.place) == before.runs.map(\.history.place))
        #expect(model.input.notice?.text.contains("canceled") == true)
    }

    @Test("s extends a run that has not settled")
    func unsettled() throws {
        var model = modelAfter("campaign n1\nrun 40ms\ncrash n1\ncrash n2", nodes: 3)
        press("=⇞j-", on: &model)
        #expect(screen(of: model).text.contains("main has not settled after ten election timeouts"))
        let time = try #require(sides(model)?.time)
        press("s", on: &model)
        #expect(try #require(sides(model)?.other.end.now) > time)
        #expect(model.history.branches.allSatisfy { $0.tip.time.microseconds == 40_000 })
    }

    @Test("a winner that only the random numbers chose may be chance")
    func chance() {
        var model = Model(setup: ClusterSetup(nodeCount: 5, seed: 10))
        model.acceptLines("run 400ms\nbeat leader\nrun 1s\ncrash leader\nrun 20ms\ntimers align")
        press("=⇞-", on: &model)
        #expect(screen(of: model).text.contains("This may be chance"))
    }

    @Test("deeply nested branches keep their names in the tree")
    func deepTree() {
        var model = modelAfter("run 1s", nodes: 3)
        for depth in 1...14 {
            model.perform(
                "branch \"try-\(depth)\" from \"\(model.history.branch.name)\" at \(20 + depth)")
            model.perform("step 5")
        }
        press("B", on: &model)
        #expect(screen(of: model).text.contains("try-13"))
    }

    @Test("a wrong branch name is reported with the closest match")
    func names() {
        var model = Self.model()
        type("compare of", &model)
        #expect(
            model.input.notice?.isError == true
                && model.input.notice?.text.contains("off") == true)
        type("compare on", &model)
        #expect(model.input.notice?.isError == true)
        type("compare on off on", &model)
        #expect(model.input.notice?.text.contains("expected compare [[BRANCH] BRANCH]") == true)
        #expect(model.modes.overlay == nil)
        // Without a name, it compares with the current branch's parent.
        let left = model.history.branch.parent.flatMap(model.history.branch)?.name
        type("compare", &model)
        #expect(sides(model)?.one.name == "on" && sides(model)?.other.name == left)
        model.handle(.escape)
        model.handle(.escape)
        type("compare off on", &model)
        #expect(sides(model)?.one.name == "off")
        model.handle(.escape)
        model.handle(.escape)
        #expect(model.modes.overlay == nil)
    }
}
