/// A string with placeholders. It is parsed on each use, not on loading, because a run uses few of
/// the thousands of messages.
///
/// `{node} has {count} entries` has two placeholders; `{{` stands for a brace.
package struct MessageTemplate: Hashable, Sendable {
    /// A part of the text in UTF-8, which is valid only while the text is being parsed.
    private typealias Bytes = Slice<UnsafeBufferPointer<UInt8>>

    private enum Piece {
        case text(Bytes)
        case placeholder(Bytes)
    }

    let text: String

    /// The text after the first `{` that is neither doubled nor the start of a placeholder.
    var badBrace: String? { parse { _ in } }

    /// Visits the pieces up to the first bad brace, if there is one.
    @discardableResult
    private func parse(_ visit: (Piece) -> Void) -> String? {
        var text = text
        return text.withUTF8 { bytes in
            var rest = bytes[...]
            while let brace = rest.firstIndex(of: UInt8(ascii: "{")) {
                let isDoubled = rest[(brace + 1)...].first == UInt8(ascii: "{")
                visit(.text(rest[..<(isDoubled ? brace + 1 : brace)]))
                rest = rest[(isDoubled ? brace + 2 : brace + 1)...]
                if isDoubled { continue }
                let name = rest.prefix(while: MessageTemplate.isNameByte)
                guard !name.isEmpty, rest[name.endIndex...].first == UInt8(ascii: "}") else {
                    let tail = String(decoding: rest, as: UTF8.self)
                    return String(tail.prefix { $0 != "}" && $0 != " " })
                }
                visit(.placeholder(name))
                rest = rest[(name.endIndex + 1)...]
            }
            visit(.text(rest))
            return nil
        }
    }

    /// Placeholder names come from the program, so they use only ASCII letters and digits.
    private static func isNameByte(_ byte: UInt8) -> Bool {
        switch byte {
        case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
            UInt8(ascii: "0")...UInt8(ascii: "9"):
            true
        default: false
        }
    }

    /// The names of its placeholders, in order, without duplicates.
    package var placeholders: [String] {
        var names: [String] = []
        parse { piece in
            guard case .placeholder(let bytes) = piece else { return }
            let name = String(decoding: bytes, as: UTF8.self)
            if !names.contains(name) { names.append(name) }
        }
        return names
    }

    /// Returns a copy with `transform` applied to all text except the placeholders.
    func mapped(_ transform: (String) -> String) -> MessageTemplate {
        var changed = ""
        parse { piece in
            switch piece {
            case .text(let plain) where plain.isEmpty: break
            case .text(let plain):
                for character in transform(String(decoding: plain, as: UTF8.self)) {
                    changed += character == "{" ? "{{" : String(character)
                }
            case .placeholder(let name): changed += "{\(String(decoding: name, as: UTF8.self))}"
            }
        }
        return MessageTemplate(text: changed)
    }

    /// The text with its placeholders filled in; one without a value keeps its braces.
    func filled(
        with values: some Sequence<MessageArguments.Element>, count: Int?,
        displayName: MessageCatalog.DisplayName? = nil
    ) -> String {
        guard text.utf8.contains(UInt8(ascii: "{")) else { return text }
        var filled: [UInt8] = []
        filled.reserveCapacity(text.utf8.count + 32)
        parse { piece in
            switch piece {
            case .text(let plain): filled += UnsafeBufferPointer(rebasing: plain)
            case .placeholder(let bytes):
                let name = String(decoding: UnsafeBufferPointer(rebasing: bytes), as: UTF8.self)
                var value = value(name, values, count, displayName) ?? "{\(name)}"
                value.withUTF8 { filled += $0 }
            }
        }
        return String(decoding: filled, as: UTF8.self)
    }

    private func value(
        _ name: String, _ values: some Sequence<MessageArguments.Element>, _ count: Int?,
        _ displayName: MessageCatalog.DisplayName?
    ) -> String? {
        for value in values where value.key == name {
            return displayName?(value.value) ?? value.value.description
        }
        return name == "count" ? count?.description : nil
    }
}

/// The values to fill a message with, by placeholder name.
package typealias MessageArguments = KeyValuePairs<String, any CustomStringConvertible>
