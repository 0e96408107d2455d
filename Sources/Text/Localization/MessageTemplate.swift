/// A string with placeholders. It is parsed on each use, not on loading, because a run uses few of
/// the thousands of messages.
///
/// `{node} has {count} entries` has two placeholders; `{{` stands for a brace.
package struct MessageTemplate: Hashable, Sendable {
    /// A part of the text in UTF-8, which is valid only while the text is being parsed.
    private typealias Bytes = UnsafeBufferPointer<UInt8>

    private enum Piece {
        case text(Bytes)
        case placeholder(Bytes)
    }

    let text: String

    /// The text after the first `{` that is neither doubled nor the start of a placeholder.
    var badBrace: String? { parse { _ in } }

    /// Visits the pieces up to the first bad brace, if there is one.
    ///
    /// Each frame fills dozens of templates. In a debug build, the generic algorithms of slices
    /// would take a tenth of its time, so this has plain loops.
    @discardableResult
    private func parse(_ visit: (Piece) -> Void) -> String? {
        var text = text
        return text.withUTF8 { buffer in
            guard let bytes = buffer.baseAddress else { return nil }
            let count: Int = buffer.count
            func part(_ start: Int, _ end: Int) -> Bytes {
                Bytes(start: bytes + start, count: end - start)
            }
            var start = 0
            while true {
                var brace: Int = start
                while brace < count, bytes[brace] != Self.opening { brace += 1 }
                let isDoubled: Bool = brace + 1 < count && bytes[brace + 1] == Self.opening
                visit(.text(part(start, isDoubled ? brace + 1 : brace)))
                if brace == count { return nil }
                start = brace + (isDoubled ? 2 : 1)
                if isDoubled { continue }

                var end: Int = start
                while end < count, Self.isNameByte(bytes[end]) { end += 1 }
                guard end > start, end < count, bytes[end] == Self.closing else {
                    let tail = String(decoding: part(start, count), as: UTF8.self)
                    return String(tail.prefix { $0 != "}" && $0 != " " })
                }
                visit(.placeholder(part(start, end)))
                start = end + 1
            }
        }
    }

    private static let opening = UInt8(ascii: "{")
    private static let closing = UInt8(ascii: "}")

    /// Placeholder names come from the program, so they use only ASCII letters and digits.
    private static func isNameByte(_ byte: UInt8) -> Bool {
        let isLowercase: Bool = byte >= 0x61 && byte <= 0x7A
        let isUppercase: Bool = byte >= 0x41 && byte <= 0x5A
        let isDigit: Bool = byte >= 0x30 && byte <= 0x39
        return isLowercase || isUppercase || isDigit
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
    func filled(with values: [MessageArgument], count: Int?, nodeNames: [String] = []) -> String {
        var filled = ""
        parse { piece in
            switch piece {
            case .text(let plain) where plain.count == text.utf8.count: filled = text
            case .text(let plain): filled += String(decoding: plain, as: UTF8.self)
            case .placeholder(let bytes):
                let name = String(decoding: bytes, as: UTF8.self)
                filled += value(name, values, count, nodeNames) ?? "{\(name)}"
            }
        }
        return filled
    }

    private func value(
        _ name: String, _ values: [MessageArgument], _ count: Int?, _ nodeNames: [String]
    ) -> String? {
        for value in values where value.name == name { return value.text(nodeNames: nodeNames) }
        return name == "count" ? count?.description : nil
    }
}
