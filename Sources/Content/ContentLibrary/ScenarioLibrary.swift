import EmbeddedFiles
import HelpSearch

/// Scenarios that belong together.
package struct ScenarioGroup: Hashable, Sendable {
    /// What people type, such as `labs`.
    package let name: String
    /// One line for lists.
    package let summary: String
    /// In the order in which they should be seen.
    package let scenarios: [Scenario]
}

/// All scenarios embedded in the binary, as `lessons.txt` lists them.
package enum ScenarioLibrary {
    package static let groups: [ScenarioGroup] =
        FileGroup.all(in: String(cString: embeddedText("Lessons/lessons.txt"))).map { group in
            ScenarioGroup(
                name: group.name, summary: group.summary,
                scenarios: group.files.map { file in
                    let parts = file.split(separator: "/").map(String.init)
                    return parts.count == 2
                        ? Scenario(name: parts[1], group: parts[0])
                        : Scenario(name: file, group: group.name)
                })
        }

    package static let all: [Scenario] = groups.flatMap(\.scenarios)

    /// One entry for each lesson, for the search.
    package static var entries: [HelpEntry] { all.map(\.entry) }

    /// The scenario with this name; `labs/mit-3a` means the same as `mit-3a`.
    package static func named(_ name: String) -> Scenario? {
        all.first { $0.name == name || $0.path == name }
    }

    /// The narrated minimal counterexample of an injected bug, which users open by its `path`. It
    /// is not a lesson, and is not listed.
    /// - Precondition: a bug has this name.
    package static func story(of bug: String) -> Scenario { Scenario(name: bug, group: "stories") }
}

/// A paragraph of `lessons.txt` or `help.txt`: a line `name: summary`, then one file a line.
package struct FileGroup: Sendable {
    package let name: String
    package let summary: String
    /// Their names without extension, and without the folder if that has the group's name.
    package let files: [String]

    /// The groups of a list. Empty lines separate them, and a line that begins with `#` is a
    /// comment.
    package static func all(in list: String) -> [FileGroup] {
        list.split(separator: "\n", omittingEmptySubsequences: false).filter { !$0.hasPrefix("#") }
            .split(whereSeparator: \.isEmpty)
            .map { lines in
                let head = lines[lines.startIndex].split(separator: ":", maxSplits: 1)
                return FileGroup(
                    name: String(head[0]), summary: String(head[1].dropFirst()),
                    files: lines.dropFirst().map(String.init))
            }
    }
}
