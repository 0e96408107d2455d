import RaftSim
import Narrators
import TerminalUI
import TestSupport
import Testing

@testable import Visualizer

@Suite("Answers follow the protocol")
struct WhyProtocolTests {
    private func ask(_ text: String, _ model: inout Model) -> String {
        for key in ":\(text)" { model.handle(.character(key)) }
        model.handle(.enter)
        guard let page = model.input.page else { return "" }
        return ([page.title] + page.lines).joined(separator: "\n")
    }

    /// Two leaders append different entries after the first; the later leader commits its own.
    private static let overridden = """
        set election=1000 heartbeat=5
        campaign n1
        run until leader == n1 within 50ms
        run until applied 1 on all within 200ms
        partition n1 n2 | n3 n4 n5
        propose n1 put x lost
        propose n1 put y lost
        run 100ms
        campaign n3
        run until leader == n3 within 100ms
        propose n3 put x 2
        run until value x == 2 on n3..n5 within 200ms
        """

    /// Figure 8 (c): an entry from term 2 is on three of five nodes, and the leader is in term 4.
    private static let figure8 = """
        set noop=off election=1000
        campaign n2
        run until leader == n2 within 50ms
        propose n2 put x 1
        run until applied 1 on all within 200ms
        campaign n1
        run until leader == n1 within 50ms
        partition n1 n2 | n3 n4 n5
        propose n1 put x 2
        run until n2.last == 2 within 50ms
        run 2ms
        crash n1
        heal
        campaign n5
        run until leader == n5 within 50ms
        isolate n5
        propose n5 put x 3
        run 5ms
        crash n5
        restart n1
        partition n1 n2 n3 | n4 n5
        campaign n1
        run 30ms
        campaign n1
        run until leader == n1 within 50ms
        run until n3.last == 2 within 50ms
        run 40ms
        """

    @Test("an entry is not confused with another entry at the same index")
    func overwritten() throws {
        var model = modelAfter(Self.overridden)
        let lost = try #require(EntryLifecycle(2, on: NodeID(1), in: model.history))
        #expect(lost.position.term == 1 && lost.rival?.term == 2)
        #expect(lost.committed == nil && lost.learned.isEmpty && lost.applied.isEmpty)
        let page = ask("entry 2 n1", &model)
        #expect(page.contains("never will be") && !page.contains("Committed by"))
        #expect(!page.contains("applied it"))
        // A majority has more up-to-date logs, so n1 cannot win an election.
        #expect(lost.electableHolders.isEmpty && !page.contains("wins an election first"))
        let kept = try #require(EntryLifecycle(2, on: NodeID(3), in: model.history))
        #expect(kept.committed?.node == NodeID(3) && kept.applied.count == 3)
    }

    @Test("a conflicting entry survives if its holder is elected first (Figure 8)")
    func electableHolders() throws {
        var model = modelAfter(Self.figure8)
        let story = try #require(EntryLifecycle(2, on: NodeID(5), in: model.history))
        #expect(story.position.term == 3 && story.rival?.term == 2)
        #expect(story.electableHolders == [NodeID(5)])
        #expect(ask("entry 2 n5", &model).contains("However, if n5 wins an election first"))
        let page = CommitExplainer(model.l10n).whyNotCommitted(2, on: NodeID(5), in: model.world)
        #expect(page.lines.contains { $0.hasPrefix("However, if n5 wins") })
        // It does win, and the entry that a majority had is replaced (d).
        model.perform("crash n1")
        model.perform("heal")
        model.perform("restart n5")
        model.perform("campaign n5")
        model.perform("run 5ms")
        model.perform("campaign n5")
        model.perform("run until leader == n5 within 200ms")
        model.perform("propose n5 put x 5")
        model.perform("run 200ms")
        let kept = try #require(EntryLifecycle(2, on: NodeID(3), in: model.history))
        #expect(kept.position.term == 3 && kept.isCommitted)
    }

    @Test("a follower would campaign in the next term, in which no node has voted yet")
    func nextTerm() {
        var model = modelAfter("campaign n1\nrun until leader == n1\nrun 50ms")
        let page = ask("why not n2", &model)
        #expect(page.contains("could get at most 5") && !page.contains("has voted for"))
    }

    @Test("with checkquorum, a node that hears from the leader does not vote")
    func lease() {
        var model = modelAfter(
            "set checkquorum=on\ncampaign n1\nrun until leader == n1\nrun 50ms")
        let page = ask("why not n2", &model)
        #expect(page.contains("could get at most 1"))
        #expect(page.contains("n3 has heard from leader n1, whose lease"))
    }

    @Test("the status names the leader's own term")
    func leadersTerm() {
        let model = modelAfter(
            "campaign n1\nrun until leader == n1\nrun 50ms\nisolate n3\ncampaign n3\nrun 5ms")
        let text = LinearPresenter(model).statusLine()
        #expect(text.contains("n1 leads term 1, but the highest term is 2"))
    }

    @Test("an entry from an earlier term waits for one from the leader's own term")
    func earlierTerm() throws {
        var model = modelAfter(Self.figure8)
        #expect(ask("entry 2 n1", &model).contains("§5.4.2"))
        model.handle(.escape)
        let page = ask("why commit 2", &model)
        #expect(page.contains("an entry from term 4 stored on a majority; n1 has none yet"))
        #expect(!page.contains("n4 has a log that ends at") && !page.contains("n5 is down"))
        model.handle(.escape)
        model.perform("propose n1 put x 4")
        model.perform("run 60ms")
        let story = try #require(EntryLifecycle(2, on: NodeID(1), in: model.history))
        #expect(story.committedWith == Position(index: 3, term: 4))
        #expect(
            ask("entry 2 n1", &model).contains(
                "it was committed indirectly with entry 3 from term 4"))
    }

    @Test(
        "with the figure-8 bug, an older entry is not described as from the current term")
    func figure8Broken() throws {
        let model = modelAfter("break figure-8\n" + Self.figure8)
        let row = try #require(
            model.story.rows.lastIndex { row in
                if case .fact(.leader(.commitAdvanced)) = model.history.events[row.headline].kind {
                    return true
                }
                return false
            })
        let said = WhyViewModel(row, in: model).steps.map(\.outcome).joined(separator: "\n")
        #expect(said.contains(/entry 2 is on .* but is from term 2, not 4/))
        #expect(!said.contains("current term, so commitIndex advances"))
    }

    @Test(
        "a leader's step-down for a higher-term candidate is explained with both terms")
    func stepsDown() throws {
        var model = modelAfter(
            "campaign n1\nrun until leader == n1\nrun 50ms\nisolate n3\ncampaign n3\nrun 5ms\n"
                + "campaign n3\nrun 5ms\nheal\ncampaign n3\nrun 50ms")
        _ = ask("why stepped down n1", &model)
        let row = try #require(model.selectedRow)
        let reading = WhyViewModel(row, in: model)
        #expect(reading.sentence.hasPrefix("n1 steps down"))
        #expect(reading.rules.first == .higherTermWins)
        #expect(reading.steps.first?.operands == "term 4 > 1")
        _ = ask("why stepped down n2", &model)
        #expect(model.input.notice?.text.hasPrefix("n2 has never been leader") == true)
    }

    @Test("why vote explains the granted vote, not a later denial")
    func givenVote() throws {
        var model = modelAfter(
            "campaign n1\nrun until leader == n1\nrun 50ms\nisolate n1\ncampaign n2\nrun 50ms\n"
                + "heal\nrun 100ms\nset election=1000\ncampaign n4\nrun 5ms")
        let given = try #require(model.world.node(NodeID(3))).peer.raft.vote
        _ = ask("why vote n3", &model)
        let row = try #require(model.selectedRow)
        #expect(
            WhyViewModel(row, in: model).sentence.hasPrefix("n3 votes for \(given)"))
    }

    @Test("a comparison is reported with its actual result")
    func operands() {
        let l10n = Localizer()
        let two = NodeID(2)
        func vote(_ theirs: Position, _ ours: Position) -> String {
            let fact = Fact.election(
                .voteGranted(
                    theirs: theirs, ours: ours, term: 4, candidate: NodeID(1), isPreVote: false))
            let step = DecisionExplainer(
                l10n, node: two, quorum: Quorum(of: Configuration(voters: NodeSet(first: 3)))
            ).step(fact)
            return "\(step.operands): \(step.outcome)"
        }
        let (old, new) = (Position(index: 9, term: 2), Position(index: 3, term: 3))
        #expect(vote(new, old).hasPrefix("last term 3 > 2: n1's log is more up-to-date"))
        #expect(vote(new, new).hasPrefix("same last entry: n1's log is as up-to-date"))
        #expect(vote(old, new).contains("but n2 votes for n1 anyway"))
        func learned(_ kind: MessageKind, to: LogIndex) -> String {
            DecisionExplainer(
                l10n, node: two, quorum: Quorum(of: Configuration(voters: NodeSet(first: 3)))
            ).step(
                .follower(
                    .commitLearned(
                        from: 1, to: to, leaderCommit: 4, lastNew: 2, leader: NodeID(1), by: kind))
            ).operands
        }
        #expect(learned(.append, to: 2) == "min(leaderCommit 4, last new entry 2) > commitIndex 1")
        #expect(learned(.append, to: 4) == "commitIndex 4 > last new entry 2")
        #expect(learned(.heartbeat, to: 2) == "leaderCommit 2 > 1")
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
}
