import RaftSim
import TerminalUI

/// Where the nodes sit. The seats depend only on the room and the number of nodes, and only a
/// partition changes who has which.
struct Seating {
    let area: Rect
    let size: SeatSize
    let middle: Vector
    /// The radii of the ellipse that the seats are on.
    let radii: Vector
    private(set) var order: SeatOrder
    /// The middle cell of each seat, clockwise from the top.
    private let seats: [Point]
    /// The middle cell of each node's disc, which is off its seat during a glide.
    private var cells: [Point]

    var nodes: NodeSet { NodeSet(first: cells.count) }

    /// The largest discs that leave the messages room to travel.
    init(nodes count: Int, in area: Rect) {
        // A short window has to stretch the ring, so that its links are long enough for labels.
        let (round, wide) = (1.05, 1.3)
        let roomy = SeatSize.withWords.lazy.flatMap { size in
            [round, wide].lazy.map { Seating(nodes: count, in: area, size, stretch: $0) }
        }
        self =
            roomy.first { $0.hasRoom } ?? Seating(nodes: count, in: area, .small, stretch: wide)
    }

    private init(nodes count: Int, in area: Rect, _ size: SeatSize, stretch: Double) {
        let directions: [Vector] = (0..<count).map { Vector(turns: Double($0) / Double(count)) }
        let across: Double = 2 * (directions.map { $0.x }.max() ?? 0)
        let lowest: Double = directions.map { $0.y }.max() ?? 0
        let width = Double(area.width - 2 * size.halfWidth - 1)
        // Small discs leave no room beside the lowest ones, so their words get the last row.
        let rows: Int = area.height - (size.hasWords ? 0 : 1)
        let height = Double(rows - 2 * size.halfHeight - 1) * Vector.rowHeight
        var most = Vector(width / max(1, across), height / max(1, 1 + lowest))
        // Large discs leave no row below, so the two lowest need columns beside them.
        if size.hasWords, count > 3, !count.isMultiple(of: 2) {
            let beside = Double(CaptionSlot.leastWidth) + 0.5
            most.x = min(most.x, (width / 2 - beside - 1) / directions[count / 2].x)
        }
        let radii = Vector(min(most.x, most.y * stretch), min(most.y, most.x * 1.05))
        let areaMiddle = Vector(
            Double(area.x + (area.width - 1) / 2) + 0.5,
            (Double(area.y) + Double(rows) / 2) * Vector.rowHeight)
        let middle: Vector = areaMiddle + Vector(0, radii.y * (1 - lowest) / 2)
        self.area = area
        self.size = size
        self.radii = radii
        self.middle = middle
        order = SeatOrder(nodes: count)
        seats = directions.map { (middle + $0.scaled(by: radii)).cell }
        cells = seats
    }

    /// Seats each side of a partition together.
    mutating func group(_ sides: [NodeSet]) {
        order = SeatOrder(sides: sides)
        cells = nodes.map { seats[order.seat(of: $0)] }
    }

    /// Moves the discs to where a glide has them, but never out of the area.
    mutating func follow(_ glide: SeatGlide) {
        cells = nodes.map { node in
            let cell: Point = glide.center(of: node, self).cell
            return Point(
                x: min(max(cell.x, area.x + size.halfWidth), area.maxX - 1 - size.halfWidth),
                y: min(max(cell.y, area.y + size.halfHeight), area.maxY - 1 - size.halfHeight))
        }
    }

    private var hasRoom: Bool {
        guard radii.x > 0, radii.y > 0 else { return false }
        return zip(seats, seats.dropFirst()).allSatisfy { one, next in
            (Vector(next) - Vector(one)).length - 2 * size.reach.x >= size.leastGap
        }
    }

    func cell(of node: NodeID) -> Point { cells[node.arrayIndex] }

    func center(of node: NodeID) -> Vector { Vector(cell(of: node)) }

    func center(ofSeat seat: Int) -> Vector { Vector(seats[seat]) }

    /// The rectangle around a node's disc and its timer.
    func footprint(of node: NodeID) -> Rect {
        let cell: Point = cell(of: node)
        return Rect(
            x: cell.x - size.halfWidth, y: cell.y - size.halfHeight, width: 2 * size.halfWidth + 1,
            height: 2 * size.halfHeight + 1)
    }

    /// Whether text is within the area, and outside an ellipse around each seat.
    func isClear(_ text: Rect, ofDiscsWith radii: Vector) -> Bool {
        area.intersection(text) == text
            && !cells.contains { text.way(from: Vector($0)).isInside(radii) }
    }

    /// The direction from the ring's middle to a seat, or for half a seat more, to a gap.
    func direction(ofSeat seat: Double) -> Vector { Vector(turns: seat / Double(cells.count)) }

    /// The way from the edge of one node's timer to that of another. It keeps to the right, so
    /// that the two directions of a link are apart.
    func lane(from sender: NodeID, to receiver: NodeID) -> Segment {
        let link = Segment(start: center(of: sender), end: center(of: receiver))
        let aside: Vector = link.direction.rightward * 1.1
        let edge: Double = min(link.direction.scaled(by: size.reach).length, link.length / 2 - 1)
        return Segment(
            start: link.point(at: edge) + aside, end: link.point(at: link.length - edge) + aside)
    }
}
