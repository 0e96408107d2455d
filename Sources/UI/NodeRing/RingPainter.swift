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
        let style: StyleRole
        /// The longest first.
        let labels: [String]
    }

    func draw(on canvas: inout Canvas) {
        let discs: [NodeDisc] = scene.nodes.map { NodeDisc($0, in: scene, seating) }
        let deadEnds: [DeadEnd] = cuts + losses
        var dots = DotLayer(in: seating.area)
        for end in deadEnds {
            let spacing: Double = end.style == .linkCut ? Self.spacing.trail : Self.spacing.faint
            dots.add(end.lane, to: end.distance, spacing: spacing, end.style)
        }
        for placed in ring.pills.reversed() { addTrail(of: placed, to: &dots) }
        for fence in ring.fences { add(fence, to: &dots) }
        for disc in discs where disc.addTimer(to: &dots) { canvas.marks.symbols.insert(.arc) }
        dots.draw(on: &canvas)
        for disc in discs { disc.draw(on: &canvas) }
        for caption in ring.captions { canvas.put(caption.text, caption.area.x, caption.area.y) }
        for placed in ring.pills { placed.pill.draw(at: placed.area.origin, on: &canvas) }
        for end in deadEnds { drawCross(of: end, on: &canvas) }
        nameSpeaker(on: &canvas)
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

    /// Says whose messages are drawn, in a corner that no link crosses.
    private func nameSpeaker(on canvas: inout Canvas) {
        guard let speaker = ring.traffic.onlySpeaker else { return }
        let ink = Ink(scene.roleFill(of: scene[speaker])?.style ?? .textDim)
        let room: Int = seating.area.maxX - seating.footprint(of: NodeID(1)).maxX - 1
        let sentence: String = say("ring.only", ["node": speaker])
        let lines: [String] = TextMetrics.wrap(sentence, columns: room, glyphs: scene.glyphs)
        for (y, line) in zip(seating.area.y..., lines) {
            canvas.putApart(line, seating.area.maxX - canvas.width(line), y, ink)
        }
    }

    // MARK: Walls and cuts

    private func add(_ fence: Fence, to dots: inout DotLayer) {
        for segment in fence.segments {
            let aside: Vector = segment.direction.rightward * (DotLayer.pitch / 2)
            for offset in [aside, aside * -1] {
                let line = Segment(start: segment.start + offset, end: segment.end + offset)
                dots.add(line, to: line.length, spacing: DotLayer.pitch / 2, .linkCut)
            }
        }
    }

    private func nameWalls(on canvas: inout Canvas) {
        guard let wall = ring.fences.first?.segments.first else { return }
        let ends: [Vector] = [wall.start, wall.end].sorted { $0.y < $1.y }
        let down = Segment(start: ends[0], end: ends[1])
        let places: [Vector] = stride(from: 0, through: down.length, by: 1).map(down.point)
        put([say("band.name")], around: places, Ink(.linkCut, .bold), on: &canvas)
        guard let fence = ring.fences.first, fence.segments.count == 1 else { return }
        let outside: NodeSet = seating.nodes.subtracting(fence.inside)
        for (side, sign) in [(fence.inside, -1.0), (outside, 1.0)] {
            // The last form is only a number.
            guard let text = scene.voters(on: side).dropLast().last else { continue }
            let aside: Vector = wall.direction.rightward * sign
            let clearance: Double = abs(aside.x) * Double(canvas.width(text)) / 2 + 3
            put([text], around: places.reversed().map { $0 + aside * clearance }, .dim, on: &canvas)
        }
    }

    /// A cut link within a side is a stub from the node that can't send.
    private var cuts: [DeadEnd] {
        ring.traffic.cuts.map { cut in
            let lane: Segment = seating.lane(from: cut.from, to: cut.to)
            let cross = String(scene.glyphs.times)
            return DeadEnd(
                lane: lane, distance: min(lane.length / 3, 6), style: .linkCut,
                labels: ["\(cross) " + say("ring.cutTo", ["node": cut.to]), cross])
        }
    }

    private var losses: [DeadEnd] {
        ring.traffic.lossesAtWalls.compactMap { loss in
            let lane: Segment = seating.lane(from: loss.from, to: loss.to)
            guard let distance = ring.fences.flatMap(\.segments).compactMap(lane.crossing).min()
            else { return nil }
            return DeadEnd(
                lane: lane, distance: distance, style: .border, labels: [String(scene.glyphs.times)]
            )
        }
    }

    private func drawCross(of end: DeadEnd, on canvas: inout Canvas) {
        let places: [Vector] = [0, 1.5, 3].map { end.lane.point(at: end.distance + $0) }
        let own: [Vector] = end.labels.count > 1 ? places : [places[0]]
        put(end.labels, around: own, Ink(.linkCut, .bold), on: &canvas)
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
                guard !isOnMessage, !isBesideLogs,
                    seating.isClear(area, ofDiscsWith: seating.size.reach)
                else {
                    continue
                }
                if canvas.putApart(text, area.x, area.y, ink) { return }
            }
        }
    }
}
