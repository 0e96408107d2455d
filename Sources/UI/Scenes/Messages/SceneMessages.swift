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

    init(_ cluster: ClusterOverview, _ lost: [LostMessage], _ l10n: Localizer, _ glyphs: Glyphs) {
        self.cluster = cluster
        self.l10n = l10n
        self.glyphs = glyphs
        let now = cluster.world.now
        inFlight = cluster.flights.map { SceneMessage($0, at: now) }
        self.lost = lost.filter { $0.wasLostInTransit && !$0.kind.isAboutVotes }
    }

    /// Names one message, or several that are alike and are drawn as one.
    /// - Parameter namesHub: whether the name has to say which leader or candidate is at one end.
    package func packet(of messages: [SceneMessage], namesHub: Bool) -> Packet {
        Packet(messages.map(\.flight), messages[0].progress, namesHub: namesHub, l10n, glyphs)
    }

    package func packet(of lost: LostMessage) -> Packet { Packet(lost, l10n) }

    /// A link between a leader and a node that is cut in one direction or both.
    package struct Cut {
        /// The longest form first.
        package let labels: [String]
        package var letsRequestsPass = false
    }

    package func cut(from hub: NodeID, to node: NodeID) -> Cut? {
        func walled(_ text: String) -> String { "\(glyphs.wall) \(text) \(glyphs.wall)" }
        func oneWay(_ text: String, _ from: NodeID, _ to: NodeID) -> [String] {
            let link = "\(l10n.name(from))\(glyphs.arrow)\(l10n.name(to))"
            let arrow = from == hub ? glyphs.arrowLeft : glyphs.arrowRight
            return [walled(text), "\(link) \(l10n.say("wire.cut"))", "\(arrow)\(glyphs.wall)"]
        }
        switch (cluster.world.network[hub, node].isCut, cluster.world.network[node, hub].isCut) {
        case (true, true):
            let texts = [l10n.say("rows.noLink", ["node": hub]), l10n.say("wire.cut")]
            return Cut(labels: texts.map(walled) + ["\(glyphs.wall)"])
        case (true, false):
            return Cut(labels: oneWay(l10n.say("rows.nothingFrom", ["node": hub]), hub, node))
        case (false, true):
            let labels = oneWay(l10n.say("rows.nothingTo", ["node": hub]), node, hub)
            return Cut(labels: labels, letsRequestsPass: true)
        case (false, false): return nil
        }
    }
}
