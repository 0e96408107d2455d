extension TOMLTable {
    /// Reads TOML 1.0 without floats and dates, skipping each setting that has a syntax error.
    /// - Returns: everything else, and the first twenty errors.
    package static func readSkippingErrors(
        _ text: String
    ) -> (table: TOMLTable, errors: [TOMLError]) {
        var reader = TOMLReader(text)
        return reader.read()
    }
}

/// A single-pass TOML parser; `next` is the next unread byte.
private struct TOMLReader {
    /// One part of a dotted key, and its byte offset.
    private typealias Key = (name: String, offset: Int)

    /// Limits nesting of lists and tables, and the parts of a key, to protect the stack.
    private static let depthLimit = 100
    /// After this many unreadable lines the file is not TOML at all, and the rest is ignored.
    private static let failureLimit = 500

    let bytes: [UInt8]
    var offset = 0
    /// The line of `offset`, one-based.
    var line = 1

    init(_ text: String) {
        // A zero sentinel, which is not valid in TOML, saves an end check at each byte.
        bytes = Array(text.utf8) + [0]
        if text.unicodeScalars.first == "\u{FEFF}" { offset = 3 }
    }

    var next: Unicode.Scalar { Unicode.Scalar(bytes[offset]) }
    var isAtEnd: Bool { offset == bytes.count - 1 }

    func error(_ kind: TOMLError.Kind, at offset: Int? = nil) -> TOMLError {
        let before = bytes[..<(offset ?? self.offset)]
        let line = before.split(separator: 10, omittingEmptySubsequences: false)
        let column = String(decoding: line.last ?? [], as: UTF8.self).unicodeScalars.count + 1
        let cause = lookalike(at: before.endIndex) ?? kind
        return TOMLError(kind: cause, line: line.count, column: column)
    }

    /// Detects a curly quote or an invisible character, as pasted from a web page.
    private func lookalike(at offset: Int) -> TOMLError.Kind? {
        let text = String(decoding: bytes[min(offset, bytes.count)...].prefix(4), as: UTF8.self)
        guard let found = text.unicodeScalars.first, !found.isASCII else { return nil }
        if found.properties.isQuotationMark { return .curlyQuote(String(found)) }
        guard found.properties.isWhitespace || found.properties.isDefaultIgnorableCodePoint else {
            return nil
        }
        let code = String(found.value, radix: 16, uppercase: true)
        return .invisible(String(repeating: "0", count: max(0, 4 - code.count)) + code)
    }

    mutating func consume(_ scalar: Unicode.Scalar) -> Bool {
        guard next == scalar else { return false }
        offset += 1
        return true
    }

    mutating func consumeLineEnd() -> Bool {
        if next == "\r", bytes[offset + 1] == 10 { offset += 1 }
        guard consume("\n") else { return false }
        line += 1
        return true
    }

    mutating func skipSpaces() { while let length = spaceLength { offset += length } }

    /// The length in bytes of the space that comes next, if one does. TOML allows only plain spaces
    /// and tabs, but a line that was copied from a web page has others.
    private var spaceLength: Int? {
        guard bytes[offset] >= 0x80 else { return next == " " || next == "\t" ? 1 : nil }
        let text = String(decoding: bytes[offset...].prefix(3), as: UTF8.self)
        guard let scalar = text.unicodeScalars.first, scalar.isSpaceSeparator else { return nil }
        return UTF8.width(scalar)
    }

    /// Skips spaces, comments and line breaks.
    mutating func skipBlanks() {
        repeat {
            skipSpaces()
            if next == "#" { while bytes[offset] != 10, !isAtEnd { offset += 1 } }
        } while consumeLineEnd()
    }

    // MARK: Tables

    mutating func read() -> (table: TOMLTable, errors: [TOMLError]) {
        let file = TOMLTable(.header)
        var table = file
        var errors: [TOMLError] = []
        /// Whether the lines since the last error may be the rest of a multiline value.
        var isInValue = false
        var failures = 0
        while failures < TOMLReader.failureLimit {
            skipBlanks()
            if isAtEnd { break }
            let start = (offset: offset, line: line)
            do {
                if next == "[" {
                    table = try readHeader(in: file)
                    try checkLineEnd()
                } else {
                    try readPair(into: table, depth: 0)
                }
                isInValue = false
            } catch {
                failures += 1
                let hasSeveralLines = line > start.line
                (offset, line) = start
                while bytes[offset] != 10, !isAtEnd { offset += 1 }
                let skipped = bytes[start.offset..<offset].prefix { $0 != UInt8(ascii: "#") }
                if isInValue, !skipped.contains(UInt8(ascii: "=")), skipped.first != 91 { continue }
                errors.append(error)
                isInValue = hasSeveralLines
                if let intended = intendedTable(skipped, in: file) { table = intended }
            }
        }
        return (file, Array(errors.prefix(20)))
    }

    /// The table that a damaged header most likely names, so that the settings below it neither get
    /// lost nor end up in the previous table; nil if the line is not a header.
    private func intendedTable(_ text: ArraySlice<UInt8>, in file: TOMLTable) -> TOMLTable? {
        let beforeName = text.prefix { !TOMLReader.isKeyByte($0) }
        guard beforeName.contains(UInt8(ascii: "[")) else { return nil }
        let name = text.dropFirst(beforeName.count).prefix { $0 != UInt8(ascii: "]") }
        var table: TOMLTable? = name.isEmpty ? nil : file
        for part in name.split(separator: UInt8(ascii: ".")).prefix(TOMLReader.depthLimit) {
            let key = (String(decoding: part.filter(TOMLReader.isKeyByte), as: UTF8.self), offset)
            table = table.flatMap { try? self.table(key, in: $0, .innerHeader) }
        }
        return table ?? TOMLTable(.header)
    }

    private mutating func checkLineEnd() throws(TOMLError) {
        skipSpaces()
        guard next == "#" || next == "\n" || next == "\r" || isAtEnd else {
            throw error(.restOfLine)
        }
    }

    private mutating func readHeader(in file: TOMLTable) throws(TOMLError) -> TOMLTable {
        let start = offset
        offset += 1
        let isInList = consume("[")
        var path = try readKey()
        guard consume("]"), !isInList || consume("]") else {
            throw error(.noEnd(isInList ? "]]" : "]"), at: start)
        }
        let last = path.removeLast()
        var parent = file
        for key in path { parent = try table(key, in: parent, .innerHeader) }
        let old = parent.values[last.name]
        if isInList { return try addTable(last, in: parent) }
        guard let old else { return try table(last, in: parent, .header) }
        guard let table = old.table, table.origin == .innerHeader else {
            throw duplicateError(last, old)
        }
        table.origin = .header
        parent.values[last.name] = TOMLValue(content: .table(table), line: line)
        return table
    }

    /// Appends a table to the list built by `[[name]]` headers.
    private func addTable(_ key: Key, in parent: TOMLTable) throws(TOMLError) -> TOMLTable {
        let table = TOMLTable(.listHeader)
        let new = TOMLValue(content: .table(table), line: line)
        if let old = parent.values[key.name], old.list?.last?.table?.origin != .listHeader {
            throw duplicateError(key, old)
        }
        // Remove the list from the dictionary first, so that appending does not copy it.
        let old = parent.values.removeValue(forKey: key.name)
        var list = old?.list ?? []
        list.append(new)
        parent.values[key.name] = TOMLValue(content: .list(list), line: old?.line ?? line)
        return table
    }

    /// The table that one part of a dotted key names; it is created if it does not exist.
    private func table(
        _ key: Key, in parent: TOMLTable, _ origin: TOMLTable.Origin
    ) throws(TOMLError) -> TOMLTable {
        guard let old = parent.values[key.name] else {
            let table = TOMLTable(origin)
            parent.values[key.name] = TOMLValue(content: .table(table), line: line)
            return table
        }
        if origin == .dottedKey {
            // Dotted keys elsewhere cannot add to a table that has its own header.
            if let table = old.table, table.origin == .dottedKey || table.origin == .innerHeader {
                return table
            }
        } else if let table = old.table, table.origin != .braces {
            return table
        } else if let table = old.list?.last?.table, table.origin == .listHeader {
            return table
        }
        throw duplicateError(key, old)
    }

    private func duplicateError(_ key: Key, _ old: TOMLValue) -> TOMLError {
        error(.twice(key.name, line: old.line), at: key.offset)
    }

    private mutating func readPair(into table: TOMLTable, depth: Int) throws(TOMLError) {
        let line = line
        var path = try readKey()
        guard consume("=") else { throw error(.noEquals) }
        skipSpaces()
        let last = path.removeLast()
        var table = table
        for key in path { table = try self.table(key, in: table, .dottedKey) }
        if let old = table.values[last.name] { throw duplicateError(last, old) }
        let content = try readContent(depth: depth)
        if depth == 0 { try checkLineEnd() }
        table.values[last.name] = TOMLValue(content: content, line: line)
    }

    /// One key, or several with dots between them, and the spaces parent them.
    private mutating func readKey() throws(TOMLError) -> [Key] {
        var path: [Key] = []
        repeat {
            skipSpaces()
            let start = offset
            if next == "\"" || next == "'" {
                path.append((try readString(allowsMultiline: false), start))
            } else {
                while TOMLReader.isKeyByte(bytes[offset]) { offset += 1 }
                guard offset > start else { throw error(.noKey) }
                path.append((String(decoding: bytes[start..<offset], as: UTF8.self), start))
            }
            skipSpaces()
            guard path.count < TOMLReader.depthLimit else { throw error(.tooDeep) }
        } while consume(".")
        return path
    }

    private static func isKeyByte(_ byte: UInt8) -> Bool {
        switch Unicode.Scalar(byte) {
        case "a"..."z", "A"..."Z", "0"..."9", "-", "_": true
        default: false
        }
    }

    // MARK: Values

    private mutating func readContent(depth: Int) throws(TOMLError) -> TOMLValue.Content {
        guard depth < TOMLReader.depthLimit else { throw error(.tooDeep) }
        switch next {
        case "\"", "'": return .text(try readString(allowsMultiline: true))
        case "[": return .list(try readList(depth: depth + 1))
        case "{": return .table(try readInlineTable(depth: depth + 1))
        default: return try readBareValue()
        }
    }

    private mutating func readList(depth: Int) throws(TOMLError) -> [TOMLValue] {
        let start = offset
        var list: [TOMLValue] = []
        offset += 1
        repeat {
            skipBlanks()
            if consume("]") { return list }
            let line = line
            if isAtEnd { throw error(.noEnd("]"), at: start) }
            list.append(TOMLValue(content: try readContent(depth: depth), line: line))
            skipBlanks()
        } while consume(",")
        if consume("]") { return list }
        throw isAtEnd ? error(.noEnd("]"), at: start) : error(.noComma)
    }

    private mutating func readInlineTable(depth: Int) throws(TOMLError) -> TOMLTable {
        let start = offset
        let table = TOMLTable(.braces)
        offset += 1
        skipSpaces()
        if consume("}") { return table }
        repeat {
            try readPair(into: table, depth: depth)
            skipSpaces()
        } while consume(",")
        if consume("}") { return table }
        throw isAtEnd || next == "\n" || next == "\r"
            ? error(.noEnd("}"), at: start) : error(.noComma)
    }

    /// Reads a quoted string. Double quotes allow backslash escapes; triple quotes allow line
    /// breaks.
    private mutating func readString(allowsMultiline: Bool) throws(TOMLError) -> String {
        let start = offset
        let quote = bytes[offset]
        let isMultiline =
            allowsMultiline && bytes[offset + 1] == quote && bytes[offset + 2] == quote
        offset += isMultiline ? 3 : 1
        if isMultiline { _ = consumeLineEnd() }
        var text: [UInt8] = []
        while true {
            let plain = offset
            while bytes[offset] >= 32, bytes[offset] != quote, bytes[offset] != 92 { offset += 1 }
            // Fast path: most strings are on one line and have no escapes.
            if !isMultiline, text.isEmpty, bytes[offset] == quote {
                offset += 1
                return String(decoding: bytes[plain..<(offset - 1)], as: UTF8.self)
            }
            text += bytes[plain..<offset]
            if bytes[offset] == quote {
                if consumeQuotes(quote, isMultiline, &text) {
                    return String(decoding: text, as: UTF8.self)
                }
            } else if next == "\\", quote == 34 {
                try readEscape(into: &text, isMultiline: isMultiline)
            } else if next == "\\" || next == "\t" {
                text.append(bytes[offset])
                offset += 1
            } else if isMultiline, consumeLineEnd() {
                text.append(10)
            } else if isAtEnd || next == "\n" || next == "\r" {
                let delimiter = String(Unicode.Scalar(quote))
                throw error(
                    .noEnd(isMultiline ? delimiter + delimiter + delimiter : delimiter), at: start)
            } else {
                let code = String(bytes[offset], radix: 16)
                throw error(.control(code.count == 1 ? "0" + code : code))
            }
        }
    }

    /// Consumes a run of quotes and returns whether it ends the string; if not, it is content.
    private mutating func consumeQuotes(_ quote: UInt8, _ isMultiline: Bool, _ text: inout [UInt8])
        -> Bool
    {
        // Up to two quotes of content may come right before the closing three.
        let count = isMultiline ? bytes[offset...].prefix(5).prefix { $0 == quote }.count : 1
        offset += count
        let isEnd = !isMultiline || count >= 3
        text += Array(repeating: quote, count: isEnd ? max(0, count - 3) : count)
        return isEnd
    }

    /// Reads a backslash escape and appends what it stands for.
    private mutating func readEscape(
        into text: inout [UInt8], isMultiline: Bool
    ) throws(TOMLError) {
        let start = offset
        offset += 1
        if isMultiline {
            // A backslash at the end of a line removes the line break and all whitespace after it.
            let afterBackslash = offset
            skipSpaces()
            if consumeLineEnd() {
                repeat { skipSpaces() } while consumeLineEnd()
                return
            }
            offset = afterBackslash
        }
        let scalar = next
        offset += 1
        switch scalar {
        case "b": text.append(8)
        case "t": text.append(9)
        case "n": text.append(10)
        case "f": text.append(12)
        case "r": text.append(13)
        case "\"", "\\": text.append(UInt8(ascii: scalar))
        case "u", "U":
            let digits = bytes[offset...].prefix(scalar == "u" ? 4 : 8)
            let code = String(decoding: digits, as: UTF8.self)
            guard code.allSatisfy({ $0.isHexDigit }), let number = UInt32(code, radix: 16),
                let scalar = Unicode.Scalar(number)
            else { fallthrough }
            text += Array(String(scalar).utf8)
            offset += digits.count
        default:
            let rest = String(decoding: bytes[(start + 1)...].prefix(16), as: UTF8.self)
            throw error(.escape(String(rest.prefix(1))), at: start)
        }
    }

    /// A value without quotes: true, false or an integer. No setting takes a float or a date.
    private mutating func readBareValue() throws(TOMLError) -> TOMLValue.Content {
        let start = offset
        skipWord()
        let word = String(decoding: bytes[start..<offset], as: UTF8.self)
        switch word {
        case "": throw error(.noValue)
        case "true": return .truth(true)
        case "false": return .truth(false)
        default:
            guard let number = TOMLInteger(word).number else { throw error(.word(word), at: start) }
            return .number(number)
        }
    }

    private mutating func skipWord() {
        while !isAtEnd, spaceLength == nil {
            switch next {
            case "\n", "\r", ",", "]", "}", "#": return
            default: offset += 1
            }
        }
    }
}
