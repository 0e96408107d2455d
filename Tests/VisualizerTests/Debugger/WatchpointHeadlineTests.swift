import ModelSupport
import Narrators
import RaftSim
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("A watchpoint's stop")
struct WatchpointHeadlineTests {
    private func cluster(_ keys: String) -> Model {
        var model = modelWithLeader()
        press(keys, on: &model)
        return model
    }

    private func headline(_ model: Model) -> String { model.state.shownHeadline(model.l10n).text }

    @Test("it is the headline until the cluster moves, even after a client's reply")
    func headline() {
        var model = cluster("p\n:stop when n3.commit changes\nc")
        #expect(model.world.requests.openCount == 0)
        #expect(model.state.selectedNode == NodeID(3))
        press("⎋r⎋", on: &model)
        #expect(headline(model) == "The run stopped: n3.commit changed from 1 to 2")
        press("s", on: &model)
        #expect(!headline(model).contains("changed"))
    }

    @Test("playback, going back, and a delivery by hand stop in the same way")
    func otherWays() {
        let expected = "The run stopped: n2.last changed from 1 to 2"
        var played = cluster(":stop when n2.last changes\np\n ")
        for _ in 0..<100 { played.elapse(microseconds: 500_000) }
        #expect(headline(played) == expected)
        #expect(headline(cluster("p\n:run 50ms\n:stop when n2.last changes\nC")) == expected)
        #expect(headline(cluster(":run 40ms\n:stop when n2.last changes\na0p\nD")) == expected)
    }

    @Test("it selects the message that it names")
    func message() throws {
        let model = cluster(":stop when sent Heartbeat reply from n4\nc")
        let message = model.world.network.flight(try #require(model.state.messageInFocus))?.message
        #expect(message?.kind == .heartbeatResponse)
        #expect(message?.from == NodeID(4))
    }

    @Test(
        "a condition takes each message's name", arguments: Wording.allCases, MessageKind.allCases)
    func messageNames(wording: Wording, kind: MessageKind) throws {
        let l10n = Localizer(wording: wording)
        let names: [String] = [l10n.name(kind), l10n.shortName(kind)].filter { $0 != "reply" }
        for name in names {
            #expect(try SessionParser.condition(in: "sent \(name)") == .sent(kind))
        }
    }

    @Test(
        "a condition takes each field's name",
        arguments: [
            "commitIndex": "commit", "committed": "commit", "lastApplied": "applied",
            "AppliedIndex": "applied", "currentTerm": "term", "Term": "term", "votedFor": "vote",
            "matchIndex": "match", "Match": "match", "nextIndex": "next", "Next": "next",
        ])
    func fieldNames(name: String, field: String) throws {
        let condition = try SessionParser.condition(in: "n1.\(name) changes")
        #expect(condition.description == "n1.\(field) changes")
    }

    @Test(
        "a condition takes each role's name",
        arguments: ["LEADER": "leader", "pre-cand.": "precandidate", "crashed": "down"])
    func roleNames(name: String, role: String) throws {
        let condition = try SessionParser.condition(in: "n1.role == \(name)")
        #expect(condition.description == "n1.role == \(role)")
    }
}
