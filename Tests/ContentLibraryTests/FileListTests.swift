import ContentLibrary
import TestSupport
import Testing

/// These tests read the lists from disk, so they also run while a new file is not embedded yet.
@Suite("The lists of lessons and of help (UPDATE=1 writes those of the compiler)")
struct FileListTests {
    private let content = "Sources/Content"

    @Test("lessons.txt lists every lesson, and the compiler embeds them")
    func lessons() throws {
        let paths = try groups(of: "Lessons/lessons.txt").flatMap { group in
            group.files.map { "Lessons/\($0.contains("/") ? $0 : "\(group.name)/\($0)").raft" }
        }
        let folders = Repository.fileNames(in: "\(content)/Lessons").filter {
            $0 != "stories" && $0 != "lessons.txt"
        }
        let files = folders.flatMap { folder in
            Repository.fileNames(in: "\(content)/Lessons/\(folder)").map {
                "Lessons/\(folder)/\($0)"
            }
        }
        #expect(paths.sorted() == files.sorted())
        try expectEmbedded(paths, of: "Lessons/lessons.txt", in: "Lessons")
    }

    @Test("help.txt lists every text in a group that help reads, and the compiler embeds them")
    func help() throws {
        let groups = try groups(of: "help.txt")
        #expect(
            groups.map(\.name)
                == [
                    "answers", "operations", "uses", "messages", "systems", "symptoms", "tests",
                    "wordings", "vectors",
                ])
        let paths = try listed(groups.flatMap(\.files).map { "\($0).txt" }, in: "Help")
        try expectEmbedded(paths, of: "help.txt", in: "Help")
    }

    private func groups(of list: String) throws -> [FileGroup] {
        FileGroup.all(in: try Repository.text("\(content)/\(list)"))
    }

    /// The paths of files that must be all that their folder holds.
    private func listed(_ files: [String], in folder: String) throws -> [String] {
        #expect(Repository.fileNames(in: "\(content)/\(folder)") == files.sorted())
        return files.map { "\(folder)/\($0)" }
    }

    private func expectEmbedded(_ paths: [String], of list: String, in name: String) throws {
        let rows = ([list] + paths).map { path in
            "#define PATH \"../\(path)\"\n#include \"File.h\"\n"
        }
        let wanted = """
            #include "Lists.h"

            // FileListTests writes this list from \(list).
            const struct EmbeddedFile embedded_\(name.lowercased())[] = {
            \(rows.joined())    {0},
            };

            """
        try expectSnapshot(wanted, at: "\(content)/EmbeddedData/\(name).c")
    }
}
