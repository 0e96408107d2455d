@testable import AttachTrials
import RaftCore
import Testing

@testable import AttachCore

@Suite("What counts against attached code")
struct AttachVerdictTests {
    /// Two nodes that answer each other's message with the same one, forever.
    private final class Echo: Adapter {
        let greeting = Greeting()
        let generation = 0
        var usesCalls = false
        private(set) var deliveries = 0

        func stop() {}

        func ask(_ request: NodeRequest) -> NodeAnswer {
            if case .start = request.action { return .state(.follower, term: 0) }
            deliveries += request.action == .tick ? 0 : 1
            return NodeAnswer().sending(.heartbeat, to: request.node == NodeID(1) ? 2 : 1, term: 0)
            {
                $0.call = usesCalls ? deliveries : nil
            }
        }
    }

    @Test(
        "only a strict cluster cuts a cycle of messages short", arguments: [false, true],
        [false, true])
    func cycle(isStrict: Bool, usesCalls: Bool) {
        var setup = AttachSetup()
        let echo = Echo()
        (setup.isStrict, echo.usesCalls) = (isStrict, usesCalls)
        var cluster = AttachedCluster(setup, on: AnswerTree(echo))
        cluster.run([.tick(NodeID(1), count: 1), .settle(among: [])])
        #expect(isStrict ? echo.deliveries < 150 : echo.deliveries >= 200)
        // A timer may still end a cycle of calls.
        #expect(
            cluster.failure?.kind
                == (usesCalls ? nil : .endlessMessages(.heartbeat, isCycle: isStrict)))
    }

    @Test(
        "a leader may step down for a request of a later term, but not of an earlier one",
        arguments: [1, 3])
    func steppingDown(term: Int) throws {
        var nodes = ScriptedCluster()
        try nodes.elect(1, by: 2, term: 2)
        try nodes.run(
            "tick n3; deliver n3 -> n1", NodeAnswer().sending(.snapshot, to: 1, term: term),
            .state(.follower, term: max(term, 2)))
        let violation = AttachViolation.yieldedToOldTerm(
            .snapshot, from: NodeID(3), theirs: 1, own: 2)
        #expect(nodes.failure == (term == 1 ? .observed(violation) : nil))
    }

    @Test("a store answers for its own failures, and for a stall only if its Raft can do better")
    func excuses() {
        let stall = Stall(goal: .newCommand, group: [], behind: [], milliseconds: 4_000)
        let kinds: [AttachFinding.Kind] = [
            .store(.staleTail(saved: 9, actual: 7), .append),
            .problem(NodeProblem(.panic, locations: ["kv/raftstore/peer.go:4"])),
            .problem(NodeProblem(.panic, locations: ["kv/raftstore/peer.go:4", "raft/log.go:9"])),
            .stall(stall),
        ]
        func excused(_ raft: AttachFuzzer.RaftPackage?) -> [Bool] {
            var fuzzer = AttachFuzzer(stage: .snapshots, usesAllFaults: false)
            fuzzer.raftPackage = raft
            let cluster = ScriptedCluster().cluster
            return kinds.map {
                fuzzer.excuses(
                    FailingSchedule(Schedule(cluster.setup), AttachFinding($0), in: cluster))
            }
        }
        #expect(excused(nil) == [false, false, false, false])
        #expect(excused(.passed) == [false, false, true, false])
        #expect(excused(.failed(outdoesStore: true)) == [false, false, true, false])
        #expect(excused(.failed(outdoesStore: false)) == [false, false, true, true])
    }

    @Test("a follower that acknowledges an entry and keeps another is blamed, and not its leader")
    func falseAcknowledgment() throws {
        var nodes = ScriptedCluster()
        try nodes.elect(1, by: 2, term: 2)
        try nodes.run(
            "tick n1; deliver n1 -> n2; deliver n2 -> n1",
            NodeAnswer.state(.leader, term: 2, log: [2]).sending(.append, to: 2, term: 2) {
                ($0.index, $0.count) = (0, 1)
            },
            NodeAnswer.state(.follower, term: 2, log: [1]).sending(.appendReply, to: 1, term: 2),
            .state(.leader, term: 2, log: [2], commit: 1))
        #expect(
            nodes.failure
                == .observed(.acceptedOtherEntry(leader: NodeID(1), index: 1, term: 2, own: 1)))
        #expect(nodes.cluster.failure?.node == NodeID(2))
    }

    @Test("a missing answer does not hide a double one")
    func answeredOnce() {
        let missing = AttachFinding(.store(.neverAnswered(.get("x"), index: 7), .handleRaftReady))
        let double = AttachFinding(.store(.answeredTwice(.get("x")), .handleRaftReady))
        #expect(missing.isLike(missing) && !missing.isLike(double))
    }

    @Test("the first sixty runs have every short plan")
    func plans() {
        let plans = (1...60).map { RunPlan(run: $0, Greeting(), .snapshots) }
        let expected: [RunPlan] = [
            .idle, .returningLeader, .blackout, .lossDuringCompaction, .unheardFollower,
            .matchingTail, .staleSnapshot, .compactedConflict, .conflictAfterSnapshot,
            .snapshotWithEntries,
        ]
        #expect(expected.filter { !plans.contains($0) } == [])
    }

    @Test("a follower that has answered only the first heartbeat is not said to answer them all")
    func unansweredRequests() throws {
        var nodes = ScriptedCluster()
        try nodes.elect(1, by: 2, term: 1)
        nodes.cluster.traffic = []
        let beat = NodeAnswer.state(.leader, term: 1, log: [1]).sending(.heartbeat, to: 2, term: 1)
        try nodes.run(
            "tick n1; deliver n1 -> n2", beat, NodeAnswer().sending(.heartbeatReply, to: 1, term: 1)
        )
        for _ in 0..<5 { try nodes.run("tick n1; deliver n1 -> n2", beat) }
        let causes = causes(in: nodes.cluster, behind: 2)
        #expect(
            causes.contains {
                if case .repeated(_, 6, _?, unanswered: 5) = $0 { true } else { false }
            })
    }

    @Test("a leader's way through a follower's log starts in its current term")
    func crawlAfterReelection() throws {
        var nodes = ScriptedCluster()
        nodes.cluster.traffic = []
        for (term, indexes) in [(1, [0]), (2, [9, 8, 7, 6, 5])] {
            try nodes.elect(1, by: 2, term: term)
            for index in indexes {
                var request = NodeAnswer.state(.leader, term: term, log: [1]).sending(
                    .append, to: 3, term: term)
                request.sent[0].index = index
                try nodes.run("tick n1", request)
            }
        }
        let causes = causes(in: nodes.cluster, behind: 3)
        #expect(
            causes.first
                == .crawled(leader: NodeID(1), follower: NodeID(3), from: 9, to: 5, requests: 5))
    }

    @Test("a stall quotes the negative indexes that an adapter has reported as 0")
    func negativeIndexes() throws {
        var nodes = ScriptedCluster()
        try nodes.elect(1, by: 2, term: 1, log: [1])
        let leader = NodeAnswer.state(.leader, term: 1, log: [1]).with {
            ($0.matchIndexes, $0.negatives) = ([0, 0, 0], ["commit": -1, "match2": -1])
        }
        try nodes.run("tick n1", leader)
        let expected = Stall.Cause.notCommitted(
            leader: NodeID(1), index: 1, holders: NodeSet(first: 2), commit: -1, match: [0, -1, 0])
        #expect(causes(in: nodes.cluster, behind: 2).first == expected)
    }

    @Test("a snapshot explains a stall only while requests precede it", arguments: [1, 100])
    func requestBeforeSnapshot(ticksAgo: Int) throws {
        var nodes = ScriptedCluster()
        nodes.cluster.traffic = []
        try nodes.elect(1, by: 2, term: 1, log: [1])
        let leader = NodeAnswer.state(.leader, term: 1, log: [1, 1])
        try nodes.run("tick n1", leader.sending(.append, to: 2, term: 1) { $0.index = 0 })
        try nodes.run("tick n2", .state(.follower, term: 1, base: 1))
        nodes.cluster.ticks += ticksAgo
        let cause = Stall.Cause.compacted(follower: NodeID(2), base: 1, previous: 0)
        #expect(causes(in: nodes.cluster, behind: 2).contains(cause) == (ticksAgo == 1))
    }

    @Test("a follower's lag is not blamed on an entry that the others are about to commit")
    func lagBesideNewEntry() throws {
        var nodes = ScriptedCluster()
        try nodes.elect(1, by: 2, term: 1, log: [1])
        try nodes.run("tick n3", .state(.follower, term: 1))
        let lag = Stall.Cause.behind(follower: NodeID(3), own: 0, conflict: nil, last: 1, next: nil)
        #expect(causes(in: nodes.cluster, behind: 3).last == lag)
    }

    /// Why a follower of n1 has not applied a new command.
    private func causes(in cluster: AttachedCluster, behind node: Int) -> [Stall.Cause] {
        let stall = Stall(goal: .newCommand, group: [], behind: [NodeID(node)], milliseconds: 4_000)
        return StallEvidence(cluster, group: cluster.allNodes, leader: NodeID(1)).causes(
            of: stall, firstCommand: 1)
    }

    @Test("a leader's silence begins with its election", arguments: [0, 500])
    func silence(milliseconds: Int) throws {
        var nodes = ScriptedCluster()
        nodes.cluster.traffic = []
        try nodes.run("tick n3; run 3900ms", NodeAnswer().sending(.vote, to: 2, term: 0))
        try nodes.elect(1, by: 2, term: 1)
        try nodes.run("tick n1", .state(.leader, term: 1, log: [1]))
        if milliseconds > 0 { try nodes.run("run \(milliseconds)ms") }
        let silences: [Int] = causes(in: nodes.cluster, behind: 3).compactMap {
            if case .silent(_, _, let time, _) = $0 { time } else { nil }
        }
        #expect(silences == (milliseconds > 0 ? [milliseconds + Greeting().tick] : []))
    }
}
