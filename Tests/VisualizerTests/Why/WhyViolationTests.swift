import Narrators
import RaftSim
import RaftTrials
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Explaining a violation and continuing past it")
struct WhyViolationTests {
    private static let double = "break double-vote\ntimers align\nrun until violation within 5s"

    private static func doubleVote() -> Model {
        modelAfter(double, nodes: 3, seed: 4, size: Size(width: 80, height: 24))
    }

    private func why(_ model: Model) -> String {
        WhyView(state: model.state).paragraphs.map(\.text).joined(separator: "\n")
    }

    @Test("a double vote names both votes and the injected bug")
    func votes() {
        let text = why(Self.doubleVote())
        #expect(text.contains("n2 voted twice in term 1: for itself and for n1"))
        #expect(text.contains("Injected bug: double-vote."))
    }

    @Test("entries deleted too early are named, with the compaction that deleted them")
    func deletion() {
        var model = Model()
        model.perform("cluster nodes=3 seed=7 gc-limit=2")
        model.perform("break gc-deletes-two-too-many")
        model.perform("run until leader")
        for key in "abcd" { model.perform("propose leader put \(key) 1") }
        model.perform("run until violation within 5s")
        let text = why(model)
        #expect(
            text.contains(
                "through index 6 but compacted its log only through index 4, "
                    + "so entries 5 and 6 are missing"))
        #expect(!text.contains("learns that"))
        #expect(text.contains("compacts its log through index 4"))
    }

    @Test("after a violation, no key, command or jump advances time")
    func staysStopped() {
        var model = Self.doubleVote()
        let now = model.world.now
        for line in ["run 1s", "step 5", "step 2 tick", "goto 3s"] {
            for key in ":\(line)" { model.handle(.character(key)) }
            model.handle(.enter)
            #expect(model.input.notice?.isError == true, "\(line)")
            #expect(model.world.now == now, "\(line)")
        }
        press("s", on: &model)
        #expect(model.world.now == now)
    }

    @Test("! continues past a violation, and the run stops at the next one")
    func continuing() throws {
        var model = Self.doubleVote()
        press("!", on: &model)
        #expect(model.world.violation == nil)
        #expect(model.world.overruled.map(\.invariant) == [.voteOnce])
        model.perform("run until violation within 5s")
        #expect(model.world.violation?.invariant == .electionSafety)
        #expect(model.world.violations.count == 2)
        model.size = Size(width: 120, height: 40)
        #expect(screen(of: model).text.contains("VIOLATED: Election Safety"))
        press("!", on: &model)
        #expect(screen(of: model).text.contains("IGNORED: Election Safety"))
    }

    @Test(
        "every injected bug's violation is explained with details",
        arguments: sample(12, of: RaftCore.Bug.allCases))
    func injectedBugs(_ bug: RaftCore.Bug) throws {
        guard bug.firstFailingSeed.invariant != nil, bug.firstFailingSeed.seed < 50 else { return }
        let found = try #require(
            FuzzCase(seed: bug.firstFailingSeed.seed, bugs: [bug]).run().violation)
        #expect(found.rule.checks.contains(found.invariant))
        let text = ViolationNarrator(Localizer(), violation: found).details()
        #expect(text.contains("\(found.node)") && text.count > 25, "\(text)")
        #expect(ViolationNarrator(Localizer(), violation: found).summary().contains(text))
    }
}
