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
        self.lost = lost.filter { $0.wasLostInTransit && !$0.kind.isAboutVotes }
    }

    /// Names one message, or several that are alike and are drawn as one.
    package func packet(of messages: [SceneMessage]) -> Packet {
        let flights: [Flight] = messages.map { $0.flight }
        return Packet(
            flights, messages[0].progress, isNews: flights.contains(where: isNews), l10n, glyphs)
    }

    private func isNews(_ flight: Flight) -> Bool {
        guard flight.message.kind == .appendResponse, let reply = flight.completeMessage,
            !reply.reject, cluster.leaders.contains(reply.to),
            let known = cluster.world.indexes(of: reply.from, at: reply.to)
        else { return true }
        return reply.index > known.match
    }

    package func packet(of lost: LostMessage) -> Packet { Packet(lost, l10n) }

    /// A link between a leader and a node that is cut in one direction or both.
    package struct Cut {
        /// The longest form first.
        package let labels: [String]
        package var isMutual = false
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
            return Cut(labels: texts.map(walled) + ["\(glyphs.wall)"], isMutual: true)
        case (true, false):
            return Cut(labels: oneWay(l10n.say("rows.nothingFrom", ["node": hub]), hub, node))
        case (false, true):
            return Cut(labels: oneWay(l10n.say("rows.nothingTo", ["node": hub]), node, hub))
        case (false, false): return nil
        }
    }
}
