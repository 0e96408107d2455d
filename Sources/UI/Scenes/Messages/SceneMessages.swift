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
    /// Those that were lost in transit a moment ago, newest first. A ballot shows its own.
    package let lost: [LostMessage]
    private let cluster: ClusterOverview
    private let l10n: Localizer
    private let glyphs: Glyphs

    init(_ history: History, _ cluster: ClusterOverview, _ l10n: Localizer, _ glyphs: Glyphs) {
        self.cluster = cluster
        self.l10n = l10n
        self.glyphs = glyphs
        let now = cluster.world.now
        inFlight = cluster.flights.map { SceneMessage($0, at: now) }
        lost = LostMessage.recent(in: history).filter {
            $0.wasLostInTransit && !$0.kind.isAboutVotes
        }
    }

    /// Names one message, or several that are alike and are drawn as one.
    /// - Parameter namesHub: whether the name has to say which leader or candidate is at one end.
    package func packet(of messages: [SceneMessage], namesHub: Bool) -> Packet {
        Packet(messages.map(\.flight), messages[0].progress, namesHub: namesHub, l10n, glyphs)
    }

    package func packet(of lost: LostMessage) -> Packet { Packet(lost, l10n) }

    /// The forms of the label of a link that is cut in one direction or both; empty if it is not.
    package func cutLabel(from hub: NodeID, to node: NodeID) -> [String] {
        let text: String
        switch (cluster.world.network[hub, node].isCut, cluster.world.network[node, hub].isCut) {
        case (true, true): text = l10n.say("rows.noLink", ["node": hub])
        case (true, false): text = l10n.say("rows.nothingFrom", ["node": hub])
        case (false, true): text = l10n.say("rows.nothingTo", ["node": hub])
        case (false, false): return []
        }
        return [text, l10n.say("wire.cut")]
    }
}
