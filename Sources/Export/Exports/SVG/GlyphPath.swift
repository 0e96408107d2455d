/// A line, bar or arrowhead character drawn as a path, so that it fills its cell in any font.
struct GlyphPath {
    enum Kind: Equatable {
        case line(width: Int)
        /// A filled area, with its opacity in percent.
        case area(percent: Int)
        case arrowhead
    }

    let kind: Kind
    /// The points of each stroke, relative to the cell.
    private let strokes: [[(x: Int, y: Int)]]

    /// Unicode's lines, blocks and geometric shapes.
    private static let range: Range<UInt32> = 0x2500..<0x2600
    private static let all: [GlyphPath?] = range.map { value in
        Unicode.Scalar(value).flatMap { GlyphPath($0, ScreenSVG.cell) }
    }

    /// The path of a character; nil if a font draws it better.
    static func of(_ scalar: Unicode.Scalar) -> GlyphPath? {
        range.contains(scalar.value) ? all[Int(scalar.value - range.lowerBound)] : nil
    }

    /// Whether a row of this character looks like one that is stretched.
    static func stretches(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar {
        case "─", "━", "█", "▓", "▒", "░", "▀", "▄": true
        default: false
        }
    }

    private init?(_ scalar: Unicode.Scalar, _ cell: (width: Int, height: Int)) {
        let (right, bottom) = (cell.width, cell.height)
        let center = (x: right / 2, y: bottom / 2)
        if let lines = Self.lines(scalar, right, bottom, center) {
            let isHeavy: Bool = "━┃┏┓┗┛╍".unicodeScalars.contains(scalar)
            (kind, strokes) = (.line(width: isHeavy ? 4 : 2), lines)
            return
        }
        guard let area = GlyphPath.area(scalar, right, bottom, center) else { return nil }
        kind = area.corners.count == 3 ? .arrowhead : .area(percent: area.percent)
        strokes = [area.corners]
    }

    /// - Parameter columns: how many cells to stretch it across.
    func write(at origin: (x: Int, y: Int), columns: Int, to path: inout String) {
        for corners in strokes {
            for (number, corner) in corners.enumerated() {
                let (x, y) = (origin.x + corner.x * columns, origin.y + corner.y)
                path += "\(number == 0 ? "M" : "L")\(x) \(y)"
            }
            if case .line = kind { continue }
            path += "Z"
        }
    }

    private static func lines(
        _ scalar: Unicode.Scalar, _ right: Int, _ bottom: Int, _ center: (x: Int, y: Int)
    ) -> [[(x: Int, y: Int)]]? {
        func isOne(of symbols: String) -> Bool { symbols.unicodeScalars.contains(scalar) }
        func end(_ x: Int, _ y: Int, of symbols: String) -> (x: Int, y: Int) {
            isOne(of: symbols) ? (x, y) : center
        }
        // The ends of a corner's arms.
        let side = (x: isOne(of: "╭╰┏┗") ? right : 0, y: center.y)
        let edge = (x: center.x, y: isOne(of: "╭╮┏┓") ? bottom : 0)
        switch scalar {
        case "┄": return dashes(3, along: right).map { $0.map { (x: $0, y: center.y) } }
        case "╌", "╍": return dashes(2, along: right).map { $0.map { (x: $0, y: center.y) } }
        case "╎": return dashes(3, along: bottom).map { $0.map { (x: center.x, y: $0) } }
        case "┏", "┓", "┗", "┛": return [[side, center, edge]]
        case "╭", "╮", "╰", "╯":
            // Three short strokes pass for a quarter circle.
            let across: Int = (side.x - center.x).signum()
            let down: Int = (edge.y - center.y).signum()
            let bend: [(x: Int, y: Int)] = [(5, 0), (2, 1), (1, 2), (0, 5)]
            return [
                [side] + bend.map { (center.x + $0.x * across, center.y + $0.y * down) } + [edge]
            ]
        case "□":
            let (top, end) = (center.y - 4, center.y + 4)
            return [[(2, top), (right - 2, top), (right - 2, end), (2, end), (2, top - 1)]]
        default:
            // Cross the center in one stroke: two would show a seam.
            let arms = [
                [end(center.x, 0, of: "│┃└┘├┤┴┼╵"), end(center.x, bottom, of: "│┃┌┐├┤┬┼╷")],
                [end(0, center.y, of: "─━┐┘┤┬┴┼╴"), end(right, center.y, of: "─━┌└├┬┴┼╶")],
            ].filter { $0[0] != $0[1] }
            return arms.isEmpty ? nil : arms
        }
    }

    /// The start and end of each dash.
    private static func dashes(_ count: Int, along length: Int) -> [[Int]] {
        (0..<count).map { $0 * length / count }.map { [$0, $0 + length / (2 * count)] }
    }

    private static func area(
        _ scalar: Unicode.Scalar, _ right: Int, _ bottom: Int, _ center: (x: Int, y: Int)
    ) -> (percent: Int, corners: [(x: Int, y: Int)])? {
        func box(_ columns: ClosedRange<Int>, _ rows: ClosedRange<Int>, percent: Int = 100)
            -> (Int, [(x: Int, y: Int)])
        {
            let (left, right) = (columns.lowerBound, columns.upperBound)
            let (top, bottom) = (rows.lowerBound, rows.upperBound)
            return (percent, [(left, top), (right, top), (right, bottom), (left, bottom)])
        }
        let (wide, leftHalf, rightHalf) = (0...right, 0...center.x, center.x...right)
        let (tall, upperHalf, lowerHalf) = (0...bottom, 0...center.y, center.y...bottom)
        let (above, below) = (center.y - 6, center.y + 6)
        switch scalar {
        case "█": return box(wide, tall)
        case "▓": return box(wide, tall, percent: 75)
        case "▒": return box(wide, tall, percent: 50)
        case "░": return box(wide, tall, percent: 25)
        case "▀": return box(wide, upperHalf)
        case "▄": return box(wide, lowerHalf)
        case "▌": return box(leftHalf, tall)
        case "▐": return box(rightHalf, tall)
        case "▘": return box(leftHalf, upperHalf)
        case "▝": return box(rightHalf, upperHalf)
        case "▖": return box(leftHalf, lowerHalf)
        case "▗": return box(rightHalf, lowerHalf)
        case "■": return box(1...right - 1, above + 1...below - 1)
        case "►": return (100, [(0, above), (right, center.y), (0, below)])
        case "◄": return (100, [(right, above), (0, center.y), (right, below)])
        case "▲": return (100, [(0, below), (center.x, above), (right, below)])
        case "▼": return (100, [(0, above), (center.x, below), (right, above)])
        default: return nil
        }
    }
}
