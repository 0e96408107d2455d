/// What the index of a site lists. The index is the site's only memory, so that the folder can be
/// moved or shared, and a later export reads it back.
package struct SiteContents {
    struct Entry {
        let fileName: String
        let title: String
        let summary: String
        /// The built-in lesson that the page shows, if any.
        let lesson: String?
        /// The heading that it has above it; nil for none.
        var section: String?
    }

    private(set) var title: String?
    private(set) var repository: String?
    private(set) var entries: [Entry] = []
    private(set) var hasPlayground = false
    private(set) var hasEngine = false

    /// The contents of a site that doesn't exist yet.
    package init() {}

    /// Reads an index that an export of any version has written, and that nobody has edited. Each
    /// of its elements then has a line of its own.
    /// - Parameter exists: whether the folder has a file. A deleted page is no longer listed.
    package init(index: String, exists: (String) -> Bool) {
        let lines: [Substring] = index.split(whereSeparator: \.isNewline)
        guard lines.contains("<header>"), lines.contains("<main>") else { return }
        hasEngine = PageEngineFile.names.contains(where: exists)
        var section: String?
        var lesson: String?
        var link: (fileName: String, title: String)?
        for line in lines.drop(while: { $0 != "<header>" }).prefix(while: { $0 != "</main>" }) {
            let element = Element(line)
            switch element.name {
            case "h1": title = element.text
            case "section": section = nil
            case "h2": section = element.text
            case "li": lesson = element["data-lesson"]
            case "a" where element["class"] == "repository": repository = element["href"]
            case "a": link = element["href"].map { ($0, element.text) }
            case "small":
                guard let link, exists(link.fileName) else { continue }
                entries.append(
                    Entry(
                        fileName: link.fileName, title: link.title, summary: element.text,
                        lesson: lesson, section: section))
            default: break
            }
        }
        hasPlayground = exists(Site.playgroundName) && index.contains("\"\(Site.playgroundName)\"")
    }

    /// A name for a page's file that needs no escaping in a link, and is unique even where case
    /// doesn't count. It is that of a listed page only if the new page is a revision of that one.
    func fileName(for page: Site.Page, besides taken: [String]) -> String {
        let words: [Substring] = page.name.lowercased().split { !$0.isLetter && !$0.isNumber }
        let stem: String = words.isEmpty ? "page" : words.joined(separator: "-")
        var namesakes: [Entry] = []
        var candidate = stem + ".html"
        for number in 2... {
            if candidate != Site.indexName, !taken.contains(candidate) {
                guard let entry = entries.first(where: { $0.fileName == candidate }) else { break }
                namesakes.append(entry)
            }
            candidate = "\(stem)-\(number).html"
        }
        let revised: Entry? =
            namesakes.first { $0.title == page.title }
            ?? namesakes.first { $0.lesson == page.lesson }
        return revised?.fileName ?? candidate
    }

    /// The entries after an export. One that names every page also decides their order. Otherwise,
    /// a revised page keeps its place, and a new one comes last.
    func entries(updatedWith exported: [Entry]) -> [Entry] {
        let exportedNames = Set(exported.map(\.fileName))
        guard entries.contains(where: { !exportedNames.contains($0.fileName) }) else {
            return exported
        }
        var result: [Entry] = entries
        for var entry in exported {
            guard let index = result.firstIndex(where: { $0.fileName == entry.fileName }) else {
                result.append(entry)
                continue
            }
            entry.section = result[index].section
            result[index] = entry
        }
        return result
    }
}

/// The last element that opens on a line of an index.
private struct Element {
    /// Without its angle brackets.
    private var tag: Substring = ""
    private(set) var text = ""

    var name: Substring { tag.prefix { $0 != " " } }

    init(_ line: Substring) {
        // Bytes, because a title may begin with a mark that combines with the bracket before it.
        let pieces = line.utf8.split(separator: UInt8(ascii: "<"))
        guard let piece = pieces.last(where: { $0.first != UInt8(ascii: "/") }),
            let end = piece.firstIndex(of: UInt8(ascii: ">"))
        else { return }
        tag = Substring(piece[..<end])
        text = Self.unescaped(Substring(piece[end...].dropFirst()))
    }

    subscript(attribute: String) -> String? {
        guard let start = tag.firstRange(of: " \(attribute)=\"")?.upperBound else { return nil }
        return Self.unescaped(tag[start...].prefix { $0 != "\"" })
    }

    private static func unescaped(_ text: Substring) -> String {
        String(text).replacing("&lt;", with: "<").replacing("&gt;", with: ">")
            .replacing("&quot;", with: "\"").replacing("&amp;", with: "&")
    }
}
