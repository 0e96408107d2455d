import Localization
import Narrators
import RaftSim
import Scenes
import TerminalUI

/// Writes a diagram's messages and cut links. Each is a wire, with its label in the row of the end
/// that doesn't lead.
struct DiagramWires {
    let scene: Scene
    let network: Network

    /// With more cuts than this for each node, wires are a tangle, and the nodes' notes must do.
    private static let maxCutsPerNode = 2

    func write(to json: inout JSONText) {
        guard let messages = scene.messages else { return }
        json.flag("showsMessages", true)
        json.array("wires") { json in
            for cut in cuts {
                json.object { json in
                    Self.writeEnds(cut.from, cut.to, !scene.leaders.contains(cut.to), to: &json)
                    json.field("state", cut.isMutual ? "cut" : "cutOneWay")
                    json.labels("labels", cut.labels)
                    json.color(.linkCut)
                }
            }
            for bundle in bundles(of: messages) {
                json.object { json in
                    Self.write(bundle[0], to: &json)
                    write(messages.packet(of: bundle), to: &json)
                }
            }
            // As in the terminal, a row has only its newest loss.
            var rows: NodeSet = []
            for lost in messages.lost where lost.wasLostInTransit {
                let packet: Packet = messages.packet(of: lost)
                let row: NodeID = packet.isOutbound ? lost.to : lost.from
                guard !rows.contains(row) else { continue }
                rows.insert(row)
                json.object { json in
                    Self.writeEnds(lost.from, lost.to, packet.isOutbound, to: &json)
                    json.field("state", "lost")
                    write(packet, to: &json)
                }
            }
        }
    }

    /// Writes where a message is.
    static func write(_ message: SceneMessage, to json: inout JSONText) {
        let flight: Flight = message.flight
        writeEnds(flight.message.from, flight.message.to, flight.isOutbound, to: &json)
        json.field("number", flight.number)
        if flight.isHeld { json.field("state", "held") }
        json.time("sentAt", flight.sentAt)
        json.field("duration", raw: String(message.progress.total))
    }

    private static func writeEnds(
        _ from: NodeID, _ to: NodeID, _ isOutbound: Bool, to json: inout JSONText
    ) {
        json.node("from", from)
        json.node("to", to)
        json.node("row", isOutbound ? to : from)
    }

    private func write(_ packet: Packet, to json: inout JSONText) {
        let names: [String] = packet.countedNames
        var labels: [String] = names
        if let contents = packet.contents.first { labels = names.map { "\($0): \(contents)" } }
        // A page with a focus makes room for the last label. Any other page has to shorten it.
        if !scene.isFocused, let name = names.last {
            labels += packet.contents.dropFirst().map { "\(name): \($0)" }
        }
        json.labels("labels", labels)
        json.color(packet.style)
        json.flag("isRoutine", packet.isRoutine)
    }

    /// The messages that no ballot shows. Those that are alike share a wire.
    private func bundles(of messages: SceneMessages) -> [[SceneMessage]] {
        var rows: [[[SceneMessage]]] = scene.nodes.map { _ in [] }
        let inOrder: [SceneMessage] = messages.inFlight
            .filter { scene.ballots?.includes($0.flight) != true }
            .sorted { $0.flight.number < $1.flight.number }
        for message in inOrder {
            let (hub, peer) = message.flight.ends
            let row: Int = peer.arrayIndex
            guard rows.indices.contains(row), rows.indices.contains(hub.arrayIndex) else {
                continue
            }
            if let alike = rows[row].firstIndex(where: { $0[0].flight.isAlike(message.flight) }) {
                rows[row][alike].append(message)
            } else {
                rows[row].append([message])
            }
        }
        return rows.flatMap { $0 }
    }

    /// The cut links that no partition's wall stands for; none if the scene hides the messages.
    var cuts: [(from: NodeID, to: NodeID, isMutual: Bool, labels: [String])] {
        guard scene.messages != nil else { return [] }
        var links: [(from: NodeID, to: NodeID)] = []
        for side in scene.sides {
            for from in side {
                let unreachable = network.peers(of: from) { outbound, _ in outbound.isCut }
                for to in unreachable.intersection(side) where from < to || !network[to, from].isCut
                {
                    links.append((from, to))
                }
            }
        }
        guard links.count <= Self.maxCutsPerNode * scene.nodes.count else { return [] }
        return links.map { from, to in
            let isMutual: Bool = network[to, from].isCut
            let labels: [String] = scene.forms(
                isMutual ? "wire.cutBothWays" : "wire.cutOneWay", "from" => from, "to" => to)
            return (from, to, isMutual, labels)
        }
    }
}
