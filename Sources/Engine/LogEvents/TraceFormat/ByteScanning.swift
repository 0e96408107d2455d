/// Parsing and searching in the bytes of a line. The log checker calls these for every field, so
/// they can be inlined across modules.
extension ArraySlice<UInt8> {
    /// The bytes decoded as UTF-8.
    @inlinable package var string: String { String(decoding: self, as: UTF8.self) }

    /// The FNV-1a hash of the bytes.
    @inlinable package var hash: UInt64 {
        reduce(14_695_981_039_346_656_037) { ($0 ^ UInt64($1)) &* 1_099_511_628_211 }
    }

    /// The bytes as a whole number; nil if they contain anything but digits, or it is too large.
    @inlinable package var number: Int? {
        guard !isEmpty, count < 16 else { return nil }
        var number: Int64 = 0
        for byte in self {
            guard byte.isDigit else { return nil }
            number = number * 10 + Int64(byte - 0x30)
        }
        return Int(exactly: number)
    }

    /// A number that may have a sign and a fraction.
    @inlinable package var decimal: Double? {
        if let plain = plainDecimal { return plain }
        guard let first, first == 0x2D || first == 0x2E || first.isDigit,
            count < 32
        else { return nil }
        return Double(string)
    }

    /// Parses plain digits with at most one decimal point, if they are few enough to be exact.
    @usableFromInline var plainDecimal: Double? {
        guard count < 17 else { return nil }
        var (digits, scale, point): (Int64, Int64, Int) = (0, 1, endIndex)
        for index in indices {
            let byte = self[index]
            if byte.isDigit {
                digits = digits * 10 + Int64(byte - 0x30)
                if point < index { scale *= 10 }
            } else if byte == UInt8(ascii: "."), point == endIndex, index > startIndex {
                point = index
            } else {
                return nil
            }
        }
        guard point == endIndex ? !isEmpty && count < 16 : scale > 1 else { return nil }
        // Both operands are exact, so the quotient is correctly rounded.
        return Double(digits) / Double(scale)
    }

    /// The bytes before and after the first occurrence of `separator`.
    @inlinable @inline(__always) package func splitOnce(at separator: UInt8) -> (
        ArraySlice<UInt8>, ArraySlice<UInt8>
    )? {
        guard let index = firstIndex(of: separator) else { return nil }
        return (self[..<index], self[(index + 1)...])
    }

    @inlinable package func begins(with text: StaticString) -> Bool {
        count >= text.utf8CodeUnitCount && text.withUTF8Buffer { starts(with: $0) }
    }

    @inlinable package func containsText(_ text: StaticString) -> Bool { index(past: text) != nil }

    /// The index just after the first occurrence of `text`.
    @inlinable package func index(past text: StaticString) -> Int? {
        text.withUTF8Buffer { needle in
            firstIndex(of: needle, from: startIndex).map { $0 + needle.count }
        }
    }

    /// The index of the first occurrence of `needle` at or after `start`.
    @inlinable @inline(__always) package func firstIndex(
        of needle: some Collection<UInt8>, from start: Int
    ) -> Int? {
        guard let first = needle.first, start + needle.count <= endIndex else { return nil }
        var index = start
        while let found = self[index...].firstIndex(of: first), found + needle.count <= endIndex {
            if self[found...].starts(with: needle) { return found }
            index = found + 1
        }
        return nil
    }
}

extension UInt8 {
    @inlinable package var isDigit: Bool { self >= 0x30 && self <= 0x39 }
    @inlinable package var isHexadecimal: Bool {
        isDigit || self | 0x20 >= 0x61 && self | 0x20 <= 0x66
    }
}

/// The key of a literal word: up to eight bytes packed into one number at compile time, so that
/// words can be compared in one step.
@inlinable @inline(__always) package func key(_ word: StaticString) -> UInt64 {
    var key: UInt64 = 0
    for index in 0..<word.utf8CodeUnitCount { key = key << 8 | UInt64(word.utf8Start[index]) }
    return key
}

@inlinable package func keys(_ words: StaticString...) -> [UInt64] { words.map(key) }

/// The key of a word that is not a literal.
@inlinable package func key(of word: String) -> UInt64 {
    word.utf8.reduce(0) { $0 << 8 | UInt64($1) }
}
