import Foundation
import TestSupport
import Testing

@Suite("Documents")
struct DocumentationTests {
    /// The text of README and of every Markdown file in Sources, by path.
    private static func documents() throws -> [String: String] {
        let sources = try FileManager.default.subpathsOfDirectory(
            atPath: Repository.url("Sources").path)
        let paths = ["README.md"] + sources.filter { $0.hasSuffix(".md") }.map { "Sources/\($0)" }
        return try Dictionary(
            uniqueKeysWithValues: paths.map { path in
                (path, try Repository.text(path))
            })
    }

    /// The targets of a document's links and images, except those on the web.
    private static func links(in text: String) -> [String] {
        text.matches(of: /\]\(([^)\s]+)\)/).map { String($0.output.1) }
            .filter { !$0.contains("://") }
    }

    /// The anchors that GitHub generates for a document's headings.
    private static func anchors(in text: String) -> Set<String> {
        var anchors: Set<String> = []
        var isInCode = false
        for line in text.split(separator: "\n") {
            if line.hasPrefix("```") { isInCode.toggle() }
            guard !isInCode, line.hasPrefix("#"), let heading = line.wholeMatch(of: /#+ (.+)/)
            else { continue }
            let kept: String = heading.output.1.lowercased().filter {
                $0.isLetter || $0.isNumber || " -_".contains($0)
            }
            anchors.insert(kept.replacingOccurrences(of: " ", with: "-"))
        }
        return anchors
    }

    @Test("every link points to an existing file and heading")
    func linksResolve() throws {
        var broken: [String] = []
        var count = 0
        for (path, text) in try Self.documents() {
            let document = Repository.url(path)
            for link in Self.links(in: text) {
                count += 1
                let parts = link.components(separatedBy: "#")
                let file =
                    parts[0].isEmpty
                    ? document
                    : document.deletingLastPathComponent().appendingPathComponent(parts[0])
                if !FileManager.default.fileExists(atPath: file.path) {
                    broken.append("\(path): \(link)")
                } else if parts.count > 1 {
                    let anchors = Self.anchors(in: try String(contentsOf: file, encoding: .utf8))
                    if !anchors.contains(parts[1]) { broken.append("\(path): \(link)") }
                }
            }
        }
        #expect(broken == [])
        #expect(count > 20)
    }

    @Test("README is under 6.5 kB and links to the index")
    func readme() throws {
        let readme = try #require(try Self.documents()["README.md"])
        #expect(readme.utf8.count < 6500)
        #expect(Self.links(in: readme).contains("Sources/Documentation/README.md"))
    }

    @Test("the index links to every page")
    func index() throws {
        let folder = "Sources/Documentation/"
        let documents = try Self.documents()
        let index = try #require(documents[folder + "README.md"])
        let linked: [String] = Self.links(in: index).map { link in
            link.hasPrefix("../") ? "Sources/\(link.dropFirst(3))" : folder + link
        }
        let missing = Set(documents.keys).subtracting(linked + ["README.md", folder + "README.md"])
        #expect(missing.sorted() == [])
    }
}
