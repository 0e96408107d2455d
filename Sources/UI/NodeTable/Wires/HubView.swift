import Narrators
import RaftSim
import Scenes
import TerminalUI

/// Draws a hub: its rail from the end of its log to its port, and its tally on that rail. The legs
/// of its wires run up and down from the port.
struct HubView {
    let hub: Hub
    let band: Band
    /// The fill of its port.
    let fill: Ink
    /// The columns between the start of its words and its port.
    let desk: Range<Int>
    /// What a leader has counted of its entries.
    let entries: SceneTally?
    /// Its wires to the nodes on its side.
    private(set) var routes: [Route] = []
    /// The legs that end in a partition's wall.
    private var severed: [(x: Int, rows: Range<Int>, wall: Int)] = []
    private let port: Range<Int>
    private let name: String
    private let logEnd: Int
    private let scene: Scene

    /// With more legs than this, they merge into one.
    private static let mostLegs = 8
    /// The least that separate legs leave of a wire.
    private static let leastWire = 16
    /// From this width on, there is a blank between the legs.
    private static let spacedWidth = 40

    /// The color of its rail and its words.
    var color: Ink { Ink(fill.style) }
    var hasTally: Bool { hub.campaign != nil || entries != nil }

    /// - Parameter logEnds: the column after each node's log, by `arrayIndex`.
    /// - Returns: nil if its node has no row.
    init?(_ hub: Hub, side: NodeSet, _ layout: NodeTableLayout, logEnds: [Int], _ scene: Scene) {
        guard let rank = layout.nodes.firstIndex(where: { $0.id == hub.node }) else { return nil }
        let node: SceneNode = scene[hub.node]
        self.hub = hub
        self.scene = scene
        band = layout.nodes[rank].band
        let own: Ink? = hub.isActive && !node.isGray ? scene.roleInk(of: node) : nil
        fill = own ?? Ink.gray.with(.deep)
        let leads: Bool = hub.isActive && scene.leaders.contains(hub.node)
        entries = leads ? scene.tally(ofLeader: hub.node) : nil
        logEnd = logEnds[hub.node.arrayIndex]
        name = TextMetrics.truncated(
            scene.l10n.name(hub.node), columns: max(2, hub.columns.count / 4), glyphs: scene.glyphs)

        // The nearest node has the innermost leg, so that no wires cross.
        let above = Array(layout.nodes[..<rank].reversed())
        let below = Array(layout.nodes[(rank + 1)...])
        let legs: Int = max(above.count, below.count)
        let step: Int = Self.step(between: legs, in: hub.columns.count, scene.glyphs)
        let spread: Int = step * max(0, legs - 1) + 1
        let margin: Int = hub.columns.count < HubPlanner.leastWithReasons ? 0 : 2
        port = hub.columns.suffix(hub.hasWires ? max(spread, TextMetrics.width(name) + margin) : 0)
        let gap: Int = hub.hasWires && margin == 0 ? 1 : 0
        desk = span(hub.startsAtLogs ? logEnd : hub.columns.lowerBound, port.lowerBound - gap)
        for peers in [above, below] {
            for (position, peer) in peers.enumerated() {
                let x: Int = hub.columns.upperBound - spread + step * position
                guard side.contains(peer.id) else {
                    let shared: Band? =
                        step == 0 ? peers.last { side.contains($0.id) }?.band : nil
                    sever(at: x, toward: peer.band, beyond: shared, walls: layout.walls)
                    continue
                }
                let start: Int =
                    hub.startsAtLogs ? logEnds[peer.id.arrayIndex] : hub.columns.lowerBound
                routes.append(
                    Route(
                        peer: peer.id, band: peer.band, columns: span(start, x),
                        leg: legRows(to: peer.band.wire), isDown: peer.band.wire > band.rail,
                        isLegShared: step == 0 && peers.count > 1,
                        isOutermost: position == peers.count - 1))
            }
        }
    }

    private static func step(between legs: Int, in width: Int, _ glyphs: Glyphs) -> Int {
        // In ASCII, parallel lines are a clutter.
        guard glyphs == .unicode, legs <= mostLegs, width - legs >= leastWire else { return 0 }
        return width >= spacedWidth + legs && legs <= mostLegs / 2 ? 2 : 1
    }

    private func legRows(to y: Int) -> Range<Int> {
        y > band.rail ? span(band.rail + 1, y) : span(y + 1, band.rail)
    }

    /// - Parameter shared: the farthest node whose wire has the same leg, which is whole up to it.
    private mutating func sever(at x: Int, toward peer: Band, beyond shared: Band?, walls: [Int]) {
        guard hub.hasWires else { return }
        let isDown: Bool = peer.wire > band.rail
        let wall: Int? =
            isDown ? walls.first { $0 > band.rail } : walls.last { $0 < band.rail }
        guard let wall, !severed.contains(where: { $0.x == x && $0.wall == wall }) else { return }
        let start: Int = shared?.wire ?? band.rail
        severed.append((x, isDown ? span(start + 1, wall) : span(wall + 1, start), wall))
    }

    /// Draws the rail, which passes behind everything else.
    func drawRail(on canvas: inout Canvas) {
        guard hub.hasWires, hub.isActive else { return }
        // With one line for each node, the row has other hubs' wires.
        let start: Int = band.base == nil ? desk.lowerBound : logEnd
        canvas.fillBehind(
            canvas.glyphs.heavyLine, span(start, port.lowerBound), band.rail, fill.edge)
    }

    func drawPort(on canvas: inout Canvas) {
        guard hub.hasWires else { return }
        canvas.fill(" ", port, band.rail, fill)
        canvas.center(canvas.fitting([name], port.count), in: port, band.rail, fill.bold)
        canvas.claim(port, band.rail)
        canvas.marks.symbols.insert(.port)
        for leg in severed {
            for y in leg.rows {
                canvas.put(canvas.glyphs.dashedLane, at: leg.x, y, .line)
                canvas.claim(leg.x..<leg.x + 1, y)
            }
            // A hub on the other side may have a leg that ends at the same place.
            guard canvas.isFree(leg.x..<leg.x + 1, leg.wall) else { continue }
            let cross: Ink = PartitionWall.ink(in: band).bold
            canvas.put(String(canvas.glyphs.wall), leg.x, leg.wall, cross)
        }
    }

    // MARK: Words

    /// Draws the first line of its tally.
    /// - Returns: the rest of its words, which compete with the node's notes.
    func drawTally(on canvas: inout Canvas) -> [Note] {
        let caveats: [Note] = (entries?.caveats ?? []).map {
            Note($0, Ink(.noticeWarning), isVital: true)
        }
        guard let campaign = hub.campaign else {
            return entries.map { draw($0, prefersOneLine: true, on: &canvas) + caveats } ?? []
        }
        let votes: SceneTally = scene.tally(of: campaign.campaign)
        let hasWon: Bool = hub.isActive && campaign.campaign.outcome == .won
        var notes: [Note] = draw(votes, prefersOneLine: hasWon || !band.isTall, on: &canvas)
        if !hub.isActive {
            // Away from its column, a past campaign's verdict would seem to be about the present.
            for note in notes {
                let rows: [Int] = Array(band.text.dropFirst())
                canvas.place(note.forms, in: desk, rows: rows, near: Canvas.leftEnd, note.ink)
            }
            return []
        }
        if let entries, !entries.isSettled { notes.append(Note(oneLine(entries), color)) }
        return notes + caveats
    }

    private func draw(_ tally: SceneTally, prefersOneLine: Bool, on canvas: inout Canvas) -> [Note]
    {
        let ink: Ink = tally.isSettled || !hub.isActive ? .dim : color.bold
        if !tally.boxes.isEmpty { canvas.marks.symbols.insert(.acknowledged) }
        let y: Int = band.text.lowerBound
        if prefersOneLine, !tally.verdict.isEmpty, canvas.putFirst(oneLine(tally), in: desk, y, ink)
        {
            return []
        }
        let boxed: [String] = tally.count.prefix(2).map { "\(tally.boxes) \($0)" }
        // An entry's index says more than the boxes do, but "votes" says less.
        let preferred: [String] =
            tally.boxes.isEmpty ? [] : tally.copies == nil ? boxed : [boxed[0]]
        canvas.putFirst(preferred + tally.count, in: desk, y, ink)
        guard !tally.verdict.isEmpty else { return [] }
        let isLost: Bool =
            hub.campaign.map { $0.campaign.outcome == .running && !$0.isOpen } ?? false
        let verdict: [String] = tally.copies == nil ? tally.verdict : tally.verdict.suffix(1)
        return [Note(verdict, isLost ? Ink(.messageReplyNo) : hub.isActive ? .soft : .dim)]
    }

    /// The forms of a tally with its verdict.
    private func oneLine(_ tally: SceneTally) -> [String] {
        guard let verdict = tally.verdict.last else { return tally.count }
        let lines: [String] = tally.count.prefix(band.isTall ? 1 : 2).map {
            scene.say("tally.line", ["counted": $0, "verdict": verdict])
        }
        return tally.boxes.isEmpty ? lines : ["\(tally.boxes) \(lines[0])"] + lines
    }
}

/// The course of one wire: along a node's row, and then up or down to a hub's port.
struct Route {
    let peer: NodeID
    let band: Band
    /// Where messages travel. The leg is in the column after these.
    let columns: Range<Int>
    /// The rows between the corner and the port.
    let leg: Range<Int>
    /// Whether the node is below the hub.
    let isDown: Bool
    /// Whether other wires have the same leg.
    let isLegShared: Bool
    let isOutermost: Bool
}
