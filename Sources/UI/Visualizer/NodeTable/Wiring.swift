import RaftSim
import Narrators
import TerminalUI

/// The right part of the table. Each leader has a trunk down the right edge, with a
/// wire to each node on its side of a partition; messages travel on those wires.
struct Wiring {
    private struct Trunk {
        let hub: NodeID
        /// Which line of each band its wires use, and which column it takes.
        let line: Int
        let group: NodeSet
        /// How many trunks its group has.
        let siblings: Int
    }

    private(set) var wires: [Wire] = []
    private var trunks: [Trunk] = []
    private let cluster: NodeTableViewModel
    private let layout: NodeTableLayout
    private let l10n: Localizer
    private let start: Int
    private let edge: Int
    private let lines: Int

    /// Packets of one kind that are closer than this many columns are drawn as one.
    private static let nearby = 24

    /// - Parameters:
    ///   - flights: the messages that the ballot grid does not show.
    ///   - edge: the column after the rightmost trunk.
    init(
        _ model: Model, _ cluster: NodeTableViewModel, _ layout: NodeTableLayout, lines: Int,
        flights: [Flight], start: Int, edge: Int
    ) {
        (self.cluster, self.layout, l10n) = (cluster, layout, model.l10n)
        (self.start, self.edge, self.lines) = (start, edge, lines)
        let senders = NodeSet(flights.map(\.ends.hub))
        let shown = NodeSet(layout.nodes.map(\.id))
        let byPeer = Dictionary(grouping: flights, by: \.ends.peer)
        let losses = LostMessage.recent(in: model.history).filter {
            $0.wasLostInTransit && !$0.kind.isAboutVotes
        }
        for group in cluster.groups {
            // A node that has stepped down keeps its trunk while its messages are in flight.
            let active = cluster.leaders.filter(group.intersection(shown).contains)
            let former = senders.intersection(group).intersection(shown).subtracting(
                NodeSet(active))
            let hubs = (active + former).prefix(min(3, lines))
            let own = hubs.enumerated().map {
                Trunk(hub: $1, line: $0, group: group, siblings: hubs.count)
            }
            trunks += own
            for (node, y) in layout.nodes where group.contains(node) {
                let lost = losses.filter { ($0.kind.isOutbound ? $0.to : $0.from) == node }
                addWires(byPeer[node] ?? [], lost, own, y, model.glyphs)
            }
        }
    }

    /// Puts the messages of one node on the lines of its band.
    private mutating func addWires(
        _ flights: [Flight], _ losses: [LostMessage], _ trunks: [Trunk], _ y: Int, _ glyphs: Glyphs
    ) {
        let end = edge - 2 * max(1, trunks.count) + 1
        // With one trunk, requests use the first line and replies the second.
        func line(_ hub: NodeID, isOutbound: Bool) -> Int {
            guard trunks.count > 1 else { return isOutbound || lines == 1 ? 0 : 1 }
            return trunks.first { $0.hub == hub }?.line ?? trunks.count - 1
        }
        var bundles: [[Flight]] = []
        var columns: [Int] = []
        for flight in flights.sorted(by: { ($0.arrivesAt, $0.number) < ($1.arrivesAt, $1.number) })
        {
            let column = FlightProgress(flight, at: cluster.world.now).head(in: end - start)
            let near = bundles.indices.last {
                bundles[$0][0].isAlike(flight) && abs(columns[$0] - column) < Wiring.nearby
            }
            if let near { bundles[near].append(flight) } else { bundles.append([flight]) }
            if near == nil { columns.append(column) }
        }
        var packets: [[Packet]] = [[], [], []]
        for bundle in bundles {
            let (hub, isOutbound) = (bundle[0].ends.hub, bundle[0].isOutbound)
            // With several trunks, a message names its far end, so that nobody has to trace wires.
            let namesHub = !trunks.contains { $0.hub == hub } || trunks.count > 1
            let packet = Packet(bundle, at: cluster.world.now, namesHub: namesHub, l10n, glyphs)
            packets[line(hub, isOutbound: isOutbound)].append(packet)
        }
        for lost in losses.prefix(1) {
            let isOutbound = lost.kind.isOutbound
            packets[line(isOutbound ? lost.from : lost.to, isOutbound: isOutbound)]
                .append(Packet(lost, l10n))
        }
        // A third line takes the requests without entries off a crowded wire.
        if lines > 2, trunks.count < 2, packets[0].count > 1 {
            let lowest = packets[0].map(\.rank).min()
            let moved = packets[0].dropFirst().lastIndex { $0.rank == lowest } ?? 0
            packets[2] = [packets[0].remove(at: moved)]
        }
        for (line, packets) in packets.enumerated() where !packets.isEmpty {
            wires.append(Wire(packets, start, end, y + line, glyphs))
        }
    }

    /// For the heading: the name that all requests without room for one have in common.
    var missingName: String? {
        let unnamed = wires.flatMap(\.placed).filter { $0.name.isEmpty && $0.packet.isOutbound }
        let names = Set(unnamed.compactMap(\.packet.names.last))
        return names.count == 1 ? names.first : nil
    }

    /// - Parameter chosen: the selected message.
    func draw(chosen: Int?, on canvas: inout Canvas) {
        let busy = Set(wires.map(\.y))
        for trunk in trunks { drawBranches(of: trunk, busy: busy, on: &canvas) }
        for trunk in trunks { drawColumn(of: trunk, on: &canvas) }
        for wire in wires { wire.draw(chosen: chosen, on: &canvas) }
    }

    /// A trunk has the color of its term. It is gray once its node has stepped down.
    private func style(of hub: NodeID) -> StyleRole {
        cluster.leaders.contains(hub) ? .term(cluster.status(of: hub).term ?? 0) : .border
    }

    private func x(of trunk: Trunk) -> Int { edge - 1 - 2 * trunk.line }

    private func drawBranches(of trunk: Trunk, busy: Set<Int>, on canvas: inout Canvas) {
        let (glyphs, x) = (canvas.glyphs, x(of: trunk))
        let end = edge - 2 * trunk.siblings + 1
        for (node, top) in layout.nodes where trunk.group.contains(node) {
            let y = top + trunk.line
            guard node != trunk.hub else {
                let line = cluster.leaders.contains(node) ? glyphs.trunk : glyphs.wire
                canvas.fill(line, start, x, y, style(of: node))
                continue
            }
            let cut = cutLabels(from: trunk.hub, to: node, in: cluster.world, glyphs)
            // With several trunks, idle wires are left out.
            guard trunk.siblings == 1 || busy.contains(y) || !cut.isEmpty else { continue }
            let isUp = cluster.status(of: node).isUp
            canvas.fill(isUp ? glyphs.wire : glyphs.missing, start, x, y, .border)
            canvas.center(canvas.fitting(cut, end - start), start, end, y, .linkCut, .bold)
        }
    }

    private func drawColumn(of trunk: Trunk, on canvas: inout Canvas) {
        let rows = layout.nodes.filter { trunk.group.contains($0.id) }
        guard let top = rows.first?.y, let bottom = rows.last?.y, top < bottom else { return }
        let (glyphs, style) = (canvas.glyphs, style(of: trunk.hub))
        let lowest = wires.map(\.y).filter { (bottom..<bottom + lines).contains($0) }.max()
        var (first, last) = (top, lowest ?? bottom)
        var joined: Set<Int> = []
        if trunk.siblings > 1 {
            // One of several trunks reaches only as far as its own wires.
            joined = Set(rows.map { $0.y + trunk.line }).filter {
                canvas.buffer[x(of: trunk) - 1, $0].style != .background
            }
            (first, last) = (joined.min() ?? 0, joined.max() ?? 0)
        }
        for y in first...last where first < last {
            let isOwn = rows.contains { $0.id == trunk.hub && $0.y + trunk.line == y }
            let isJoint =
                trunk.siblings == 1
                ? canvas.buffer[x(of: trunk) - 1, y].style != .background
                    || wires.contains { $0.y == y } : joined.contains(y)
            // The wire of an outer trunk passes over this one.
            guard isJoint || canvas.buffer[x(of: trunk), y].isBlank else { continue }
            let index = y == first ? 0 : y == last ? 2 : 1
            let isDouble = isOwn && cluster.leaders.contains(trunk.hub)
            let joints = isDouble ? glyphs.trunkJoints : glyphs.wireJoints
            canvas.put(isJoint ? joints[index] : glyphs.trunkDown, at: x(of: trunk), y, style)
        }
    }

    /// The label of a wire that is cut in one direction or both, longest first; empty if it is not.
    private func cutLabels(
        from hub: NodeID, to node: NodeID, in world: Simulation, _ glyphs: Glyphs
    ) -> [String] {
        let text: String
        switch (world.network[hub, node].isCut, world.network[node, hub].isCut) {
        case (true, true): text = l10n.say("rows.noLink", ["node": hub])
        case (true, false): text = l10n.say("rows.nothingFrom", ["node": hub])
        case (false, true): text = l10n.say("rows.nothingTo", ["node": hub])
        case (false, false): return []
        }
        return [text, l10n.say("wire.cut")].map { "\(glyphs.wall) \($0) \(glyphs.wall)" } + [
            "\(glyphs.wall)"
        ]
    }
}

extension LostMessage {
    /// Whether it was lost in transit. A loss at a cut link or a crashed node is not worth showing.
    fileprivate var wasLostInTransit: Bool {
        switch reason {
        case .dropped, .damaged, .chance: true
        case .linkCut, .receiverDown: false
        }
    }
}
