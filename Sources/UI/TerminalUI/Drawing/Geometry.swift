/// A position on the screen, as a zero-based column and row from the top left.
package struct Point: Hashable, Sendable {
    package var x: Int
    package var y: Int

    package init(x: Int, y: Int) {
        self.x = x
        self.y = y
    }
}

/// How many columns and rows something has; never negative.
package struct Size: Hashable, Sendable, CustomStringConvertible {
    package let width: Int
    package let height: Int

    package init(width: Int, height: Int) {
        self.width = Rect.extentRange.clamp(width)
        self.height = Rect.extentRange.clamp(height)
    }

    package var description: String { "\(width)x\(height)" }
}

/// A rectangle of cells. Cutting and splitting never fail: too little room gives empty parts.
package struct Rect: Hashable, Sendable {
    /// No screen is larger. This limit keeps all sums in this file far from overflow.
    static let extentRange = 0...32_767
    static let coordinateRange = -65_536...65_536

    package let x: Int
    package let y: Int
    package let width: Int
    package let height: Int

    package init(x: Int, y: Int, width: Int, height: Int) {
        self.x = Self.coordinateRange.clamp(x)
        self.y = Self.coordinateRange.clamp(y)
        self.width = Self.extentRange.clamp(width)
        self.height = Self.extentRange.clamp(height)
    }

    package init(_ size: Size) {
        self.init(x: 0, y: 0, width: size.width, height: size.height)
    }

    /// The first column to the right of the rectangle.
    package var maxX: Int { x + width }
    /// The first row below the rectangle.
    package var maxY: Int { y + height }
    package var origin: Point { Point(x: x, y: y) }
    package var size: Size { Size(width: width, height: height) }
    package var isEmpty: Bool { width == 0 || height == 0 }

    package func contains(_ point: Point) -> Bool {
        point.x >= x && point.x < maxX && point.y >= y && point.y < maxY
    }

    package func intersection(_ other: Rect) -> Rect {
        let left = max(x, other.x)
        let top = max(y, other.y)
        return Rect(
            x: left, y: top,
            width: min(maxX, other.maxX) - left, height: min(maxY, other.maxY) - top)
    }
}

extension Rect {
    /// The same rectangle without a margin on each side.
    package func inset(columns: Int = 0, rows: Int = 0) -> Rect {
        let columns = Self.extentRange.clamp(columns)
        let rows = Self.extentRange.clamp(rows)
        return Rect(
            x: x + min(columns, width), y: y + min(rows, height),
            width: width - 2 * columns, height: height - 2 * rows)
    }

    package func prefix(rows count: Int) -> Rect {
        Rect(x: x, y: y, width: width, height: (0...height).clamp(count))
    }

    package func prefix(columns count: Int) -> Rect {
        Rect(x: x, y: y, width: (0...width).clamp(count), height: height)
    }

    package func suffix(rows count: Int) -> Rect {
        dropFirst(rows: height - (0...height).clamp(count))
    }

    package func suffix(columns count: Int) -> Rect {
        dropFirst(columns: width - (0...width).clamp(count))
    }

    package func dropFirst(rows count: Int = 1) -> Rect {
        let dropped = (0...height).clamp(count)
        return Rect(x: x, y: y + dropped, width: width, height: height - dropped)
    }

    package func dropFirst(columns count: Int = 1) -> Rect {
        let dropped = (0...width).clamp(count)
        return Rect(x: x + dropped, y: y, width: width - dropped, height: height)
    }

    package func dropLast(rows count: Int = 1) -> Rect {
        prefix(rows: height - (0...height).clamp(count))
    }

    package func dropLast(columns count: Int = 1) -> Rect {
        prefix(columns: width - (0...width).clamp(count))
    }

    /// One row of the rectangle, counted from its top; empty where it has no such row.
    package func row(_ index: Int) -> Rect {
        guard index >= 0 else { return prefix(rows: 0) }
        return dropFirst(rows: index).prefix(rows: 1)
    }

    /// Splits the rectangle from top to bottom, in proportion to the weights.
    package func rows(_ weights: [Int]) -> [Rect] {
        Self.spans(weights, over: height, gap: 0).map {
            Rect(x: x, y: y + $0.start, width: width, height: $0.length)
        }
    }

    /// Splits the rectangle from left to right, with `gap` free cells between neighbors.
    package func columns(_ weights: [Int], gap: Int = 0) -> [Rect] {
        Self.spans(weights, over: width, gap: gap).map {
            Rect(x: x + $0.start, y: y, width: $0.length, height: height)
        }
    }

    /// A rectangle of the given size in the middle, cut to fit.
    package func centered(_ size: Size) -> Rect {
        let inner = Size(width: min(width, size.width), height: min(height, size.height))
        return Rect(
            x: x + (width - inner.width) / 2, y: y + (height - inner.height) / 2,
            width: inner.width, height: inner.height)
    }

    private static func spans(
        _ weights: [Int], over total: Int, gap: Int
    ) -> [(start: Int, length: Int)] {
        let shares = weights.map { extentRange.clamp($0) }
        let (sum, gap) = (max(1, shares.reduce(0, +)), extentRange.clamp(gap))
        let free = max(0, total - gap * max(0, shares.count - 1))
        // Parts are cut from running sums, so their lengths add up to exactly what is free.
        var before = 0
        var spans: [(start: Int, length: Int)] = []
        for share in shares {
            let (from, to) = (free * before / sum, free * (before + share) / sum)
            let start = min(from + gap * spans.count, total)
            spans.append((start, min(to - from, total - start)))
            before += share
        }
        return spans
    }
}

extension ClosedRange where Bound == Int {
    func clamp(_ value: Int) -> Int {
        Swift.min(Swift.max(value, lowerBound), upperBound)
    }
}
