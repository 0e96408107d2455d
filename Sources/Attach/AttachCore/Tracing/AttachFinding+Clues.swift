import LogChecker
import RaftCore

// What a finding says about where to look for its evidence.

extension AttachFinding {
    /// The function that has returned something wrong, and how far that is from the cause.
    var wrongResult: (String, Int)? {
        guard let problem else { return nil }
        let name = problem.message.hasPrefix("Start") ? "Start" : "GetState"
        if problem.kind == .tester, problem.message.contains("after Snapshot") {
            return ("Snapshot", 0)
        }
        if problem.kind == .invalid { return ("Ready", 4) }
        return problem.kind == .misreport ? (name, 0) : nil
    }

    /// How a store's code names the task on which one of the skeleton's workers has failed.
    var failedTask: String? {
        guard locations.contains(where: { $0.hasPrefix("kv/raftstore/runner/") }) else {
            return nil
        }
        // "runner.R" begins the names of both the region tasks and the log GC task.
        return problem?.kind == .deadlock ? "runner.RegionTaskApply" : "runner.R"
    }

    var isAboutApplying: Bool {
        switch kind {
        case .violation(.service), .observed(.appliedAfterSnapshot): true
        case .problem(let problem): problem.kind == .tester && problem.message.contains("ApplyMsg")
        default: false
        }
    }

    var isAboutLock: Bool {
        if case .busy = stall?.causes.first { true } else { problem?.kind == .deadlock }
    }

    /// What solutions usually call the variable that the finding is about.
    var subjects: [String] {
        switch kind {
        case .violation(.vote(.withoutMajority)), .violation(.vote(.countedStaleVote)),
            .violation(.vote(.secondLeader)), .violation(.log(.leadsWithoutCommitted)),
            .observed(.appendWithoutLeading), .observed(.yieldedToOldTerm):
            ["state", "role", "status"]
        case .violation(.vote): ["vote"]
        case .violation(.term), .observed(.keptLeading), .observed(.campaignNotSaved): ["term"]
        case .violation(.log), .observed(.acceptedWithoutStoring), .observed(.acceptedOtherEntry):
            ["log", "entries"]
        case .violation(.commit): ["commit"]
        case .violation(.service(.differentCommand)): ["log", "entries", "snapshot"]
        case .violation(.service), .observed(.appliedAfterSnapshot): ["appl"]
        case .observed(.matchIndexTooHigh): ["match"]
        case .problem(let problem) where problem.kind == .invalid:
            ["stable", "snapshot", "entries"]
        case .stall where rule == .heldIsCommitted: ["match"]
        case .stall(let stall):
            if case .notApplied = stall.causes.first { ["commit", "appl"] } else { [] }
        default: []
        }
    }
}

extension Stall.Cause {
    /// The node that made no progress, and the one that it was talking to.
    var nodes: (NodeID?, NodeID?)? {
        switch self {
        case .busy(let node), .leadsUnannounced(let node), .notAppended(let node),
            .notApplied(let node, _, _),
            .commitNotLearned(let node, _, _, _), .behind(let node, _, _, _),
            .compacted(let node, _, _):
            (node, nil)
        case .neverCampaigned(let nodes): (nodes.first { _ in true }, nil)
        case .votesIgnored(let node, _, let peers), .storedButNotApplied(let node, _, let peers),
            .notCommitted(let node, _, let peers, _, _):
            (node, peers.first { $0 != node })
        case .neverAsked(let node, let peer, _), .silent(let node, let peer, _, _),
            .crawled(let node, let peer, _, _, _), .impatient(let node, let peer, _):
            (node, peer)
        case .refused(let refusal): (refusal.voter, refusal.candidate)
        case .repeated(let request, _, _): (request.from, request.to)
        case .splitVotes, .leadersChanged: nil
        }
    }
}
