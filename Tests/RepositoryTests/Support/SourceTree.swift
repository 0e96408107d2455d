import TestSupport
import Foundation

/// The project's own files, read as text.
struct SourceTree {
    struct File {
        /// Relative to the repository root, such as `Sources/Engine/RaftCore/Raft.swift`.
        let path: String
        let text: String
        let lines: [Substring]

        init(path: String, text: String) {
            self.path = path
            self.text = text
            lines = text.utf8.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
                .map(Substring.init)
        }

        /// The lines that contain a word, with their indexes. This uses `strstr` because Swift's
        /// own search takes about a second per word over all sources.
        func lines(containing word: String) -> [(index: Int, line: Substring)] {
            guard strstr(text, word) != nil else { return [] }
            return lines.indices.filter { strstr(String(lines[$0]), word) != nil }
                .map { ($0, lines[$0]) }
        }

        /// The target that it belongs to.
        var module: String {
            let parts = path.split(separator: "/")
            let isInLayer = parts[0] == "Sources" && !["raftarium", "Launcher"].contains(parts[1])
            return String(parts[isInLayer ? 2 : 1])
        }
    }

    /// Read once for all tests.
    static var shared: SourceTree { get throws { try reading.get() } }
    private static let reading = Result { try SourceTree() }

    let sources: [File]
    let tests: [File]

    private init() throws {
        sources = try SourceTree.files(in: "Sources")
        tests = try SourceTree.files(in: "Tests")
    }

    var swift: [File] { sources + tests }

    private static func files(in folder: String) throws -> [File] {
        let base = Repository.url(folder)
        let paths = try FileManager.default.subpathsOfDirectory(atPath: base.path).sorted()
        return try paths.filter { $0.hasSuffix(".swift") }.map { path in
            File(path: "\(folder)/\(path)", text: try Repository.text("\(folder)/\(path)"))
        }
    }
}
