/// The lines that were not understood, grouped by shape: lines that differ only in their numbers.
package struct LineShapes: Sendable {
    package struct Shape: Sendable {
        package var count = 0
        /// The first such line.
        package var example: String
    }

    /// How many lines there were, and how many of them were understood.
    package internal(set) var lineCount = 0
    package internal(set) var readCount = 0
    /// Whether the log has a trace, which makes its free text unnecessary.
    var hasTrace = false
    /// Whether the lines that seemed to be understood gave an implausible run.
    var isMisread = false
    private var shapes: [UInt64: Shape] = [:]

    /// The maximum number of shapes.
    private static let limit = 1 << 10

    /// The most frequent shapes.
    package var frequent: [Shape] { Array(byFrequency.prefix(6)) }

    private var byFrequency: [Shape] {
        shapes.values.sorted { ($1.count, $0.example) < ($0.count, $1.example) }
    }

    /// Whether most of the log was not understood.
    package var isMostlyUnread: Bool {
        !hasTrace && lineCount > 0 && (readCount * 10 < lineCount || isMisread && !shapes.isEmpty)
    }

    mutating func note(_ line: ArraySlice<UInt8>) {
        var hash: UInt64 = 0xCBF2_9CE4_8422_2325
        var isDigit = false
        for byte in line.prefix(200) {
            let isNumber = byte.isDigit
            // A number counts as one character, however long it is.
            if isNumber, isDigit { continue }
            isDigit = isNumber
            hash = (hash ^ UInt64(isNumber ? 0x23 : byte)) &* 0x100_0000_01B3
        }
        if shapes[hash] != nil {
            shapes[hash]?.count += 1
        } else if shapes.count < LineShapes.limit {
            shapes[hash] = Shape(count: 1, example: line.prefix(200).string)
        }
    }

    // MARK: Suggesting a pattern

    /// A draft pattern for the user to correct, made from a line that mentions a role or a vote.
    package var suggestion: String? {
        let roles: [(word: String, kind: UserLinePattern.Kind)] = [
            ("leader", .leader), ("candidate", .candidate), ("election", .candidate),
            ("vote", .vote), ("follower", .follower),
        ]
        let examples = byFrequency.map(\.example)
        for (word, kind) in roles {
            for example in examples where example.lowercased().contains(word) {
                if let pattern = LineShapes.pattern(kind, word, from: example) { return pattern }
            }
        }
        return nil
    }

    /// Replaces the numbers in a line with placeholders, the server's first.
    private static func pattern(
        _ kind: UserLinePattern.Kind, _ word: String, from line: String
    ) -> String? {
        var text = line[...]
        // Drop the leading time.
        while let end = text.firstIndex(of: " "),
            text[..<end].allSatisfy({ $0.isNumber || "/-:.,TZ+[]".contains($0) }),
            text[..<end].contains(where: { "/:.".contains($0) }) || text[..<end].count > 4
        { text = text[text.index(after: end)...] }
        var pieces: [String] = [""]
        var isNumber = false
        for character in text {
            if character.isNumber != isNumber {
                isNumber.toggle()
                pieces.append("")
            }
            pieces[pieces.count - 1].append(character)
        }
        var numbers = pieces.indices.filter { $0 % 2 == 1 }
        guard numbers.count >= kind.placeholders.count else { return nil }
        // The term is the number next to a word for it. The term of an entry does not count.
        let term = numbers.first { index in
            let words = pieces[index - 1].lowercased().split { !$0.isLetter }
            guard let word = words.last, !words.suffix(2).joined().hasSuffix("logterm") else {
                return false
            }
            return word == "t" || ["term", "epoch", "任期"].contains(where: word.hasSuffix)
        }
        guard let last = term else { return nil }
        numbers.removeAll { $0 == last }
        for (index, part) in zip(
            numbers.prefix(kind.placeholders.count - 1) + [last], kind.placeholders)
        {
            pieces[index] = "{\(part)}"
        }
        for index in numbers where !pieces[index].hasPrefix("{") { pieces[index] = "{any}" }
        // Text after the last placeholder may vary, so keep it only up to the keyword.
        let end = pieces.lastIndex { $0.hasPrefix("{") && $0 != "{any}" } ?? last
        let prefix = pieces[...end].joined()
        guard end + 1 < pieces.count, !prefix.lowercased().contains(word) else {
            return kind.rawValue + "=" + prefix
        }
        let next = pieces[end + 1].lowercased()
        let rest = next.firstRange(of: word).map { next[..<$0.upperBound].count } ?? 0
        return "\(kind.rawValue)=\(prefix)\(pieces[end + 1].prefix(rest))"
    }
}
