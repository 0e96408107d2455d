import TerminalUI

/// The name of a figure's file, such as `page-03.svg`.
package struct FigureName: Hashable, Comparable, CustomStringConvertible {
    enum Kind: String { case page, ladder }

    /// Nil for a name that the author has chosen.
    private(set) var kind: Kind?
    private(set) var number = 0
    package let description: String

    package var isAuthors: Bool { kind == nil }

    init(_ kind: Kind, _ number: Int) {
        self.kind = kind
        self.number = number
        description = "\(kind.rawValue)-\(number.zeroPadded(to: 2)).svg"
    }

    package init?(_ name: String) {
        guard name.hasSuffix(".svg") else { return nil }
        description = name
        let parts: [Substring] = name.split { $0 == "-" || $0 == "." }
        // A narrow type leaves room to count on from any number.
        guard parts.count == 3, let kind = Kind(rawValue: String(parts[0])),
            let number = Int32(parts[1]),
            FigureName(kind, Int(number)).description == name
        else { return }
        self.kind = kind
        self.number = Int(number)
    }

    package static func < (one: Self, other: Self) -> Bool {
        (one.number, one.description) < (other.number, other.description)
    }
}

/// A figure's path in an article, in Markdown or HTML.
package struct FigureLink {
    /// As it is written, so perhaps with percent escapes.
    private let folder: String
    package let name: FigureName
    /// The text since the previous link.
    let precedingText: Substring

    package static func all(in text: String) -> [FigureLink] {
        var links: [FigureLink] = []
        var start: String.Index = text.startIndex
        for suffix in text.ranges(of: ".svg") {
            let before: Substring = text[start..<suffix.upperBound]
            let path = String(
                before.reversed().prefix { !"(<\"'=:".contains($0) && !$0.isNewline }.reversed())
            guard let slash = path.lastIndex(of: "/"),
                let name = FigureName(decoded(path[slash...].dropFirst()))
            else { continue }
            let folder: Substring = path[..<slash].drop { $0 == " " }.trimmingPrefix("./")
            links.append(FigureLink(folder: String(folder), name: name, precedingText: before))
            start = suffix.upperBound
        }
        return links
    }

    /// Whether its folder has this name, wherever the article expects it to be published.
    package func isIn(_ path: String) -> Bool {
        decodedFolder.split(separator: "/").last == path.split(separator: "/").last
    }

    package var decodedFolder: String { Self.decoded(folder[...]) }

    private static func decoded(_ text: Substring) -> String {
        let parts: [Substring] = text.split(separator: "%", omittingEmptySubsequences: false)
        var bytes: [UInt8] = Array(parts[0].utf8)
        for part in parts.dropFirst() {
            let byte = UInt8(part.prefix(2), radix: 16)
            bytes += [byte ?? UInt8(ascii: "%")] + part.dropFirst(byte == nil ? 0 : 2).utf8
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}
