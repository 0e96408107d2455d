/// A catalog lookup in the sources: `say("event.crashed", count: lost, "node" => node)`.
struct MessageCall {
    let path: String
    let line: Int
    /// The keys in its first argument; a conditional expression has more than one.
    let keys: [String]
    /// The family of a computed key: `.member(name, of: "action")`.
    let family: String?
    /// The placeholders that it fills, including `count`; nil if they cannot be parsed.
    let places: Set<String>?
    let hasCount: Bool
    /// Whether the first argument is a forwarded key rather than a literal.
    let isForwarded: Bool
}

extension MessageCall {
    /// Every call in a file, except notices, which take finished text.
    static func all(in file: SourceTree.File) -> [MessageCall] {
        var calls: [MessageCall] = []
        for name in ["say(", "quoting(", "forms(", "catalogue.text("] {
            for (number, line) in file.lines(containing: name) {
                for range in line.ranges(of: name) {
                    let before = line[..<range.lowerBound]
                    let isPart = before.last.map { $0.isLetter || $0 == "_" } ?? false
                    guard !isPart, !before.hasSuffix("func ") else { continue }
                    let isOfWords = before.hasSuffix("words.") || before.hasSuffix("catalogue.")
                    let call = MessageCall(
                        arguments(in: file.text[range.upperBound...]), isOfWords: isOfWords,
                        path: file.path,
                        line: number + 1)
                    if let call { calls.append(call) }
                }
            }
        }
        return calls
    }

    private init?(_ arguments: [[Character]], isOfWords: Bool, path: String, line: Int) {
        guard let first = arguments.first else { return nil }
        let whole = String(first)
        keys = MessageCall.literals(in: first, depth: 0).filter(MessageCall.isKey)
        family = whole.contains(".member(") ? MessageCall.literals(in: first, depth: 1).last : nil
        isForwarded = keys.isEmpty && family == nil
        // A notice, or an unrelated function of the same name.
        if isForwarded && (!isOfWords || whole.hasSuffix("phrase")) { return nil }
        self.path = path
        self.line = line
        let rest = arguments.dropFirst().map { String($0) }
        hasCount = rest.contains { $0.hasPrefix("count:") }
        let values = arguments.dropFirst().filter { !String($0).hasPrefix("count:") }
        var places: Set<String>? = hasCount ? ["count"] : []
        for value in values {
            if let match = String(value).prefixMatch(of: /"(\w+)"\s+=>/) {
                places?.insert(String(match.1))
            } else {
                places = nil
            }
        }
        self.places = places
    }

    private static func isKey(_ text: String) -> Bool {
        text.contains(".") && text.first?.isLowercase == true
            && text.allSatisfy { $0 == "." || $0.isLetter || $0.isNumber }
    }

    /// The arguments of a call, without surrounding whitespace.
    private static func arguments(in text: Substring) -> [[Character]] {
        var arguments: [[Character]] = [[]]
        var depth = 0
        var isText = false
        for sign in text {
            if sign == "\"", arguments.last?.last != "\\" { isText.toggle() }
            if !isText {
                if "([{".contains(sign) { depth += 1 }
                if ")]}".contains(sign) { depth -= 1 }
                if depth < 0 { break }
                if sign == ",", depth == 0 {
                    arguments.append([])
                    continue
                }
            }
            arguments[arguments.count - 1].append(sign)
        }
        return arguments.map { argument in
            Array(argument.drop(while: \.isWhitespace).reversed().drop(while: \.isWhitespace))
                .reversed()
        }.filter { !$0.isEmpty }
    }

    /// The string literals at the given bracket depth.
    private static func literals(in text: [Character], depth wanted: Int) -> [String] {
        pieces(in: text).filter { $0.depth == wanted }.map(\.text)
    }

    private static func pieces(
        in text: [Character]
    ) -> [(text: String, depth: Int)] {
        var found: [(text: String, depth: Int)] = []
        var depth = 0
        var current: String?
        for (place, sign) in text.enumerated() {
            if sign == "\"", place == 0 || text[place - 1] != "\\" {
                if let text = current { found.append((text, depth)) }
                current = current == nil ? "" : nil
            } else if current != nil {
                current?.append(sign)
            } else if "([{".contains(sign) {
                depth += 1
            } else if ")]}".contains(sign) {
                depth -= 1
            }
        }
        return found
    }
}
