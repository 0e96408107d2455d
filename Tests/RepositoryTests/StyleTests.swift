import Foundation
import TestSupport
import Testing

@Suite("Style")
struct StyleTests {
    @Test("lines have at most 100 columns")
    func sizes() throws {
        var wrong: [String] = []
        for file in try SourceTree.shared.swift {
            for (number, line) in file.lines.enumerated()
            where line.utf8.count > 100 && line.count > 100 {
                wrong.append("\(file.path):\(number + 1): \(line.count) columns")
            }
        }
        #expect(wrong == [])
    }

    @Test("functions have at most 60 lines")
    func functionSizes() throws {
        var wrong: [String] = []
        for file in try SourceTree.shared.sources {
            // These have a case for each action or claim. Split up, they wouldn't be exhaustive.
            let switches = ["/Model+Actions.swift": 80, "/HeadlineFormatter.swift": 150]
            let limit = switches.first { file.path.hasSuffix($0.key) }?.value ?? 60
            for (start, count) in StyleTests.functions(in: file) where count > limit {
                wrong.append("\(file.path):\(start): \(count) lines")
            }
        }
        #expect(wrong == [])
    }

    @Test("no source file has a marker for unfinished work")
    func unfinished() throws {
        // Split in two, so that this file does not match itself.
        let words = ["TO" + "DO", "FIX" + "ME", "XX" + "X", "not " + "implemented"]
        var wrong: [String] = []
        for file in try SourceTree.shared.swift {
            for word in words {
                for (number, _) in file.lines(containing: word) {
                    wrong.append("\(file.path):\(number + 1): \(word)")
                }
            }
        }
        #expect(wrong == [])
    }

    @Test("the top level contains only the expected names and dot files")
    func topLevel() throws {
        let agreed: Set = [
            "Package.swift", "Package.resolved", "Sources", "Tests", "Themes", "README.md",
            "LICENSE",
        ]
        let names = try FileManager.default.contentsOfDirectory(atPath: Repository.root.path)
        #expect(names.filter { !$0.hasPrefix(".") && !agreed.contains($0) }.sorted() == [])
    }

    @Test(
        "every resource file is embedded and listed in the source that loads it",
        arguments: [
            ("Themes", "Sources/UI/TerminalUI/Themes/BuiltInThemes.swift"),
            ("Sources/Content/Languages", "Sources/Text/Localization/BuiltInLanguages.swift"),
            ("Sources/Content/Lessons", "Sources/Content/ContentLibrary/"),
            ("Sources/Export/Page", "Sources/Export/Exports/HTML/"),
            ("Sources/Content/Snippets", "Sources/raftarium/Commands/Explain/ExplainCommand.swift"),
        ])
    func plainFiles(folder: String, list: String) throws {
        let tree = try SourceTree.shared
        let embedded = try StyleTests.embedded()
        let listed = tree.sources.filter { $0.path.hasPrefix(list) }.flatMap(\.lines)
            .joined(separator: "\n")
        let base = Repository.url(folder)
        let paths = try FileManager.default.subpathsOfDirectory(atPath: base.path)
            .filter { $0.contains(".") && !$0.hasSuffix(".swift") }
            // FileListTests covers lessons and help, which have their own lists.
            .filter { !$0.hasSuffix(".raft") }
        #expect(!paths.isEmpty)
        for path in paths {
            let whole = "\(folder)/\(path)".trimmingPrefix(/Sources.(Content.)?/)
            let file = path.split(separator: "/").last ?? ""
            let name = file.split(separator: ".").first ?? ""
            #expect(embedded.contains("/\(whole)\""), "\(path) is not in EmbeddedData")
            #expect(
                listed.contains("\"\(name)\"") || listed.contains("\(file)\""),
                "\(path) is not in \(list)")
        }
    }

    /// The source text of the lists of embedded files.
    private static func embedded() throws -> String {
        let folder = "Sources/Content/EmbeddedData"
        return try Repository.fileNames(in: folder, suffix: ".c")
            .map { try Repository.text("\(folder)/\($0)") }.joined()
    }

    /// Each function's first line and its length up to the closing brace, which the formatter
    /// aligns with the start of the declaration.
    static func functions(in file: SourceTree.File) -> [(start: Int, count: Int)] {
        var found: [(start: Int, count: Int)] = []
        let lines = file.lines
        for (number, line) in file.lines(containing: "func ") + file.lines(containing: "init(") {
            let body = line.drop { $0 == " " }
            let words = body.split(separator: " ").prefix { !$0.contains("(") || $0 == "init(" }
            let isFunction =
                words.contains("func") || body.hasPrefix("init(") || body.hasPrefix("public init(")
            // A protocol requirement has no body.
            let hasBody = lines[number...].prefix { !$0.isEmpty }.contains { $0.contains("{") }
            guard isFunction, hasBody, !body.hasPrefix("//") else { continue }
            let closing = String(repeating: " ", count: line.count - body.count) + "}"
            guard !line.hasSuffix("}"),
                let end = lines[number...].firstIndex(where: { $0 == closing })
            else { continue }
            found.append((number + 1, end - number + 1))
        }
        return found
    }
}
