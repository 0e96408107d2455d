import RaftSim
import TerminalUI

/// The room for the words about a node, outside the ring and next to its timer. It depends only on
/// the seats, so that a tally never hops.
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
    /// The row of the disc's middle.
    private let level: Int

    static let leastWidth = 9

    /// A tally has three lines, and beside a large disc, its leader's client a fourth. A single
    /// line has to be wider.
    private static let sizes: [Size] =
        [15, 12, leastWidth].flatMap { width in [4, 3, 2].map { Size(width: width, height: $0) } }
        + [19, 14, leastWidth].map { Size(width: $0, height: 1) }

    /// A node that is at the edge of the room has to turn its words toward the links.
    private static let leastOutwardness: [Double] = [-0.1, -0.6, -.infinity]

    /// The slot of each node, in the order of the seats; nil for one that has no room.
    static func all(_ seating: Seating) -> [CaptionSlot?] {
        var taken: [Rect] = seating.nodes.map(seating.footprint)
        // The node at the top has room on both sides, so it chooses last.
        let slots: [CaptionSlot?] = seating.nodes.reversed().map { node in
            let slot: CaptionSlot? = leastOutwardness.lazy.compactMap {
                best(for: node, seating, atLeast: $0, avoiding: taken)
            }.first
            // Without a blank row between them, two tallies would read as one.
            if let area = slot?.area {
                taken += [
                    area.padded,
                    Rect(x: area.x, y: area.y - 1, width: area.width, height: area.height + 2),
                ]
            }
            return slot
        }
        return slots.reversed()
    }

    private static func best(
        for node: NodeID, _ seating: Seating, atLeast least: Double, avoiding taken: [Rect]
    ) -> CaptionSlot? {
        let outward: Vector = seating.direction(ofSeat: Double(node.arrayIndex))
        let seat: Rect = seating.footprint(of: node)
        // The last column parts the words from the logs.
        let area: Rect = seating.area.dropLast(columns: 1)
        let mostRows: Int = seating.size.hasWords ? 4 : node.arrayIndex == 0 ? 3 : 2
        var best: (slot: CaptionSlot, worth: Double)?
        for side in Side.allCases {
            let outwardness: Double = side.direction.dot(outward)
            guard outwardness >= least else { continue }
            // A tall slot above a node would crowd the next one's.
            for size in sizes where size.height <= min(mostRows, side == .above ? 3 : 4) {
                let room: Int = size.width * min(size.height, 3) + size.height
                let worth: Double = Double(room) + 10 * outwardness
                guard worth > best?.worth ?? 0 else { continue }
                let free: Rect? = areas(size, on: side, of: seat, outward, in: area).first {
                    area.intersection($0) == $0 && !taken.contains(where: $0.overlaps)
                }
                if let free {
                    best = (
                        CaptionSlot(area: free, side: side, level: seating.cell(of: node).y), worth
                    )
                }
            }
        }
        return best?.slot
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
        let centered: Int = level - (widths.count - 1) / 2
        let top: Int = max(area.y, min(centered, area.maxY - widths.count))
        return widths.enumerated().map { row, width in
            let spare: Int = area.width - width
            let indent: Int =
                switch side {
                case .left: max(0, spare - 1)
                case .right: min(1, spare)
                case .above, .below: spare / 2
                }
            return Rect(x: area.x + indent, y: top + row, width: width, height: 1)
        }
    }
}
