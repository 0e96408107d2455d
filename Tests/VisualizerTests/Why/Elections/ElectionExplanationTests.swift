import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import LinearUI
@testable import Narrators
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Explanations of votes and leaders")
struct ElectionExplanationTests {
    private let l10n = Localizer()

    private func victory(of id: Int, in model: Model) -> String {
        ElectionExplainer(model.l10n).whyNoVictory(of: NodeID(id), in: model.world).lines.joined(
            separator: "\n")
    }

    private func whyNoLeader(_ model: Model) -> String {
        ElectionExplainer(l10n).whyNoLeader(in: model.world).lines
            .joined(separator: "\n")
    }

    @Test("a RequestVote reply is traced to the decision about that candidate")
    func votes() throws {
        // n3 votes for n1, but its disk is slow, so it denies n2 before its vote is sent.
        let model = modelAfter(
            "cluster nodes=5 seed=1 async=on election=1000 heartbeat=900 latency=5ms disk=1ms\n"
                + "link n2 -> n3 latency=8ms\ndisk n3 latency=20ms\n"
                + "campaign n1\ncampaign n2\nrun 100ms")
        let events = model.history.events
        var answers: Set<Bool> = []
        for row in model.state.story.rows {
            let first = events[row.events.lowerBound]
            guard case .network(.delivered(_, .voteResponse, _)) = first.kind else { continue }
            let cause = try #require(CauseFinder(events: events).cause(of: row, in: events).event)
            switch cause.kind {
            case .fact(.election(.voteGranted(_, _, _, let candidate, _))):
                #expect(candidate == first.node)
                answers.insert(true)
            case .fact(.election(.voteRefused(_, _, _, let candidate, _, _, _))):
                #expect(candidate == first.node)
                answers.insert(false)
            default: Issue.record("\(cause.kind)")
            }
        }
        #expect(answers.count == 2)
    }

    @Test("a stale leader's step-down is traced to its own message")
    func staleLeader() throws {
        let model = modelAfter(
            "set prevote=on\n" + WhyScripts.restarts
                + WhyScripts.settled
                + "isolate n1\ncampaign n2\nrun until leader == n2\nrun 100ms\n"
                + "heal\ncut n2 -> n1\nrun 300ms", nodes: 3)
        let events = model.history.events
        let row = try #require(
            model.state.story.rows.last { row in
                guard
                    case .network(.delivered(_, .appendResponse, _)) = events[row.events.lowerBound]
                        .kind
                else { return false }
                return row.events.contains { index in
                    guard case .fact(.election(.roleChanged(let change))) = events[index].kind
                    else {
                        return false
                    }
                    return change.isStepDown
                }
            })
        let cause = try #require(CauseFinder(events: events).cause(of: row, in: events).event)
        guard case .fact(let fact) = cause.kind,
            case .messageIgnored(_, let from, _, let own, .staleLeaderTold) = fact
        else {
            Issue.record("\(cause.kind)")
            return
        }
        #expect(from == events[row.events.lowerBound].node)
        #expect(fact.rule == .staleLeaderIsTold)
        #expect(
            FactNarrator(model.l10n, node: cause.node).sentence(fact)
                .contains("replies with term \(own), because \(from)'s"))
    }

    @Test("only a voter that hears the leader resets its timer, and a lease blocks votes")
    func hearing() {
        func page(_ session: String, of node: Int, nodes: Int = 3) -> String {
            let model = modelAfter(session, nodes: nodes)
            return ElectionExplainer(model.l10n).whyNoVictory(of: NodeID(node), in: model.world)
                .lines
                .joined(separator: "\n")
        }
        #expect(page(WhyScripts.settled, of: 3).contains("resets n3's election timer"))
        let cut = page(WhyScripts.settled + "cut n1 -> n3", of: 3)
        #expect(cut.contains("cannot hear from it") && !cut.contains("resets"))
        let learner = page("cluster nodes=4 learners=n4\n" + WhyScripts.settled, of: 4, nodes: 4)
        #expect(learner.contains("not a voter") && !learner.contains("resets"))
        let checked = page("set checkquorum=on\n" + WhyScripts.restarts + WhyScripts.settled, of: 3)
        #expect(checked.contains("n1 is the leader and ignores vote requests at least until"))
        // This also holds before the first quorum check.
        let early = page(
            "set checkquorum=on noop=off\ncampaign n1\nrun until leader == n1 and n2.vote == n1\n",
            of: 2)
        #expect(early.contains("n1 is the leader and ignores vote requests at least until"))
        #expect(checked.contains("n2 has heard from leader n1"))
    }

    @Test("votes among removed nodes do not count as an election")
    func outsiders() {
        let model = modelAfter(
            WhyScripts.settled + "partition n4 n5 | n1 n2 n3\nchange n1 r4 r5\n"
                + "run until voters == 3 and outgoing == 0 within 1s\nrun 100ms\n"
                + "crash n1\nheal\ncampaign n4\nrun 30ms")
        #expect(model.world.nodes[4].peer.raft.vote == NodeID(4))
        let lines = ElectionExplainer(model.l10n).whyNoLeader(
            in: model.world
        ).lines
        #expect(
            lines.contains {
                $0.hasPrefix("n4 is requesting votes, unaware that it has been removed")
            })
        #expect(!lines.contains { $0.contains("nobody has won") })
    }

    @Test("a failed pre-vote is traced to its lost requests, also after timers were aligned")
    func preVoteWithAlignedTimers() throws {
        let lines = "crash n2;crash n3;campaign n1;timers align;run 21s"
        let model = try calmModel("nodes=3 prevote=on", lines)
        let timeout = try #require(model.history.events.first { $0.kind.isElectionTimeout })
        let reason = ReasonExplainer(model.history, model.l10n).reason(for: timeout)
        #expect(reason?.others.count == 2)
    }

    @Test("an expired lease does not block an election")
    func expiredLease() {
        let text = "set checkquorum=on\n\(WhyScripts.elected)run 300ms\ncrash n1\n"
        let early = modelAfter(text + "run 60ms", nodes: 3)
        #expect(victory(of: 2, in: early).contains("n3 has heard from leader n1, whose lease"))
        let late = modelAfter(text + "run 165ms", nodes: 3)
        #expect(late.world.leader == nil && victory(of: 2, in: late).contains("would win"))
        let after = modelAfter(text + "run 165ms\ncampaign n2\nrun 30ms", nodes: 3)
        #expect(after.world.leader == NodeID(2))
    }

    @Test("with PreVote, a win is promised only if no heartbeat ends the pre-vote")
    func preVote() {
        var outcomes: Set<Bool> = []
        for wait in stride(from: 300, to: 350, by: 5) {
            var model = modelAfter("cluster nodes=3 prevote=on\n\(WhyScripts.elected)run \(wait)ms")
            let isPromised = victory(of: 2, in: model).contains("would win")
            model.perform("campaign n2")
            model.perform("run 60ms")
            #expect(isPromised == (model.world.leader == NodeID(2)), "after \(wait)ms")
            outcomes.insert(isPromised)
        }
        #expect(outcomes == [true, false])
    }

    @Test("a split vote counts the votes granted, not the replies received")
    func tally() {
        let model = modelAfter("cluster nodes=4 seed=1\ncampaign n1\ncampaign n2\nrun 60ms")
        let tallies = model.history.events.compactMap { event -> [Int]? in
            guard case .termLost(_, let tally) = event.kind else { return nil }
            return tally.results.map(\.votes)
        }
        #expect(tallies == [[2, 2]])
    }

    @Test("a follower would campaign in the next term, in which no node has voted yet")
    func nextTerm() {
        var model = modelAfter("campaign n1\nrun until leader == n1\nrun 50ms")
        let page = pageAnswering("why not n2", &model)
        #expect(page.contains("could get at most 5") && !page.contains("has voted for"))
    }

    @Test("with checkquorum, a node that hears from the leader does not vote")
    func lease() {
        var model = modelAfter(
            "set checkquorum=on\ncampaign n1\nrun until leader == n1\nrun 50ms")
        let page = pageAnswering("why not n2", &model)
        #expect(page.contains("could get at most 1"))
        #expect(page.contains("n3 has heard from leader n1, whose lease"))
    }

    @Test("the status names the leader's own term")
    func leadersTerm() {
        let model = modelAfter(
            "campaign n1\nrun until leader == n1\nrun 50ms\nisolate n3\ncampaign n3\nrun 5ms")
        let text = LinearPresenter(model.state).statusLine()
        #expect(text.contains("n1 leads term 1, but the highest term is 2"))
    }

    @Test(
        "a leader's step-down for a higher-term candidate is explained with both terms")
    func stepsDown() throws {
        var model = modelAfter(
            "campaign n1\nrun until leader == n1\nrun 50ms\nisolate n3\ncampaign n3\nrun 5ms\n"
                + "campaign n3\nrun 5ms\nheal\ncampaign n3\nrun 50ms")
        _ = pageAnswering("why stepped down n1", &model)
        let row = try #require(model.state.selectedRow)
        let reading = WhyViewModel(row, in: model.state)
        #expect(reading.sentence.hasPrefix("n1 steps down"))
        #expect(reading.rules.first == .higherTermWins)
        #expect(reading.steps.first?.operands == "term 4 > 1")
        _ = pageAnswering("why stepped down n2", &model)
        #expect(model.input.notice?.text.hasPrefix("n2 has never been leader") == true)
    }

    @Test("why vote explains the granted vote, not a later denial")
    func givenVote() throws {
        var model = modelAfter(
            "campaign n1\nrun until leader == n1\nrun 50ms\nisolate n1\ncampaign n2\nrun 50ms\n"
                + "heal\nrun 100ms\nset election=1000\ncampaign n4\nrun 5ms")
        let given = try #require(model.world.node(NodeID(3))).peer.raft.vote
        _ = pageAnswering("why vote n3", &model)
        let row = try #require(model.state.selectedRow)
        #expect(
            WhyViewModel(row, in: model.state).sentence.hasPrefix("n3 votes for \(given)"))
    }

    @Test("the fault budget says whether any node can reach a quorum, given cuts and crashes")
    func reach() {
        func totals(_ text: String) -> String {
            let model = modelAfter(text)
            return InvariantFormatter(model.l10n).totals(of: model.world).joined(separator: "\n")
        }
        #expect(totals("run 1ms").contains("n1 reaches 5 of 5 voters"))
        #expect(totals("isolate n1\ncrash n2").contains("n3 reaches 3 of 5 voters"))
        #expect(
            totals("partition n1 n2 | n3 n4 | n5").contains(
                "n1 reaches 2 of 5 voters (quorum 3); no node reaches a quorum"))
    }

    @Test(
        "the rejection of an earlier request is not told as a denied vote",
        arguments: ["paper", "tinykv"])
    func staleRejection(rules: String) throws {
        let lines =
            "campaign n1;hold m1;drop m2;campaign n1;drop m4;deliver m3;hold m5;release m1;run 20ms"
        let model = try calmModel("nodes=3 disk=0 rules=\(rules)", lines)
        #expect(model.world.nodes[0].peer.raft.refusals == [NodeID(2)])
        #expect(model.world.expectedWinners == [NodeID(1)])
        let headline = HeadlineFormatter(l10n).headline(
            HeadlineClaim(
                of: model.world, try SimulatorAccess(to: model.world), model.history.events))
        #expect(!headline.more.contains("voted no") && !whyNoLeader(model).contains("denied"))
        let why = WhyViewModel(
            try #require(model.state.story.lastRow(at: .messages)), in: model.state)
        #expect(why.sentence.contains("for a term before"))
        #expect(why.steps.contains { $0.outcome.contains("as a denial") } == (rules == "tinykv"))
    }

    @Test("nor is the rejection of an earlier pre-vote")
    func stalePreVote() throws {
        // n1 gets two rejections of its first request. The first takes it to n2's term.
        let lines =
            "campaign n2;drop m2;deliver m1;deliver m3;drop m4;drop m5;campaign n1;drop m7;"
            + "duplicate m6;deliver m6;deliver m8;deliver m9;campaign n1;hold m11;hold m12;"
            + "deliver m10"
        let model = try calmModel("nodes=3 disk=0 prevote=on", lines)
        let raft = model.world.nodes[0].peer.raft
        #expect(raft.role == .preCandidate && raft.refusals == [NodeID(2)])
        #expect(whyNoLeader(model).contains("n2 rejected an earlier request"))
    }

    @Test("a lost vote request under the paper's rules points to resend=on")
    func lostRequest() throws {
        let model = try calmModel(
            "nodes=3 disk=0 rules=paper", "campaign n1;drop m1;drop m2;run 1s")
        #expect(whyNoLeader(model).contains("resend=on"))
    }
}
