import RaftSim
import TerminalUI

/// The room for the words about a node, outside the ring and next to its timer. It depends only on
/// the seats and the walls, so that a tally never hops.
struct CaptionSlot {
    private enum Side: CaseIterable {
        case left, right, above, below

        var direction: Vector {
            switch self {
            case .left: Vector(-1, 0)
            case .right: Vector(1, 0)
            case .above: Vector(0, -1)
            case .below: Vector(0, 1)
            }
        }
    }

    let area: Rect
    private let side: Side
    /// The row of the disc's middle, and the column that lines above or below it are centered on.
    private let anchor: Point

    static let leastWidth = 9

    /// A tally has three lines, and beside a large disc, its leader's client a fourth. A single
    /// line has to be wider.
    private static let sizes: [Size] =
        [15, 12, leastWidth].flatMap { width in [4, 3, 2].map { Size(width: width, height: $0) } }
        + [19, 14, leastWidth].map { Size(width: $0, height: 1) }

    /// By how much every line is nearer to its own disc than to any other.
    private static let leastLead = 2.0
    /// What a slot loses, in cells, if it could belong to another side of a partition.
    private static let strangerPenalty = 10.0

    /// The slot of each node, in the order of the IDs; nil for one that has no room.
    static func all(_ seating: Seating, _ walls: Walls) -> [CaptionSlot?] {
        var taken: [Rect] = seating.nodes.map(seating.footprint)
        var slots = [CaptionSlot?](repeating: nil, count: seating.order.count)
        // The node at the top has room on both sides, so it chooses last.
        for node in seating.order.nodes.reversed() {
            let found: CaptionSlot? =
                best(for: node, seating, walls, avoiding: taken)
                // Words that cover a part of a wall are better than none.
                ?? best(for: node, seating, Walls(), avoiding: taken)
            guard let slot = found else { continue }
            slots[node.arrayIndex] = slot
            taken += [slot.area.withPhraseGap, slot.area.withBlankRows.padded]
        }
        return slots
    }

    private static func best(
        for node: NodeID, _ seating: Seating, _ walls: Walls, avoiding taken: [Rect]
    ) -> CaptionSlot? {
        let number: Int = seating.order.seat(of: node)
        let outward: Vector = seating.direction(ofSeat: Double(number))
        let seat: Rect = seating.footprint(of: node)
        let cell: Point = seating.cell(of: node)
        let anchor = Point(x: cell.x + Int(outward.x * 3), y: cell.y)
        // The last columns part the words from the logs, which are nearer beside small discs.
        let area: Rect = seating.area.dropLast(columns: seating.size.hasWords ? 1 : 2)
        let besideSmallDisc: Int = number == 0 ? 3 : 2
        let mostRows: Int = seating.size.hasWords ? 4 : besideSmallDisc
        func isSuitable(_ slot: CaptionSlot) -> Bool {
            area.intersection(slot.area) == slot.area && !taken.contains(where: slot.area.overlaps)
                && walls.keep(slot.area, with: node) && slot.isNearest(to: node, seating)
        }
        let strangers: [NodeID] = seating.nodes.filter { walls.separate(node, from: $0) }
        var best: (slot: CaptionSlot, worth: Double)?
        for side in Side.allCases {
            let bonus: Double = Self.bonus(forOutwardness: side.direction.dot(outward))
            // A tall slot above a node would crowd the next one's.
            for size in sizes where size.height <= min(mostRows, side == .above ? 3 : 4) {
                let worth: Double = Self.worth(of: size) + bonus
                guard worth > best?.worth ?? -.infinity else { continue }
                let free: CaptionSlot? = areas(size, on: side, of: seat, outward, in: area)
                    .map { CaptionSlot(area: $0, side: side, anchor: anchor) }
                    .first(where: isSuitable)
                guard let free else { continue }
                let isOverStranger: Bool = strangers.contains { free.isOver($0, seating) }
                let isAmbiguous: Bool = isOverStranger || walls.isStraddled(by: free.area, of: node)
                let rest: Double = isAmbiguous ? worth - Self.strangerPenalty : worth
                if rest > best?.worth ?? -.infinity { best = (free, rest) }
            }
        }
        return best?.slot
    }

    /// About the number of its cells.
    private static func worth(of size: Size) -> Double {
        let cells: Int = size.width * min(size.height, 3) + size.height
        // A verdict such as "can't commit" would neither fit nor have a row to wrap to.
        let isCramped: Bool = size.width == leastWidth && size.height < 3
        return Double(isCramped ? cells / 2 : cells)
    }

    /// Words that are turned toward the ring's middle take room from the messages, so they go there
    /// only if an edge or a wall leaves too little elsewhere.
    private static func bonus(forOutwardness outwardness: Double) -> Double {
        if outwardness < -0.45 { return 10 * outwardness - 30 }
        if outwardness < -0.1 { return 10 * outwardness - 4 }
        return 10 * outwardness
    }

    /// Whether the words could be taken for a heading of a node's disc.
    private func isOver(_ node: NodeID, _ seating: Seating) -> Bool {
        let seat: Rect = seating.footprint(of: node)
        return area.overlaps(
            Rect(x: seat.x, y: seat.y - seat.height, width: seat.width, height: seat.height))
    }

    /// Whether each line, short or long, is clearly nearer to a node than to the others.
    private func isNearest(to node: NodeID, _ seating: Seating) -> Bool {
        let lines: [Rect] = [1, area.width].flatMap {
            places(forWidths: Array(repeating: $0, count: area.height))
        }
        return lines.allSatisfy { line in
            let own: Double = line.way(from: seating.center(of: node)).length
            return seating.nodes.allSatisfy {
                $0 == node || line.way(from: seating.center(of: $0)).length >= own + Self.leastLead
            }
        }
    }

    /// The places for a slot on one side of a seat, the best first.
    private static func areas(
        _ size: Size, on side: Side, of seat: Rect, _ outward: Vector, in room: Rect
    ) -> [Rect] {
        // Above or below a node, it leans away from the links.
        let leaning: Int = seat.x + (seat.width - size.width) / 2 + Int(outward.x * 6)
        let x: Int = min(max(leaning, room.x), room.maxX - size.width)
        let level: Int = seat.y + seat.height / 2 - 1
        let tops: [Int] = [level, level - 1, seat.y, level + 1]
        let origins: [Point] =
            switch side {
            case .left: tops.map { Point(x: seat.x - size.width, y: $0) }
            case .right: tops.map { Point(x: seat.maxX, y: $0) }
            case .above: [Point(x: x, y: seat.y - size.height)]
            case .below: [Point(x: x, y: seat.maxY)]
            }
        return origins.map { Rect(x: $0.x, y: $0.y, width: size.width, height: size.height) }
    }

    /// The places of some lines, as near to the node as they can be.
    func places(forWidths widths: [Int]) -> [Rect] {
        // Beside a disc, a fourth line does not move the first three.
        let centered: Int = anchor.y - (widths.count - 1) / 2
        let top: Int = max(area.y, min(centered, area.maxY - widths.count))
        let widest: Int = widths.max() ?? 0
        let start: Int = max(area.x, min(anchor.x - widest / 2, area.maxX - widest))
        return widths.enumerated().map { row, width in
            let spare: Int = area.width - width
            let x: Int =
                switch side {
                case .left: area.x + max(0, spare - 1)
                case .right: area.x + min(1, spare)
                case .above, .below: start + (widest - width) / 2
                }
            return Rect(x: x, y: top + row, width: width, height: 1)
        }
    }
}
