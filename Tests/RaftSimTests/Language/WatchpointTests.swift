import RaftSim
import RaftWorld
import TestSupport
import Testing

@Suite("Conditions on changes, on two nodes, and on a message's ends")
struct WatchpointTests {
    private func history(_ script: String) throws -> History {
        let text = "raftarium 1\ncluster nodes=3 seed=7 timeouts=manual\n" + script
        return try #require(try Walkthrough(script: text).runner.history)
    }

    private func condition(_ text: String) throws -> Condition {
        try SessionParser.condition(in: text[...])
    }

    private static let story = """
        campaign n1
        run 100ms
        propose n1 put x 1
        propose n1 put y 2
        run 100ms
        snapshot n2
        compact n2 2
        run 100ms
        crash n2
        restart n2
        campaign n3
        run 100ms
        """

    /// A field of n2, read without the conditions' own code.
    private func value(of name: FieldName, in world: Simulation) -> String {
        let node = NodeState(world.nodes[1])
        let progress = world.leader.flatMap { world.node($0)?.peer.raft.progress(of: node.id) }
        let values: [FieldName: Any?] = [
            .role: node.role, .term: node.term, .commit: node.commit, .applied: node.applied,
            .first: node.knownLog.firstIndex, .last: node.knownLog.lastIndex,
            .truncated: node.knownLog.base.index, .deleted: node.deleted,
            .snapshot: node.snapshot?.index, .vote: node.vote,
            .lead: node.leader, .alive: node.isUp, .match: progress?.match,
            .next: progress?.next,
        ]
        return String(describing: values[name])
    }

    @Test("a search in either direction finds every change", arguments: FieldName.allCases)
    func everyChange(of name: FieldName) throws {
        let history = try history(Self.story)
        let values = try (0...history.moves).map { moves in
            let world = history.world(at: Place(branch: history.current, moves: moves))
            return value(of: name, in: try #require(world))
        }
        let changes: [Int] = values.indices.dropFirst().filter { values[$0] != values[$0 - 1] }
        try #require(!changes.isEmpty)
        let watched = try condition("n2.\(name.rawValue) changes")
        let forward = sequence(first: 0) {
            history.firstMove(of: history.current, from: $0, where: watched)
        }
        #expect(Array(forward.dropFirst()) == changes)
        let backward = sequence(first: history.moves + 1) {
            history.lastMove(of: history.current, before: $0, where: watched)
        }
        #expect(Array(backward.dropFirst()) == changes.reversed())
    }

    @Test(
        "a condition holds or not after n1's election",
        arguments: [
            ("n1.term == n2.term", true), ("n1.term > n3.term", true),
            ("n3.term >= n1.term", false),
            ("n1.vote == n2.vote", true), ("n1.role != n2.role", true),
            ("n1.lead == n3.lead", false),
            ("n2.match == 1 and n2.next == 2", true), ("n3.match > 0", false),
            ("n2.match == leader.last", true), ("n3.match < n2.match", true),
            ("sent MsgVote from n1", true), ("sent MsgVote from n2", false),
            ("sent MsgVote to n3", true), ("sent MsgVote to n1", false),
            ("sent MsgVoteResp from n2 to leader", true), ("sent MsgVoteResp to n1 from n3", false),
            ("n2.term changes and not n3.term changes", true),
            ("n3.term changes or n3.commit changes", false),
        ])
    func afterElection(text: String, holds: Bool) throws {
        let earlier = try history("isolate n3").world
        let world = try history("isolate n3\ncampaign n1\nrun 100ms").world
        #expect(world.holds(try condition(text), after: earlier) == holds)
    }

    @Test("without a leader, no comparison of matchIndex holds")
    func noLeader() throws {
        let world = try history("").world
        for text in ["n2.match == 0", "n2.match != 0", "n2.next == n3.next", "n2.match changes"] {
            #expect(!world.holds(try condition(text), after: world), "\(text)")
        }
    }

    @Test("expect compares with the last mark, and run until with the last step")
    func periods() throws {
        let history = try history(
            """
            campaign n1
            run until n2.term changes
            expect n2.term changes and sent MsgVote from n1 to n2
            mark "voted"
            expect not n2.term changes and not sent MsgVote from n1 to n2
            run until sent MsgVoteResp from n2
            expect n2.term == 1
            run until n2.match changes and n2.match > 0
            """)
        #expect(history.world.indexes(of: NodeID(2), at: NodeID(1))?.match == 1)
        #expect(throws: (any Error).self) { try self.history("expect n2.term changes") }
    }

    @Test("a link's messages are told apart from all others, also after a node is added")
    func everyLink() throws {
        let earlier = try history("campaign n1\nrun 100ms\nadd n4").world
        let world = try history(
            "campaign n1\nrun 100ms\nadd n4\nchange n1 v4\nrun 300ms"
        ).world
        for from in 1...4 {
            for to in 1...4 where to != from {
                let sent = try condition("sent MsgHeartbeatResp from n\(from) to n\(to)")
                #expect(world.holds(sent, after: earlier) == (to == 1), "\(sent)")
            }
        }
    }

    @Test(
        "a mistake is reported at its word",
        arguments: [
            ("n1.term change", "change"), ("n1.term > n2.role", "role"), ("n1.role > n2.role", ">"),
            ("n1.term == n2.trem", "trem"), ("n1.term == x.term", "x"), ("n1.match == x", "x"),
            ("sent MsgVote from n1 to n1", "n1"), ("sent MsgVote from", ""),
            ("sent MsgVote from n1 from n2", "from"), ("sent MsgVote to all", "all"),
        ])
    func mistake(text: String, word: String) {
        let error = #expect(throws: ParseError.self) { try condition(text) }
        #expect(error?.word == word)
    }
}
