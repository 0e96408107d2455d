import Narrators
import RaftSim
import Scenes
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
    /// For each follower, the message that is named after its answer to the consistency check.
    private var rejections: [NodeID: Int] = [:]
    private let scene: Scene
    private let messages: SceneMessages
    private let layout: NodeTableLayout
    private let start: Int
    private let edge: Int
    private let lines: Int

    /// Packets of one kind that are closer than this many columns are drawn as one.
    private static let nearby = 24

    /// - Parameters:
    ///   - inFlight: the messages that the ballot grid does not show.
    ///   - edge: the column after the rightmost trunk.
    /// - Returns: nil if the scene hides the messages.
    init?(
        _ scene: Scene, _ layout: NodeTableLayout, lines: Int, inFlight: [SceneMessage], start: Int,
        edge: Int
    ) {
        guard let messages = scene.messages else { return nil }
        (self.scene, self.messages, self.layout) = (scene, messages, layout)
        (self.start, self.edge, self.lines) = (start, edge, lines)
        let senders = NodeSet(inFlight.map(\.flight.ends.hub))
        let shown = NodeSet(layout.nodes.map(\.id))
        let byPeer = Dictionary(grouping: inFlight, by: \.flight.ends.peer)
        for group in scene.sides {
            // A node that has stepped down keeps its trunk while its messages are in flight.
            let active = scene.leaders.filter(group.intersection(shown).contains)
            let former = senders.intersection(group).intersection(shown).subtracting(
                NodeSet(active))
            let hubs = (active + former).prefix(min(3, lines))
            let own = hubs.enumerated().map {
                Trunk(hub: $1, line: $0, group: group, siblings: hubs.count)
            }
            trunks += own
            for (node, y) in layout.nodes where group.contains(node) {
                let lost = messages.lost.filter { ($0.isOutbound ? $0.to : $0.from) == node }
                addWires(byPeer[node] ?? [], lost, own, y, scene.glyphs)
            }
        }
    }

    /// Puts the messages of one node on the lines of its band.
    private mutating func addWires(
        _ inFlight: [SceneMessage], _ losses: [LostMessage], _ trunks: [Trunk], _ y: Int,
        _ glyphs: Glyphs
    ) {
        let end = edge - 2 * max(1, trunks.count) + 1
        // With one trunk, requests use the first line and replies the second.
        func line(_ hub: NodeID, isOutbound: Bool) -> Int {
            guard trunks.count > 1 else { return isOutbound || lines == 1 ? 0 : 1 }
            return trunks.first { $0.hub == hub }?.line ?? trunks.count - 1
        }
        var bundles: [[SceneMessage]] = []
        var columns: [Int] = []
        let byArrival = inFlight.sorted {
            ($0.flight.arrivesAt, $0.flight.number) < ($1.flight.arrivesAt, $1.flight.number)
        }
        for message in byArrival {
            let column = message.progress.head(in: end - start)
            let near = bundles.indices.last {
                bundles[$0][0].flight.isAlike(message.flight)
                    && abs(columns[$0] - column) < Wiring.nearby
            }
            if let near { bundles[near].append(message) } else { bundles.append([message]) }
            if near == nil { columns.append(column) }
        }
        var packets: [[Packet]] = [[], [], []]
        for bundle in bundles {
            let (hub, isOutbound) = (bundle[0].flight.ends.hub, bundle[0].flight.isOutbound)
            // With several trunks, a message names its far end, so that nobody has to trace wires.
            let namesHub = !trunks.contains { $0.hub == hub } || trunks.count > 1
            var packet = messages.packet(of: bundle, namesHub: namesHub)
            let peer = bundle[0].flight.ends.peer
            if let check = scene[peer].check, check.isRejection(bundle[0].flight), !namesHub {
                packet.explain(by: check)
                rejections[peer] = packet.number
            }
            packets[line(hub, isOutbound: isOutbound)].append(packet)
        }
        for lost in losses.prefix(1) {
            let isOutbound = lost.isOutbound
            packets[line(isOutbound ? lost.from : lost.to, isOutbound: isOutbound)]
                .append(messages.packet(of: lost))
        }
        // A third line takes the requests without entries off a crowded wire.
        if lines > 2, trunks.count < 2, packets[0].count > 1 {
            let lowest = packets[0].map(\.rank).min()
            let moved = packets[0].dropFirst().lastIndex { $0.rank == lowest } ?? 0
            packets[2] = [packets[0].remove(at: moved)]
        }
        for (line, packets) in packets.enumerated() where !packets.isEmpty {
            wires.append(Wire(packets, start, end, y + line, glyphs, isMoving: scene.isMoving))
        }
    }

    /// For the heading: the name that all requests without room for one have in common. Above
    /// a snapshot's tile, the name of its message would read as the title of the tile's data.
    var missingName: String? {
        let unnamed = wires.flatMap(\.placed).filter { $0.name.isEmpty && $0.packet.isOutbound }
        if unnamed.contains(where: { $0.packet.symbol == .installSnapshot }) { return nil }
        let names = Set(unnamed.compactMap(\.packet.names.last))
        return names.count == 1 ? names.first : nil
    }

    /// Whether a follower's rejection has had room for its reason.
    func showsAnswer(of node: NodeID) -> Bool {
        guard let number = rejections[node] else { return false }
        return wires.flatMap(\.placed).contains { $0.packet.number == number && !$0.name.isEmpty }
    }

    /// The rows that have a message.
    var busyRows: Set<Int> { Set(wires.map(\.y)) }

    /// - Parameter chosen: the selected message.
    func draw(chosen: Int?, on canvas: inout Canvas) {
        let busy = busyRows
        for trunk in trunks { drawBranches(of: trunk, busy: busy, on: &canvas) }
        for trunk in trunks { drawColumn(of: trunk, on: &canvas) }
        for wire in wires { wire.draw(chosen: chosen, on: &canvas) }
    }

    /// A trunk has the color of its term. It is gray once its node has stepped down.
    private func style(of hub: NodeID) -> StyleRole {
        scene.leaders.contains(hub) ? .term(scene[hub].status.term ?? 0) : .border
    }

    private func x(of trunk: Trunk) -> Int { edge - 1 - 2 * trunk.line }

    private func drawBranches(of trunk: Trunk, busy: Set<Int>, on canvas: inout Canvas) {
        let (glyphs, x) = (canvas.glyphs, x(of: trunk))
        let end = edge - 2 * trunk.siblings + 1
        for (node, top) in layout.nodes where trunk.group.contains(node) {
            let y = top + trunk.line
            guard node != trunk.hub else {
                let line = scene.leaders.contains(node) ? glyphs.trunk : glyphs.wire
                canvas.fill(line, start, x, y, style(of: node))
                continue
            }
            let cut = messages.cut(from: trunk.hub, to: node)
            // With several trunks, idle wires are left out.
            guard trunk.siblings == 1 || busy.contains(y) || cut != nil else { continue }
            let isUp = scene[node].status.isUp
            canvas.fill(isUp ? glyphs.wire : glyphs.missing, start, x, y, .border)
            guard let cut else { continue }
            // Replies have a line of their own, where requests that pass don't cover the label.
            let row = cut.letsRequestsPass && trunk.siblings == 1 && lines > 1 ? y + 1 : y
            guard !busy.contains(row) else { continue }
            let label: String = canvas.fitting(cut.labels, end - start)
            let left: Int = start + (end - start - canvas.width(label)) / 2
            let right: Int = canvas.put(label, left, row, .linkCut, .bold)
            canvas.keepWhole(left..<right, row)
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
            let isDouble = isOwn && scene.leaders.contains(trunk.hub)
            let joints = isDouble ? glyphs.trunkJoints : glyphs.wireJoints
            canvas.put(isJoint ? joints[index] : glyphs.trunkDown, at: x(of: trunk), y, style)
        }
    }
}
