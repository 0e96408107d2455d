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

@Suite("Explanations of compaction and snapshots")
struct SnapshotExplanationTests {
    private let l10n = Localizer()

    @Test("log compaction without a snapshot is not explained as a snapshot")
    func truncated() throws {
        let model = modelAfter(
            "set gc-limit=8 gc-tick=20ms\nrun until leader\n"
                + "workload clients=2 keys=5 puts=100% rate=100/s\nrun 600ms\n"
                + "workload off\nrun 200ms",
            nodes: 3)
        let world = model.world
        try #require(world.nodes.allSatisfy { NodeState($0).knownLog.base.index > 1 })
        #expect(world.nodes.allSatisfy { NodeState($0).snapshot == Position.zero })
        #expect(CommitExplainer(model.l10n).noEntry(1, in: world) == "no log has entry 1")
        let leader = try #require(world.leader)
        let other = try #require(world.nodes.first { $0.id != leader })
        let entry = Entry(index: 1, term: 1)
        let message = Message(.append, from: leader, to: other.id, term: 1, entries: [entry])
        let says = MessageInterpreter(message: message, world: world, l10n: model.l10n)
            .meaning(of: entry)
        #expect(says.contains("compacted") && !says.contains("snapshot"))
    }

    @Test("chunks that a restarted receiver asks for again lead to its crash")
    func resentAfterRestart() throws {
        let lines =
            "campaign n1;run 50ms;crash n3;propose n1 put a @40KiB;propose n1 put b 1;"
            + "run 100ms;compact n1 2;run 50ms;restart n3;run until transfers == 1;"
            + "run 12ms;crash n3;restart n3;run 15ms"
        let history = try calmModel("nodes=3", lines).history
        let explainer = ReasonExplainer(history, l10n)
        let replies = history.events.filter {
            if case .transfer(.replyDelivered) = $0.kind { true } else { false }
        }
        let reason = try #require(replies.compactMap { explainer.reason(for: $0) }.first)
        #expect(reason.sentence.contains("resends a chunk"))
        #expect(reason.event == history.events.last(where: \.mayLoseState))
    }

    @Test("generating a snapshot is traced to the follower that needs it")
    func snapshots() {
        let model = modelAfter(
            "cluster nodes=3 seed=2 gc-limit=4 gc-tick=50ms\nrun until leader\nisolate n3\n"
                + "workload clients=1 rate=80/s\nrun 500ms\nworkload off\nrun 200ms\nheal\n"
                + "run 500ms")
        let events = model.history.events
        let begun = events.filter { event in
            if case .store(.generationStarted) = event.kind { return true }
            return false
        }
        #expect(!begun.isEmpty)
        for event in begun {
            let cause = CauseFinder(events: events).cause(of: event).event
            guard case .fact(.snapshot(.snapshotUnavailable)) = cause?.kind else {
                Issue.record("\(String(describing: cause))")
                continue
            }
        }
    }

    @Test("an entry that waits for a snapshot is not reported as stuck")
    func snapshot() {
        let puts = "abcdef".map { "propose n1 put \($0) 1\n" }.joined()
        let model = modelAfter(
            "cluster nodes=3 seed=5 gc-limit=3 chunk=4B\n\(WhyScripts.settled)isolate n3\n"
                + puts + "run 600ms\nheal n3\ncrash n2\nrun until transfers == 1\n"
                + "propose n1 put g 1\nrun 15ms")
        let last = model.world.node(NodeID(1))?.peer.raft.log.entries.lastIndex ?? 0
        let page = CommitExplainer(model.l10n).whyNotCommitted(last, in: model.world)
        let text = page.lines.joined(separator: "\n")
        #expect(
            text.contains("n3 has a log that ends at entry 1 from term 1 and gets no entries until")
        )
    }

    @Test("the inspector says whether a chunk resets the timer", arguments: ["paper", "default"])
    func chunk(rules: String) throws {
        let puts = String(repeating: "propose n1 put x 123456789;", count: 6)
        let lines = "campaign n1;run 50ms;crash n3;\(puts)run 300ms;restart n3;"
        let model = try calmModel(
            "nodes=3 gc-limit=2 chunk=8B rules=\(rules)", lines + "run until sent MsgSnap")
        let first = try #require(model.world.network.flights.first { $0.message.kind == .snapshot })
        let history = try MessageHistory(of: first.number, in: model.history)
        let texts = MessageInspection(history, l10n).rows.map(\.text)
        #expect(texts.contains { $0.contains("chunks do not reset") } == (rules == "default"))
    }
}
