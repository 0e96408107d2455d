import LogChecker
import LogEvents
import RaftCore

/// Something that an attached implementation did wrong.
package struct AttachFinding: Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
        case violation(LogViolation)
        case problem(NodeProblem)
        case observed(AttachViolation)
        case store(StoreViolation, LabFunction)
        case stall(Stall)
        /// Nodes kept answering each other although no time passed.
        /// - Parameter isCycle: whether one message kept arriving in the same state.
        case endlessMessages(NodeMessage.Kind, isCycle: Bool = false)
    }

    package var kind: Kind
    /// Nil if no single node is to blame.
    package var node: NodeID?
    /// Whether it is harmless by itself, so that the cluster keeps running.
    package var isWarning: Bool

    /// How many messages without a tick count as endless.
    package static let endlessMessageCount = 5_000
    /// How many arrivals of the same message in the same state count as a cycle.
    package static let endlessRepeatCount = 40

    /// Every value of `ruleName`.
    package static let ruleNames: [String] =
        Rule.allCases.map(\.name) + NodeProblem.Kind.allCases.map(\.rawValue)
        + ["progress", "deadline", "endlessMessages", "matchIndex", "onlyLeaderAppends"]
        + ["truncatedIndex", "response"]

    init(_ kind: Kind, node: NodeID? = nil, isWarning: Bool = false) {
        (self.kind, self.node, self.isWarning) = (kind, node, isWarning)
    }

    /// The name by which a user can ignore findings like this one.
    package var ruleName: String {
        switch kind {
        case .violation(let violation): violation.rule.name
        case .problem(let problem): problem.kind.rawValue
        case .observed(let violation): violation.ruleName
        case .store(let violation, _): violation.ruleName
        case .stall(let stall): stall.labTest == nil ? "progress" : "deadline"
        case .endlessMessages: "endlessMessages"
        }
    }

    /// `ruleName`, and any other name by which stored scripts ignore this finding.
    var ignorableNames: [String] {
        switch kind {
        case .observed(.leaderCommittedBeyondLog), .observed(.committedUnsaved):
            [ruleName, Rule.commitUpToLastNew.name]
        default: [ruleName]
        }
    }

    /// The rule of Raft that is violated; nil if none fits, as for a problem in the code.
    package var rule: Rule? {
        switch kind {
        case .violation(let violation): violation.rule
        case .observed(let violation): violation.rule
        case .store(let violation, _): violation.rule
        case .stall(let stall): stall.rule
        case .problem, .endlessMessages: nil
        }
    }

    package var stall: Stall? { if case .stall(let stall) = kind { stall } else { nil } }
    package var problem: NodeProblem? {
        if case .problem(let problem) = kind { problem } else { nil }
    }

    /// The part of the store that is responsible, if the finding is about one.
    package var function: LabFunction? { if case .store(_, let name) = kind { name } else { nil } }

    /// A test of the lab that demands what is missing here.
    package var labTest: String? {
        if case .store(.wrongColumnFamily, _) = kind { return "TestOneSnapshot2C" }
        return stall?.labTest ?? problem?.labTest
    }

    /// In a run of a store, whether it is the Raft package inside that has misbehaved.
    package var isInRaftPackage: Bool {
        switch kind {
        case .violation, .observed, .endlessMessages: true
        case .problem(let problem):
            problem.locations.contains { $0.hasPrefix("raft/") } || problem.isWrongReady
        case .store, .stall: false
        }
    }

    /// Where in the code it happened, innermost first; empty if that is unknown.
    package var locations: [String] {
        problem?.locations ?? stall?.blocked.first?.blockage.locations ?? []
    }

    /// Whether it is a deadlock, or a lack of progress that a held lock explains.
    package var isBlockage: Bool { problem?.kind == .deadlock || stall?.blocked.isEmpty == false }

    /// Whether both are probably the same bug: the same rule, or the same panic on the same line.
    package func isLike(_ other: AttachFinding) -> Bool {
        // A loop is interrupted on any of its lines.
        if let one = problem, let two = other.problem,
            one.kind == .panic || one.kind.isWarning, one.locations.first != two.locations.first
        {
            return false
        }
        // One bug in replication makes a cluster miss any of several goals.
        if let one = stall, let two = other.stall {
            return one.labTest == two.labTest && (one.goal == .election) == (two.goal == .election)
        }
        // These share a rule, but not a cause.
        if rule == .answeredOnce, case .store(let one, _) = kind,
            case .store(let two, _) = other.kind
        {
            switch (one, two) {
            case (.neverAnswered, .neverAnswered), (.answeredTwice, .answeredTwice),
                (.errorAfterApply, .errorAfterApply):
                break
            default: return false
            }
        }
        // A warning persists from Ready to Ready, whatever the store is working on.
        let isInSamePart = isWarning || function == other.function
        return ruleName == other.ruleName && labTest == other.labTest
            && isWarning == other.isWarning && isInSamePart
    }
}

/// A violation that only complete steps can show, so that the log checker has no term for it.
package enum AttachViolation: Hashable, Sendable {
    /// - Parameter acknowledged: nil if the follower has acknowledged nothing in this term.
    case matchIndexTooHigh(follower: NodeID, match: Int, acknowledged: Int?, term: Int)
    /// A node sent AppendEntries in a term whose election it has not won.
    case appendWithoutLeading(term: Int, to: NodeID)
    /// A follower's reply accepted entries that it did not have, and the leader relies on it.
    case acceptedWithoutStoring(leader: NodeID, match: Int, last: Int)
    /// The same, but the follower has an entry of another term there, and the leader has committed.
    case acceptedOtherEntry(leader: NodeID, index: Int, term: Int, own: Int)
    /// A follower accepted an AppendEntries, and does not have its last entry.
    case acceptedMissingEntry(leader: NodeID, index: Int)
    /// Its reply to a snapshot names an index beyond both that snapshot and its log.
    case acknowledgedBeyondSnapshot(index: Int, last: Int)
    /// A restart lost an entry that the node had acknowledged.
    case acknowledgedEntryLost(index: Int)
    /// After a restart, votedFor does not show the vote that the node had granted.
    case voteLost(term: Int)
    case leaderCommittedBeyondLog(commit: Int, last: Int)
    /// A leader committed an entry that it has replicated, but that its own storage lacks.
    case committedUnsaved(index: Int, last: Int)
    /// A leader adopted a later term without stepping down.
    case keptLeading(from: Int, to: Int)
    /// A leader stepped down for a request from an earlier term.
    case yieldedToOldTerm(NodeMessage.Kind, from: NodeID, theirs: Int, own: Int)
    /// A node went back to an older snapshot, and lacks entries that its last one covered.
    case snapshotWentBack(from: Int, to: Int, last: Int)
    /// A node kept the entries after a snapshot, although its log conflicted with that snapshot.
    case keptConflictingEntries(after: Int)
    /// A candidate received a request from the leader of its term, and is still a candidate.
    case stayedCandidate(NodeMessage.Kind, leader: NodeID, term: Int)
    case appliedAfterSnapshot(index: Int, snapshot: Int)
    case misstatedLog(stated: LoggedPosition, actual: LoggedPosition)
    /// A candidate restarted in an earlier term.
    case campaignNotSaved(term: Int, restored: Int)
    case timerNeverExpired(milliseconds: Int, refusals: Int)

    var rule: Rule? {
        switch self {
        case .matchIndexTooHigh, .appendWithoutLeading: nil
        case .acceptedWithoutStoring, .acceptedOtherEntry, .acceptedMissingEntry,
            .acknowledgedBeyondSnapshot:
            .acknowledgeWhatMatched
        case .acknowledgedEntryLost: .persistBeforeSend
        case .voteLost: .restartKeepsHardState
        case .leaderCommittedBeyondLog: .commitByMajority
        case .committedUnsaved: .diskHoldsLog
        case .keptLeading: .higherTermWins
        case .yieldedToOldTerm: .staleTermIgnored
        case .appliedAfterSnapshot: .applyInOrder
        case .snapshotWentBack: .committedNeverTruncated
        case .keptConflictingEntries: .snapshotReplacesLog
        case .stayedCandidate: .leaderOfTermIsFollowed
        case .misstatedLog: .requestTellsLast
        case .campaignNotSaved: .termGrows
        case .timerNeverExpired: .campaignAfterSilence
        }
    }

    var ruleName: String {
        switch self {
        case .matchIndexTooHigh: "matchIndex"
        case .appendWithoutLeading: "onlyLeaderAppends"
        default: rule?.name ?? ""
        }
    }
}
