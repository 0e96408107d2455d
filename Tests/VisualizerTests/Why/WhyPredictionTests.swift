import RaftSim
import Narrators
import TestSupport
import Testing

@testable import Visualizer

/// The predictions in explanations must come true.
@Suite("Explanations make only valid predictions")
struct WhyPredictionTests {
    private static let led = "campaign n1\nrun until leader == n1\n"

    private func victory(of id: Int, in model: Model) -> String {
        ElectionExplainer(model.l10n).whyNoVictory(of: NodeID(id), in: model.world).lines.joined(
            separator: "\n")
    }

    @Test("an expired lease does not block an election")
    func lease() {
        let text = "set checkquorum=on\n\(Self.led)run 300ms\ncrash n1\n"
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
            var model = modelAfter("cluster nodes=3 prevote=on\n\(Self.led)run \(wait)ms")
            let isPromised = victory(of: 2, in: model).contains("would win")
            model.perform("campaign n2")
            model.perform("run 60ms")
            #expect(isPromised == (model.world.leader == NodeID(2)), "after \(wait)ms")
            outcomes.insert(isPromised)
        }
        #expect(outcomes == [true, false])
    }

    @Test("an entry that waits for a snapshot is not reported as stuck")
    func snapshot() {
        let puts = "abcdef".map { "propose n1 put \($0) 1\n" }.joined()
        let model = modelAfter(
            "cluster nodes=3 seed=5 gc-limit=3 chunk=4B\n\(Self.led)run 100ms\nisolate n3\n"
                + puts + "run 600ms\nheal n3\ncrash n2\nrun until transfers == 1\n"
                + "propose n1 put g 1\nrun 15ms")
        let last = model.world.node(NodeID(1))?.peer.raft.log.entries.lastIndex ?? 0
        let page = CommitExplainer(model.l10n).whyNotCommitted(last, in: model.world)
        let text = page.lines.joined(separator: "\n")
        #expect(
            text.contains("n3 has a log that ends at entry 1 from term 1 and gets no entries until")
        )
    }

    @Test("a leader that became a learner still accepts commands")
    func learner() throws {
        let model = modelAfter(
            "cluster nodes=4 seed=5\n\(Self.led)run 60ms\nchange n1 l1\nrun 100ms\n"
                + "propose n1 put a 1\nrun 100ms")
        let leader = try #require(model.world.node(NodeID(1)))
        #expect(leader.peer.raft.role == .leader)
        #expect(leader.peer.raft.log.committed == leader.peer.raft.log.entries.lastIndex)
        #expect(
            HeadlineFormatter(model.l10n).leadsWithoutVote(leader.peer.raft).contains(
                "it accepts commands"))
    }

    @Test("the cause of a commit names the committed entry, not a simultaneous event")
    func causeOfCommit() throws {
        var model = modelAfter(
            "\(Self.led)run until agree\npropose n1 put x 1\nrun 100ms", nodes: 3)
        let row = try #require(
            model.story.rows.indices.last { place in
                let event = model.history.events[model.story.rows[place].headline]
                guard case .fact(.leader(.commitAdvanced)) = event.kind else { return false }
                return true
            })
        model.select(row: row)
        model.selection.focus = .why
        model.followCause()
        let cause = try #require(model.selectedRow)
        #expect(cause != row)
        let text = WhyViewModel(cause, in: model).sentence
        #expect(text.contains("2 from term 1"), "\(text)")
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
}
