/// The version of the simulation's behavior. A fix that changes what happens next needs a new
/// version, so that older recordings replay exactly. Each difference has a name in this file, and
/// no other code compares versions.
public enum Engine: Int, Sendable, CaseIterable {
    /// The engine of raftarium 0.4, whose recordings name no engine.
    case first = 1
    case second, third, fourth, fifth, sixth, seventh, eighth, ninth, tenth, eleventh, twelfth

    public static let newest = Engine.twelfth

    /// The defects that this version reproduces.
    public var mistakes: Mistakes {
        switch self {
        case .first: .ofFirstEngine
        case .second: .ofSecondEngine
        case .third: [.handingOverIsSilence, .leadersKnowAllDisks, .ofFifthEngine]
        case .fourth: [.leadersKnowAllDisks, .ofFifthEngine]
        case .fifth: .ofFifthEngine
        case .sixth: .ofSixthEngine
        case .seventh: .removedPeersApply
        case .eighth, .ninth, .tenth, .eleventh, .twelfth: []
        }
    }
}

/// What each version has changed, besides the `Mistakes` that it has corrected.
extension Engine {
    /// Clients can have sessions, and a digest covers the options `sessions` and `engine`.
    package var hasSessions: Bool { self >= .second }
    /// The checker allows for other writers of a key that a client reads.
    package var allowsSharedKeys: Bool { self >= .second }
    /// A cluster has not converged while a snapshot is being sent.
    package var convergesAfterSnapshots: Bool { self >= .second }

    /// More invariants are checked; see `checks(_:)`.
    package var checksMajoritiesAndProgress: Bool { self >= .third }

    /// No leader may step down, and no peer be destroyed, without a reason.
    package var checksReasonsForLeaving: Bool { self >= .sixth }
    /// No work may stall needlessly.
    package var checksLiveness: Bool { self >= .sixth }

    /// A membership change may name a node only once.
    package var rejectsRepeatedMember: Bool { self >= .seventh }
    /// A store that tells a peer of its removal reports the term on its disk.
    package var reportsDurableTerm: Bool { self >= .seventh }
    /// A node's configuration is checked after it has installed a snapshot.
    package var checksMembersOfSnapshot: Bool { self >= .seventh }

    /// `committed N` holds once entry N is committed, not once a majority knows that.
    package var countsCommitAtOnce: Bool { self >= .ninth }
    /// A stalled node queues a limited number of ticks.
    package var limitsQueuedTicks: Bool { self >= .ninth }
    /// No step jumps ahead to a snapshot file's expiry.
    package var defersFileCollection: Bool { self >= .ninth }

    /// `rules=paper` and `rules=tinykv` have more switches, and `paper` has no limit on entries.
    package var hasRefinedRuleSets: Bool { self >= .tenth }
    /// A cluster at the manual pace is in the term of its first snapshot, if that is later than 1.
    package var startsManualPaceInSnapshotTerm: Bool { self >= .tenth }

    /// `rules=tinykv` follows the order of TinyKV's ready loop, and forwards no request.
    package var followsTinyKVLoop: Bool { self >= .eleventh }
    /// The reply to a read is checked against that read, even if another has the same name.
    package var numbersReads: Bool { self >= .eleventh }

    /// Under `rules=tinykv`, a stale snapshot is received to its last chunk.
    package var receivesStaleSnapshots: Bool { self >= .twelfth }

    /// The engine of a `raftarium 1` script that names none, or nil for the newest. Such scripts
    /// count the steps of the engine that was current when they were stored.
    package static func ofFirstFormat(rules: RuleSet?, isRecording: Bool) -> Engine? {
        // The ninth engine was the first with rule sets.
        if isRecording { return rules == nil ? .first : .ninth }
        return rules == .tinykv ? .tenth : nil
    }

    /// Whether the newest engine would take another course.
    package func isOutdated(under rules: RuleSet) -> Bool {
        rules == .tinykv ? !receivesStaleSnapshots : !hasRefinedRuleSets
    }
}

extension Engine: Comparable {
    public static func < (one: Engine, other: Engine) -> Bool { one.rawValue < other.rawValue }
}

/// The defects of earlier engine versions. Like an injected `Bug`, each is a single wrong branch
/// next to the correct code, but they cannot be selected individually.
public struct Mistakes: OptionSet, Hashable, Sendable {
    public let rawValue: UInt32

    @inlinable public init(rawValue: UInt32) { self.rawValue = rawValue }

    /// Clocks keep running while messages wait for the end of a write: a follower starts an
    /// election although the leader's heartbeats are in its queue.
    @inlinable public static var ticksPassTheQueue: Mistakes { Mistakes(rawValue: 1 << 0) }
    /// A node stays stalled if its disk space was freed while it was frozen.
    @inlinable public static var roomUnseenWhenFrozen: Mistakes { Mistakes(rawValue: 1 << 1) }
    /// A node sends the newest snapshot of its own state, even if `Raft` chose a newer one.
    @inlinable public static var olderSnapshotSent: Mistakes { Mistakes(rawValue: 1 << 2) }
    /// A node starts an election before the data of its snapshot is loaded.
    @inlinable public static var campaignsWithoutState: Mistakes { Mistakes(rawValue: 1 << 3) }
    /// Loading a snapshot file that is already on disk takes as long as writing it again.
    @inlinable public static var takeoverWritesAnew: Mistakes { Mistakes(rawValue: 1 << 4) }
    /// A client never retries a command at a node that once kept it waiting.
    @inlinable public static var silentNodesShunned: Mistakes { Mistakes(rawValue: 1 << 5) }
    /// A client's payload can compact the log.
    @inlinable public static var clientsCompact: Mistakes { Mistakes(rawValue: 1 << 6) }

    /// A snapshot counts as received once its file has arrived, even if the message that hands it
    /// to the Raft module was lost.
    @inlinable public static var fileCountsAsReceived: Mistakes { Mistakes(rawValue: 1 << 7) }

    /// Obsolete scheduled events are dropped only when the next one is looked up, so a lookup has
    /// side effects: if it saw a frozen node's write, that write ends as soon as the node thaws.
    @inlinable public static var lookingCounts: Mistakes { Mistakes(rawValue: 1 << 8) }

    /// The checker expects a leader without a majority to step down as early as usual during a
    /// transfer, although the transfer postpones its next quorum check.
    @inlinable public static var handingOverIsSilence: Mistakes { Mistakes(rawValue: 1 << 9) }

    /// The checker blames a leader for what it sends to a node that lost acknowledged entries,
    /// because its disk was replaced or a later leader overwrote them. No leader can know that.
    @inlinable public static var leadersKnowAllDisks: Mistakes { Mistakes(rawValue: 1 << 10) }

    /// Writes that finish instantly after a round of the ready loop go unnoticed. If a slow disk is
    /// made instant while several writes are in progress, the work that waits for them stalls.
    @inlinable public static var instantEndsUnseen: Mistakes { Mistakes(rawValue: 1 << 11) }

    /// A read waits for other nodes' replies although the leader is the only voter left.
    @inlinable public static var readsOutlastVoters: Mistakes { Mistakes(rawValue: 1 << 12) }

    /// When a new peer replaces one that never had a log, the requests in the old peer's queue are
    /// never answered.
    @inlinable public static var queuesGetLost: Mistakes { Mistakes(rawValue: 1 << 13) }

    /// A node that never asks a stale leader for its vote does not tell it of the later term
    /// either. If the leader needs that node to commit, it sends heartbeats in vain forever.
    @inlinable public static var laterTermsUntold: Mistakes { Mistakes(rawValue: 1 << 14) }

    /// A heartbeat reply acknowledges only the last read that its sender heard of, not earlier
    /// ones.
    @inlinable public static var readsConfirmedApart: Mistakes { Mistakes(rawValue: 1 << 15) }

    /// A node whose disk was replaced continues as if nothing was lost, and nothing checks its
    /// earlier votes and acknowledgments.
    @inlinable public static var lostLogsUnseen: Mistakes { Mistakes(rawValue: 1 << 16) }

    /// A peer that has applied its own removal still applies entries that are committed later,
    /// although it skipped those that came in the same round as the removal.
    @inlinable public static var removedPeersApply: Mistakes { Mistakes(rawValue: 1 << 17) }

    static let ofSixthEngine: Mistakes = [
        .laterTermsUntold, .readsConfirmedApart, .lostLogsUnseen, .removedPeersApply,
    ]

    static let ofFifthEngine: Mistakes = [
        .instantEndsUnseen, .readsOutlastVoters, .queuesGetLost, .ofSixthEngine,
    ]

    static let ofSecondEngine: Mistakes = [
        .fileCountsAsReceived, .lookingCounts, .leadersKnowAllDisks, .ofFifthEngine,
    ]

    static let ofFirstEngine: Mistakes = [
        .ticksPassTheQueue, .roomUnseenWhenFrozen, .olderSnapshotSent, .campaignsWithoutState,
        .takeoverWritesAnew, .silentNodesShunned, .clientsCompact, .fileCountsAsReceived,
        .lookingCounts, .leadersKnowAllDisks, .ofFifthEngine,
    ]
}
