import RaftCore
import Testing

@testable import AttachCore

@Suite("The promises in an attached node's replies")
struct PromiseTests {
    private var nodes = ScriptedCluster()

    /// n1 leads term 2, and n2 accepts its request for entry 1.
    private mutating func acknowledge(with log: [Int], previous: Int = 0, count: Int = 1) throws {
        try nodes.elect(1, by: 3, term: 2)
        try nodes.run(
            "tick n1; deliver n1 -> n2",
            .state(.leader, term: 2, log: [2]).sending(.append, to: 2, term: 2) {
                ($0.index, $0.count) = (max(0, previous), count)
                $0.negatives = previous < 0 ? ["index": previous] : nil
            },
            .state(.follower, term: 2, log: log).sending(.appendReply, to: 1, term: 2))
    }

    @Test("an acknowledged entry is in the log when the reply leaves", arguments: [[], [1]])
    mutating func missingEntry(log: [Int]) throws {
        try nodes.run("tick n2", .state(.follower, term: 1, log: log))
        try acknowledge(with: log)
        #expect(nodes.failure == .observed(.acceptedMissingEntry(leader: NodeID(1), index: 1)))
    }

    @Test(
        "a heartbeat's reply, or that to a miscounted request, promises nothing",
        arguments: [(1, 0), (0, 2), (-1, 1)])
    mutating func noPromise(previous: Int, count: Int) throws {
        try acknowledge(with: [], previous: previous, count: count)
        #expect(nodes.failure == nil && nodes.cluster.warnings.isEmpty)
    }

    @Test("a restart keeps an acknowledged entry, in the log or in a snapshot", arguments: [0, 1])
    mutating func restart(base: Int) throws {
        try acknowledge(with: [2])
        try nodes.run("restart n2", NodeAnswer(), .state(.follower, term: 2, base: base))
        #expect(nodes.failure == (base == 0 ? .observed(.acknowledgedEntryLost(index: 1)) : nil))
    }

    @Test("a later leader may have deleted it, seen or unseen", arguments: [false, true])
    mutating func deleted(isBusy: Bool) throws {
        try acknowledge(with: [2])
        var answer: NodeAnswer = isBusy ? NodeAnswer() : .state(.follower, term: 3, log: [3])
        answer.isBusy = isBusy
        try nodes.run("tick n2; restart n2", answer, NodeAnswer(), .state(.follower, term: 3))
        #expect(nodes.failure == nil)
    }

    @Test("a votedFor that a restart loses is only a warning", arguments: [NodeID.none, NodeID(1)])
    mutating func lostVote(restored: NodeID) throws {
        try nodes.elect(1, by: 2, term: 1)
        try nodes.run(
            "tick n2; restart n2", .state(.follower, term: 1).with { $0.vote = NodeID(1) },
            NodeAnswer(), .state(.follower, term: 1).with { $0.vote = restored })
        #expect(nodes.failure == nil)
        #expect(
            nodes.cluster.warnings.map(\.kind)
                == (restored == .none ? [.observed(.voteLost(term: 1))] : []))
    }

    @Test("a snapshot that the node hasn't installed yet promises nothing")
    mutating func deferredSnapshot() throws {
        try nodes.elect(1, by: 3, term: 2)
        try nodes.run(
            "tick n1; deliver n1 -> n2",
            .state(.leader, term: 2, log: [2]).sending(.snapshot, to: 2, term: 2) { $0.index = 1 },
            .state(.follower, term: 2, log: [2]).sending(.snapshotReply, to: 1, term: 2))
        try nodes.run("restart n2", NodeAnswer(), .state(.follower, term: 2))
        #expect(nodes.failure == nil && nodes.cluster.warnings.isEmpty)
    }

    @Test("a node may answer a request below its commitIndex as etcd does")
    mutating func oldRequest() throws {
        try nodes.elect(1, by: 2, term: 1, log: [1])
        try nodes.run(
            "tick n2; tick n1; deliver n1 -> n2", .state(.follower, term: 1, log: [1], commit: 1),
            .state(.leader, term: 1, log: [1, 1], commit: 1).sending(.append, to: 2, term: 1) {
                ($0.index, $0.count) = (0, 2)
            },
            NodeAnswer().sending(.appendReply, to: 1, term: 1))
        #expect(nodes.failure == nil && nodes.cluster.warnings.isEmpty)
    }
}
