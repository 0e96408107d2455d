/// The lines of a real-world log in UTF-8, which may have any line endings and colors, and may be
/// cut off mid-line.
package struct LogLineSplitter {
    typealias Line = LogLine

    /// The byte limit for a line that spans several reads; the rest is dropped.
    static let lineLimit = 1 << 16

    private let read: () -> [UInt8]
    private var chunk: [UInt8] = []
    private var offset = 0
    private var number = 0
    /// Whether lines end with a carriage return alone; nil until a line has ended.
    private var endsWithReturn: Bool?
    private var json = JSONLogNormalizer()
    /// Lines read ahead, in reverse order.
    private var ahead: [Line] = []

    /// - Parameter read: returns the next bytes of the file, or none at its end.
    package init(read: @escaping () -> [UInt8]) {
        self.read = read
        chunk = read()
        normalizeChunk()
    }

    /// Returns up to `count` lines without consuming them: `next` still returns them.
    mutating func peek(_ count: Int) -> [Line] {
        var lines: [Line] = []
        while lines.count < count, let line = next() { lines.append(line) }
        ahead += lines.reversed()
        return lines
    }

    /// The next line; nil after the last one.
    mutating func next() -> Line? {
        while ahead.isEmpty, let line = readNext() {
            guard json.wants(line.bytes) else { return line }
            ahead = json.process(line).reversed()
        }
        if ahead.isEmpty { ahead = json.finish().reversed() }
        return ahead.popLast()
    }

    private mutating func readNext() -> Line? {
        var partial: [UInt8] = []
        var length = 0
        while true {
            if offset == chunk.count {
                fill()
                guard !chunk.isEmpty else {
                    guard !partial.isEmpty else { return nil }
                    number += 1
                    return Line(number: number, bytes: stripped(partial[...]), isCut: true)
                }
            }
            let rest = chunk[offset...]
            guard let end = rest.fastIndex(of: UInt8(ascii: "\n")) else {
                LogLineSplitter.extend(&partial, by: rest)
                length += rest.count
                offset = chunk.count
                continue
            }
            offset = end + 1
            number += 1
            let part = rest[..<end]
            guard !partial.isEmpty else { return Line(number: number, bytes: stripped(part)) }
            LogLineSplitter.extend(&partial, by: part)
            let isCut = partial.count < length + part.count
            return Line(number: number, bytes: stripped(partial[...]), isCut: isCut)
        }
    }

    private static func extend(_ line: inout [UInt8], by part: ArraySlice<UInt8>) {
        // A JSON array may hold the whole log in one line.
        let isArray = line.prefix(8).filter { $0 > 0x20 }.starts(with: "[{\"".utf8)
        line += isArray || line.isEmpty ? part : part.prefix(max(0, lineLimit - line.count))
    }

    private mutating func fill() {
        offset = 0
        chunk = read()
        normalizeChunk()
    }

    /// Turns line endings that are only a carriage return into line feeds.
    private mutating func normalizeChunk() {
        if endsWithReturn == nil {
            let feeds = chunk.count { $0 == 0x0A }
            let returns = zip(chunk, chunk.dropFirst()).count { $0 == 0x0D && $1 != 0x0A }
            if feeds + returns > 0 { endsWithReturn = returns > feeds }
        }
        if endsWithReturn == true { chunk = chunk.map { $0 == 0x0D ? 0x0A : $0 } }
    }

    /// The line with plain spaces, without color codes, and without the `\r` of a Windows line
    /// ending.
    private func stripped(_ line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        var line = line
        if line.last == UInt8(ascii: "\r") { line.removeLast() }
        guard line.fastIndex(of: 0x1B, orNonASCII: true) != nil else { return line }
        line = line.withPlainSpaces
        guard line.fastIndex(of: 0x1B) != nil else { return line }
        var plain: [UInt8] = []
        var isColor = false
        for byte in line {
            if byte == 0x1B { isColor = true }
            if !isColor { plain.append(byte) }
            if isColor, byte | 32 >= UInt8(ascii: "a"), byte | 32 <= UInt8(ascii: "z") {
                isColor = false
            }
        }
        return plain[...]
    }
}

extension ArraySlice<UInt8> {
    /// A log that was copied from a web page has no-break spaces, and others of Unicode's. This
    /// doesn't decode the line, because its other bytes may be in any encoding.
    fileprivate var withPlainSpaces: ArraySlice<UInt8> {
        var plain: [UInt8] = []
        var copied: Int = startIndex
        for index in indices where self[index] >= 0xC2 {
            guard let length = spaceLength(at: index) else { continue }
            plain += self[copied..<index]
            plain.append(UInt8(ascii: " "))
            copied = index + length
        }
        return plain.isEmpty ? self : ArraySlice(plain + self[copied...])
    }

    private func spaceLength(at index: Int) -> Int? {
        guard index + 1 < endIndex else { return nil }
        let third: UInt8 = index + 2 < endIndex ? self[index + 2] : 0
        switch (self[index], self[index + 1], third) {
        case (0xC2, 0xA0, _): return 2
        case (0xE1, 0x9A, 0x80), (0xE2, 0x80, 0x80...0x8A), (0xE2, 0x80, 0xAF), (0xE2, 0x81, 0x9F),
            (0xE3, 0x80, 0x80):
            return 3
        default: return nil
        }
    }

    /// The first index of a byte, searching eight bytes at a time.
    @inline(__always)
    fileprivate func fastIndex(of byte: UInt8, orNonASCII: Bool = false) -> Int? {
        let ones: UInt64 = 0x0101_0101_0101_0101
        return withUnsafeBytes { bytes in
            var offset = 0
            while offset + 8 <= bytes.count {
                let next = bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
                let others = UInt64(littleEndian: next) ^ ones * UInt64(byte)
                // This sets the highest bit only in a zero byte, and possibly in bytes after it.
                let zeros = (others &- ones) & ~others
                let found = (orNonASCII ? zeros | others : zeros) & ones << 7
                if found != 0 { return startIndex + offset + found.trailingZeroBitCount / 8 }
                offset += 8
            }
            while offset < bytes.count {
                let isFound: Bool = bytes[offset] == byte || orNonASCII && bytes[offset] >= 0x80
                if isFound { return startIndex + offset }
                offset += 1
            }
            return nil
        }
    }
}
