import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The part of the table to the right of the logs: the hubs, their wires, and every message.
struct Wiring {
    private(set) var views: [HubView] = []
    private var wires: [(wire: Wire, view: Int)] = []
    /// The messages that have no wire, by the node beside whose log they are drawn.
    private var strays: [(node: NodeID, messages: [SceneMessage])] = []
    private let scene: Scene
    private let layout: NodeTableLayout
    private let logEnds: [Int]

    /// - Parameter logEnds: the column after each node's log, by `arrayIndex`.
    init(_ scene: Scene, _ sides: [HubPlanner], _ layout: NodeTableLayout, logEnds: [Int]) {
        self.scene = scene
        self.layout = layout
        self.logEnds = logEnds
        views = sides.flatMap { side in
            side.hubs.compactMap { HubView($0, side: side.side, layout, logEnds: logEnds, scene) }
        }
        var byPeer: [[SceneMessage]] = Array(repeating: [], count: scene.nodes.count)
        for message in scene.traffic?.inFlight ?? [] {
            let peer: Int = message.flight.ends.peer.arrayIndex
            if byPeer.indices.contains(peer) { byPeer[peer].append(message) }
        }
        for (position, view) in views.enumerated() {
            for route in view.routes {
                let peer: Int = route.peer.arrayIndex
                let own: [SceneMessage] = byPeer[peer].filter { carrier(of: $0.flight) == position }
                if !own.isEmpty { byPeer[peer].removeAll { carrier(of: $0.flight) == position } }
                wires.append((Wire(route, of: view, messages: own, scene), position))
            }
        }
        strays = zip(scene.nodes, byPeer).filter { !$1.isEmpty }.map { ($0.id, $1) }
    }

    /// The position in `views` of the hub on whose wires a message travels.
    private func carrier(of flight: Flight) -> Int? {
        let node: NodeID = flight.ends.hub
        if let id = scene.ballots?.campaignID(of: flight),
            let own = views.firstIndex(where: { $0.hub.campaign?.campaign.id == id }),
            views[own].hub.hasWires
        {
            return own
        }
        return views.lastIndex { $0.hub.node == node && $0.hub.hasWires }
    }

    /// Draws the lines, the tallies, and what is on the wires.
    /// - Returns: the words of each hub's node that are still to be placed.
    mutating func drawWires(on canvas: inout Canvas) -> [NodeID: [Note]] {
        for view in views { view.drawRail(on: &canvas) }
        for view in views { view.drawPort(on: &canvas) }
        for index in wires.indices { wires[index].wire.drawLine(on: &canvas) }
        var notes: [NodeID: [Note]] = [:]
        for view in views { notes[view.hub.node, default: []] += view.drawTally(on: &canvas) }
        for index in wires.indices {
            let copies = views[wires[index].view].entries?.copies
            wires[index].wire.drawRiders(copies: copies, on: &canvas)
        }
        return notes
    }

    /// Draws what has to make do with the room that the notes have left.
    /// - Returns: the numbers of the messages that are neither drawn nor counted.
    mutating func drawRest(on canvas: inout Canvas) -> [Int] {
        var missing: [Int] = []
        for index in wires.indices { missing += wires[index].wire.drawRest(on: &canvas) }
        for (node, messages) in strays { missing += draw(messages, beside: node, on: &canvas) }
        return missing
    }

    /// A message without a wire names its other end.
    private func draw(_ messages: [SceneMessage], beside node: NodeID, on canvas: inout Canvas)
        -> [Int]
    {
        // Among the columns of rivals, it would seem to belong to one of them.
        let hubCount: Int = views.count {
            $0.hub.node == node || $0.routes.contains { $0.peer == node }
        }
        guard let band = layout.band(of: node), hubCount < 2 else {
            return messages.map(\.flight.number)
        }
        let columns: Range<Int> = span(logEnds[node.arrayIndex] + 1, canvas.area.maxX - 1)
        let rows: [Int] = band.rowsBesideWire + [band.wire]
        var missing: [Int] = []
        for token in Token.bundles(of: messages, in: scene) {
            let other: NodeID = token.messages[0].flight.ends.hub
            let end: String = scene.say(
                token.packet.isOutbound ? "wire.from" : "wire.to", ["node": other])
            let labels: [String] = token.packet.names.map { "\($0) \(end)" } + [end]
            let isDrawn: Bool = rows.contains { y in
                token.draw(labels, in: columns, y, isFilled: false, on: &canvas) != nil
            }
            missing += token.messages.dropFirst(isDrawn ? 1 : 0).map(\.flight.number)
        }
        return canvas.drawCount(of: missing, in: columns, rows: rows, scene.l10n) ? [] : missing
    }
}
