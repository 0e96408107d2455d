import TerminalUI

/// How large the nodes of a ring are.
struct SeatSize: Sendable {
    let disc: Disc
    /// A leader has no election timer, and takes some of that room.
    let leadersDisc: Disc
    /// The radii of the timer's outer edge.
    let reach: Vector
    /// The dots of a full timer, clockwise from the top. It is two dots thick, unlike a trail.
    let arc: [[Vector]]
    /// The least distance between the timers of two neighbors.
    let leastGap: Double

    static let small = SeatSize(rows: 3, columns: 7, leastGap: 0)
    /// The largest first.
    static let withWords: [SeatSize] = [
        SeatSize(rows: 7, columns: 15, leastGap: 22), SeatSize(rows: 5, columns: 11, leastGap: 7),
    ]

    /// Whether a disc has room for the role and the term. If not, they stand beside the log.
    var hasWords: Bool { disc.width(ofRow: 1) >= "term 10".count }
    /// The columns and the rows that a seat takes on each side of its middle cell.
    var halfWidth: Int { Int(reach.x) }
    var halfHeight: Int { Int(reach.y / Vector.rowHeight) }

    private init(rows: Int, columns: Int, leastGap: Double) {
        let radii = Vector(Double(columns) / 2, Double(rows) * Vector.rowHeight / 2)
        let inner: Vector = radii + Vector(1.3, 1.3)
        let outer: Vector = inner + Vector(DotLayer.pitch, DotLayer.pitch)
        let steps = Int(2 * .pi * outer.x / DotLayer.pitch * 1.2)
        disc = Disc(radii)
        leadersDisc = Disc(radii + Vector(1, 1))
        reach = outer
        arc = (0..<steps).map { step in
            let direction = Vector(turns: (Double(step) + 0.5) / Double(steps))
            return [direction.scaled(by: inner), direction.scaled(by: outer)]
        }
        self.leastGap = leastGap
    }
}
