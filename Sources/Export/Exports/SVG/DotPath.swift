/// The dots of braille characters as one path. Each dot is a stroke of no length with round caps.
struct DotPath {
    /// The group around such paths sets this width and the round caps.
    static let strokeWidth = "4"

    /// Where the dot of each bit of a character is in its cell.
    private static let places: [(x: Int, y: Int)] = [
        (3, 3), (3, 10), (3, 16), (9, 3), (9, 10), (9, 16), (3, 23), (9, 23),
    ]
    /// Down the left column and up the right one, which keeps the moves short.
    private static let bitOrder: [Int] = [0, 1, 2, 6, 7, 5, 4, 3]

    private(set) var data = ""
    private var last = (x: 0, y: 0)

    /// One bit for each dot; nil unless it is a braille character.
    static func dots(of scalar: Unicode.Scalar) -> UInt8? {
        scalar.value >> 8 == 0x28 ? UInt8(truncatingIfNeeded: scalar.value) : nil
    }

    mutating func add(_ dots: UInt8, at origin: (x: Int, y: Int)) {
        for bit in Self.bitOrder where dots >> bit & 1 == 1 {
            let (x, y) = (origin.x + Self.places[bit].x, origin.y + Self.places[bit].y)
            data += "m\(x - last.x)\(y < last.y ? "" : " ")\(y - last.y)h0"
            last = (x, y)
        }
    }
}
