import Localization
import RaftSim

/// Finds out why nothing from a leader reset a node's election timer before it expired.
struct LeaderSilence: Localizing {
    typealias Reason = ReasonExplainer.Reason

    private let leader: NodeID
    /// Whether the node knew this leader.
    private let wasFollowed: Bool
    private let reset: Event
    private let timeout: Event
    private let past: ReasonExplainer
    /// The last move before the timeout, and the world after it.
    private let end: Int
    private let world: Simulation

    var l10n: Localizer { past.l10n }
    private var node: NodeID { timeout.node }

    init(
        of leader: NodeID, wasFollowed: Bool, from reset: Event, to timeout: Event,
        _ past: ReasonExplainer
    ) {
        self.leader = leader
        self.wasFollowed = wasFollowed
        self.reset = reset
        self.timeout = timeout
        self.past = past
        end = past.move(of: timeout) - 1
        world = past.world(after: end)
    }

    /// Nil if there is nothing to add to the timeout's own cause, which is the reset.
    var reason: Reason? {
        let others = isResetByAction ? [reset] : []
        if let fault { return Reason(sentence: summary, event: fault, others: others) }
        if let congestion { return congestion }
        if let slowness { return Reason(sentence: summary + " " + slowness, others: others) }
        if isHeartbeatOmitted {
            let span = l10n.milliseconds(timeout.time - reset.time)
            let omission = say(
                "why.reason.nothingSent", "node" => node, "leader" => leader, "span" => span)
            return Reason(sentence: summary + " " + omission)
        }
        // A reset without a cause is an input or the start of the run, not a message.
        let hasResetACause = reset.cause > 0
        return wasFollowed && hasResetACause ? Reason(sentence: summary, others: others) : nil
    }

    private var summary: String {
        let isResetLastContact =
            wasFollowed && !isResetByAction && lastChunk == nil && lastMessage == nil
        return say(
            isResetLastContact ? "why.reason.silence" : "why.reason.unheard",
            "node" => node, "leader" => leader, "step" => l10n.step(of: reset))
    }

    /// An action such as `timers align` resets the timer without a message from the leader.
    private var isResetByAction: Bool { if case .order = reset.kind { true } else { false } }

    // MARK: Faults

    /// What kept the leader's messages away. A fault that stops all of them comes before one that
    /// hits a single message, and a cut comes last if no message was even sent into it.
    private var fault: Event? {
        if let lossAtCut = lastSinceReset({ loss(in: $0) == .linkCut }) { return lossAtCut }
        if let endOfLeadership { return endOfLeadership }
        if let election = past.disruption(of: node, since: reset.step + 1, upTo: end) {
            return election
        }
        if let laterTerm = lastSinceReset({ $0.node == node && $0.raisesTerm }) { return laterTerm }
        if let otherLoss = lastSinceReset({ loss(in: $0) != nil }) { return otherLoss }
        let numbers: [Int?] = flights.map { $0.number }
        if let delay = lastSinceReset({ numbers.contains($0.postpones) }) { return delay }
        return past.cut(from: leader, to: node, upTo: end)
    }

    /// It may precede the reset, because a late message can arrive after its sender has stopped.
    private var endOfLeadership: Event? {
        if stillLeads { return nil }
        return past.history.lastEvent(upTo: end) { past.endsLeadership(of: leader, $0) }?.event
    }

    /// Whether attached code sent nothing, although it led and nothing was in its way.
    private var isHeartbeatOmitted: Bool {
        guard world.source.isAttached, stillLeads, flights.isEmpty else { return false }
        let ledAtReset = past.world(after: past.move(of: reset)).currentLeader == leader
        let isInTerm = world.state(of: leader).term ?? 0 >= world.state(of: node).term ?? 0
        return wasFollowed || (ledAtReset && isInTerm)
    }

    /// A write or a message that takes at least an election timeout (§5.6); nil if there is none.
    private var slowness: String? {
        guard stillLeads, !world.isObserved, let sender = world.node(leader) else { return nil }
        let timeout: Duration = world.options.tick * world.options.election
        let write: Duration = sender.phaseEndsAt - sender.phaseStartedAt
        if sender.phaseEndsAt >= world.now, write >= timeout {
            return say(
                "slow.write",
                "leader" => leader, "span" => "\(write.roundedDown)", "low" => "\(timeout)")
        }
        return SlowVotes(in: world)?.explanation(l10n)
    }

    // MARK: A snapshot in the way

    /// Nil unless a message that resets the timer has had to wait for the chunks of a snapshot.
    private var congestion: Reason? {
        let hasQueue = world.network[leader, node].faults.bandwidth ?? world.options.bandwidth > 0
        let heartbeats = flights.filter { [.heartbeat, .append].contains($0.message.kind) }
        guard hasQueue, let oldest = heartbeats.min(by: { $0.number < $1.number }) else {
            return nil
        }
        let isChunkAhead = flights.contains {
            $0.message.kind == .snapshot && $0.number < oldest.number
        }
        let wasChunkAhead = lastChunk.map { $0.time > oldest.sentAt } ?? false
        guard isChunkAhead || wasChunkAhead else { return nil }
        var sentences = [
            summary, say("why.reason.behindSnapshot", "leader" => leader, "node" => node),
        ]
        if !world.follows(.chunksResetTimer) { sentences.append(say("why.reason.chunkKeepsTimer")) }
        return Reason(
            sentence: sentences.joined(separator: " "),
            event: past.startOfTransfer(from: leader, to: node, upTo: end))
    }

    /// The last arrival of a chunk from the leader since the reset.
    private var lastChunk: Event? {
        lastSinceReset { event in
            guard case .transfer(.chunkDelivered(_, _, _, leader)) = event.kind else {
                return false
            }
            return event.node == node
        }
    }

    // MARK: Lookups

    /// The last arrival of a message from the leader since the reset. It left the timer alone.
    private var lastMessage: Event? {
        lastSinceReset { event in
            guard case .network(.delivered(_, _, leader)) = event.kind else { return false }
            return event.node == node
        }
    }

    private var stillLeads: Bool {
        world.runningNodes.contains(leader) && world.leadership(of: leader) != nil
    }

    private var flights: [Flight] {
        world.network.flights.filter { $0.message.from == leader && $0.message.to == node }
    }

    private func lastSinceReset(_ isWanted: (Event) -> Bool) -> Event? {
        past.last(after: reset, end, isWanted)
    }

    /// Why a message from the leader to the node was lost; nil for any other event.
    private func loss(in event: Event) -> LossReason? {
        guard case .network(.lost(_, let kind, leader, node, let reason)) = event.kind,
            kind.isFromLeader
        else { return nil }
        return reason
    }
}
