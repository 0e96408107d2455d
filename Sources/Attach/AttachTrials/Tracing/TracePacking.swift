import AttachCore

/// Stores traces without repeating their text.
///
/// A trace is cut into its lines and fields. Each piece is a template, which is its text with every
/// number replaced by 0, and those numbers. A packed trace lists, for each piece, its template's
/// number and how each number differs from that template's previous use in the trace.
package struct TracePacking: Sendable {
    private var templates: [[UInt8]] = []
    private var numbers: [[UInt8]: Int] = [:]

    private static let zero = UInt8(ascii: "0")
    /// The most bytes that a trace is unpacked to.
    private static let sizeLimit = 8 << 20

    package init() {}

    package mutating func define(_ template: some Sequence<UInt8>) {
        numbers[Array(template)] = templates.count
        templates.append(Array(template))
    }

    /// - Returns: the packed trace, and the templates that must be defined before it, in order.
    package func pack(_ json: [UInt8]) -> (packed: String, templates: [[UInt8]]) {
        var (added, previous): ([[UInt8]: Int], [Int: [Int]]) = ([:], [:])
        let words: [String] = TracePacking.pieces(of: json).map { template, values in
            let number = numbers[template] ?? added[template] ?? templates.count + added.count
            if number >= templates.count { added[template] = number }
            let old = previous.updateValue(values, forKey: number) ?? values.map { _ in 0 }
            var changes = zip(values, old).map { $0 == $1 ? "" : String($0 - $1) }
            while changes.last == "" { changes.removeLast() }
            return ([String(number)] + changes).joined(separator: ",")
        }
        return (words.joined(separator: " "), added.sorted { $0.value < $1.value }.map(\.key))
    }

    package func unpack(_ packed: Substring) -> [UInt8] {
        var (json, previous): ([UInt8], [Int: [Int]]) = ([], [:])
        for word in packed.split(separator: " ") where json.count < TracePacking.sizeLimit {
            var changes = word.split(separator: ",", omittingEmptySubsequences: false)
                .map { Int($0) ?? 0 }[...]
            guard let number = changes.popFirst(), templates.indices.contains(number) else { break }
            var old = (previous.updateValue([], forKey: number) ?? [])[...]
            for byte in templates[number] {
                guard byte == TracePacking.zero else { json.append(byte); continue }
                let value = (old.popFirst() ?? 0) &+ (changes.popFirst() ?? 0)
                previous[number]?.append(value)
                json += String(value).utf8
            }
        }
        return json
    }

    private static func pieces(of json: [UInt8]) -> [([UInt8], [Int])] {
        var pieces: [([UInt8], [Int])] = []
        var (template, values): ([UInt8], [Int]) = ([], [])
        var (depth, isQuoted, isEscaped) = (0, false, false)
        for byte in json {
            if case let digit = Int(byte &- zero), digit < 10 {
                // A leading zero is a number of its own, and a very long number is several.
                if template.last == zero, let last = values.last, (1..<1 << 50).contains(last) {
                    values[values.count - 1] = 10 * last + digit
                } else {
                    template.append(zero)
                    values.append(digit)
                }
                continue
            }
            template.append(byte)
            if byte == UInt8(ascii: "\""), !isEscaped { isQuoted.toggle() }
            isEscaped = byte == UInt8(ascii: "\\") && !isEscaped
            if isQuoted { continue }
            depth += byte == UInt8(ascii: "{") ? 1 : byte == UInt8(ascii: "}") ? -1 : 0
            if depth == 1, byte == UInt8(ascii: "}") {
                pieces.append((template, values))
                (template, values) = ([], [])
            }
        }
        return pieces + [(template, values)]
    }
}
