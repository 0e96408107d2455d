import TerminalUI

/// A filled circle of block characters around the middle of a cell.
struct Disc: Sendable {
    /// One of its cells. A blank is all disc.
    struct Piece: Sendable {
        /// From the disc's middle cell.
        let offset: Point
        let symbol: Character
        /// Whether the disc is what the character leaves empty. Unicode has few blocks that hang
        /// from the top or the right.
        let isInverted: Bool
    }

    let radii: Vector
    let pieces: [Piece]

    init(_ radii: Vector) {
        self.radii = radii
        let (columns, rows) = (Int(radii.x) + 1, Int(radii.y / Vector.rowHeight) + 1)
        let offsets: [Point] = (-rows...rows).flatMap { y in
            (-columns...columns).map { Point(x: $0, y: y) }
        }
        pieces = offsets.compactMap { Block.nearest(to: Self.mask(at: $0, radii)).piece(at: $0) }
    }

    /// How many cells of a row are all disc, and so can have text.
    func width(ofRow row: Int) -> Int { pieces.count { $0.offset.y == row && $0.symbol == " " } }

    private static func mask(at offset: Point, _ radii: Vector) -> UInt64 {
        Block.mask { column, row in
            let x: Double = Double(offset.x) + (Double(column) - 3.5) / 8
            let y: Double = Double(offset.y) + (Double(row) - 3.5) / 8
            return Vector(x, y * Vector.rowHeight).isInside(radii)
        }
    }
}

/// A block character, with the parts of its cell that it covers: 8 by 8 bits.
private struct Block {
    let symbol: Character
    let mask: UInt64
    var isInverted = false

    private static let all: [Block] = {
        let lower: [Block] = "▁▂▃▄▅▆▇".enumerated().map { count, symbol in
            Block(symbol: symbol, mask: mask { _, row in row >= 7 - count })
        }
        let left: [Block] = "▏▎▍▌▋▊▉".enumerated().map { count, symbol in
            Block(symbol: symbol, mask: mask { column, _ in column <= count })
        }
        let quarters: [Block] = "▘▝▖▗".enumerated().map { quarter, symbol in
            Block(symbol: symbol, mask: mask { column, row in column / 4 + row / 4 * 2 == quarter })
        }
        let upper = Block(symbol: "▀", mask: mask { _, row in row < 4 })
        let plain: [Block] = [Block(symbol: " ", mask: 0), upper] + lower + left + quarters
        return plain + plain.map { Block(symbol: $0.symbol, mask: ~$0.mask, isInverted: true) }
    }()

    static func mask(where covers: (_ column: Int, _ row: Int) -> Bool) -> UInt64 {
        (0..<64).reduce(0) { covers($1 % 8, $1 / 8) ? $0 | 1 << UInt64($1) : $0 }
    }

    static func nearest(to mask: UInt64) -> Block {
        all.min { ($0.mask ^ mask).nonzeroBitCount < ($1.mask ^ mask).nonzeroBitCount } ?? all[0]
    }

    func piece(at offset: Point) -> Disc.Piece? {
        mask == 0 ? nil : Disc.Piece(offset: offset, symbol: symbol, isInverted: isInverted)
    }
}
