import TerminalUI
import Testing

struct GeometryTests {
    @Test("the parts of a split exactly fill the rectangle", arguments: 0...40)
    func partsFill(width: Int) {
        let rect = Rect(x: 3, y: 1, width: width, height: 4)
        let parts = rect.columns([5, 2, 1, 3])
        #expect(parts.count == 4)
        #expect(parts.reduce(0) { $0 + $1.width } == width)
        var x = rect.x
        for part in parts {
            #expect(part.x == x)
            #expect(part.height == 4)
            x = part.maxX
        }
    }

    @Test("too little space gives empty parts inside the rectangle")
    func tooSmall() {
        let rect = Rect(x: 0, y: 0, width: 2, height: 1)
        let parts = rect.columns([3, 1, 2], gap: 2)
        #expect(parts.map(\.width) == [0, 0, 0])
        for part in parts { #expect(part.maxX <= rect.maxX) }
    }

    @Test("a gap stays free between neighbors")
    func gap() {
        let parts = Rect(x: 0, y: 0, width: 11, height: 3).columns([1, 1], gap: 1)
        #expect(parts.map(\.x) == [0, 6])
        #expect(parts.map(\.maxX) == [5, 11])
    }

    @Test(
        "a slice never extends outside the rectangle",
        arguments: [-5, 0, 1, 3, 4, 99, Int.max, Int.min])
    func cutting(count: Int) {
        let rect = Rect(x: 1, y: 2, width: 3, height: 4)
        let parts = [
            rect.prefix(rows: count), rect.suffix(rows: count), rect.dropFirst(rows: count),
            rect.dropLast(rows: count), rect.prefix(columns: count), rect.suffix(columns: count),
            rect.dropFirst(columns: count), rect.dropLast(columns: count), rect.row(count),
            rect.inset(columns: count, rows: count),
        ]
        for part in parts { #expect(part.intersection(rect) == part || part.isEmpty) }
    }

    @Test("prefix, dropFirst, suffix and centered return the expected rectangles")
    func prefixAndRest() {
        let rect = Rect(x: 0, y: 0, width: 8, height: 6)
        #expect(rect.prefix(rows: 2) == Rect(x: 0, y: 0, width: 8, height: 2))
        #expect(rect.dropFirst(rows: 2) == Rect(x: 0, y: 2, width: 8, height: 4))
        #expect(rect.suffix(columns: 3) == Rect(x: 5, y: 0, width: 3, height: 6))
        #expect(rect.centered(Size(width: 4, height: 20)) == Rect(x: 2, y: 0, width: 4, height: 6))
    }

    @Test("extreme values do not overflow")
    func extremes() {
        let rect = Rect(x: Int.max, y: Int.min, width: Int.max, height: Int.max)
        #expect(rect.maxX > 0)
        #expect(rect.rows([Int.max, Int.max, Int.max]).count == 3)
    }
}
