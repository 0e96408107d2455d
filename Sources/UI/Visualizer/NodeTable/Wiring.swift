import RaftSim
import Narrators
import TerminalUI

/// The right part of the table. Each leader or candidate has a trunk down the right edge, with a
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

    /// - Parameter edge: the column after the rightmost trunk.
    init(
        _ model: Model, _ cluster: NodeTableViewModel, _ layout: NodeTableLayout, lines: Int,
        start: Int, edge: Int
    ) {
        (self.cluster, self.layout, l10n) = (cluster, layout, model.l10n)
        (self.start, self.edge, self.lines) = (start, edge, lines)
        let senders = NodeSet(cluster.flights.map(\.ends.hub))
        let shown = NodeSet(layout.nodes.map(\.id))
        let flights = Dictionary(grouping: cluster.flights, by: \.ends.peer)
        let losses = LostMessage.recent(in: model.history).filter(\.wasLostInTransit)
        for group in cluster.groups {
            // A node that has stepped down keeps its trunk while its messages are in flight.
            let active = cluster.hubs.intersection(group).intersection(shown).sorted {
                (-(cluster.status(of: $0).term ?? 0), $0.rawValue) < (
                    -(cluster.status(of: $1).term ?? 0), $1.rawValue
                )
            }
            let former = senders.intersection(group).intersection(shown).subtracting(cluster.hubs)
            let hubs = (active + former).prefix(min(3, lines))
            let own = hubs.enumerated().map {
                Trunk(hub: $1, line: $0, group: group, siblings: hubs.count)
            }
            trunks += own
            for (node, y) in layout.nodes where group.contains(node) {
                let lost = losses.filter { ($0.kind.isOutbound ? $0.to : $0.from) == node }
                addWires(flights[node] ?? [], lost, own, y, model.glyphs)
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
            var packet = Packet(bundle, at: cluster.world.now, namesHub: namesHub, l10n, glyphs)
            if packet.style == .term(cluster.term), let mark = cluster.mark(of: hub, glyphs) {
                packet.style = mark.style
            }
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

    /// A trunk has the color of its term, unless it must be told apart from a rival's. It is gray
    /// once its node has stepped down.
    private func style(of hub: NodeID, _ glyphs: Glyphs) -> StyleRole {
        guard cluster.hubs.contains(hub) else { return .border }
        return cluster.mark(of: hub, glyphs)?.style ?? .term(cluster.status(of: hub).term ?? 0)
    }

    private func x(of trunk: Trunk) -> Int { edge - 1 - 2 * trunk.line }

    private func drawBranches(of trunk: Trunk, busy: Set<Int>, on canvas: inout Canvas) {
        let (glyphs, x) = (canvas.glyphs, x(of: trunk))
        let end = edge - 2 * trunk.siblings + 1
        for (node, top) in layout.nodes where trunk.group.contains(node) {
            let y = top + trunk.line
            guard node != trunk.hub else {
                let status = cluster.status(of: node)
                let line = cluster.hubs.contains(node) ? glyphs.trunk : glyphs.wire
                canvas.fill(line, start, x, y, style(of: node, glyphs))
                if !busy.contains(y) { drawLabel(of: status, end, y, on: &canvas) }
                continue
            }
            let cut = cutLabels(from: trunk.hub, to: node, in: cluster.world, glyphs)
            if let mark = cluster.mark(of: trunk.hub, glyphs), cut.isEmpty,
                cluster.choice(of: node) == trunk.hub || busy.contains(y)
            {
                canvas.fill(glyphs.wire, start, x, y, mark.style)
                guard !busy.contains(y) else { continue }
                let forms = l10n.forms("wire.votedFor", ["mark": mark.symbol, "node": trunk.hub])
                let text = canvas.fitting(forms.map { " \($0) " }, end - start - 1)
                canvas.put(text, start + 1, y, mark.style, .bold)
                continue
            }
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
        let (glyphs, style) = (canvas.glyphs, style(of: trunk.hub, canvas.glyphs))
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
            let isDouble = isOwn && cluster.hubs.contains(trunk.hub)
            let joints = isDouble ? glyphs.trunkJoints : glyphs.wireJoints
            canvas.put(isJoint ? joints[index] : glyphs.trunkDown, at: x(of: trunk), y, style)
        }
    }

    /// Draws what a trunk says in its own row: who leads, or a candidate's votes.
    private func drawLabel(of status: NodeState, _ end: Int, _ y: Int, on canvas: inout Canvas) {
        var (x, forms): (Int, [String]) = (start + 1, [])
        let style = style(of: status.id, canvas.glyphs)
        if status.role == .leader {
            let term = status.term.map { "\($0)" } ?? "?"
            forms = l10n.forms("wire.leads", ["node": status.id, "term": term])
        } else if cluster.hubs.contains(status.id),
            let grants = cluster.world.votes(for: status.id)?.granted
        {
            let quorum = cluster.world.quorum(of: status.id)
            let (votes, needed) = (grants.map(l10n.name), quorum.needed)
            let boxes = QuorumFormatter(l10n).boxes(grants, of: quorum, canvas.glyphs)
            let counts = l10n.forms("wire.votes", ["votes": votes.count, "needed": needed])
            let ballot = (votes.map(canvas.width).max() ?? 2) + 2
            if quorum.outgoing != nil {
                forms = l10n.forms("wire.jointVotes", ["boxes": boxes]) + [boxes]
            } else if (ballot + 1) * needed + canvas.width(counts[0]) < end - start {
                for index in 0..<needed {
                    let name = index < votes.count ? votes[index] : canvas.hasTints ? "" : "__"
                    let modifiers: Modifiers = index < votes.count ? [.solid, .bold] : .pale
                    canvas.put(" ", x - 1, y, style)
                    canvas.fill(" ", x, x + ballot, y, style, modifiers)
                    canvas.center(name, x, x + ballot, y, style, modifiers)
                    x += ballot + 1
                }
                (x, forms) = (x - 1, counts)
            } else {
                forms = (needed > 4 ? [] : counts.map { "\(boxes) \($0)" }) + counts + [boxes]
                if let mark = cluster.mark(of: status.id, canvas.glyphs) {
                    forms = forms.map { "\(mark.symbol) \($0)" }
                }
            }
        }
        canvas.put(canvas.fitting(forms.map { " \($0) " }, end - x), x, y, style, .bold)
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
