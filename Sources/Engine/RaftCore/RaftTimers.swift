/// The fields of `Raft` that decide when its next timer fires. They are plain values, all copied
/// out before any of them is tested.
///
/// `Raft` is large, and its timers are queried at every step. If it is stored in an array, a getter
/// that is not inlined into other modules, or that branches between its reads, makes the compiler
/// copy the whole value.
@usableFromInline struct RaftTimers: Sendable {
    @usableFromInline let id: NodeID
    @usableFromInline let role: Role
    @usableFromInline let options: RaftOptions
    @usableFromInline let configuration: Configuration
    @usableFromInline let bugs: BugSet
    @usableFromInline let pendingSnapshot: Snapshot?
    @usableFromInline let holdsApply: Bool
    @usableFromInline let isResending: Bool
    @usableFromInline let transferee: NodeID
    @usableFromInline let heartbeatElapsed: Int
    @usableFromInline let electionElapsed: Int
    @usableFromInline let electionTimeout: Int

    @inlinable init(
        id: NodeID, role: Role, options: RaftOptions, configuration: Configuration, bugs: BugSet,
        pendingSnapshot: Snapshot?, holdsApply: Bool, isResending: Bool, transferee: NodeID,
        heartbeatElapsed: Int, electionElapsed: Int, electionTimeout: Int
    ) {
        self.id = id
        self.role = role
        self.options = options
        self.configuration = configuration
        self.bugs = bugs
        self.pendingSnapshot = pendingSnapshot
        self.holdsApply = holdsApply
        self.isResending = isResending
        self.transferee = transferee
        self.heartbeatElapsed = heartbeatElapsed
        self.electionElapsed = electionElapsed
        self.electionTimeout = electionTimeout
    }

    @usableFromInline var ticksUntilAction: Int {
        guard role == .leader else {
            guard isPromotable else { return .max }
            let left = options.holdsElectionTimer ? .max : max(1, electionTimeout - electionElapsed)
            return isResending ? min(left, ticksUntilResend) : left
        }
        let beat = options.heartbeatTicks - heartbeatElapsed
        guard options.checkQuorum || transferee != .none else { return max(1, beat) }
        return max(1, min(beat, options.electionTicks - electionElapsed))
    }

    var ticksUntilResend: Int {
        options.heartbeatTicks - electionElapsed % options.heartbeatTicks
    }

    @usableFromInline var isPromotable: Bool { isVoter && !awaitsSnapshot }

    /// Whether the node is a voter, as far as it knows.
    @inline(__always)
    var isVoter: Bool {
        configuration.electors.contains(id) || bugs.contains(.removedCampaigns)
    }

    /// Whether a snapshot is not yet installed on disk or loaded into the state machine. A leader
    /// without its state could not answer any client.
    @inline(__always)
    var awaitsSnapshot: Bool {
        pendingSnapshot != nil
            || holdsApply && !options.mistakes.contains(.campaignsWithoutState)
    }
}
