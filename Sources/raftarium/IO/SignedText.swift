import RaftSim

/// Ends a file with a comment by which a later export recognizes it, and knows that nobody has
/// edited it. The comment is valid in Markdown, HTML, SVG and a script for a browser.
enum SignedText {
    /// - Precondition: `text` ends with a newline.
    static func signing(_ text: String) -> String {
        text + signature(of: lines(of: text).dropLast()) + "\n"
    }

    /// What a file has before and after its signed text; nil if it has none, or if that was edited.
    static func surroundings(in file: String) -> (before: String, after: String)? {
        let lines: [Substring] = lines(of: file)
        guard let end = lines.lastIndex(where: { $0.hasPrefix(opening) }),
            let count = Int(lines[end].dropFirst(opening.count).prefix { $0.isNumber }),
            count <= end,
            lines[end] == signature(of: lines[(end - count)..<end])
        else { return nil }
        return (
            String(file[..<lines[end - count].startIndex]),
            String(file[lines[end].endIndex...].dropFirst())
        )
    }

    /// How many signed texts a file holds, whether or not they have been edited.
    static func count(in file: String) -> Int { lines(of: file).count { $0.hasPrefix(opening) } }

    private static let opening = "<!-- raftarium-export lines="

    /// Git and editors may change the line endings, or add a byte order mark.
    private static func lines(of text: String) -> [Substring] {
        // Splitting by bytes is far faster than by characters, and a page may have many megabytes.
        let lines = text.drop { $0 == "\u{FEFF}" }.utf8.split(
            separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        return lines.map { Substring($0.last == UInt8(ascii: "\r") ? $0.dropLast() : $0) }
    }

    private static func signature(of lines: ArraySlice<Substring>) -> String {
        var digest = Digest()
        for line in lines { digest.add(Array(line.utf8)) }
        return "\(opening)\(lines.count) digest=\(String(digest.bits, radix: 16)) -->"
    }
}
