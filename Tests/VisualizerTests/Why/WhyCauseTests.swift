import RaftSim
import Narrators
import TestSupport
import Testing

@testable import Visualizer

@Suite("Explanations name the actual cause")
struct WhyCauseTests {
    private static let restarts = (1...3).map { "crash n\($0)\nrestart n\($0)\n" }.joined()

    private static let led = "campaign n1\nrun until leader == n1\nrun 100ms\n"

    @Test("a RequestVote reply is traced to the decision about that candidate")
    func votes() throws {
        // n3 votes for n1, but its disk is slow, so it denies n2 before its vote is sent.
        let model = modelAfter(
            "cluster nodes=5 seed=1 async=on election=1000 heartbeat=900 latency=5ms disk=1ms\n"
                + "link n2 -> n3 latency=8ms\ndisk n3 latency=20ms\n"
                + "campaign n1\ncampaign n2\nrun 100ms")
        let events = model.history.events
        var answers: Set<Bool> = []
        for row in model.story.rows {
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
            "set prevote=on\n" + Self.restarts
                + Self.led + "isolate n1\ncampaign n2\nrun until leader == n2\nrun 100ms\n"
                + "heal\ncut n2 -> n1\nrun 300ms", nodes: 3)
        let events = model.history.events
        let row = try #require(
            model.story.rows.last { row in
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

    @Test("a replica counts only once it is on a voter's disk")
    func copies() {
        let model = modelAfter(
            "cluster nodes=4 learners=n4 seed=3\n" + Self.led
                + "set disk=100ms latency=5ms\npropose n1 put x 1\nrun 150ms", nodes: 4)
        let last = model.world.nodes[0].peer.raft.log.entries.last
        #expect(model.world.nodes.allSatisfy { $0.peer.raft.log.entries.matches(last) })
        let page = CommitExplainer(model.l10n).whyNotCommitted(last.index, in: model.world).lines
        #expect(page.contains { $0.contains("is stored on 1 of 3 voters") })
        #expect(page.count { $0.contains("is still writing the entry") } == 2)
    }

    @Test("log compaction without a snapshot is not explained as a snapshot")
    func truncated() throws {
        let model = modelAfter(
            "set gc-limit=8 gc-tick=20ms\nrun until leader\n"
                + "workload clients=2 keys=5 puts=100% rate=100/s\nrun 600ms\n"
                + "workload off\nrun 200ms",
            nodes: 3)
        let world = model.world
        try #require(world.nodes.allSatisfy { NodeStatus($0).log.base.index > 1 })
        #expect(world.nodes.allSatisfy { NodeStatus($0).snapshot == .zero })
        #expect(CommitExplainer(model.l10n).noEntry(1, in: world) == "no log has entry 1")
        let leader = try #require(world.leader)
        let other = try #require(world.nodes.first { $0.id != leader })
        let entry = Entry(index: 1, term: 1)
        let message = Message(.append, from: leader, to: other.id, term: 1, entries: [entry])
        let says = MessageInterpreter(message: message, world: world, l10n: model.l10n)
            .meaning(of: entry)
        #expect(says.contains("compacted") && !says.contains("snapshot"))
    }

    @Test("only a voter that hears the leader resets its timer, and a lease blocks votes")
    func hearing() {
        func page(_ session: String, of node: Int, nodes: Int = 3) -> String {
            let model = modelAfter(session, nodes: nodes)
            return ElectionExplainer(model.l10n).whyNoVictory(of: NodeID(node), in: model.world)
                .lines
                .joined(separator: "\n")
        }
        #expect(page(Self.led, of: 3).contains("resets n3's election timer"))
        let cut = page(Self.led + "cut n1 -> n3", of: 3)
        #expect(cut.contains("cannot hear from it") && !cut.contains("resets"))
        let learner = page("cluster nodes=4 learners=n4\n" + Self.led, of: 4, nodes: 4)
        #expect(learner.contains("not a voter") && !learner.contains("resets"))
        let checked = page("set checkquorum=on\n" + Self.restarts + Self.led, of: 3)
        #expect(checked.contains("n1 is the leader and ignores vote requests at least until"))
        // This also holds before the first quorum check.
        let early = page(
            "set checkquorum=on noop=off\ncampaign n1\nrun until leader == n1 and n2.vote == n1\n",
            of: 2)
        #expect(early.contains("n1 is the leader and ignores vote requests at least until"))
        #expect(checked.contains("n2 has heard from leader n1"))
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

    @Test("votes among removed nodes do not count as an election")
    func outsiders() {
        let model = modelAfter(
            Self.led + "partition n4 n5 | n1 n2 n3\nchange n1 r4 r5\n"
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
        #expect(!lines.contains { $0.contains("nobody won") })
    }

    @Test("a violation caused by a script is attributed to the script, not the user")
    func failedText() {
        var model = modelAfter(
            "cluster nodes=4 voters=n1..n3 seed=2\nbreak second-change\nrun until leader\n"
                + "run 100ms\nchange leader v4\nchange leader r1")
        #expect(WhyView(model: model).paragraphs.contains { $0.text == "You did this." })
        model.lessonState.scriptExtent = ScriptExtent(of: model.history)
        let texts = WhyView(model: model).paragraphs.map(\.text)
        #expect(texts.contains("The script did this."))
        #expect(!texts.contains("You did this."))
    }
}
