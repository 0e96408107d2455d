import TerminalUI

/// An entry in the list of lessons: a script that teaches something. The program that embeds
/// the lessons passes them in.
package struct Lesson: Sendable {
    /// What the user types, such as `an-election`.
    package let name: String
    /// A few words that name it in a list.
    package let title: String
    /// One line for lists.
    package let summary: String
    /// The lesson's point, in one sentence to remember; nil for an exercise.
    package var point: String? { findPoint() }
    private let findPoint: @Sendable () -> String?
    /// Whether it is the tour, in which the user presses the keys.
    package let isTour: Bool
    let folder: String
    /// False for a near-duplicate, which only a search lists.
    let isListed: Bool
    /// Its chapters that are named after a lab's test; read when the list is searched.
    let tests: @Sendable () -> [String]
    /// The test by which a search has found it, and at which it opens.
    fileprivate(set) var firstChapter: String?
    /// The script; read when the lesson is opened.
    let text: @Sendable () -> String

    package init(
        name: String, title: String? = nil, summary: String,
        point: @autoclosure @escaping @Sendable () -> String? = nil, isTour: Bool = false,
        folder: String = "", isListed: Bool = true,
        tests: @autoclosure @escaping @Sendable () -> [String] = [],
        text: @escaping @Sendable () -> String
    ) {
        self.name = name
        self.title = title ?? name
        self.summary = summary
        findPoint = point
        self.isTour = isTour
        self.folder = folder
        self.isListed = isListed
        self.tests = tests
        self.text = text
    }

    /// The lesson as a search finds it: once if its description has all the words, and otherwise
    /// once for each test whose name has the rest.
    fileprivate func matches(of words: [Substring], inGroup group: String) -> [Lesson] {
        let description: String = "\(group) \(folder) \(name) \(title) \(summary)".lowercased()
        let isTestName: Bool = words.count == 1 && words[0].hasPrefix("test")
        let rest: [Substring] =
            isTestName ? words : words.filter { !description.containsSubstring($0) }
        guard !rest.isEmpty else { return [self] }
        return tests().filter { test in rest.allSatisfy { test.lowercased().containsSubstring($0) }
        }
        .map { test in
            var lesson = self
            lesson.firstChapter = test
            return lesson
        }
    }
}

/// Lessons that belong together, in the order in which they should be seen.
package struct LessonGroup: Sendable {
    /// How the list shows a group while nothing is typed.
    package enum Style: String, Sendable {
        /// All in one row.
        case row
        /// Numbered, and beside the other courses if they fit.
        case course
        /// Folded until the selection enters it.
        case shelf
        /// Only as an invitation to search.
        case search
    }

    let style: Style
    package let name: String
    package let summary: String
    package var lessons: [Lesson]

    package init(name: String, summary: String, style: Style = .shelf, lessons: [Lesson]) {
        self.style = style
        self.name = name
        self.summary = summary
        self.lessons = lessons
    }
}

/// All lessons that can be opened.
struct LessonCatalog: Sendable {
    var groups: [LessonGroup] = []

    var lessons: [Lesson] { groups.flatMap(\.lessons) }

    /// The index in `lessons` at which each group starts.
    var starts: [Int] {
        groups.indices.map { groups[..<$0].reduce(0) { $0 + $1.lessons.count } }
    }

    func named(_ name: String) -> Lesson? {
        groups.lazy.flatMap(\.lessons).first { $0.name == name }
    }

    /// What the list offers for a search line, which may be empty.
    func listed(_ line: String) -> LessonCatalog {
        guard line.allSatisfy({ $0 == " " }) else { return filtered(line) }
        var shown: [LessonGroup] = groups.filter { $0.style != .search }
        for index in shown.indices { shown[index].lessons.removeAll { !$0.isListed } }
        return LessonCatalog(groups: shown)
    }

    /// The lessons whose name, title, summary, group or test contain every word of `line`.
    func filtered(_ line: String) -> LessonCatalog {
        let words = line.lowercased().split(separator: " ")
        guard !words.isEmpty else { return self }
        let found = groups.map { group in
            var group = group
            group.lessons = group.lessons.flatMap { $0.matches(of: words, inGroup: group.name) }
            return group
        }
        return LessonCatalog(groups: found.filter { !$0.lessons.isEmpty })
    }
}
