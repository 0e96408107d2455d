import Narrators
import PictureParts
import RaftSim
import Scenes
import TerminalUI

/// Draws one frame of the ring: the dots, the discs over them, and then the words. Those that
/// explain a wall, a cut or a call come last, and only where they have room.
struct RingPainter: Localizing {
    let ring: NodeRingView

    var l10n: Localizer { scene.l10n }
    private var scene: Scene { ring.scene }
    private var seating: Seating { ring.seating }

    /// The distance between the dots behind a message with words, and of any other line.
    private static let spacing = (trail: 0.7, faint: 1.6)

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
        for fence in ring.fences { add(fence, to: &dots) }
        for disc in discs where disc.addTimer(to: &dots) { canvas.marks.symbols.insert(.arc) }
        dots.draw(on: &canvas)
        for disc in discs { disc.draw(on: &canvas) }
        for caption in ring.captions { canvas.put(caption.text, caption.area.x, caption.area.y) }
        for placed in ring.pills { placed.pill.draw(at: placed.area.origin, on: &canvas) }
        for end in deadEnds { drawCross(of: end, on: &canvas) }
        nameSpeakers(on: &canvas)
        nameWalls(on: &canvas)
        nameCall(on: &canvas)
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

    /// The middle of the ring is the one place that is the same for every message. In motion, the
    /// name would blink whenever one passes.
    private func nameCall(on canvas: inout Canvas) {
        guard ring.fences.isEmpty, !scene.isMoving else { return }
        let places: [Vector] = [0, -1, 1].map { seating.middle + Vector(0, $0 * Vector.rowHeight) }
        put(ring.traffic.callNames, around: places, .dim, on: &canvas)
    }

    /// Says whose messages are drawn, in the first corner that has room, or else in the middle.
    private func nameSpeakers(on canvas: inout Canvas) {
        let speakers: NodeSet = ring.traffic.onlySpeakers
        guard let first = speakers.first else { return }
        let color: StyleRole? = speakers.count == 1 ? scene.roleFill(of: scene[first])?.style : nil
        let sentence: String = say(
            "ring.only", count: speakers.count, ["nodes": l10n.names(speakers)])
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

    private func add(_ fence: Fence, to dots: inout DotLayer) {
        for segment in fence.segments {
            // It has to look solid from the back of a hall, and unlike a timer.
            for offset in [-1, -0.5, 0, 0.5, 1].map({
                segment.direction.rightward * ($0 * DotLayer.pitch)
            }) {
                let line = Segment(start: segment.start + offset, end: segment.end + offset)
                dots.add(line, to: line.length, spacing: DotLayer.pitch / 2, .linkCut)
            }
        }
    }

    private func nameWalls(on canvas: inout Canvas) {
        let alongWalls: [[Vector]] = ring.fences.map { places(along: $0.segments[0]) }
        put(
            [say("band.name")], around: alongWalls.flatMap(\.self), Ink(.linkCut, .bold),
            on: &canvas)
        for (fence, places) in zip(ring.fences, alongWalls) {
            let inside: NodeSet? = scene.connectedGroups.first {
                fence.inside.subtracting($0).isEmpty
            }
            // Beyond one of several fences, there is more than one side.
            let outside: NodeSet? =
                ring.fences.count == 1 ? seating.nodes.subtracting(fence.inside) : nil
            for case (let side?, let sign) in [(inside, -1.0), (outside, 1.0)] {
                // The last form is only a number.
                guard let text = scene.voters(on: side).dropLast().last else { continue }
                let aside: Vector = fence.wall.direction.rightward * sign
                let clearance: Double = abs(aside.x) * Double(canvas.width(text)) / 2 + 3
                let own: [Vector] = places.dropLast(places.count / 5).reversed().map {
                    $0 + aside * clearance
                }.filter { place in
                    guard let node = side.first(where: { fence.inside.contains($0) == (sign < 0) })
                    else { return false }
                    // A fence bends, so a place beside its wall may be beyond one of its ends.
                    let way = Segment(start: seating.center(of: node), end: place)
                    return !fence.segments.contains { way.crossing($0) != nil }
                }
                put([text], around: own, .dim, on: &canvas)
            }
        }
    }

    /// From the top down.
    private func places(along wall: Segment) -> [Vector] {
        let ends: [Vector] = [wall.start, wall.end].sorted { $0.y < $1.y }
        let down = Segment(start: ends[0], end: ends[1])
        return stride(from: 0, through: down.length, by: 1).map(down.point)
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
            guard let distance = ring.fences.flatMap(\.segments).compactMap(lane.crossing).min()
            else { return nil }
            return DeadEnd(lane: lane, distance: distance)
        }
    }

    private func drawCross(of end: DeadEnd, on canvas: inout Canvas) {
        let cross = String(scene.glyphs.times)
        let named: [String] =
            end.cutTo.map { ["\(cross) " + say("ring.cutTo", ["node": $0])] } ?? []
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
                let start: Point = (place - Vector(Double(width - 1) / 2, 0)).cell
                let area = Rect(x: start.x, y: start.y, width: width, height: 1)
                let isOnMessage: Bool = ring.pills.contains { $0.area.overlaps(area) }
                let isBesideLogs: Bool = area.maxX > seating.area.maxX - 2
                let around = Rect(x: area.x, y: area.y - 1, width: width, height: 3)
                let isBesideCaption: Bool =
                    width > 1 && ring.captions.contains { $0.area.overlaps(around) }
                guard !isOnMessage, !isBesideLogs, !isBesideCaption,
                    seating.isClear(area, ofDiscsWith: seating.size.reach)
                else {
                    continue
                }
                if canvas.putApart(text, area.x, area.y, ink) { return }
            }
        }
    }
}
