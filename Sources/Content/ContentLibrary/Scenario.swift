import EmbeddedFiles
import HelpSearch

/// A built-in lesson: a script that narrates what happens and asserts it. Its summary, takeaway and
/// help questions are comments in the script.
package struct Scenario: Hashable, Sendable {
    /// What people type, such as `mit-3a`; no two scenarios share it.
    package let name: String
    /// The folder that it is in, such as `labs`.
    package let group: String

    /// The script.
    package var text: String { String(cString: embeddedText("Lessons/\(path).raft")) }

    /// Group and name, such as `labs/mit-3a`.
    package var path: String { "\(group)/\(name)" }

    /// The script's title, or its name if it has none.
    package var title: String { firstLine(after: Scenario.titlePrefix)?.upToQuote ?? name }

    /// One line for lists.
    package var summary: String { firstLine(after: Scenario.summaryPrefix) ?? "" }

    /// What the lesson shows, in a sentence or two; nil for exercises.
    package var point: String? { lines.after(Scenario.pointPrefix).last }

    static let titlePrefix: StaticString = "title \""
    static let summaryPrefix: StaticString = "# Summary: "
    static let pointPrefix: StaticString = "# Remember: "

    /// The last `# Remember:` comment of any script.
    package static func point(of text: String) -> String? { lastLine(after: pointPrefix, in: text) }

    /// The `# Summary:` comment of any script.
    package static func summary(of text: String) -> String? {
        lastLine(after: summaryPrefix, in: text)
    }

    private static func lastLine(after prefix: StaticString, in text: String) -> String? {
        let start = prefix.description.utf8
        return text.utf8.split(whereSeparator: "\r\n".utf8.contains).last { $0.starts(with: start) }
            .flatMap { String($0.dropFirst(start.count)) }
    }

    /// The names of the marks in the script, in order.
    package var marks: [String] { lines.after("mark \"").map { $0.upToQuote } }

    // MARK: Lines

    var lines: some Sequence<EmbeddedLine> { EmbeddedLine.all(of: "Lessons/\(path).raft") }

    /// The rest of the first line with this prefix. It stops early, because the UI calls it for
    /// every lesson before the first frame.
    private func firstLine(after start: StaticString) -> String? {
        for line in lines {
            if let rest = line.after(start) { return rest.string }
        }
        return nil
    }
}

extension Sequence<EmbeddedLine> {
    /// The rest of each line that has this prefix.
    func after(_ start: StaticString) -> [String] { compactMap { $0.after(start)?.string } }
}

extension String {
    var upToQuote: String {
        String(Substring(utf8.prefix { $0 != UInt8(ascii: "\"") }))
    }
}

extension Scenario {
    func entry(in list: ScenarioGroup) -> HelpEntry {
        var tests: [String] = []
        var (questions, sentences): ([String], [String]) = ([], [])
        var (title, summary, point) = (name, "", "")
        for line in lines {
            let afterView: EmbeddedLine? = line.after("showing ")?.drop { $0 != UInt8(ascii: "\"") }
            if let text = line.after("say ") ?? line.after("ask ") ?? afterView {
                sentences.append(text.string)
            } else if let text = line.after("mark \"Test") {
                tests.append("Test" + text.string.upToQuote)
            } else if let text = line.after("# Questions: ") {
                text.addQuestions(to: &questions)
            } else if let text = line.after(Scenario.pointPrefix) {
                point = text.string
            } else if let text = line.after(Scenario.summaryPrefix) {
                summary = text.string
            } else if let text = line.after(Scenario.titlePrefix) {
                title = text.string.upToQuote
            }
        }
        var entry = HelpEntry(
            .lesson, name, title: summary, meaning: point, places: [HelpEntry.Place(lesson: name)],
            phrases: [title] + questions, sentences: sentences)
        entry.lessonWords = LessonSearch.Lesson(
            name: name, description: "\(list.name) \(group) \(name) \(title) \(summary)",
            tests: tests, captions: sentences, isInCourse: list.style == "course")
        return entry
    }
}
