/// Reads one line of JSON from left to right, without building a tree.
package struct JSONReader {
    private let bytes: UnsafeBufferPointer<UInt8>
    private var offset = 0

    /// Numbers are clamped to this, so that an index that wrapped around cannot overflow a check.
    private static let largestNumber = 1 << 56

    package init(_ bytes: UnsafeBufferPointer<UInt8>) { self.bytes = bytes }

    /// A field's name. It matches string literals in a `switch` without creating a string.
    package struct Key {
        let bytes: Slice<UnsafeBufferPointer<UInt8>>

        package static func ~= (name: StaticString, key: Key) -> Bool {
            name.utf8CodeUnitCount == key.bytes.count
                && name.withUTF8Buffer { $0.elementsEqual(key.bytes) }
        }
    }

    func error(_ reason: ProtocolError.Reason) -> ProtocolError {
        ProtocolError(reason: reason, column: offset + 1, bytes: bytes)
    }

    /// Calls `field` for each field that is not null. It must read or skip the value.
    package mutating func object(
        _ field: (inout JSONReader, Key) throws(ProtocolError) -> Void
    ) throws(ProtocolError) {
        try expect("{")
        guard !take("}") else { return }
        repeat {
            let name = try key()
            try expect(":")
            if !take("null") { try field(&self, name) }
        } while take(",")
        try expect("}")
    }

    package mutating func array<Element>(
        _ element: (inout JSONReader) throws(ProtocolError) -> Element
    ) throws(ProtocolError) -> [Element] {
        try expect("[")
        guard !take("]") else { return [] }
        var elements: [Element] = []
        repeat { elements.append(try element(&self)) } while take(",")
        try expect("]")
        return elements
    }

    package mutating func integers() throws(ProtocolError) -> [Int] {
        try array { reader throws(ProtocolError) in try reader.integer() }
    }

    mutating func namedIntegers() throws(ProtocolError) -> [String: Int] {
        var values: [String: Int] = [:]
        try object { reader, key throws(ProtocolError) in
            values[String(decoding: key.bytes, as: UTF8.self)] = try reader.integer()
        }
        return values
    }

    package mutating func strings() throws(ProtocolError) -> [String] {
        try array { reader throws(ProtocolError) in try reader.string() }
    }

    package mutating func integer() throws(ProtocolError) -> Int {
        let sign = take("-") ? -1 : 1
        let start = offset
        var value = 0
        while offset < bytes.count, case let digit = bytes[offset] &- 0x30, digit < 10 {
            value = min(value * 10 + Int(digit), JSONReader.largestNumber)
            offset += 1
        }
        guard offset > start else { throw error(.expected("0, 1, 2…")) }
        return sign * value
    }

    package mutating func boolean() throws(ProtocolError) -> Bool {
        if take("true") { return true }
        guard take("false") else { throw error(.expected("true, false")) }
        return false
    }

    /// Reads a string that must be the raw value of one of an enum's cases.
    package mutating func choice<Choice: RawRepresentable<String> & CaseIterable>()
        throws(ProtocolError)
        -> Choice
    {
        let name = try string()
        if let choice = Choice(rawValue: name) { return choice }
        throw error(.expected(Choice.allCases.map(\.rawValue).joined(separator: ", ")))
    }

    /// Reads a string without resolving its escapes.
    mutating func key() throws(ProtocolError) -> Key {
        try expect("\"")
        let start = offset
        while offset < bytes.count, bytes[offset] != UInt8(ascii: "\"") {
            offset += bytes[offset] == UInt8(ascii: "\\") ? 2 : 1
        }
        guard offset < bytes.count else { throw error(.expected("\"")) }
        offset += 1
        return Key(bytes: bytes[start..<offset - 1])
    }

    package mutating func string() throws(ProtocolError) -> String {
        let quoted = try key().bytes
        let text = String(decoding: quoted, as: UTF8.self)
        guard quoted.contains(UInt8(ascii: "\\")) else { return text }
        var rest = ArraySlice(text.utf16)
        var units: [UInt16] = []
        while let unit = rest.popFirst() {
            guard unit == UInt8(ascii: "\\"), let escaped = rest.popFirst() else {
                units.append(unit)
                continue
            }
            switch Unicode.Scalar(escaped) {
            case "n": units.append(0x0A)
            case "t": units.append(0x09)
            case "r", "b", "f": break
            case "u":
                let digits = String(decoding: rest.prefix(4), as: UTF16.self)
                units.append(UInt16(digits, radix: 16) ?? 0xFFFD)
                rest = rest.dropFirst(4)
            default: units.append(escaped)
            }
        }
        return String(decoding: units, as: UTF16.self)
    }

    /// Reads any value and returns its text.
    mutating func rawValue() throws(ProtocolError) -> [UInt8] {
        let start = offset
        try skipValue()
        // The value goes into a later request, which must be one line even if the answer was not.
        return bytes[start..<offset].map {
            $0 == UInt8(ascii: "\n") || $0 == UInt8(ascii: "\r") ? UInt8(ascii: " ") : $0
        }
    }

    package mutating func skipValue() throws(ProtocolError) {
        var depth = 0
        while offset < bytes.count {
            switch Unicode.Scalar(bytes[offset]) {
            case "\"":
                _ = try key()
                continue
            case "{", "[": depth += 1
            case "}", "]":
                if depth == 0 { return }
                depth -= 1
            case ",": if depth == 0 { return }
            default: break
            }
            offset += 1
        }
        throw error(.expected("}"))
    }

    mutating func expectEnd() throws(ProtocolError) {
        guard take(""), offset == bytes.count else { throw error(.surplus) }
    }

    func required<Value>(_ value: Value?, _ field: String) throws(ProtocolError) -> Value {
        guard let value else { throw error(.missing(field: field)) }
        return value
    }

    private mutating func expect(_ token: StaticString) throws(ProtocolError) {
        guard take(token) else { throw error(.expected(token.description)) }
    }

    private mutating func take(_ token: StaticString) -> Bool {
        while offset < bytes.count, bytes[offset] <= 0x20 { offset += 1 }
        let count = token.utf8CodeUnitCount
        guard offset + count <= bytes.count else { return false }
        for index in 0..<count where bytes[offset + index] != token.utf8Start[index] {
            return false
        }
        offset += count
        return true
    }
}

/// A line from an adapter that does not follow the protocol.
package struct ProtocolError: Error, Hashable, Sendable {
    package enum Reason: Hashable, Sendable {
        /// The values that would have been valid.
        case expected(String)
        case missing(field: String)
        case unsupportedVersion(Int)
        /// There is more than one answer to a request.
        case surplus
        /// The adapter waits for the next request, although its answer has not arrived.
        case unflushed
    }

    package var reason: Reason
    package var column: Int
    /// The start of the line.
    package var line: String

    package init(reason: Reason, column: Int = 1, bytes: some Collection<UInt8>) {
        (self.reason, self.column) = (reason, column)
        line = String(decoding: bytes.prefix(200), as: UTF8.self)
    }
}
