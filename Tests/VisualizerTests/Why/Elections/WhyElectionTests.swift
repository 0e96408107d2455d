import ContentLibrary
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

@Suite("Why there is no leader: the votes")
struct WhyElectionTests {
    /// Two candidates among four nodes, each close to one of the other two.
    private static func split() -> Model {
        var model = Model(setup: ClusterSetup(nodeCount: 4, seed: 7))
        for line in [
            "link n1 n2 latency=2ms", "link n4 n3 latency=2ms", "link n1 n3 latency=12ms",
            "link n4 n2 latency=12ms", "campaign n1", "campaign n4",
        ] {
            model.setUp(line)
        }
        return model
    }

    private func whyLeader(_ model: Model) -> String {
        ElectionExplainer(model.l10n).whyNoLeader(in: model.world).lines.joined(separator: "\n")
    }

    @Test("candidates that gave up are named with the votes that they got")
    func lost() {
        var model = Self.split()
        model.perform("run until n1.role == follower and n4.role == follower within 100ms")
        let text = whyLeader(model)
        #expect(text.contains("In term 1, n1 and n4 got 2 of 4 votes each, so nobody has won."))
        #expect(!text.contains("No node is requesting votes yet"))
    }

    @Test("the answer says whether the remaining candidate can still win")
    func oneLeft() {
        var model = Self.split()
        model.perform("crash n4")
        #expect(whyLeader(model).contains("n1 is asking for votes in term 1. It needs 3 votes"))
        model = Self.split()
        model.perform("run until n2.vote == n1 and n3.vote == n4 within 100ms")
        model.perform("crash n4")
        let text = whyLeader(model)
        #expect(text.contains("n1 is asking for votes in term 1 but can no longer win."))
        #expect(text.contains("Votes cast for other candidates: n3 for n4, n4 for n4."))
    }

    @Test("why stepped down lists candidates that gave up, or says that a node still leads")
    func neverLed() {
        var model = Self.split()
        model.perform("run until n1.role == follower and n4.role == follower within 100ms")
        for key in ":why stepped down" { model.handle(.character(key)) }
        model.handle(.enter)
        #expect(model.input.notice?.text.hasSuffix("candidates that gave up: n1 n4") == true)
        model.perform("campaign n2")
        model.perform("run until n2.role == leader within 100ms")
        for key in ":why stepped down n2" { model.handle(.character(key)) }
        model.handle(.enter)
        #expect(model.input.notice?.text.hasPrefix("n2 is still the leader") == true)
    }

    @Test("a colon or a slash closes the page and opens its prompt")
    func promptOverPage() {
        var model = Self.split()
        press("W", on: &model)
        #expect(model.modes.overlay != nil)
        press(":", on: &model)
        #expect(model.modes.overlay == nil && model.modes.prompt?.kind == .command)
        model.handle(.escape)
        press("W/", on: &model)
        #expect(model.modes.overlay == nil && model.modes.prompt?.kind == .search)
    }

    @Test("a denied vote has its own label in the history")
    func refusedVote() throws {
        var model = Self.split()
        model.perform("run until n1.role == follower and n4.role == follower within 100ms")
        let readings = model.state.story.rows.map {
            EventRowViewModel($0, of: model.history.events, model.l10n)
        }
        let labels = readings.compactMap(\.arrow).filter { $0.to == NodeID(1) }
        #expect(labels.contains { $0.label == "vote" && $0.style == .messageVote })
        #expect(labels.contains { $0.label == "vote denied" && $0.style == .messageReplyNo })
    }

    @Test("a voter that tells a peer of its removal is not said to be silent")
    func removedPeer() throws {
        let model: Model = try StoreScene.model(
            "isolate n3\nchange n1 r3\nrun 100ms\nheal\ncampaign n3\nrun 8ms", showing: .disk,
            cluster: "nodes=3 destroy=on")
        try #require(model.world.network.flights.contains { $0.message.kind == .voteResponse })
        let campaign = try #require(model.world.campaigns.latest(of: NodeID(3)))
        let line: String = BallotFormatter(campaign, in: model.world, model.l10n).line(
            of: NodeID(1))
        #expect(line.contains("ignore") && !line.contains("no reply"))
    }
}
