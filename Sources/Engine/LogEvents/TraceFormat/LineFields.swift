/// The space-separated fields of a line, without copying any of them.
package struct LineFields {
    /// One field: `term=5` or a single word.
    @usableFromInline struct Part {
        @usableFromInline var range: Range<Int>
        /// The position of its first equals sign.
        @usableFromInline var equalsIndex: Int?
        /// The key of the text before the equals sign, or of the whole part if it has none.
        @usableFromInline var key: UInt64
    }

    package private(set) var bytes: ArraySlice<UInt8> = []
    @usableFromInline private(set) var parts: [Part] = []

    package init() {}

    package init(_ bytes: ArraySlice<UInt8>) { read(bytes) }

    /// Splits another line into its fields.
    package mutating func read(_ bytes: ArraySlice<UInt8>) {
        self.bytes = bytes
        parts.removeAll(keepingCapacity: true)
        parts.reserveCapacity(14)
        let first = bytes.startIndex
        bytes.withUnsafeBufferPointer { bytes in
            var offset = 0
            while offset < bytes.count {
                let start = offset
                var key: UInt64 = 0
                while offset < bytes.count, bytes[offset] > 0x20, bytes[offset] != 0x3D {
                    key = key << 8 | UInt64(bytes[offset])
                    offset += 1
                }
                let equals = offset
                while offset < bytes.count, bytes[offset] > 0x20 { offset += 1 }
                if offset > start {
                    parts.append(
                        Part(
                            range: first + start..<first + offset,
                            equalsIndex: offset > equals ? first + equals : nil, key: key))
                }
                offset += 1
            }
        }
    }

    @inlinable package var count: Int { parts.count }

    @inlinable package var indices: Range<Int> { parts.indices }

    // Inlined, like other accessors called per field, to avoid reference counting on the line.
    @inlinable @inline(__always) package subscript(_ index: Int) -> ArraySlice<UInt8> {
        bytes[parts[index].range]
    }

    @inlinable package func range(_ index: Int) -> Range<Int> { parts[index].range }

    /// The key of a single word; 0 for `term=5`.
    @inlinable package func word(_ index: Int) -> UInt64 {
        parts[index].equalsIndex == nil ? parts[index].key : 0
    }

    /// The key of the name in `term=5`.
    @inlinable package func key(_ index: Int) -> UInt64 { parts[index].key }

    /// The first field, if it is a number.
    package var leadingTime: Double? { count > 0 ? self[0].decimal : nil }

    /// Drops the last field, which may be cut off.
    package mutating func removeLast() { if !parts.isEmpty { parts.removeLast() } }

    /// The name in `term=5`; empty for a single word.
    package func name(_ index: Int) -> ArraySlice<UInt8> {
        let part = parts[index]
        return bytes[part.range.lowerBound..<(part.equalsIndex ?? part.range.lowerBound)]
    }

    /// The value in `term=5`, without a trailing comma or semicolon; nil for a single word.
    @inlinable @inline(__always) package func value(_ index: Int) -> ArraySlice<UInt8>? {
        let part = parts[index]
        guard let equals = part.equalsIndex else { return nil }
        let value = bytes[(equals + 1)..<part.range.upperBound]
        let last = value.last
        return last == UInt8(ascii: ",") || last == UInt8(ascii: ";") ? value.dropLast() : value
    }

    /// The value of the last field in `range` whose name has this key.
    package func value(named key: UInt64, in range: Range<Int>) -> ArraySlice<UInt8>? {
        range.last { parts[$0].key == key && parts[$0].equalsIndex != nil }.flatMap(value)
    }

    package func text(from index: Int) -> String {
        guard index < count else { return "" }
        return bytes[parts[index].range.lowerBound...].string
    }
}
