import Localization
import Narrators
import RaftSim
import TerminalUI

/// The links of one leader or candidate, and the one thing that each direction of them says.
///
/// Each side of a partition has at most one conversation. All other messages are only in the
/// Messages view.
package struct Conversation {
    package struct Link {
        package let peer: NodeID
        package let cut: SceneMessages.Cut?
        package let isPeerDown: Bool
        /// What travels to the peer, and what travels back.
        package let outbound: Packet?
        package let inbound: Packet?

        package var isDead: Bool { isPeerDown || cut != nil }
    }

    package let speaker: NodeID
    /// The speaker's color; gray if it no longer leads or campaigns.
    package let style: StyleRole
    /// Whether another node on its side leads or campaigns, and has none of its messages shown.
    package let hasRival: Bool
    package let links: [Link]

    /// The forms of the name of the call that its labeled packets make or answer. It is empty if
    /// any packet, even a bare arrowhead, belongs to another call.
    /// - Parameter namesRoutine: whether to name bare arrowheads if there is nothing else.
    package func callNames(namesRoutine: Bool) -> [String] {
        let all: [Packet] = links.compactMap { $0.outbound } + links.compactMap { $0.inbound }
        let flying: [Packet] = all.filter { $0.state == .flying }
        guard namesRoutine || flying.contains(where: { $0.hasWords }) else { return [] }
        let namesakes: [Packet] = flying.filter { all.allSatisfy($0.hasName) }
        // A request's name covers its replies too.
        return (namesakes.first { $0.isOutbound } ?? namesakes.first)?.callNames ?? []
    }
}

extension Scene {
    /// The conversations among the nodes that a picture has room for.
    package func conversations(among shown: NodeSet) -> [Conversation] {
        guard let traffic else { return [] }
        return ConversationBuilder(scene: self, traffic: traffic, shown: shown).conversations
    }
}

/// Chooses who speaks on each side of a partition, and what each link says.
struct ConversationBuilder {
    let scene: Scene
    let traffic: SceneMessages
    let shown: NodeSet

    private var world: Simulation { scene.cluster.world }

    var conversations: [Conversation] {
        // The selected message may have left before a partition came between its two ends.
        if let ends = scene.selectedFlight?.ends, shown.contains(ends.hub),
            !scene.sides.contains(where: { $0.contains(ends.hub) && $0.contains(ends.peer) })
        {
            return [conversation(of: ends.hub, among: shown.intersection([ends.hub, ends.peer]))]
        }
        return scene.sides.compactMap { side in
            let members: NodeSet = side.intersection(shown)
            return speaker(among: members).map { conversation(of: $0, among: members) }
        }
    }

    // MARK: Who speaks

    func speaker(among members: NodeSet) -> NodeID? {
        if let hub = scene.selectedFlight?.ends.hub, members.contains(hub) { return hub }
        let active: [NodeID] = members.filter { scene[$0].leadsOrCampaigns }
        let wishes: [NodeID?] = [scene.cursor.node, scene.isFocused ? nil : scene.toldNode]
        if let candidate = scene.selectedCandidate, members.contains(candidate) { return candidate }
        for case let wish? in wishes where active.contains(wish) { return wish }
        if let newest = active.max(by: { precedence(of: $0) < precedence(of: $1) }) {
            return newest
        }
        // A node that has crashed or stepped down keeps its wires while messages are on them.
        return traffic.inFlight.first { message in
            let ends: (hub: NodeID, peer: NodeID) = message.flight.ends
            return isShown(message.flight) && members.contains(ends.hub)
                && members.contains(ends.peer)
        }?.flight.ends.hub
    }

    /// The newest term comes first, then a leader, and then the earliest campaign. Before all that,
    /// a page prefers a node that it is about, and that has something in flight.
    private func precedence(of id: NodeID) -> (Int, Term, Int, Int) {
        let status: NodeState = scene[id].status
        let start: Int = world.campaigns.latest(of: id)?.id ?? 0
        var interest = 0
        if scene.isFocused {
            if scene[id].emphasis != .nothing { interest += 2 }
            if traffic.inFlight.contains(where: { $0.flight.ends.hub == id }) { interest += 1 }
        }
        return (interest, status.term ?? 0, status.role == .leader ? 1 : 0, -start)
    }

    /// A frozen node's note counts the messages that wait for it.
    private func isShown(_ flight: Flight) -> Bool {
        !flight.isWaiting || flight.number == scene.cursor.message
    }

    // MARK: What the links say

    func conversation(of speaker: NodeID, among members: NodeSet) -> Conversation {
        let node: SceneNode = scene[speaker]
        let style: StyleRole = scene.roleFill(of: node)?.style ?? .messageLost
        var byPeer: [[SceneMessage]] = Array(repeating: [], count: scene.nodes.count)
        for message in traffic.inFlight {
            let (hub, peer) = message.flight.ends
            guard hub == speaker, members.contains(peer), isShown(message.flight) else { continue }
            byPeer[peer.arrayIndex].append(message)
        }
        let audience: NodeSet = audience(of: node)
        let links: [Conversation.Link] = members.subtracting([speaker]).compactMap { peer in
            let own: [SceneMessage] = byPeer[peer.arrayIndex]
            guard audience.contains(peer) || !own.isEmpty else { return nil }
            let outbound: [SceneMessage] = own.filter { $0.flight.isOutbound }
            let inbound: [SceneMessage] = own.filter { !$0.flight.isOutbound }
            return Conversation.Link(
                peer: peer, cut: traffic.cut(from: speaker, to: peer),
                isPeerDown: !scene[peer].status.isUp,
                outbound: packet(of: outbound, style) ?? loss(from: speaker, to: peer),
                inbound: packet(of: inbound, style) ?? loss(from: peer, to: speaker))
        }
        let hasRival: Bool = members.contains { $0 != speaker && scene[$0].leadsOrCampaigns }
        return Conversation(speaker: speaker, style: style, hasRival: hasRival, links: links)
    }

    /// The nodes that a leader or candidate sends to.
    private func audience(of speaker: SceneNode) -> NodeSet {
        let status: NodeState = speaker.status
        guard speaker.leadsOrCampaigns else { return [] }
        guard status.isSimulated else { return shown }
        return status.role == .leader ? status.configuration.members : status.configuration.electors
    }

    /// The most important of the messages in one direction, with those that are like it.
    private func packet(of messages: [SceneMessage], _ speakerStyle: StyleRole) -> Packet? {
        if let selected = messages.first(where: { $0.flight.number == scene.cursor.message }) {
            var packet: Packet = packet(ofBundle: [selected], speakerStyle)
            packet.isSelected = true
            packet.hasWords = true
            return packet
        }
        guard let top = messages.max(by: { rank(of: $0.flight) < rank(of: $1.flight) }) else {
            return nil
        }
        // Two replies from different elections don't say the same.
        let bundle: [SceneMessage] = messages.filter {
            $0.flight.isAlike(top.flight) && $0.flight.message.term == top.flight.message.term
        }
        let byArrival: [SceneMessage] = bundle.sorted {
            ($0.flight.arrivesAt, $0.flight.number) < ($1.flight.arrivesAt, $1.flight.number)
        }
        return packet(ofBundle: byArrival, speakerStyle)
    }

    /// Of two equal messages, the older one ranks higher, so that it is seen all the way.
    private func rank(of flight: Flight) -> (Int, Packet.Meaning, Int) {
        let isOnBallotPage: Bool = scene.isFocused && scene.ballots?.includes(flight) == true
        let isWanted: Bool = isTold(flight) || flight.isHeld || isOnBallotPage
        return (isWanted ? 1 : 0, traffic.meaning(of: flight), -flight.number)
    }

    /// Whether the headline's event has sent it.
    private func isTold(_ flight: Flight) -> Bool {
        guard let event = scene.viewpoint.toldEvent else { return false }
        return flight.message.cause == event.number
    }

    private func packet(ofBundle bundle: [SceneMessage], _ speakerStyle: StyleRole) -> Packet {
        var packet: Packet = traffic.packet(of: bundle)
        let flight: Flight = bundle[0].flight
        if packet.style == .roleLeader || packet.style == .roleCandidate {
            packet.style = speakerStyle
        }
        if flight.message.kind.isAboutVotes, !flight.isOutbound {
            describe(&packet, answering: flight)
        }
        if packet.kind == .message(.append), scene.hasProgress,
            let check = scene[packet.receiver].check, check.probed == flight.message.position
        {
            packet.question = check.question
        }
        // An AppendEntries without entries is only the question.
        if packet.contents.isEmpty { packet.contents = packet.question }
        packet.hasWords = hasWords(packet, flight)
        packet.isSubject =
            scene.isFocused && !scene.isMoving
            && traffic.inFlight.allSatisfy { traffic.meaning(of: $0.flight) <= .routine }
        if isBesideThePoint(flight) { (packet.isReceded, packet.style) = (true, .messageLost) }
        return packet
    }

    /// Whether a page names another peer than this message's, or another leader or candidate.
    private func isBesideThePoint(_ flight: Flight) -> Bool {
        guard scene.isFocused else { return false }
        let (hub, peer) = flight.ends
        let others: [SceneNode] = scene.nodes.filter { $0.id != hub && $0.emphasis != .nothing }
        if scene[peer].emphasis == .nothing { return !others.isEmpty }
        return scene[hub].emphasis == .nothing && others.contains { $0.leadsOrCampaigns }
    }

    /// A ballot knows more than its reply does: the reason for a refusal, and the election.
    private func describe(_ packet: inout Packet, answering flight: Flight) {
        guard let answer = packet.contents.last,
            let campaign = world.campaigns.campaign(of: flight)
        else { return }
        if world.campaigns.latest(of: campaign.candidate)?.id != campaign.id {
            // A late answer would otherwise be read as a vote in the candidate's present election.
            let terms: [String] = scene.forms(
                campaign.isPreVote ? "ballot.preVote" : "ballot.term", "term" => campaign.term)
            packet.contents = terms.map { "\($0): \(answer)" } + scene.forms("wire.late")
            packet.style = .textDim
        } else if flight.message.reject {
            let format = BallotFormatter(campaign, in: world, scene.l10n)
            let reasons: [String] = format.reason(of: flight.message.from)
            packet.contents = reasons.map { scene.say("ballot.no", "reason" => $0) } + [answer]
        }
    }

    /// Routine messages are arrowheads. While the cluster plays, so are the writes of a workload,
    /// which no headline tells. That depends on the message alone, so a label never flickers.
    private func hasWords(_ packet: Packet, _ flight: Flight) -> Bool {
        let peer: NodeID = flight.ends.peer
        // A page's caption may be about any message of a node that it names.
        let isOnPage: Bool = scene.isFocused && scene[peer].emphasis != .nothing
        let isAskedFor: Bool = isOnPage || scene.cursor.row == peer || flight.isHeld
        if isAskedFor || !packet.question.isEmpty { return true }
        guard scene.isMoving else { return !packet.isRoutine || isTold(flight) }
        switch packet.meaning {
        case .heartbeat, .routine: return false
        case .acknowledgment, .entries: return world.workload == nil || scene[peer].isUnderRepair
        case .chunks, .vote, .refusal, .newerTerm: return true
        }
    }

    private func loss(from sender: NodeID, to receiver: NodeID) -> Packet? {
        // A cut link has its own mark.
        let newest: LostMessage? = traffic.lost.first {
            $0.from == sender && $0.to == receiver && $0.wasLostInTransit
        }
        guard let lost = newest else { return nil }
        var packet: Packet = traffic.packet(of: lost)
        packet.hasWords = !scene.isMoving
        return packet
    }
}
