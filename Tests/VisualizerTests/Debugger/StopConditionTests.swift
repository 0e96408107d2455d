import ModelSupport
import Narrators
import RaftSim
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("What a stop at a condition says")
struct StopConditionTests {
    private func notice(after keys: String, on model: inout Model) -> String {
        press(keys, on: &model)
        return model.input.notice?.text ?? ""
    }

    private func campaigning() -> Model {
        modelAfter("set timeouts=manual\ncampaign n1", nodes: 3, seed: 7)
    }

    @Test(
        "a stop names the part that held, with its old and new values",
        arguments: [
            ("n3.term changes", "n3.term changed from 0 to 1"),
            ("n3.vote changes or n1.term > 5", "n3.vote changed from none to n1"),
            (
                "n2.term == n1.term",
                "n2.term == n1.term (n2.term changed from 0 to 1, n1.term is 1)"
            ),
            ("n2.match >= 1", "n2.match >= 1 (n2.match changed from 0 to 1)"),
            ("committed 9 or leader", "leader (leader changed from none to n1)"),
            (
                "n1.role changes and (n1.term == 1 or n1.term == 2)",
                "n1.role changed from candidate to leader; n1.term == 1 (n1.term is 1)"
            ),
            ("sent MsgVote to n3", "sent RequestVote to n3 (m2 from n1 to n3)"),
        ])
    func reason(condition: String, reason: String) {
        var model = campaigning()
        press(":stop when \(condition)\n", on: &model)
        var played = model
        #expect(notice(after: "c", on: &model) == "stopped: " + reason)
        press(" ", on: &played)
        for _ in 0..<60 { played.elapse(microseconds: 1_000_000) }
        #expect(played.input.notice?.text == "stopped: " + reason)
        #expect(played.history.moves == model.history.moves)
    }

    @Test("a part that stays true does not hide the other, forward or backward")
    func independentParts() {
        var model = campaigning()
        press(":stop when n2.term == 1 or n2.commit changes\nc", on: &model)
        #expect(notice(after: "c", on: &model) == "stopped: n2.commit changed from 0 to 1")
        let moves = model.history.moves
        #expect(
            notice(after: ":run 50ms\nC", on: &model).hasPrefix("n2.commit changed from 0 to 1"))
        #expect(model.history.moves == moves)
        #expect(notice(after: "C", on: &model).hasPrefix("n2.term == 1 (n2.term changed from 0"))
    }

    @Test("a second condition says what it replaces, and offers a line that keeps both")
    func replacement() throws {
        var model = campaigning()
        #expect(!notice(after: ":stop when leader\n", on: &model).contains("replaces"))
        let text = notice(after: ":stop when n2.term changes\n", on: &model)
        #expect(text.contains("replaces \"leader\""))
        #expect(model.runner.stopCondition?.description == "n2.term changes")
        let line = try #require(text.split(separator: "type ").last)
        #expect(!notice(after: line + "\n", on: &model).contains("replaces"))
        #expect(model.runner.stopCondition?.description == "leader or n2.term changes")
    }

    @Test("a condition about a node that doesn't exist gets a warning")
    func missingNode() {
        var model = campaigning()
        #expect(notice(after: ":stop when n9.term changes\n", on: &model).contains("no node n9"))
    }
}
