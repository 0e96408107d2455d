import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Narrators
@testable import Panes
@testable import SideViews
@testable import UIState
@testable import Visualizer

@Suite("Explanations of entries and commits")
struct CommitExplanationTests {
    private let l10n = Localizer()

    @Test("a replica counts only once it is on a voter's disk")
    func copies() {
        let model = modelAfter(
            "cluster nodes=4 learners=n4 seed=3\n" + WhyScripts.settled
                + "set disk=100ms latency=5ms\npropose n1 put x 1\nrun 150ms", nodes: 4)
        let last = model.world.nodes[0].peer.raft.log.entries.last
        #expect(model.world.nodes.allSatisfy { $0.peer.raft.log.entries.matches(last) })
        let page = CommitExplainer(model.l10n).whyNotCommitted(last.index, in: model.world).lines
        #expect(page.contains { $0.contains("is stored on 1 of 3 voters") })
        #expect(page.count { $0.contains("is still writing the entry") } == 2)
    }

    @Test("a leader that became a learner still accepts commands")
    func learner() throws {
        let model = modelAfter(
            "cluster nodes=4 seed=5\n\(WhyScripts.elected)run 60ms\nchange n1 l1\nrun 100ms\n"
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
            "\(WhyScripts.elected)run until agree\npropose n1 put x 1\nrun 100ms", nodes: 3)
        let row = try #require(
            model.state.story.rows.indices.last { place in
                let event = model.history.events[model.state.story.rows[place].headline]
                guard case .fact(.leader(.commitAdvanced)) = event.kind else { return false }
                return true
            })
        model.select(row: row)
        model.selection.focus = .why
        model.followCause()
        let cause = try #require(model.state.selectedRow)
        #expect(cause != row)
        let text = WhyViewModel(cause, in: model.state).sentence
        #expect(text.contains("2 from term 1"), "\(text)")
    }

    @Test("an entry is not confused with another entry at the same index")
    func overwritten() throws {
        var model = modelAfter(WhyScripts.overridden)
        let lost = try #require(EntryLifecycle(2, on: NodeID(1), in: model.history))
        #expect(lost.position.term == 1 && lost.rival?.term == 2)
        #expect(lost.committed == nil && lost.learned.isEmpty && lost.applied.isEmpty)
        let page = pageAnswering("entry 2 n1", &model)
        #expect(page.contains("never will be") && !page.contains("Committed by"))
        #expect(!page.contains("applied it"))
        // A majority has more up-to-date logs, so n1 cannot win an election.
        #expect(lost.electableHolders.isEmpty && !page.contains("wins an election first"))
        let kept = try #require(EntryLifecycle(2, on: NodeID(3), in: model.history))
        #expect(kept.committed?.node == NodeID(3) && kept.applied.count == 3)
    }

    @Test("a conflicting entry survives if its holder is elected first (Figure 8)")
    func electableHolders() throws {
        var model = modelAfter(WhyScripts.figure8)
        let story = try #require(EntryLifecycle(2, on: NodeID(5), in: model.history))
        #expect(story.position.term == 3 && story.rival?.term == 2)
        #expect(story.electableHolders == [NodeID(5)])
        #expect(
            pageAnswering("entry 2 n5", &model).contains("However, if n5 wins an election first"))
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

    @Test("an entry from an earlier term waits for one from the leader's own term")
    func earlierTerm() throws {
        var model = modelAfter(WhyScripts.figure8)
        #expect(pageAnswering("entry 2 n1", &model).contains("§5.4.2"))
        model.handle(.escape)
        let page = pageAnswering("why commit 2", &model)
        #expect(page.contains("an entry from term 4 stored on a majority; n1 has none yet"))
        #expect(!page.contains("n4 has a log that ends at") && !page.contains("n5 is down"))
        model.handle(.escape)
        model.perform("propose n1 put x 4")
        model.perform("run 60ms")
        let story = try #require(EntryLifecycle(2, on: NodeID(1), in: model.history))
        #expect(story.committedWith == Position(index: 3, term: 4))
        #expect(
            pageAnswering("entry 2 n1", &model).contains(
                "it was committed indirectly with entry 3 from term 4"))
    }

    @Test(
        "with the figure-8 bug, an older entry is not described as from the current term")
    func figure8Broken() throws {
        let model = modelAfter("break figure-8\n" + WhyScripts.figure8)
        let row = try #require(model.state.explainedRowNumber)
        let said = WhyViewModel(row, in: model.state).steps.map(\.outcome).joined(separator: "\n")
        #expect(said.contains(/entry 2 is known to be on .* but is from term 2, not 4/))
        #expect(!said.contains("current term, so commitIndex advances"))
    }

    @Test("a full disk is named for every entry that it holds up", arguments: [2, 3])
    func fullDisk(index: LogIndex) throws {
        let lines =
            "campaign n1;run 100ms;disk n2 full;crash n3;propose n1 put x 1;propose n1 put x 2;"
            + "run 30ms"
        let page = CommitExplainer(l10n).whyNotCommitted(
            index, in: try calmModel("nodes=3 disk=1ms", lines).world)
        #expect(page.lines.contains { $0.contains("n2") && $0.contains("disk is full") })
    }

    @Test("a request that another has overtaken passes through every stage in order")
    func overtaken() throws {
        let lines =
            "campaign n1;run 100ms;client c1 put x 1;run 1ms;propose n1 put y 2;"
            + "run until answered == 2"
        let world = try calmModel("nodes=3 disk=1ms", lines).world
        let records = world.requests.records
        #expect(records.map(\.position?.index) == [3, 2])
        for record in records {
            let view = RequestViewModel(record, in: world, l10n)
            let times = RequestChart(record, in: world, l10n).chart.stages.compactMap(
                \.span?.upperBound)
            #expect(times.count == 6 && times == times.sorted())
            #expect(view.holders.count == 3)
        }
    }
}
