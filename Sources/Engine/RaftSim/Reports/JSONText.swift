import RaftCore

/// Builds one line of JSON. Keys appear in the order in which they are written and are not escaped.
public struct JSONText: Sendable {
    public private(set) var text = ""
    private var needsComma = false

    public init() {}

    /// The text of one object, whose fields `body` writes.
    package static func object(_ body: (inout JSONText) -> Void) -> String {
        var json = JSONText()
        json.object(body)
        return json.text
    }

    public mutating func object(_ body: (inout JSONText) -> Void) { nest("{", "}", body) }
    public mutating func array(_ body: (inout JSONText) -> Void) { nest("[", "]", body) }

    public mutating func object(_ key: String, _ body: (inout JSONText) -> Void) {
        name(key)
        object(body)
    }

    public mutating func array(_ key: String, _ body: (inout JSONText) -> Void) {
        name(key)
        array(body)
    }

    public mutating func array<Element>(
        _ key: String, of elements: some Sequence<Element>,
        _ body: (inout JSONText, Element) -> Void
    ) {
        array(key) { json in
            for element in elements { body(&json, element) }
        }
    }

    /// Writes an array with one object for each element; `body` writes its fields.
    package mutating func objects<Element>(
        _ key: String, of elements: some Sequence<Element>,
        _ body: (inout JSONText, Element) -> Void
    ) {
        array(key, of: elements) { json, element in json.object { body(&$0, element) } }
    }

    public mutating func field(_ key: String, _ value: Int) { field(key, raw: String(value)) }
    package mutating func field(_ key: String, _ value: Int64) { field(key, raw: String(value)) }

    /// Writes null if the value is not known.
    public mutating func field(_ key: String, ifKnown value: Int?) {
        field(key, raw: value.map(String.init) ?? "null")
    }

    /// Writes a string, or null.
    package mutating func text(_ key: String, _ value: String?) {
        if let value { field(key, value) } else { field(key, raw: "null") }
    }

    public mutating func field(_ key: String, _ value: String) {
        name(key)
        self.value(value)
    }

    public mutating func field(_ key: String, _ value: Bool) {
        field(key, raw: value ? "true" : "false")
    }

    public mutating func field(_ key: String, raw value: String) {
        name(key)
        raw(value)
    }

    mutating func field(_ key: String, _ id: NodeID) { field(key, Int(id.rawValue)) }

    mutating func field(_ key: String, _ nodes: NodeSet) {
        array(key, of: nodes) { $0.value(Int($1.rawValue)) }
    }

    /// Writes `[index, term]`.
    mutating func field(_ key: String, _ position: Position) {
        array(key, of: [position.index, position.term]) { $0.value($1) }
    }

    public mutating func value(_ number: Int) { raw(String(number)) }
    package mutating func value(_ number: Int64) { raw(String(number)) }

    public mutating func value(_ string: String) {
        let isPlain = string.utf8.allSatisfy {
            (0x20..<0x7F).contains($0) && $0 != UInt8(ascii: "\"") && $0 != UInt8(ascii: "\\")
        }
        if isPlain {
            raw("\"")
            text += string
            text += "\""
            return
        }
        var quoted: [UInt8] = [UInt8(ascii: "\"")]
        for scalar in string.unicodeScalars {
            switch scalar {
            case "\"": quoted += "\\\"".utf8
            case "\\": quoted += "\\\\".utf8
            case " "..."~": quoted.append(UInt8(ascii: scalar))
            case "\n": quoted += "\\n".utf8
            case "\r": quoted += "\\r".utf8
            case "\t": quoted += "\\t".utf8
            // Terminal recordings are full of these.
            case "\u{1B}": quoted += "\\u001b".utf8
            case _ where CharacterClasses.isHidden(scalar):
                for unit in UTF16.encode(scalar) ?? UTF16.encodedReplacementCharacter {
                    quoted += ("\\u" + unit.zeroPadded(to: 4, radix: 16)).utf8
                }
            default: UTF8.encode(scalar) { quoted.append($0) }
            }
        }
        raw(String(decoding: quoted, as: UTF8.self))
        text += "\""
    }

    /// Writes a value that is already JSON.
    public mutating func value(raw value: String) { raw(value) }

    private mutating func raw(_ value: String) {
        if needsComma { text += "," }
        text += value
        needsComma = true
    }

    private mutating func name(_ key: String) {
        raw("\"")
        text += key
        text += "\":"
        needsComma = false
    }

    private mutating func nest(
        _ opening: String, _ closing: String, _ body: (inout JSONText) -> Void
    ) {
        raw(opening)
        needsComma = false
        body(&self)
        text += closing
        needsComma = true
    }
}
