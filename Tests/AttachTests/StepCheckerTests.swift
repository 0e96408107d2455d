import LogChecker
import LogEvents
import RaftCore
import Testing

@testable import AttachCore

@Suite("Checks on attached nodes")
struct StepCheckerTests {
    private var nodes = ScriptedCluster()

    /// n1 leads term 1, and n1 and n2 hold a committed entry.
    private mutating func commitOneEntry() throws {
        try nodes.elect(1, by: 2, term: 1)
        try nodes.run("tick n1", .state(.leader, term: 1, log: [1]))
        try nodes.run("tick n2", .state(.follower, term: 1, log: [1]))
        try nodes.run(
            "tick n1", .state(.leader, term: 1, log: [1], commit: 1).applying(1, command: 7))
        try #require(nodes.failure == nil)
    }

    @Test("an older snapshot may not take committed entries away", arguments: [[1], []])
    mutating func olderSnapshot(kept: [Int]) throws {
        try commitOneEntry()
        try nodes.run("tick n2", .state(.follower, term: 1, base: 1, commit: 1))
        try nodes.run("tick n2", .state(.follower, term: 1, log: kept, commit: 1))
        let loss = AttachFinding.Kind.observed(.snapshotWentBack(from: 1, to: 0, last: 0))
        #expect(nodes.failure == (kept.isEmpty ? loss : nil))
    }

    @Test(
        "a candidate steps down for its term's heartbeat", arguments: [Role.candidate, .follower])
    mutating func loser(role: Role) throws {
        try nodes.elect(1, by: 2, term: 1)
        try nodes.run(
            "tick n3; tick n1; deliver n1 -> n3", .state(.candidate, term: 1),
            NodeAnswer().sending(.heartbeat, to: 3, term: 1),
            .state(role, term: 1).sending(.heartbeatReply, to: 1, term: 1))
        #expect(nodes.failure == nil)
        #expect(
            nodes.cluster.warnings.map(\.rule)
                == (role == .candidate ? [.leaderOfTermIsFollowed] : []))
    }

    @Test("a reply's own term does not date a vote whose request has no known term")
    mutating func undatedVote() throws {
        try nodes.run(
            "tick n1; deliver n1 -> n2; deliver n2 -> n1",
            .state(.candidate, term: 2).sending(.vote, to: 2, term: 2) {
                ($0.term, $0.call) = (nil, 1)
            },
            .state(.follower, term: 2).sending(.voteReply, to: 1, term: 1) { $0.reply = 1 },
            .state(.leader, term: 2))
        #expect(nodes.failure == nil)
    }

    @Test("a second vote in one term is found, even across a restart")
    mutating func secondVote() throws {
        try nodes.elect(1, by: 2, term: 1)
        try nodes.run("restart n2", NodeAnswer(), .state(.follower, term: 1))
        try nodes.run(
            "tick n3; deliver n3 -> n2", .state(.candidate, term: 1).sending(.vote, to: 2, term: 1),
            NodeAnswer().sending(.voteReply, to: 3, term: 1))
        #expect(nodes.failure == .violation(.vote(.twice(term: 1, first: 0, second: 2))))
    }

    /// n3 campaigns in term 1, and then grants n1's request with this answer.
    private mutating func campaignAndGrant(between commands: String = "", _ answers: NodeAnswer...)
        throws
    {
        try nodes.run(
            "tick n3; tick n1",
            .state(.candidate, term: 1).with { $0.vote = NodeID(3) }.sending(.vote, to: 2, term: 1),
            .state(.candidate, term: 1).sending(.vote, to: 3, term: 1))
        nodes.adapter.answers = answers
        nodes.cluster.run(
            try ScheduleParser.schedule(commands, defaultSetup: AttachSetup()).commands)
        try nodes.run(
            "deliver n1 -> n3", .state(.follower, term: 1).sending(.voteReply, to: 1, term: 1))
    }

    @Test("a candidate may give up its own vote, unless it then wins with it")
    mutating func withdrawnVote() throws {
        try campaignAndGrant()
        #expect(nodes.failure == nil && nodes.cluster.warnings.map(\.rule) == [.voteOncePerTerm])
        try nodes.run(
            "deliver n3 -> n2; deliver n2 -> n3",
            .state(.follower, term: 1).sending(.voteReply, to: 3, term: 1),
            .state(.leader, term: 1))
        #expect(nodes.failure == .violation(.vote(.twice(term: 1, first: 0, second: 2))))
    }

    @Test(
        "a restart may lose a candidacy together with its term, but not the vote alone",
        arguments: [0, 1])
    mutating func lostOwnVote(term: Int) throws {
        try campaignAndGrant(
            between: "restart n3", NodeAnswer(),
            .state(.follower, term: term).with { $0.vote = NodeID.none })
        #expect(nodes.cluster.failure?.rule == (term == 1 ? .voteOncePerTerm : nil))
    }

    @Test("only the winner of a term sends AppendEntries in it")
    mutating func appendWithoutLeading() throws {
        try nodes.elect(1, by: 2, term: 1)
        try nodes.run("tick n1", .state(.follower, term: 2).sending(.append, to: 2, term: 1))
        #expect(nodes.failure == nil)
        try nodes.run("tick n1", NodeAnswer().sending(.append, to: 2, term: 2))
        #expect(nodes.failure == .observed(.appendWithoutLeading(term: 2, to: NodeID(2))))
    }

    @Test("matchIndex covers only what the follower has acknowledged", arguments: [false, true])
    mutating func matchIndex(isAccepted: Bool) throws {
        try nodes.elect(1, by: 2, term: 1)
        let leader = NodeAnswer.state(.leader, term: 1, log: [1])
        try nodes.run(
            "tick n1; deliver n1 -> n2; deliver n2 -> n1",
            leader.sending(.append, to: 2, term: 1) { ($0.index, $0.count) = (0, 1) },
            .state(.follower, term: 1, log: isAccepted ? [1] : []).sending(
                .appendReply, to: 1, term: 1
            ) { $0.isSuccess = isAccepted },
            leader.with { $0.matchIndexes = [0, 1, 0] })
        #expect(nodes.cluster.failure?.ruleName == (isAccepted ? nil : "matchIndex"))
    }

    @Test(
        "nobody is blamed for a matchIndex if a field of the exchange is unknown",
        arguments: [true, false])
    mutating func matchIndexAfterUnknownField(knowsIndex: Bool) throws {
        try nodes.elect(1, by: 2, term: 1)
        let leader = NodeAnswer.state(.leader, term: 1, log: [1])
        try nodes.run(
            "tick n1; deliver n1 -> n2; deliver n2 -> n1",
            leader.sending(.append, to: 2, term: 1) {
                $0.index = knowsIndex ? 0 : nil
                $0.count = 1
            },
            NodeAnswer().sending(.appendReply, to: 1, term: 1) {
                $0.isSuccess = knowsIndex ? nil : true
            },
            leader.with { $0.matchIndexes = [0, 1, 0] })
        #expect(nodes.failure == nil)
    }

    @Test("the follower is blamed if it accepts entries without storing them")
    mutating func acceptedWithoutStoring() throws {
        try nodes.elect(1, by: 2, term: 1)
        let leader = NodeAnswer.state(.leader, term: 1, log: [1])
        try nodes.run(
            "tick n1; deliver n1 -> n2; deliver n2 -> n1",
            leader.sending(.append, to: 2, term: 1) { ($0.index, $0.count) = (0, 1) },
            NodeAnswer().sending(.appendReply, to: 1, term: 1),
            leader.with { $0.matchIndexes = [0, 1, 0] })
        #expect(nodes.cluster.failure?.node == NodeID(2))
        #expect(nodes.cluster.failure?.rule == .acknowledgeWhatMatched)
    }

    @Test("the follower is not blamed if its reply may have said that it stored less")
    mutating func partialAcknowledgment() throws {
        try nodes.elect(1, by: 2, term: 1)
        let leader = NodeAnswer.state(.leader, term: 1, log: [1])
        try nodes.run(
            "tick n1; deliver n1 -> n2; deliver n2 -> n1",
            leader.sending(.append, to: 2, term: 1) { ($0.index, $0.count) = (0, 1) },
            NodeAnswer().sending(.appendReply, to: 1, term: 1) { $0.saysMore = true },
            leader.with { $0.matchIndexes = [0, 1, 0] })
        #expect(nodes.failure == nil)
    }

    @Test("a message of an unknown kind doesn't excuse a wrong matchIndex")
    mutating func matchIndexAfterOtherMessage() throws {
        try nodes.elect(1, by: 2, term: 1)
        let leader = NodeAnswer.state(.leader, term: 1, log: [1])
        try nodes.run(
            "tick n2; tick n1", NodeAnswer().sending(.other(name: "Forward"), to: 1, term: 1),
            leader.sending(.append, to: 3, term: 1).with { $0.matchIndexes = [0, 1, 0] })
        #expect(nodes.cluster.failure?.ruleName == "matchIndex")
    }

    @Test("a leader that adopts a later term has not won an election, but failed to step down")
    mutating func keptLeading() throws {
        try nodes.elect(1, by: 2, term: 1)
        try nodes.run("tick n1", .state(.leader, term: 4))
        #expect(nodes.failure == .observed(.keptLeading(from: 1, to: 4)))
    }

    @Test("an unfounded matchIndex for a committed entry is a warning")
    mutating func harmlessMatchIndex() throws {
        try commitOneEntry()
        let leader = NodeAnswer.state(.leader, term: 1, log: [1], commit: 1)
        try nodes.run(
            "tick n1", leader.with { $0.matchIndexes = [0, 0, 1] }.sending(.append, to: 3, term: 1))
        #expect(nodes.failure == nil && nodes.cluster.warnings.map(\.ruleName) == ["matchIndex"])
    }

    @Test("a later leader's snapshot may replace entries, even if the node keeps its old term")
    mutating func snapshotOfLaterTerm() throws {
        try nodes.run("tick n2", .state(.follower, term: 1, log: [1, 1, 1]))
        try nodes.run(
            "tick n3; deliver n3 -> n2", NodeAnswer().sending(.snapshot, to: 2, term: 2),
            .state(.follower, term: 1, base: 2))
        #expect(nodes.failure == nil)
    }

    @Test("setting votedFor to the leader is not a vote")
    mutating func voteFieldFollowsLeader() throws {
        try nodes.elect(1, by: 2, term: 1)
        var answer = NodeAnswer.state(.follower, term: 1)
        answer.state?.vote = NodeID(3)
        try nodes.run("tick n2", answer)
        #expect(nodes.failure == nil)
    }

    @Test("a vote from an earlier term does not elect")
    mutating func staleVote() throws {
        try nodes.run(
            "tick n1; deliver n1 -> n2; tick n1; deliver n2 -> n1",
            .state(.candidate, term: 1).sending(.vote, to: 2, term: 1),
            .state(.follower, term: 1).sending(.voteReply, to: 1, term: 1),
            .state(.candidate, term: 2), .state(.leader, term: 2))
        #expect(nodes.failure == .violation(.vote(.countedStaleVote(term: 2, voter: 1, old: 1))))
    }

    @Test("a busy leader that reaches a later term is not said to have counted an old vote")
    mutating func busyLeaderInLaterTerm() throws {
        var busy = NodeAnswer()
        busy.isBusy = true
        try nodes.run(
            "tick n1; deliver n1 -> n2; deliver n1 -> n3; deliver n2 -> n1",
            NodeAnswer.state(.candidate, term: 1).sending(.vote, to: 2, term: 1)
                .sending(.vote, to: 3, term: 1),
            .state(.follower, term: 1).sending(.voteReply, to: 1, term: 1),
            .state(.follower, term: 1).sending(.voteReply, to: 1, term: 1),
            .state(.leader, term: 1))
        try nodes.run("tick n1; deliver n3 -> n1; tick n1", busy, busy, .state(.leader, term: 4))
        #expect(nodes.cluster.failure?.rule == .majority)
    }

    @Test("a message of an unknown kind may have been a vote")
    mutating func unknownVote() throws {
        try nodes.run(
            "tick n2; deliver n2 -> n1",
            NodeAnswer().sending(.other(name: "Ballot"), to: 1, term: 1),
            .state(.leader, term: 1))
        #expect(nodes.failure == nil)
        try nodes.run("tick n3", .state(.leader, term: 2))
        let share = VoteShare(count: 1, voters: 3)
        #expect(nodes.failure == .violation(.vote(.withoutMajority(term: 2, share))))
    }

    @Test("a vote for a less up-to-date log is found")
    mutating func olderLog() throws {
        try commitOneEntry()
        try nodes.run(
            "tick n3; deliver n3 -> n2", .state(.candidate, term: 2).sending(.vote, to: 2, term: 2),
            .state(.follower, term: 2, log: [1]).sending(.voteReply, to: 3, term: 2))
        #expect(nodes.cluster.failure?.rule == .logUpToDate)
    }

    @Test("a voter is not blamed for believing a candidate that overstates its log")
    mutating func overstatedLog() throws {
        try commitOneEntry()
        try nodes.run(
            "tick n3; deliver n3 -> n2",
            .state(.candidate, term: 2).sending(.vote, to: 2, term: 2) {
                ($0.index, $0.logTerm) = (1, 1)
            },
            .state(.follower, term: 2, log: [1]).sending(.voteReply, to: 3, term: 2))
        #expect(nodes.cluster.failure?.rule == .requestTellsLast)
        #expect(nodes.cluster.failure?.node == NodeID(3))
    }

    @Test("a request may give an empty log any term, but no other log", arguments: [[], [1]])
    mutating func termOfPlaceholder(log: [Int]) throws {
        try commitOneEntry()
        try nodes.run(
            "tick n3",
            .state(.candidate, term: 3, log: log).sending(.vote, to: 2, term: 3) {
                ($0.index, $0.logTerm) = (log.count, 2)
            })
        #expect(nodes.failure == nil)
        #expect(nodes.cluster.warnings.map(\.rule) == (log.isEmpty ? [] : [.requestTellsLast]))
    }

    @Test("a voter is not blamed for a candidate whose term went back")
    mutating func secondCandidacy() throws {
        try commitOneEntry()
        try nodes.run(
            "tick n3; tick n3", .state(.candidate, term: 2).sending(.vote, to: 1, term: 2),
            .state(.follower, term: 1, log: [1]))
        #expect(nodes.cluster.failure?.rule == .termGrows)
        nodes.cluster.resume()
        try nodes.run(
            "tick n3; deliver n3 -> n2",
            .state(.candidate, term: 2, log: [1]).sending(.vote, to: 2, term: 2),
            .state(.follower, term: 2, log: [1]).sending(.voteReply, to: 3, term: 2))
        #expect(nodes.cluster.failure?.rule != .logUpToDate)
        #expect(nodes.cluster[NodeID(2)].state?.term == 2)
    }

    @Test("a term may be forgotten only if the node never acted in it")
    mutating func forgottenTerm() throws {
        try nodes.elect(1, by: 2, term: 1)
        try nodes.run("tick n3", .state(.follower, term: 1))
        try nodes.run("restart n3", NodeAnswer(), .state(.follower, term: 0))
        #expect(nodes.failure == nil)
        try nodes.run("restart n2", NodeAnswer(), .state(.follower, term: 0))
        #expect(nodes.failure == .violation(.term(.forgotten(from: 1, to: 0))))
    }

    @Test("committing needs a majority, unless a busy node may hold the entry")
    func majority() throws {
        for isBusy in [false, true] {
            var nodes = ScriptedCluster()
            try nodes.elect(1, by: 2, term: 1)
            var answer = NodeAnswer()
            answer.isBusy = isBusy
            try nodes.run("tick n2; tick n1", answer, .state(.leader, term: 1, log: [1], commit: 1))
            #expect(nodes.cluster.failure?.rule == (isBusy ? nil : .commitByMajority))
        }
    }

    @Test("a leader may not commit an earlier term's entry by counting replicas")
    mutating func figure8() throws {
        try nodes.elect(1, by: 2, term: 2, log: [1])
        try nodes.run("tick n1", .state(.leader, term: 2, log: [1], commit: 1))
        #expect(nodes.failure == .violation(.commit(.olderTerm(index: 1, entry: 1, term: 2))))
    }

    @Test("only acknowledgments from an entry's own term commit it later", arguments: [1, 3])
    mutating func lateAcknowledgment(term: Int) throws {
        try nodes.elect(1, by: 2, term: 1)
        try nodes.run(
            "tick n1; tick n3", .state(.leader, term: 1, log: [1]),
            .state(.follower, term: term, log: [1]).sending(.appendReply, to: 1, term: term))
        try nodes.run(
            "tick n1; deliver n1 -> n2; deliver n2 -> n1; deliver n3 -> n1",
            .state(.candidate, term: 3, log: [1]).sending(.vote, to: 2, term: 3),
            .state(.follower, term: 3).sending(.voteReply, to: 1, term: 3),
            .state(.leader, term: 3, log: [1]), .state(.leader, term: 3, log: [1], commit: 1))
        #expect(nodes.cluster.failure?.rule == (term == 1 ? nil : .commitOnlyOwnTerm))
    }

    @Test("a matchIndex is not too high just because the follower's log is unknown")
    mutating func matchIndexOfUnknownLog() throws {
        try nodes.elect(1, by: 2, term: 2, log: [1])
        try nodes.run(
            "tick n3; deliver n3 -> n1",
            .state(.follower, term: 2).with { $0.log = nil }
                .sending(.appendReply, to: 1, term: 2) { $0.isSuccess = false },
            .state(.leader, term: 2, log: [1]).with { $0.matchIndexes = [0, 0, 1] }
                .sending(.append, to: 3, term: 2))
        #expect(nodes.failure == nil)
    }

    @Test("an earlier term's entry may be committed once every server stores it")
    mutating func storedEverywhere() throws {
        try nodes.run("tick n3", .state(.follower, term: 2, log: [1]))
        try nodes.elect(1, by: 2, term: 2, log: [1])
        try nodes.run("tick n1", .state(.leader, term: 2, log: [1], commit: 1))
        #expect(nodes.failure == nil)
    }

    @Test("granting a RequestVote for a term that its sender has not reached is not a vote")
    mutating func unlabeledPreVotes() throws {
        for node in [1, 3] {
            try nodes.run(
                "tick n\(node); deliver n\(node) -> n2",
                NodeAnswer().sending(.vote, to: 2, term: 1),
                NodeAnswer().sending(.voteReply, to: node, term: 1))
        }
        #expect(nodes.failure == nil)
    }

    @Test("compacting while a stale AppendEntries arrives does not accept it")
    mutating func compactionBesideStaleAppend() throws {
        try commitOneEntry()
        try nodes.run(
            "tick n2; tick n1; deliver n1 -> n2", .state(.follower, term: 2, log: [1], commit: 1),
            NodeAnswer().sending(.append, to: 2, term: 1),
            .state(.follower, term: 2, base: 1, commit: 1))
        #expect(nodes.failure == nil)
    }

    @Test("a follower may not drop a committed entry")
    mutating func truncation() throws {
        try commitOneEntry()
        try nodes.run("tick n2", .state(.follower, term: 1))
        #expect(nodes.cluster.failure?.rule == .truncateOnlyConflict)
    }

    @Test("a stale leader may overwrite an entry that a later term has committed")
    mutating func staleOverwrite() throws {
        try nodes.run("tick n3", .state(.follower, term: 2, log: [1]))
        try nodes.elect(1, by: 2, term: 3, log: [1])
        try nodes.run(
            "tick n2; tick n1", .state(.follower, term: 3, log: [1, 3]),
            .state(.leader, term: 3, log: [1, 3], commit: 2))
        try nodes.run("tick n3", .state(.follower, term: 2, log: [2]))
        #expect(nodes.failure == nil)
    }

    @Test("compaction loses nothing")
    mutating func compaction() throws {
        try commitOneEntry()
        try nodes.run("compact n1", .state(.leader, term: 1, base: 1, commit: 1))
        #expect(nodes.failure == nil)
    }

    @Test("all nodes apply the same command at an index, and in order")
    mutating func applying() throws {
        try commitOneEntry()
        var other = nodes
        try nodes.run("tick n2", NodeAnswer().applying(1, command: 8))
        #expect(nodes.failure == .violation(.service(.differentCommand(index: 1, other: 0))))
        try other.run("tick n3", NodeAnswer().applying(2, command: 8))
        #expect(other.failure == .violation(.service(.outOfOrder(index: 2, expected: 1))))
    }

    @Test("resuming ignores the rule that failed")
    mutating func resume() throws {
        try nodes.run("tick n1; tick n1", .state(.follower, term: 2), .state(.follower, term: 1))
        #expect(nodes.cluster.failure?.rule == .termGrows)
        nodes.cluster.resume()
        try nodes.run("tick n1", .state(.follower, term: 0))
        #expect(nodes.failure == nil)
    }

    @Test(
        "a vote in a batch counts for the term of its request", arguments: [1, 2], [false, true])
    mutating func batchedVote(term: Int, ignoresStaleRequest: Bool) throws {
        try nodes.elect(1, by: 2, term: 1)
        var busy = NodeAnswer()
        busy.isBusy = true
        try nodes.run(
            "tick n3; deliver to n2",
            .state(.candidate, term: term).sending(.vote, to: 2, term: term).sending(
                ignoresStaleRequest ? .vote : .heartbeat, to: 2, term: 0),
            busy, .state(.follower, term: term).sending(.voteReply, to: 3, term: 1))
        #expect(nodes.cluster.failure?.rule == (term == 1 ? .voteOncePerTerm : nil))
    }

    @Test("a leader is not held to a follower's commit rule", arguments: [false, true])
    func leaderBeyondLog(isReplicated: Bool) throws {
        var nodes = ScriptedCluster(faults: .tinykv)
        try nodes.elect(1, by: 2, term: 1)
        try nodes.run(
            "tick n2; tick n1", .state(.follower, term: 1, log: isReplicated ? [1] : []),
            .state(.leader, term: 1, commit: 1))
        #expect(nodes.cluster.failure?.rule == (isReplicated ? .diskHoldsLog : .commitByMajority))
    }

    @Test("ignoring the follower's commit rule also lets a leader commit beyond its log")
    mutating func ignoredCommitRule() throws {
        nodes.cluster = AttachedCluster(
            AttachSetup(), on: nodes.tree, ignoring: ["commitUpToLastNew"])
        try nodes.elect(1, by: 2, term: 1)
        try nodes.run("tick n1", .state(.leader, term: 1, commit: 1))
        #expect(nodes.failure == nil && nodes.cluster.skippedRules == ["commitUpToLastNew"])
    }

    @Test("an old vote that is sent again is no second vote", arguments: [true, false])
    mutating func resentVote(isAsked: Bool) throws {
        try nodes.elect(1, by: 2, term: 1)
        try nodes.elect(3, by: 2, term: 2)
        var answer = NodeAnswer().sending(.voteReply, to: 1, term: 1)
        if isAsked { answer = answer.sending(.voteReply, to: 1, term: 2) { $0.isSuccess = false } }
        let message = NodeAnswer.state(.candidate, term: 2)
            .sending(isAsked ? .vote : .appendReply, to: 2, term: 2) { $0.isSuccess = false }
        try nodes.run("tick n1; deliver n1 -> n2", message, answer)
        #expect(nodes.failure == nil && nodes.cluster.warnings.isEmpty)
    }

    @Test(
        "a vote that may answer either of two requests counts for those terms only",
        arguments: [2, 3])
    mutating func ambiguousVote(winningTerm: Int) throws {
        try nodes.elect(1, by: 2, term: 1)
        var busy = NodeAnswer()
        busy.isBusy = true
        try nodes.run(
            "tick n3 2; deliver to n2",
            .state(.candidate, term: 1).sending(.vote, to: 2, term: 1),
            .state(.candidate, term: 2).sending(.vote, to: 2, term: 2),
            busy, .state(.follower, term: 2).sending(.voteReply, to: 3, term: 1))
        #expect(nodes.failure == nil && nodes.cluster.warnings.isEmpty)
        try nodes.run(
            "tick n3; deliver n2 -> n3", .state(.candidate, term: winningTerm),
            .state(.leader, term: winningTerm))
        #expect(nodes.cluster.failure?.rule == (winningTerm == 2 ? nil : .majority))
    }

    @Test(
        "a vote may justify a matchIndex, but is not called an acknowledgment", arguments: [1, 2])
    mutating func matchIndexAfterVote(match: Int) throws {
        try nodes.elect(1, by: 2, term: 2, log: [1])
        try nodes.run(
            "tick n1",
            .state(.leader, term: 2, log: [1, 2]).with { $0.matchIndexes = [0, match, 0] }.sending(
                .append, to: 2, term: 2))
        let violation = AttachViolation.matchIndexTooHigh(
            follower: NodeID(2), match: 2, acknowledged: nil, term: 2)
        #expect(nodes.failure == (match == 1 ? nil : .observed(violation)))
    }

    @Test("a follower is not blamed for the matchIndex of a leader whose log is unknown")
    mutating func matchIndexBeyondReply() throws {
        try nodes.elect(1, by: 2, term: 1)
        let leader = NodeAnswer.state(.leader, term: 1).with { $0.log = nil }
        try nodes.run(
            "tick n1; deliver n1 -> n2; deliver n2 -> n1",
            leader.sending(.append, to: 2, term: 1) { ($0.index, $0.count) = (0, 1) },
            .state(.follower, term: 1, log: [1]).sending(.appendReply, to: 1, term: 1),
            leader.with { $0.matchIndexes = [0, 2, 0] })
        let violation = AttachViolation.matchIndexTooHigh(
            follower: NodeID(2), match: 2, acknowledged: 1, term: 1)
        #expect(nodes.failure == .observed(violation))
    }
}
