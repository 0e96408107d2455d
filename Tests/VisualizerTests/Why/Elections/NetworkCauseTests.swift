import Narrators
import RaftSim
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Causes of network faults and elections")
struct NetworkCauseTests {
    /// The causes of the rows whose first event satisfies `isWanted`.
    private func causes(
        _ session: String, where isWanted: (Event.Kind) -> Bool
    ) -> [Event.Kind] {
        let model = modelAfter(session, nodes: 3)
        let events = model.history.events
        return model.state.story.rows.filter { isWanted(events[$0.events.lowerBound].kind) }
            .compactMap {
                CauseFinder(events: events).cause(of: $0, in: events).event.map(\.kind)
            }
    }

    private static func isLoss(_ kind: Event.Kind, from: NodeID, to: NodeID) -> Bool {
        if case .network(.lost(_, _, from, to, .linkCut)) = kind { return true }
        return false
    }

    @Test("a lost message is traced to the cut in its own direction, however long ago")
    func oneDirection() {
        let (one, other) = (NodeID(1), NodeID(2))
        let found = causes(
            "campaign n1\nrun 100ms\ncut n1 -> n2\nrun 200ms\ncut n2 -> n1\nrun 1s"
        ) { NetworkCauseTests.isLoss($0, from: one, to: other) }
        #expect(!found.isEmpty)
        for kind in found {
            #expect(kind == .network(.linkChanged(from: one, to: other, isCut: true)))
        }
    }

    @Test("a message lost to a partition is traced to that partition")
    func partition() {
        let found = causes(
            "run until leader\nrun 100ms\npartition n1 | n2 | n3\nrun 1s"
        ) {
            if case .network(.lost(_, _, _, _, .linkCut)) = $0 { return true }
            return false
        }
        #expect(!found.isEmpty)
        for kind in found {
            guard case .network(.partitioned) = kind else {
                Issue.record("\(kind)")
                continue
            }
        }
    }

    @Test("a failed quorum check is traced to the isolation or crash that caused it")
    func quorum() throws {
        let restarts = (1...3).map { "crash n\($0)\nrestart n\($0)" }.joined(separator: "\n")
        for (fault, expected) in [("isolate", "isolated"), ("crash", "crashed")] {
            let start = "set checkquorum=on\n\(restarts)\nrun until leader\nrun 100ms\n"
            let leader = try #require(modelAfter(start, nodes: 3).world.leader)
            let others = (1...3).map { NodeID($0) }.filter { $0 != leader }
            let blow =
                fault == "crash"
                ? others.map { "crash \($0)" }.joined(separator: "\n") : "isolate \(leader)"
            let model = modelAfter(start + blow + "\nrun 1s", nodes: 3)
            let events = model.history.events
            let row = try #require(
                model.state.story.rows.first { row in
                    row.events.contains {
                        events[$0].kind.isMissedQuorum
                    }
                })
            let cause = try #require(CauseFinder(events: events).cause(of: row, in: events).event)
            #expect("\(cause.kind)".contains("Event.\(expected)"))
        }
        let check = Fact.election(.quorumChecked(active: NodeSet(first: 1), isQuorum: false))
        #expect(
            FactNarrator(Localizer(), node: NodeID(1)).sentence(check).contains("counting itself"))
    }

    @Test("a campaign started by command is not explained as an election timeout")
    func ordered() {
        let model = modelAfter("campaign n1\nrun 1us", nodes: 3)
        let says = HeadlineFormatter(model.l10n).commentary(model.world)
        #expect(says == "n1 is a candidate in term 1")
        let facts = model.history.events.compactMap { event -> Fact? in
            if case .fact(let fact) = event.kind { return fact }
            return nil
        }
        let campaign = facts.first {
            if case .election(.roleChanged(let change)) = $0 {
                change.to == .candidate
            } else {
                false
            }
        }
        #expect(campaign?.rule == .campaignOnOrder)
    }

    @Test("the randomized timeout rule is cited only when a new timeout is drawn")
    func waits() {
        func role(_ role: Role, _ reason: RoleReason) -> Fact {
            .election(.roleChanged(RoleChange(to: role, term: 1, reason: reason)))
        }
        #expect(role(.candidate, .electionTimeout).rule == .campaignAfterSilence)
        #expect(role(.preCandidate, .electionTimeout).rule == .preVote)
        #expect(
            Fact.election(.timerReset(reason: .roleChange, ticks: 9)).rule
                == .electionTimeoutRandomised)
        for reason in [TimerReason.leaderMessage, .voteGranted] {
            #expect(
                Fact.election(.timerReset(reason: reason, ticks: 9)).rule == .campaignAfterSilence)
        }
    }

    @Test("a pre-candidate asks for the term after its own")
    func preVote() {
        let l10n = Localizer()
        let (one, two) = (NodeID(1), NodeID(2))
        let told = Fact.election(
            .roleChanged(
                RoleChange(to: .preCandidate, term: 1, reason: .campaignOrdered, cause: one)))
        #expect(
            FactNarrator(l10n, node: one).sentence(told).contains("whether it could win term 2"))
        for (isGranted, carried) in [(true, 2), (false, 1)] {
            let counted = Fact.election(
                .voteCounted(
                    voter: two, granted: isGranted, term: carried, grants: [], refusals: [],
                    isPreVote: true))
            #expect(FactNarrator(l10n, node: one).sentence(counted).contains("for term 2"))
        }
        let lost = Fact.election(
            .roleChanged(
                RoleChange(
                    from: .preCandidate, to: .follower, oldTerm: 1, term: 1, reason: .voteLost,
                    cause: two)))
        #expect(FactNarrator(l10n, node: one).sentence(lost).contains("pre-vote for term 2"))
        let session =
            "set prevote=on\n"
            + (1...3).map { "crash n\($0)\nrestart n\($0)" }.joined(separator: "\n")
            + "\npartition n1 | n2 | n3\nrun 2s"
        let model = modelAfter(session, nodes: 3)
        let asking = model.world.nodes.filter { $0.peer.raft.role == .preCandidate }
        #expect(!asking.isEmpty)
        let page = ElectionExplainer(model.l10n).whyNoLeader(in: model.world).lines.joined(
            separator: "\n")
        #expect(!page.contains("No node is requesting votes"))
    }

    @Test("a replication pause is explained by the follower's progress state")
    func pauses() {
        func rule(_ state: ProgressState) -> Rule {
            Fact.leader(.sendingPaused(peer: NodeID(2), state: state, inflight: 1)).rule
        }
        #expect(rule(.probe) == .probeThenReplicate)
        #expect(rule(.replicate) == .inflightWindow)
        #expect(rule(.snapshot) == .snapshotWhenCompacted)
    }

    @Test("a rejection hint without a term is described as compacted")
    func compacted() {
        let fact = Fact.leader(
            .rejectionTaken(
                peer: NodeID(2), rejected: 9, hint: Position(index: 3, term: 0), next: 4))
        let says = FactNarrator(Localizer(), node: NodeID(1)).sentence(fact)
        #expect(says.contains("match at most through index 3, which is compacted"))
        #expect(!says.contains("t0"))
    }
}

extension Event.Kind {
    fileprivate var isMissedQuorum: Bool {
        if case .fact(.election(.quorumChecked(_, false))) = self { return true }
        return false
    }
}
