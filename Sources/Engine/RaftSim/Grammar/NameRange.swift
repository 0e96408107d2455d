/// A range of names for nodes, such as `S1..S3`, `S1..3` or `a..f`.
enum NameRange {
    /// The most nodes that a cluster can have.
    private static let longest = 63
    private static let alphabets: [ClosedRange<UInt8>] = [
        UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
    ]

    /// - Returns: the names of a range. Any other text is one name.
    static func names(in text: Substring) -> [String] {
        let parts: [Substring] = text.split(separator: ".", omittingEmptySubsequences: false)
        guard parts.count == 3, parts[1].isEmpty else { return [String(text)] }
        return numbered(parts[0], parts[2]) ?? lettered(parts[0], parts[2]) ?? [String(text)]
    }

    private static func numbered(_ first: Substring, _ last: Substring) -> [String]? {
        let stem: Substring = first.prefix { !$0.isNumber }
        let end: Substring = last.hasPrefix(stem) ? last.dropFirst(stem.count) : last
        guard let from = Int(first.dropFirst(stem.count)), let to = Int(end), from <= to,
            to - from < longest
        else { return nil }
        return (from...to).map { "\(stem)\($0)" }
    }

    private static func lettered(_ first: Substring, _ last: Substring) -> [String]? {
        let ends: [UInt8] = Array(first.utf8) + Array(last.utf8)
        guard first.utf8.count == 1, last.utf8.count == 1, ends[0] <= ends[1],
            alphabets.contains(where: { ends.allSatisfy($0.contains) })
        else { return nil }
        return (ends[0]...ends[1]).map { String(Unicode.Scalar($0)) }
    }
}
