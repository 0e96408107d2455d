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
    /// The script; read when the lesson is opened.
    let text: @Sendable () -> String

    package init(
        name: String, title: String? = nil, summary: String,
        point: @autoclosure @escaping @Sendable () -> String? = nil, isTour: Bool = false,
        text: @escaping @Sendable () -> String
    ) {
        self.name = name
        self.title = title ?? name
        self.summary = summary
        findPoint = point
        self.isTour = isTour
        self.text = text
    }
}

/// Lessons that belong together, in the order in which they should be seen.
package struct LessonGroup: Sendable {
    package let name: String
    package let summary: String
    package var lessons: [Lesson]

    package init(name: String, summary: String, lessons: [Lesson]) {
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

    /// The lessons whose name, title, summary or group name contain every word of `line`.
    func filtered(_ line: String) -> LessonCatalog {
        let words = line.lowercased().split(separator: " ")
        guard !words.isEmpty else { return self }
        let found = groups.map { group in
            var group = group
            group.lessons = group.lessons.filter { lesson in
                let text = "\(group.name) \(lesson.name) \(lesson.title) \(lesson.summary)"
                    .lowercased()
                return words.allSatisfy { text.containsSubstring($0) }
            }
            return group
        }
        return LessonCatalog(groups: found.filter { !$0.lessons.isEmpty })
    }
}
