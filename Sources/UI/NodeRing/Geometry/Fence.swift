import RaftSim

/// The wall of a partition around some neighbors in the ring.
///
/// The largest side stays open. If two sides are each in one piece, the fence is one straight wall.
struct Fence {
    let inside: NodeSet
    /// The part that crosses the ring. The nodes inside are on its left.
    let wall: Segment
    /// That, and the parts that lead out of the ring.
    let segments: [Segment]

    static func all(between sides: [NodeSet], _ seating: Seating) -> [Fence] {
        guard sides.count > 1, let open = sides.max(by: { $0.count < $1.count }) else { return [] }
        let runs: [[NodeID]] = sides.filter { $0 != open }.flatMap { Self.runs(of: $0, seating) }
        return runs.map { Fence(around: $0, isAlone: runs.count == 1, seating) }
    }

    /// The nodes of a side that sit next to each other, each run clockwise.
    static func runs(of side: NodeSet, _ seating: Seating) -> [[NodeID]] {
        let all = Array(seating.nodes)
        let start: Int = all.firstIndex { !side.contains($0) } ?? 0
        let clockwise: [NodeID] = Array(all[start...] + all[..<start])
        return clockwise.split { !side.contains($0) }.map(Array.init)
    }

    private init(around run: [NodeID], isAlone: Bool, _ seating: Seating) {
        let first = Double(run[0].arrayIndex)
        let gaps: [Vector] = [first - 0.5, first + Double(run.count) - 0.5].map {
            seating.direction(ofSeat: $0).scaled(by: seating.radii)
        }
        func wall(_ depth: Double) -> Segment {
            Segment(start: seating.middle + gaps[0] * depth, end: seating.middle + gaps[1] * depth)
        }
        func spares(_ node: NodeID, _ wall: Segment) -> Bool {
            let timer: Double = wall.direction.rightward.scaled(by: seating.size.reach).length
            let side: Double = run.contains(node) ? -1 : 1
            return wall.offset(of: seating.center(of: node)) * side > timer
        }
        // The outermost wall that touches no timer inside. Among many nodes, it has to bend.
        let midway: Double = -seating.direction(ofSeat: 0.5).y
        let depths = stride(from: max(midway, 0.5), through: 0.3, by: -0.04)
        let across: Segment =
            depths.lazy.map(wall).first { wall in run.allSatisfy { spares($0, wall) } } ?? wall(0.3)
        let beyond: Double = seating.size.reach.x + 2
        inside = NodeSet(run)
        self.wall = across
        if isAlone, seating.nodes.allSatisfy({ spares($0, across) }) {
            let radius: Double = max(seating.radii.x, seating.radii.y) + beyond / 2
            let offset: Double = across.offset(of: seating.middle)
            let half: Double = (radius * radius - offset * offset).squareRoot()
            let center: Double = across.length / 2
            segments = [
                Segment(
                    start: across.point(at: center - half), end: across.point(at: center + half))
            ]
            return
        }
        let ends: [Vector] = gaps.map { seating.middle + $0 + $0.unit * (beyond / 2) }
        segments = [
            across, Segment(start: ends[0], end: across.start),
            Segment(start: across.end, end: ends[1]),
        ]
    }
}
