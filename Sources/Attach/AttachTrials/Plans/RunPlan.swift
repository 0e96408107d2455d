import AttachCore
import RaftCore

/// The kind of history that one random run builds.
enum RunPlan: Equatable {
    /// No plan: every command is random.
    case uniform
    /// Nothing happens, so the leader has to stay.
    case idle
    /// Commands are proposed, and nothing goes wrong.
    case calm
    /// Again and again, a bare majority without the last leader elects a new one.
    case changingLeaders
    /// Like `changingLeaders`, but the others fall behind a snapshot and then return.
    case fallingBehind
    /// Two candidates of one term ask the same node, which may restart in between.
    case rivalCandidates
    /// The same, but the voter already knows the term from a candidate that it has denied.
    case voteInKnownTerm
    /// A node that has just voted hears from the winner, or from the previous leader.
    case requestAfterVote
    /// A node that has just voted gets the previous leader's snapshot.
    case snapshotAfterVote
    /// An acknowledgment is held while its leader is deposed and elected again.
    case returningLeader
    /// All nodes restart at once, so that nothing survives but what they have saved.
    case blackout
    /// A follower loses its messages while the leader compacts, and then nothing more happens.
    case lossDuringCompaction
    /// A follower's replies are lost while it compacts beyond what the leader sends it.
    case unheardFollower
    /// A candidate loses its election, and falls behind a snapshot before it hears from the winner.
    case lostElection
    /// A snapshot arrives at a follower whose log matches it and is longer.
    case matchingTail
    /// A follower reports a conflict at an index that the leader has compacted by then.
    case compactedConflict
    /// A follower's conflicting entries begin right after its snapshot.
    case conflictAfterSnapshot
    /// A snapshot and the next entry arrive before one Ready.
    case snapshotWithEntries
    /// The snapshot of a deposed leader arrives at its successor.
    case staleSnapshot
    /// One goroutine of a follower waits while that follower falls behind and gets a snapshot.
    case overtakenBySnapshot
    /// A follower's handler waits for its lock while a request with a newer entry overtakes it.
    case overtakenRequest
    /// A second snapshot arrives before a follower has given the first one to its service.
    case twoSnapshots
    /// The leader's service takes its snapshot so late that an unheard follower has applied more.
    case slowSnapshot
    /// A goroutine of a minority's leader waits while the majority replaces that leader's entries.
    case pausedStaleLeader
    /// A goroutine waits at this point while one thing happens, for each such thing in turn.
    case interrupted(PausePoint)
    /// A follower has to replace hundreds of entries, as in the lab's unreliable Figure 8 test.
    case longDivergence
    /// More entries are committed than the lab allows a node to keep saved.
    case longLog
    /// One reply is held across one change.
    case lateReply(LateReply)

    /// A search ends at its first failure, so it starts with what is easiest to follow: two runs
    /// without faults, and up to this one, only what the lab's own tests do.
    static let plainRuns = 20
    /// After those, one run in this many has a late reply.
    private static let lateReplyPeriod = 4

    /// - Parameter run: its number in the search, from 1.
    init(run: Int, _ greeting: Greeting, _ stage: Stage) {
        let plain: [RunPlan] = Self.plainPlans.filter { $0.stage <= stage }
        // These vary little, and the long ones cost as much as many other runs.
        self =
            switch run {
            case _ where run % 100 == 1: .idle
            case 2: .calm
            case ...Self.plainRuns: plain[(run - 3) % plain.count]
            case _ where run % 250 == 22 && greeting.isMITLab && stage == .snapshots: .longLog
            // Its test is in the lab's part on persistence.
            case _ where run % 500 == 58 && greeting.isMITLab && stage >= .persistence:
                .longDivergence
            default: Self.laterPlan(run - Self.plainRuns, greeting, stage)
            }
    }

    private static let plainPlans: [RunPlan] = [
        .changingLeaders, .rivalCandidates, .uniform, .fallingBehind, .blackout,
        .lossDuringCompaction,
    ]

    private static func laterPlan(_ run: Int, _ greeting: Greeting, _ stage: Stage) -> RunPlan {
        var plans: [RunPlan] = [.uniform, .uniform, .changingLeaders, .changingLeaders]
        plans += plans + [.rivalCandidates, .requestAfterVote, .returningLeader, .returningLeader]
        plans += [.blackout, .voteInKnownTerm]
        plans += [.fallingBehind, .fallingBehind]
        // Calls can't be batched, and a store can't compact on one node alone.
        plans.append(greeting.faults == .mit ? .twoSnapshots : .snapshotWithEntries)
        plans.append(greeting.hasStore ? .fallingBehind : .conflictAfterSnapshot)
        plans += [.lossDuringCompaction, .unheardFollower]
        if !greeting.hasStore {
            plans += [.matchingTail, .staleSnapshot, .compactedConflict, .lostElection]
            plans += [.snapshotAfterVote]
        }
        if !greeting.points.isEmpty {
            plans += [
                .overtakenBySnapshot, .overtakenBySnapshot, .slowSnapshot, .pausedStaleLeader,
            ]
            // It takes the earliest turn of the four uniform runs.
            if stage >= RunPlan.overtakenRequest.stage { plans[1] = .overtakenRequest }
        }
        plans.removeAll { $0.stage > stage }
        let points = greeting.pointsToInterrupt
        let lateReplies = LateReply.all(at: stage)
        let (lateCount, phase) = run.quotientAndRemainder(dividingBy: lateReplyPeriod)
        if phase == 0 { return .lateReply(lateReplies[(lateCount - 1) % lateReplies.count]) }
        // The run's number among those without a late reply.
        let number = run - lateCount
        if number % 4 == 3, !points.isEmpty {
            return .interrupted(points[number / 4 % points.count])
        }
        // The plans take turns, so that a short search has each of them. The stride is a prime
        // above the list's length.
        let turn = (points.isEmpty ? number : number - number / 4) * 37 % plans.count
        return plans[turn]
    }

    /// The stage of the lab that it needs.
    private var stage: Stage {
        switch self {
        case .uniform, .idle, .calm, .changingLeaders, .rivalCandidates, .requestAfterVote,
            .interrupted:
            .elections
        case .returningLeader, .pausedStaleLeader, .overtakenRequest: .replication
        case .blackout, .voteInKnownTerm, .longDivergence: .persistence
        case .fallingBehind, .lossDuringCompaction, .unheardFollower, .lostElection, .matchingTail,
            .compactedConflict, .staleSnapshot, .snapshotAfterVote, .overtakenBySnapshot,
            .slowSnapshot, .longLog, .conflictAfterSnapshot, .snapshotWithEntries, .twoSnapshots:
            .snapshots
        case .lateReply(let reply): reply.stage
        }
    }

    var hasFaults: Bool { self != .idle && self != .calm }

    /// After how many commands a run begins no further round; nil for the default.
    var length: Int? {
        switch self {
        case .uniform: nil
        case .changingLeaders, .fallingBehind, .returningLeader, .overtakenBySnapshot: 50
        case .snapshotAfterVote, .voteInKnownTerm, .pausedStaleLeader: 50
        case .blackout, .rivalCandidates, .requestAfterVote: 20
        default: 2
        }
    }

    /// Whether a round shows nothing unless it is complete and undisturbed.
    var mustFinish: Bool { self != .uniform && self != .changingLeaders && self != .fallingBehind }

    func adjust(_ setup: inout AttachSetup, _ stage: Stage, _ random: inout Random) {
        setup.nodeCount = random.pick([3, 3, 3, 5])
        switch self {
        case .idle, .rivalCandidates, .requestAfterVote, .snapshotAfterVote: break
        case .calm: (setup.nodeCount, setup.snapshotEvery) = (3, stage == .snapshots ? 10 : 0)
        case .voteInKnownTerm, .pausedStaleLeader: setup.nodeCount = 5
        case .uniform, .changingLeaders, .blackout:
            if stage == .snapshots { setup.snapshotEvery = random.pick([0, 0, 2, 10]) }
        case .fallingBehind, .overtakenBySnapshot, .lossDuringCompaction:
            setup.snapshotEvery = random.pick([2, 3])
        case .unheardFollower: setup.snapshotEvery = setup.hasStore ? 2 : 0
        case .matchingTail, .staleSnapshot, .compactedConflict, .lostElection, .slowSnapshot,
            .conflictAfterSnapshot, .twoSnapshots, .overtakenRequest, .interrupted:
            setup.nodeCount = 3
        case .snapshotWithEntries:
            (setup.nodeCount, setup.snapshotEvery) = (3, setup.hasStore ? 5 : 0)
        case .lateReply(let reply):
            setup.nodeCount = 3
            // A store compacts only by itself.
            if setup.hasStore, reply.stage == .snapshots { setup.snapshotEvery = 2 }
        case .returningLeader: setup.nodeCount = random.pick([3, 5, 5])
        // The lab's test delays most replies by far more.
        case .longDivergence: (setup.nodeCount, setup.replyDelay) = (3, 50)
        case .longLog: (setup.nodeCount, setup.snapshotEvery) = (3, 10)
        }
    }
}

extension Greeting {
    /// The points that follow a change of role or term, and then the others that are known to be
    /// worth a pause. A weight of 1 stands for a point that the adapter has never seen reached.
    fileprivate var pointsToInterrupt: [PausePoint] {
        points.filter { $0.newRole != nil } + points.filter { $0.weight > 1 && $0.location != nil }
    }
}
