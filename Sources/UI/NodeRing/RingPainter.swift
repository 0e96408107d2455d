import Localization
import Narrators
import PictureParts
import RaftSim
import Scenes
import TerminalUI

/// Draws one frame of the ring: the dots, the discs over them, and then the words. Those that
/// explain a wall or a cut come last, and only where they have room.
struct RingPainter: Localizing {
    let ring: NodeRingView

    var l10n: Localizer { scene.l10n }
    private var scene: Scene { ring.scene }
    private var seating: Seating { ring.seating }

    /// The distance between the dots behind a message with words, and of any other line.
    private static let spacing = (trail: 0.7, faint: 1.6)
    /// How far the words about a side may be from its wall, the best first.
    private static let distancesFromWall: [Double] = [3, 5, 7]

    /// Where a link ends for a message: at a wall, or where the link is cut.
    private struct DeadEnd {
        let lane: Segment
        let distance: Double
        /// The node that a cut link leads to; nil at a wall.
        var cutTo: NodeID?
    }

    func draw(on canvas: inout Canvas) {
        let discs: [NodeDisc] = scene.nodes.map { NodeDisc($0, in: scene, seating) }
        let deadEnds: [DeadEnd] = cuts + losses
        var dots = DotLayer(in: seating.area)
        for end in deadEnds {
            let isCut: Bool = end.cutTo != nil
            let spacing: Double = isCut ? Self.spacing.trail : Self.spacing.faint
            dots.add(end.lane, to: end.distance, spacing: spacing, isCut ? .linkCut : .border)
        }
        for placed in ring.pills.reversed() { addTrail(of: placed, to: &dots) }
        for dot in ring.walls.segments.flatMap(Self.dots) { dots.add(dot, .linkCut) }
        let seated: [NodeDisc] = zip(scene.nodes, discs)
            .filter { node, _ in ring.glide?.moves(node.id) != true }.map { $0.1 }
        for disc in seated where disc.addTimer(to: &dots) { canvas.marks.symbols.insert(.arc) }
        dots.draw(on: &canvas)
        for disc in seated { disc.outlineTimer(on: &canvas) }
        // A gliding disc passes over a caption.
        for caption in ring.captions { canvas.put(caption.text, caption.area.x, caption.area.y) }
        for disc in discs { disc.draw(on: &canvas) }
        for placed in ring.pills { placed.pill.draw(at: placed.area.origin, on: &canvas) }
        for end in deadEnds { drawCross(of: end, on: &canvas) }
        nameSpeakers(on: &canvas)
        nameWalls(on: &canvas)
        for sector in ring.walls.sectors { name(sector, on: &canvas) }
        for wall in ring.walls.segments { outline(wall, on: &canvas) }
    }

    // MARK: Messages

    private func addTrail(of placed: PlacedPill, to dots: inout DotLayer) {
        let packet: Packet = placed.pill.packet
        let hasWords: Bool = packet.hasWords && packet.state != .lost
        // A faint line ahead says whom it is for.
        if hasWords {
            dots.add(
                placed.lane, from: placed.distance, to: placed.lane.length,
                spacing: Self.spacing.faint, .border)
        }
        dots.add(
            placed.lane, to: placed.distance,
            spacing: hasWords ? Self.spacing.trail : Self.spacing.faint,
            hasWords ? packet.style : .border)
    }

    /// Says whose messages are drawn, in the first corner that has room, or else in the middle.
    private func nameSpeakers(on canvas: inout Canvas) {
        let speakers: NodeSet = ring.traffic.onlySpeakers
        guard let first = speakers.first else { return }
        let color: StyleRole? = speakers.count == 1 ? scene.roleFill(of: scene[first])?.style : nil
        let sentence: String = say(
            "ring.only", count: speakers.count, "nodes" => l10n.names(speakers))
        let room: Rect = seating.area.dropLast(columns: 1)
        let width: Int = canvas.width(sentence)
        let corners: [Vector] = [room.y, room.maxY - 1].flatMap { y in
            [room.maxX - width - 1, room.x].map {
                Vector(Point(x: $0, y: y)) + Vector(Double(width - 1) / 2, 0)
            }
        }
        let middles: [Vector] = [1, -1, 2, -2, 3, -3].map {
            seating.middle + Vector(0, $0 * Vector.rowHeight)
        }
        put([sentence], around: corners + middles, Ink(color ?? .textDim), on: &canvas)
    }

    // MARK: Walls and cuts

    /// A wall has to look solid from the back of a hall, and unlike a timer.
    private static func dots(of wall: Segment) -> [Vector] {
        let direction: Vector = wall.direction
        return [-1, -0.5, 0, 0.5, 1].flatMap { (share: Double) -> [Vector] in
            let start: Vector = wall.start + direction.rightward * (share * DotLayer.pitch)
            return stride(from: 0, through: wall.length, by: DotLayer.pitch / 2).map {
                start + direction * $0
            }
        }
    }

    /// Like its dots, a wall's outline gives way to the words and discs that are drawn over it.
    private func outline(_ wall: Segment, on canvas: inout Canvas) {
        guard canvas.buffer.keepsOutlines else { return }
        func showsDots(_ cell: Point) -> Bool {
            let symbol: Unicode.Scalar = canvas.buffer[cell.x, cell.y].scalar
            // A solid wall says more than the cross at which a lost message ends.
            let isCross: Bool = Character(symbol) == scene.glyphs.times
            return seating.area.contains(cell) && (DotLayer.draws(symbol) || isCross)
        }
        let cells: [Point] = Self.dots(of: wall).map { $0.cell }.filter(showsDots)
        let course: [Vector] = places(along: wall) + [wall.start]
        let stretches: [[Vector]] = course.split { !showsDots($0.cell) }.map(
            Array.init)
        for stretch in stretches {
            guard let start = stretch.first, let end = stretch.last else { continue }
            canvas.addOutline(
                .line(end: (end - start).place, width: 1.5 * DotLayer.pitch), at: start.place,
                Ink(.linkCut, .shape), for: cells)
        }
    }

    /// Writes the name as near to the end of a wall as it has room, the highest wall first.
    private func nameWalls(on canvas: inout Canvas) {
        let walls: [Segment] = ring.walls.segments.sorted { $0.end.y < $1.end.y }
        put(
            [say("band.name")], around: walls.flatMap(places), Ink(.linkCut, .bold), on: &canvas)
    }

    /// Says beside one of a side's walls whether it has a majority, the lower wall first.
    private func name(_ sector: Walls.Sector, on canvas: inout Canvas) {
        // The last form is only a number.
        guard let text = scene.voters(on: sector.nodes).dropLast().last,
            let node = sector.nodes.first
        else { return }
        let width: Int = canvas.width(text)
        let borders: [(wall: Segment, inward: Vector)] = [
            (sector.first, sector.first.direction.rightward),
            (sector.last, sector.last.direction.rightward * -1),
        ]
        let lowerFirst = borders.sorted { $0.wall.end.y > $1.wall.end.y }
        var beside: [Vector] = []
        for distance in Self.distancesFromWall {
            for (wall, inward) in lowerFirst {
                let clearance: Double = abs(inward.x) * Double(width) / 2 + distance
                let all: [Vector] = places(along: wall)
                // The wall's end is for its own name.
                let third: Int = all.count / 3
                let preferred: [Vector] = Array(all[third...]) + all[..<third].reversed()
                beside += preferred.map { $0 + inward * clearance }
            }
        }
        // In the row of another side's tally, the words would be read as its verdict.
        let foreign: [Rect] = ring.captions.compactMap { caption in
            guard let owner = caption.node, !sector.nodes.contains(owner) else { return nil }
            return caption.area.withPhraseGap
        }
        let own: [Vector] = beside.filter { place in
            let area: Rect = Self.area(width: width, around: place)
            return ring.walls.keep(area, with: node)
                && !foreign.contains(where: area.withPhraseGap.overlaps)
        }
        put([text], around: own, .dim, on: &canvas)
    }

    /// From its end to the hub.
    private func places(along wall: Segment) -> [Vector] {
        stride(from: wall.length, through: 0, by: -1).map(wall.point)
    }

    /// A cut link within a side is a stub from the node that can't send.
    private var cuts: [DeadEnd] {
        ring.traffic.cuts.map { cut in
            let lane: Segment = seating.lane(from: cut.from, to: cut.to)
            return DeadEnd(lane: lane, distance: min(lane.length / 3, 6), cutTo: cut.to)
        }
    }

    private var losses: [DeadEnd] {
        ring.traffic.lossesAtWalls.compactMap { loss in
            let lane: Segment = seating.lane(from: loss.from, to: loss.to)
            guard let distance = ring.walls.segments.compactMap(lane.crossing).min()
            else { return nil }
            return DeadEnd(lane: lane, distance: distance)
        }
    }

    private func drawCross(of end: DeadEnd, on canvas: inout Canvas) {
        let cross = String(scene.glyphs.times)
        let named: [String] =
            end.cutTo.map { ["\(cross) " + say("ring.cutTo", "node" => $0)] } ?? []
        let slides: [Double] = end.cutTo == nil ? [0] : [0, 1.5, 3]
        let places: [Vector] = slides.map { end.lane.point(at: end.distance + $0) }
        put(named + [cross], around: places, Ink(.linkCut, .bold), on: &canvas)
    }

    /// Writes the longest form that has room, centered on the first place at which it has.
    private func put(
        _ forms: [String], around places: [Vector], _ ink: Ink, on canvas: inout Canvas
    ) {
        for text in forms {
            let width: Int = canvas.width(text)
            for place in places {
                let area: Rect = Self.area(width: width, around: place)
                guard hasRoom(for: area, on: canvas) else { continue }
                if canvas.putApart(text, area.x, area.y, ink) { return }
            }
        }
    }

    private static func area(width: Int, around place: Vector) -> Rect {
        let start: Point = (place - Vector(Double(width - 1) / 2, 0)).cell
        return Rect(x: start.x, y: start.y, width: width, height: 1)
    }

    private func hasRoom(for area: Rect, on canvas: Canvas) -> Bool {
        let isOnMessage: Bool = ring.pills.contains { $0.area.overlaps(area) }
        let isBesideLogs: Bool = area.maxX > seating.area.maxX - 2
        guard !isOnMessage, !isBesideLogs, seating.isClear(area, ofDiscsWith: seating.size.reach)
        else { return false }
        let isBareCross: Bool = area.width == 1
        if isBareCross { return true }
        let gap: Rect = area.withPhraseGap
        let isBesideCaption: Bool = ring.captions.contains {
            $0.area.overlaps(area.withBlankRows.padded)
        }
        return !isBesideCaption && canvas.isFree(gap.x..<gap.maxX, area.y)
    }
}
