import TerminalUI

/// The format of a figure's file, by its extension.
package enum FigureFormat: String, CaseIterable, Sendable { case svg, png }

/// The name of a figure's file, such as `page-03.svg`.
package struct FigureName: Hashable, Comparable, CustomStringConvertible {
    enum Kind: String { case page, ladder }

    /// Nil for a name that the author has chosen.
    private(set) var kind: Kind?
    private(set) var number = 0
    /// The name without its extension.
    let stem: String
    package private(set) var format = FigureFormat.svg

    package var description: String { "\(stem).\(format.rawValue)" }

    package var isAuthors: Bool { kind == nil }

    init(_ kind: Kind, _ number: Int) {
        self.kind = kind
        self.number = number
        stem = "\(kind.rawValue)-\(number.zeroPadded(to: 2))"
    }

    package init?(_ name: String) {
        guard let format = FigureFormat.allCases.first(where: { name.hasSuffix(".\($0.rawValue)") })
        else { return nil }
        self.format = format
        stem = String(name.dropLast(format.rawValue.count + 1))
        let parts: [Substring] = name.split { $0 == "-" || $0 == "." }
        // A narrow type leaves room to count on from any number.
        guard parts.count == 3, let kind = Kind(rawValue: String(parts[0])),
            let number = Int32(parts[1]),
            FigureName(kind, Int(number)).stem == stem
        else { return }
        self.kind = kind
        self.number = Int(number)
    }

    /// The same name with another extension.
    package func converted(to format: FigureFormat) -> FigureName {
        var name: FigureName = self
        name.format = format
        return name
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
        let suffixes = FigureFormat.allCases.flatMap { text.ranges(of: ".\($0.rawValue)") }
        for suffix in suffixes.sorted(by: { $0.lowerBound < $1.lowerBound }) {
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
