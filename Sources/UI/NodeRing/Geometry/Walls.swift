import RaftSim
import TerminalUI

/// The walls of a partition: straight lines from one hub out through each gap between two sides.
///
/// The hub is on the line through the largest side's two gaps, so one straight wall cuts that side
/// off, and the other walls start at its middle. Among many nodes, such a line may run through a
/// disc. The hub then moves toward the ring's middle until every wall is clear of the discs.
struct Walls {
    /// The part of the ring that one side has.
    struct Sector {
        let nodes: NodeSet
        /// The walls at which it begins and ends, clockwise. Both lead away from the hub.
        let first: Segment
        let last: Segment

        func contains(_ point: Vector) -> Bool {
            let isAfterFirst: Bool = first.offset(of: point) > 0
            let isBeforeLast: Bool = last.offset(of: point) < 0
            let isNarrow: Bool = first.offset(of: last.end) > 0
            return isNarrow ? isAfterFirst && isBeforeLast : isAfterFirst || isBeforeLast
        }
    }

    /// Empty without a partition.
    private(set) var sectors: [Sector] = []

    var segments: [Segment] { sectors.map { $0.first } }

    /// How far the hub may be on its way to the ring's middle. A slight bend would look like a
    /// mistake.
    private static let hubShifts: [Double] = [0, 0.25, 0.4, 0.55, 0.7, 0.85, 1]

    init() {}

    /// - Parameter seating: has each side on seats that are next to each other.
    init(between sides: [NodeSet], _ seating: Seating) {
        guard sides.count > 1, let largest = sides.max(by: { $0.count < $1.count }) else { return }
        let ends: [Vector] = Self.gaps(around: largest, seating)
        let start: Vector = (ends[0] + ends[1]) * 0.5
        for shift in Self.hubShifts {
            let hub: Vector = start + (seating.middle - start) * shift
            sectors = sides.map { side in
                let walls: [Segment] = Self.gaps(around: side, seating).map {
                    Self.wall(from: hub, through: $0, seating)
                }
                return Sector(nodes: side, first: walls[0], last: walls[1])
            }
            if spareDiscs(of: seating) { return }
        }
    }

    /// Whether text is on a node's side, and no wall runs through it.
    func keep(_ text: Rect, with node: NodeID) -> Bool {
        guard let sector = sectors.first(where: { $0.nodes.contains(node) }) else { return true }
        let diagonals: [Segment] = text.diagonals
        let isCrossed: Bool = diagonals.contains {
            $0.crossing(sector.first) != nil || $0.crossing(sector.last) != nil
        }
        return !isCrossed && sector.contains(diagonals[0].point(at: diagonals[0].length / 2))
    }

    /// Whether text reaches to another side, as it can beyond the end of a wall.
    func isStraddled(by text: Rect, of node: NodeID) -> Bool {
        guard let sector = sectors.first(where: { $0.nodes.contains(node) }) else { return false }
        return text.diagonals.contains { !sector.contains($0.start) || !sector.contains($0.end) }
    }

    func separate(_ node: NodeID, from other: NodeID) -> Bool {
        sectors.contains { $0.nodes.contains(node) != $0.nodes.contains(other) }
    }

    private func spareDiscs(of seating: Seating) -> Bool {
        segments.allSatisfy { wall in
            // Any node may become the leader, and an election must not move a wall.
            let radius: Double =
                wall.direction.rightward.scaled(by: seating.size.leadersDisc.radii).length
            return seating.nodes.allSatisfy { wall.distance(to: seating.center(of: $0)) > radius }
        }
    }

    /// The places midway between a side's first and last nodes and their other neighbors.
    private static func gaps(around side: NodeSet, _ seating: Seating) -> [Vector] {
        let count: Int = seating.order.count
        let seats: [Int] = side.map(seating.order.seat)
        let first: Int = seats.first { !seats.contains(($0 + count - 1) % count) } ?? 0
        // Between two nodes, both gaps would be the ring's middle.
        let depth: Double = max(-seating.direction(ofSeat: 0.5).y, 0.5)
        return [first, first + side.count].map { seat in
            let direction: Vector = seating.direction(ofSeat: Double(seat % count) - 0.5)
            return seating.middle + direction.scaled(by: seating.radii) * depth
        }
    }

    /// It ends on a circle a little outside the seats.
    private static func wall(from hub: Vector, through gap: Vector, _ seating: Seating) -> Segment {
        let line = Segment(start: hub, end: gap)
        let radius: Double = max(seating.radii.x, seating.radii.y) + seating.size.reach.x / 2 + 1
        let offset: Double = line.offset(of: seating.middle)
        let nearest: Double = (seating.middle - hub).dot(line.direction)
        let length: Double = nearest + (radius * radius - offset * offset).squareRoot()
        return Segment(start: hub, end: line.point(at: length))
    }
}
