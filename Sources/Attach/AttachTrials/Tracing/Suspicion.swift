import AttachCore
import LogChecker
import RaftCore

/// What a finding is about, in the terms of a trace.
struct Suspicion {
    /// The node that failed or is stuck, and the one that it was talking to.
    var node, peer: NodeID?
    /// The first is the one that is wrong, and the others can make it so.
    var variables: [RaftVariable] = []
    /// What was done wrongly, or not at all.
    var operations: [Trace.Operation] = []
    /// Whether sending a message was itself the violation.
    var isSendWrong = false
    /// The records of a store that disagree, by their keys in the protocol.
    var records: [String] = []
    var isDeleted = false
    /// The functions of the lab's interface that may have returned something wrong.
    var functions: [String] = []
    /// Whether the two nodes keep exchanging messages that get them nowhere.
    var repeats = false
    /// Whether it has timed out although its leader's requests reached it.
    var isImpatient = false
    /// The index that was applied wrongly.
    var appliedIndex: Int?

    init(_ finding: AttachFinding) {
        (node, appliedIndex) = (finding.node, finding.appliedIndex)
        switch finding.kind {
        case .violation(.vote(.withoutMajority)), .violation(.vote(.countedStaleVote)),
            .violation(.vote(.secondLeader)), .violation(.log(.leadsWithoutCommitted)),
            .observed(.yieldedToOldTerm), .observed(.stayedCandidate):
            variables = [.role, .vote]
        case .observed(.appendWithoutLeading):
            (variables, operations, isSendWrong) = ([.role], [.send], true)
        case .violation(.vote), .observed(.voteLost): variables = [.vote, .term]
        case .violation(.term), .observed(.keptLeading), .observed(.campaignNotSaved):
            variables = [.term, .role]
        case .violation(.log), .observed(.acceptedWithoutStoring), .observed(.acceptedOtherEntry),
            .observed(.misstatedLog), .observed(.acceptedMissingEntry),
            .observed(.acknowledgedEntryLost):
            variables = [.log, .base]
        case .observed(.keptConflictingEntries), .observed(.acknowledgedBeyondSnapshot):
            variables = [.log]
        case .observed(.snapshotWentBack): variables = [.base, .log]
        case .violation(.commit), .observed(.leaderCommittedBeyondLog): variables = [.commit, .log]
        case .observed(.committedUnsaved):
            (variables, functions) = ([.stable, .snapshot, .log], ["Ready", "Advance"])
        case .violation(.service(.differentCommand)):
            (variables, operations) = ([.log, .snapshot], [.apply])
        case .violation(.service), .observed(.appliedAfterSnapshot):
            (variables, operations) = ([.applied, .snapshot], [.apply])
        case .observed(.matchIndexTooHigh(let follower, _, _, _)):
            (peer, variables) = (follower, [.match, .role])
        case .observed(.timerNeverExpired): (variables, operations) = ([.timer], [.timer])
        case .endlessMessages: (variables, operations, repeats) = ([.next], [.send], true)
        case .problem(let problem): suspect(problem)
        case .stall(let stall) where !stall.blocked.isEmpty: node = stall.blocked.first?.node
        case .stall(let stall):
            // The first cause that names a node decides.
            node = nil
            for cause in stall.causes where node == nil { suspect(cause) }
            node = node ?? finding.node
        case .store(let violation, _): suspect(violation)
        case .violation: break
        }
    }

    private mutating func suspect(_ problem: NodeProblem) {
        if problem.kind == .invalid, problem.message.hasPrefix("Ready.Messages") {
            (functions, operations) = (["Advance", "Ready"], [.send])
            return
        }
        // Start's answer is compared with GetState's.
        functions = problem.function.map { $0 == "Start" ? [$0, "GetState"] : [$0] } ?? []
        if problem.kind == .invalid { variables = [.stable, .snapshot, .log, .applied] }
        if problem.kind == .tester { variables = [.snapshot, .log] }
        if problem.kind == .invalid || problem.kind == .tester { operations = [.apply, .save] }
    }

    private mutating func suspect(_ cause: Stall.Cause) {
        switch cause {
        case .busy(let id): node = id
        case .leadsUnannounced(let id): (node, variables) = (id, [.role])
        case .notAccepted(let id): (node, functions) = (id, ["Start"])
        case .stillCandidate(let id): (node, variables) = (id, [.role])
        case .notAppended(let id): (node, variables) = (id, [.log])
        case .notApplied(let id, _, _):
            (node, variables, operations) = (id, [.applied, .commit], [.wake, .apply])
        case .commitNotLearned(let id, _, _, _): (node, variables) = (id, [.commit])
        case .compacted(let id, _, _): (node, variables, repeats) = (id, [.log, .next], true)
        case .behind(let id, _, _, _, _): (node, variables) = (id, [.log, .next])
        case .neverCampaigned(let ids):
            (node, variables, operations) = (ids.first { _ in true }, [.term], [.send, .timer])
        case .votesIgnored(let id, _, let voters):
            (node, peer, variables) = (id, voters.first { $0 != id }, [.role])
        case .storedButNotApplied(let id, _, let holders),
            .notCommitted(let id, _, let holders, _, _):
            (node, peer) = (id, holders.first { $0 != id })
            (variables, operations) = ([.commit, .match, .applied], [.wake, .apply])
        case .neverAsked(let id, let other, _), .silent(let id, let other, _, _):
            (node, peer, variables, operations) = (id, other, [.role], [.send, .wake, .timer])
        case .noHeartbeats(let id):
            (node, variables, operations) = (id, [], [.send, .wake, .timer])
        case .impatient(let id, let leader, _):
            (node, peer, variables, operations) = (id, leader, [.timer, .term], [.timer])
            isImpatient = true
        case .crawled(let id, let follower, _, _, _):
            (node, peer, variables, repeats) = (id, follower, [.next], true)
        case .repeated(let request, _, _, _):
            (node, peer, variables, repeats) = (request.from, request.to, [.next, .match], true)
        case .refused(let refusal):
            (node, peer, variables, repeats) = (refusal.voter, refusal.candidate, [.vote], true)
        case .splitVotes, .leadersChanged:
            (variables, operations) = ([.role, .timer], [.timer, .send])
        }
    }

    private mutating func suspect(_ violation: AttachCore.StoreViolation) {
        records = violation.records
        switch violation {
        case .recordMissing: isDeleted = true
        case .wrongLastTerm, .staleTail, .entryNotWritten: variables = [.savedLast]
        case .entryMissing, .appliedBeyondLast: variables = [.savedLast, .truncated]
        case .truncatedBeyondApplied, .truncatedWentBack, .wrongTruncatedTerm:
            variables = [.truncated, .savedApplied]
        case .entriesNotSaved: (variables, operations) = ([.savedLast], [.send])
        case .termNotSaved, .voteNotSaved: (variables, operations) = ([.savedVote], [.send])
        case .wrongData where violation.isFromReusedBatch: operations = [.save]
        case .wrongData, .appliedNotSaved: (variables, operations) = ([.savedApplied], [.take])
        case .wrongColumnFamily: operations = [.stage]
        case .staleRead, .incompleteAnswer: operations = [.answer, .load]
        case .successWithoutCommit, .answerToAnother, .neverAnswered, .answeredTwice,
            .errorAfterApply:
            (variables, operations) = ([.proposals], [.answer])
        }
    }
}

extension AttachFinding {
    fileprivate var appliedIndex: Int? {
        switch kind {
        case .violation(.service(.outOfOrder(let index, _))),
            .violation(.service(.twice(let index))),
            .violation(.service(.againAfterRestart(let index, _))),
            .violation(.service(.differentCommand(let index, _))),
            .violation(.service(.decreased(_, let index))),
            .observed(.appliedAfterSnapshot(let index, _)):
            index
        default: nil
        }
    }
}
