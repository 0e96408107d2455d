import RaftSim
import TerminalUI
import Testing

@testable import Visualizer

@Suite("Two branches side by side")
struct ComparisonViewTests {
    private func type(_ text: String, _ model: inout Model) {
        for key in ":\(text)" { model.handle(.character(key)) }
        model.handle(.enter)
    }

    private func sides(_ model: Model) -> ComparisonViewModel? {
        guard case .comparison(let sides, _) = model.input.overlay else { return nil }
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
        var model = Model(setup: ClusterSetup(nodeCount: 3, seed: 1), size: size)
        model.handle(.character(" "))
        for line in futures.split(separator: "\n") { model.perform(String(line)) }
        return model
    }

    @Test("at every step, both sides show their branch's state at the same time")
    func sameMoment() throws {
        var model = Self.model()
        type("compare off", &model)
        model.handle(.end)
        var steps = 0
        while let here = sides(model) {
            // Occasionally cross-check against the last move up to that time.
            for (side, name) in [(here.one, "on"), (here.other, "off")] where steps % 6 == 0 {
                let branch = try #require(model.history.branch(named: name))
                let later = model.history.firstMove(of: branch.id, from: 0) { world, _ in
                    world.now > here.time
                }
                let moves = later.map { $0 - 1 } ?? branch.tip.moves
                let world = try #require(
                    model.history.world(at: Place(branch: branch.id, moves: moves)))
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
        #expect(text.contains("on ends with n1 as leader of term 1") && text.contains("LEADER"))
        for node in ["n1", "n2", "n3"] where height >= 24 {
            #expect(text.ranges(of: node).count >= 2)
        }
        for line in text.split(separator: "\n") {
            #expect(TextMetrics.width(String(line)) <= width)
        }
    }

    @Test("it opens at the first difference that lasts")
    func opening() throws {
        var model = Self.model()
        type("compare off", &model)
        #expect(sides(model)?.differences.contains { $0.subject == .term } == true)
        model.handle(.character("S"))
        #expect(sides(model)?.differences.contains { $0.subject == .term } == false)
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
        #expect(model.input.overlay == nil)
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
        #expect(model.input.overlay == nil)
    }
}
