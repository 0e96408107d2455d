import TerminalUI

/// The name of a figure's file, such as `page-03.svg`. A file with any other name is the author's.
package struct FigureName: Hashable, Comparable, CustomStringConvertible {
    enum Kind: String { case page, ladder }

    let kind: Kind
    let number: Int

    init(_ kind: Kind, _ number: Int) {
        self.kind = kind
        self.number = number
    }

    package init?(_ name: String) {
        let parts: [Substring] = name.split { $0 == "-" || $0 == "." }
        // A narrow type leaves room to count on from any number.
        guard parts.count == 3, let kind = Kind(rawValue: String(parts[0])),
            let number = Int32(parts[1])
        else { return nil }
        self.init(kind, Int(number))
        guard description == name else { return nil }
    }

    package var description: String { "\(kind.rawValue)-\(number.zeroPadded(to: 2)).svg" }

    package static func < (one: Self, other: Self) -> Bool {
        (one.kind.rawValue, one.number) < (other.kind.rawValue, other.number)
    }
}

/// A figure's path in an article, in Markdown or HTML.
package struct FigureLink {
    /// As it is written, so perhaps with percent escapes.
    private let folder: String
    package let name: FigureName
    /// The text since the previous link.
    let precedingText: Substring

    /// Empty unless it is an image in Markdown.
    var altText: Substring {
        guard let start = precedingText.ranges(of: "![").last?.upperBound,
            let end = precedingText[start...].ranges(of: "](").last?.lowerBound,
            !precedingText[end...].contains(")")
        else { return "" }
        return precedingText[start..<end]
    }

    package static func all(in text: String) -> [FigureLink] {
        var links: [FigureLink] = []
        var start: String.Index = text.startIndex
        for suffix in text.ranges(of: ".svg") {
            let before: Substring = text[start..<suffix.upperBound]
            let path = String(
                before.reversed().prefix { !"(<\"'=:".contains($0) && !$0.isNewline }.reversed())
            guard let slash = path.lastIndex(of: "/"),
                let name = FigureName(String(path[slash...].dropFirst()))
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

    package var decodedFolder: String {
        let parts: [Substring] = folder.split(separator: "%", omittingEmptySubsequences: false)
        var bytes: [UInt8] = Array(parts[0].utf8)
        for part in parts.dropFirst() {
            let byte = UInt8(part.prefix(2), radix: 16)
            bytes += [byte ?? UInt8(ascii: "%")] + part.dropFirst(byte == nil ? 0 : 2).utf8
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}
