/// The value of a key in a TOML file, and its line.
package struct TOMLValue {
    package enum Content {
        case text(String)
        case number(Int)
        case truth(Bool)
        case list([TOMLValue])
        case table(TOMLTable)
    }

    package internal(set) var content: Content
    /// One-based.
    package let line: Int

    package var text: String? { if case .text(let text) = content { text } else { nil } }
    package var number: Int? { if case .number(let number) = content { number } else { nil } }
    package var truth: Bool? { if case .truth(let truth) = content { truth } else { nil } }
    package var list: [TOMLValue]? { if case .list(let list) = content { list } else { nil } }
    package var table: TOMLTable? { if case .table(let table) = content { table } else { nil } }

    /// A string, or a list of nothing but strings.
    package var texts: [String]? {
        if let text { return [text] }
        let texts = list?.compactMap { $0.text }
        return texts?.count == list?.count ? texts : nil
    }
}

/// A table of a TOML file, or the file as a whole.
package final class TOMLTable {
    package typealias Entry = (key: String, value: TOMLValue)

    /// How a table was defined, which decides what may be added to it later.
    enum Origin {
        /// It is named by its own header, or it is the whole file.
        case header
        /// Only headers of its subtables have been read so far; its own may follow.
        case innerHeader
        /// `[[name]]`: the next such header adds another one.
        case listHeader
        case dottedKey
        /// An inline table, which is complete at its closing brace.
        case braces
    }

    var origin: Origin
    package internal(set) var values: [String: TOMLValue] = [:]

    init(_ origin: Origin) { self.origin = origin }

    package subscript(key: String) -> TOMLValue? { values[key] }
    /// The values sorted by key, so that the order is deterministic.
    package var sorted: [Entry] { values.sorted { $0.key < $1.key } }

    /// The line of a dotted path, or of its nearest existing parent; nil if there is neither.
    package func line(of path: String) -> Int? {
        // A quoted key may have dots of its own.
        let key = values.keys.filter { path == $0 || path.hasPrefix($0 + ".") }.max()
        guard let key, let value = values[key] else { return nil }
        return value.table?.line(of: String(path.dropFirst(key.count + 1))) ?? value.line
    }

    /// `file:line`, or the file alone if the line is unknown.
    package func place(of path: String, in file: String) -> String {
        line(of: path).map { "\(file):\($0)" } ?? file
    }
}

/// A TOML syntax error.
package struct TOMLError: Error, Equatable {
    package enum Kind: Equatable, Sendable {
        /// The closing delimiter that is missing.
        case noEnd(String)
        case noKey
        case noEquals
        case noValue
        /// A word that is neither true nor false, nor an integer.
        case word(String)
        /// The character after a backslash that is not a valid escape.
        case escape(String)
        /// A control character, in hexadecimal.
        case control(String)
        /// An unusual space or another invisible character, by its code point.
        case invisible(String)
        case curlyQuote(String)
        case noComma
        /// Extra text after a value or a header.
        case restOfLine
        /// A duplicate key, and the line that first defined it.
        case twice(String, line: Int)
        case tooDeep
    }

    package let kind: Kind
    /// The line and the column are one-based.
    package let line: Int
    package let column: Int
}
