import RaftCore
import TerminalUI

/// The dimensions of a ladder diagram. Converts the layout's positions and nodes to coordinates.
struct LadderGeometry {
    static let margin = 28
    static let time = 58
    static let halfRow = 20
    /// The width of ten average letters.
    private static let tenLetters = 74
    /// The gap between the lanes and the text on either side.
    private static let gap = 44

    let top: Int
    let laneGap: Int
    let width: Int
    let height: Int
    private let firstLane: Int
    let textX: Int

    init(_ layout: LadderLayout, isFigure: Bool = false) {
        // A figure has no title, and must be narrow.
        top = isFigure ? 76 : 128
        // Even an arrow between neighboring lanes has room for its message's name.
        let longest = layout.arrows.map(\.shortLabel.count).max() ?? 0
        laneGap = max(layout.nodes.count <= 5 && !isFigure ? 150 : 104, 7 * longest + 48)
        firstLane = LadderGeometry.margin + LadderGeometry.time + LadderGeometry.gap
        textX = firstLane + (layout.nodes.count - 1) * laneGap + LadderGeometry.gap
        width = textX + layout.textColumns * LadderGeometry.tenLetters / 10 + LadderGeometry.margin
        height = top + layout.end * LadderGeometry.halfRow + 2 * LadderGeometry.margin
    }

    func lane(_ node: NodeID) -> Int { firstLane + node.arrayIndex * laneGap }
    func y(_ position: Int) -> Int { top + position * LadderGeometry.halfRow }
}

/// The geometry of an arrow's line, head and label. It uses only exact arithmetic, so that every
/// machine writes the same figure.
struct ArrowLine {
    let start: (x: Int, y: Int)
    let end: (x: Int, y: Int)
    /// The vector from sender to receiver, and its length, which is never 0.
    private let delta: (x: Int, y: Int)
    let length: Int
    /// The part of that length that is drawn.
    let drawn: Int

    init(from: (x: Int, y: Int), to: (x: Int, y: Int), _ arrow: LadderLayout.Arrow) {
        // A lost message stops short of its receiver, at the height of the row that says so.
        let delta = (x: (to.x - from.x) * (arrow.viewModel.arrives ? 10 : 8) / 10, y: to.y - from.y)
        let length = max(1, Int(Double(delta.x * delta.x + delta.y * delta.y).squareRoot()))
        (self.delta, self.length) = (delta, length)
        func point(_ distance: Int) -> (x: Int, y: Int) {
            (from.x + delta.x * distance / length, from.y + delta.y * distance / length)
        }
        start = point(4)
        // Stop short of a marker, which has a circle around it.
        drawn = arrow.viewModel.arrives ? length - (arrow.hasMarker ? 16 : 4) : length
        end = point(drawn)
    }

    var goesRight: Bool { delta.x > 0 }

    /// The path of the arrowhead: a slim triangle.
    var head: String {
        let back = (x: end.x - delta.x * 12 / length, y: end.y - delta.y * 12 / length)
        let side = (x: -delta.y * 5 / length, y: delta.x * 5 / length)
        return "M\(end.x) \(end.y)L\(back.x + side.x) \(back.y + side.y)"
            + "L\(back.x - side.x) \(back.y - side.y)Z"
    }

    var cross: String {
        let (x, y) = end
        return "M\(x - 6) \(y - 6)L\(x + 6) \(y + 6)M\(x - 6) \(y + 6)L\(x + 6) \(y - 6)"
    }

    /// The label's reading direction as a unit vector, in thousandths. (y, -x) points upwards.
    private var along: (x: Int, y: Int) {
        let sign = goesRight ? 1 : -1
        return (x: sign * delta.x * 1000 / length, y: sign * delta.y * 1000 / length)
    }

    /// A point at this distance from the arrowhead; the default height is a letter's center.
    func pointAbove(distance: Int, height: Int = 9) -> (x: Int, y: Int) {
        (
            end.x - delta.x * distance / length + along.y * height / 1000,
            end.y - delta.y * distance / length - along.x * height / 1000
        )
    }

    /// Puts the label's baseline along the line, above it, never upside down.
    /// - Parameter distance: from the head to where the label begins.
    func labelTransform(distance: Int) -> String {
        let (x, y) = pointAbove(distance: distance, height: 5)
        let (cos, sin) = (ArrowLine.decimal(along.x), ArrowLine.decimal(along.y))
        return "matrix(\(cos) \(sin) \(ArrowLine.decimal(-along.y)) \(cos) \(x) \(y))"
    }

    /// Thousandths as a decimal number.
    private static func decimal(_ thousandths: Int) -> String {
        (thousandths < 0 ? "-" : "") + "\(abs(thousandths) / 1000)."
            + (abs(thousandths) % 1000).zeroPadded(to: 3)
    }
}

/// Positions each label along its arrow, so that it covers no other label or marker.
struct LadderLabels {
    typealias Point = (x: Int, y: Int)

    /// Occupied points, grouped into horizontal strips so that only nearby ones are checked.
    private var taken: [[Point]] = []

    /// The gap after the arrowhead, the spacing of a label's points, and the clearance around each.
    private static let gap = 18
    private static let spacing = 12
    private static let clearance: Point = (x: 14, y: 13)
    private static let columnWidth = 7

    /// In a crowded figure, the label of a lost message can reach past the top.
    private static func strip(of point: Point) -> Int { max(0, point.y / 32) }

    /// Reserves a point, such as the position of a marker, so that labels avoid it.
    mutating func reserve(_ point: Point) {
        let strip = LadderLabels.strip(of: point)
        while taken.count <= strip { taken.append([]) }
        taken[strip].append(point)
    }

    /// Places a label and returns its distance from the arrowhead.
    /// - Parameter mayOverlap: if false, returns nil where it would cover something.
    mutating func place(_ label: String, on line: ArrowLine, mayOverlap: Bool) -> Int? {
        let width = TextMetrics.width(label) * LadderLabels.columnWidth
        // A label never reaches past its sender, where the rows' text may be.
        let last = line.drawn - width - LadderLabels.spacing
        var best = (covered: Int.max, distance: last)
        for distance in stride(
            from: min(LadderLabels.gap, last), through: last, by: LadderLabels.spacing)
        {
            let covered = points(of: line, from: distance, width).count(where: isTaken)
            if covered < best.covered { best = (covered, distance) }
            if covered == 0 { break }
        }
        guard best.covered == 0 || mayOverlap else { return nil }
        for point in points(of: line, from: best.distance, width) { reserve(point) }
        return best.distance
    }

    func isTaken(_ point: Point) -> Bool {
        let strip = LadderLabels.strip(of: point)
        return (strip - 1..<strip + 2).clamped(to: taken.indices).contains { strip in
            taken[strip].contains {
                abs($0.x - point.x) < LadderLabels.clearance.x
                    && abs($0.y - point.y) < LadderLabels.clearance.y
            }
        }
    }

    private func points(of line: ArrowLine, from distance: Int, _ width: Int) -> [Point] {
        stride(from: distance, through: distance + width, by: LadderLabels.spacing).map {
            line.pointAbove(distance: $0)
        }
    }
}
