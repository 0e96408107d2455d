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
    /// How the UI's list shows it, as `lessons.txt` spells that.
    package var style: String?
    /// The names of near-duplicates, which the UI lists only in a search.
    package var unlisted: Set<String> = []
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
                }, style: group.style, unlisted: group.unlisted)
        }

    package static let all: [Scenario] = groups.flatMap { $0.scenarios }

    /// What a search reads of each lesson, by its name.
    package static let words: [String: LessonSearch.Lesson] = Dictionary(
        entries.map { ($0.name, $0.lessonWords) }
    ) { first, _ in first }.compactMapValues { $0 }

    /// The group with this name, or else the lessons in this folder.
    package static func group(named name: String) -> ScenarioGroup? {
        if let group = groups.first(where: { $0.name == name }) { return group }
        let inFolder: [Scenario] = all.filter { $0.group == name }
        return inFolder.isEmpty ? nil : ScenarioGroup(name: name, summary: "", scenarios: inFolder)
    }

    /// One entry for each lesson, for the search.
    package static var entries: [HelpEntry] {
        groups.flatMap { group in group.scenarios.map { $0.entry(in: group) } }
    }

    /// The scenario with this name; `labs/mit-3a` means the same as `mit-3a`.
    package static func named(_ name: String) -> Scenario? {
        all.first { $0.name == name || $0.path == name }
    }

    /// The first scenario with this title, whatever its case, spaces and punctuation.
    package static func titled(_ title: String) -> Scenario? {
        func letters(_ text: String) -> String {
            text.lowercased().filter { $0.isLetter || $0.isNumber }
        }
        let wanted: String = letters(title)
        return all.first { letters($0.title) == wanted }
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
    /// The word between the name and the colon, if any.
    let style: String?
    /// The files that are followed by the word `unlisted`.
    let unlisted: Set<String>

    /// The groups of a list. Empty lines separate them, and a line that begins with `#` is a
    /// comment.
    package static func all(in list: String) -> [FileGroup] {
        list.split(separator: "\n", omittingEmptySubsequences: false).filter { !$0.hasPrefix("#") }
            .split(whereSeparator: { $0.isEmpty })
            .map { lines in
                let head = lines[lines.startIndex].split(separator: ":", maxSplits: 1)
                let words: [String] = head[0].split(separator: " ").map(String.init)
                let rows: [[String]] = lines.dropFirst().map {
                    $0.split(separator: " ").map(String.init)
                }
                return FileGroup(
                    name: words[0], summary: String(head[1].dropFirst()), files: rows.map { $0[0] },
                    style: words.dropFirst().first,
                    unlisted: Set(rows.filter { $0.last == "unlisted" }.map { $0[0] }))
            }
    }
}
