import Localization
import Narrators
import RaftSim
import TerminalUI

/// A message in flight, and how far it has come.
package struct SceneMessage {
    package let flight: Flight
    package let progress: FlightProgress

    init(_ flight: Flight, at now: VirtualTime) {
        self.flight = flight
        progress = FlightProgress(flight, at: now)
    }
}

/// The messages and links that a scene shows. A large cluster has thousands of messages, so only
/// those that a renderer has room for get their names.
package struct SceneMessages {
    package let inFlight: [SceneMessage]
    /// Those that were lost on their links a moment ago, newest first. A ballot shows its own.
    package let lost: [LostMessage]
    /// Those that a cut link has stopped a moment ago.
    let lostAtCuts: [LostMessage]
    private let cluster: ClusterOverview
    private let l10n: Localizer
    private let glyphs: Glyphs

    /// - Parameter isShown: which of the messages in flight to include.
    init(
        _ cluster: ClusterOverview, _ lost: [LostMessage], _ l10n: Localizer, _ glyphs: Glyphs,
        where isShown: (Flight) -> Bool = { _ in true }
    ) {
        self.cluster = cluster
        self.l10n = l10n
        self.glyphs = glyphs
        let now = cluster.world.now
        inFlight = cluster.flights.filter(isShown).map { SceneMessage($0, at: now) }
        lostAtCuts = lost.filter { $0.reason == .linkCut }
        self.lost = lost.filter { $0.reason != .receiverDown && !$0.kind.isAboutVotes }
    }

    /// Names one message, or several that are alike and are drawn as one.
    package func packet(of messages: [SceneMessage]) -> Packet {
        let flights: [Flight] = messages.map { $0.flight }
        let highest: Packet.Meaning = flights.map(meaning(of:)).max() ?? .routine
        var packet = Packet(flights, messages[0].progress, meaning: highest, l10n, glyphs)
        if flights.contains(where: isIllegalVote) { packet.style = .noticeError }
        if highest == .refusal, flights.contains(where: hasUnknownReason) {
            packet.contents = l10n.forms("rows.no")
        }
        return packet
    }

    /// Attached code doesn't say why it rejects an AppendEntries. Unless the sender leads the
    /// reply's term, the reason may be an old term.
    private func hasUnknownReason(_ flight: Flight) -> Bool {
        let reply: Message = flight.message
        guard reply.kind == .appendResponse, cluster.world.source != .simulated else {
            return false
        }
        let isForLeader: Bool =
            cluster.leaders.contains(reply.to) && cluster.status(of: reply.to).term == reply.term
        return !isForLeader || reply.index == 0
    }

    private func isIllegalVote(_ flight: Flight) -> Bool {
        guard let evidence = cluster.evidence, flight.message.kind == .voteResponse,
            !flight.message.reject, let campaign = cluster.world.campaigns.campaign(of: flight)
        else { return false }
        return evidence.includes(flight.message.from, in: campaign)
    }

    package func packet(of lost: LostMessage) -> Packet { Packet(lost, l10n) }

    func meaning(of flight: Flight) -> Packet.Meaning {
        let message: Message = flight.message
        if flight.isChunkReply { return .routine }
        if message.kind.isAboutVotes { return meaning(ofVote: flight) }
        if message.kind == .snapshot { return .chunks }
        if bringsNewerTerm(flight) { return .newerTerm }
        if flight.isHeartbeat { return .heartbeat }
        if message.reject { return .refusal }
        switch message.kind {
        case .append: return flight.completeMessage?.entries.isEmpty == true ? .routine : .entries
        case .appendResponse: return isNews(flight) ? .acknowledgment : .routine
        // These start something: a write, a read, or a transfer of leadership.
        default: return .entries
        }
    }

    /// The messages of a campaign that has failed or is forgotten decide nothing.
    private func meaning(ofVote flight: Flight) -> Packet.Meaning {
        let campaign: Campaign? = cluster.world.campaigns.campaign(of: flight)
        if isIllegalVote(flight) { return .vote }
        guard let campaign, campaign.outcome != .ended else { return .routine }
        return flight.message.reject ? .refusal : .vote
    }

    /// Entries say more than their term does, and a node that is down learns nothing.
    private func bringsNewerTerm(_ flight: Flight) -> Bool {
        guard let message = flight.completeMessage, message.entries.isEmpty,
            cluster.world.node(message.to)?.isRunning == true,
            let own = cluster.status(of: message.to).term
        else { return false }
        return message.term > own
    }

    /// False for an acknowledgment of entries that the leader has counted already.
    private func isNews(_ flight: Flight) -> Bool {
        guard let reply = flight.completeMessage, cluster.leaders.contains(reply.to),
            let known = cluster.world.indexes(of: reply.from, at: reply.to)
        else { return true }
        return reply.index > known.match
    }

    /// The direction in which the link between a leader or candidate and a node is cut.
    package enum Cut {
        case toNode, fromNode, bothWays

        /// What the node's note says, the longest form first.
        package func labels(from other: NodeID, _ l10n: Localizer) -> [String] {
            switch self {
            case .toNode: l10n.forms("rows.nothingFrom", "node" => other)
            case .fromNode: l10n.forms("rows.nothingTo", "node" => other)
            case .bothWays: l10n.forms("rows.noLink", "node" => other)
            }
        }
    }

    package func cut(from speaker: NodeID, to node: NodeID) -> Cut? {
        let isCutToNode: Bool = cluster.world.network[speaker, node].isCut
        let isCutFromNode: Bool = cluster.world.network[node, speaker].isCut
        switch (isCutToNode, isCutFromNode) {
        case (true, true): return .bothWays
        case (true, false): return .toNode
        case (false, true): return .fromNode
        case (false, false): return nil
        }
    }
}
