/// Finds lessons by the words in them, for the list of lessons and for help.
///
/// An exact lesson or test name comes first. A word in a description counts more than one in a
/// caption, unless it is a name from code. Among equal matches, the courses come first.
package struct LessonSearch {
    package struct Lesson: Hashable, Sendable {
        let name: String
        /// Its group, name, title and summary.
        let description: String
        /// Its chapters that are named after a lab's test.
        let tests: [String]
        let captions: [String]
        let isInCourse: Bool

        package init(
            name: String, description: String, tests: [String], captions: [String], isInCourse: Bool
        ) {
            self.name = name
            self.description = description
            self.tests = tests
            self.captions = captions
            self.isInCourse = isInCourse
        }

        /// The same lesson with more words in its description, such as its translation.
        package func described(by words: String) -> Lesson {
            Lesson(
                name: name, description: "\(description) \(words)", tests: tests,
                captions: captions, isInCourse: isInCourse)
        }
    }

    package struct Match {
        /// Its index among the lessons that were searched.
        package let lesson: Int
        /// The test by which it was found.
        package var chapter: String?
        fileprivate let rank: Rank
        fileprivate var mentions = 0

        package var isExact: Bool { rank == .exact }
    }

    fileprivate enum Rank: Comparable { case exact, description, test, captions }

    /// In lower case.
    private let words: [[UInt8]]
    /// Whether the query is one word such as `ApplySnapshot`.
    package let isCodeName: Bool

    package init(_ query: String) {
        words = query.lowercased().split { $0.isWhitespace || $0 == "(" || $0 == ")" }.map {
            Array($0.utf8)
        }
        isCodeName =
            words.count == 1 && query.dropFirst().contains { $0.isUppercase }
            && query.contains { $0.isLowercase }
    }

    /// The best first.
    package func matches(in lessons: [Lesson]) -> [Match] {
        func order(_ match: Match) -> (Rank, Int, Int) {
            (match.rank, lessons[match.lesson].isInCourse ? 0 : 1, -match.mentions)
        }
        return lessons.indices.flatMap { matches(of: lessons[$0], at: $0) }.sorted {
            order($0) < order($1)
        }
    }

    private func matches(of lesson: Lesson, at index: Int) -> [Match] {
        if isExactly(lesson.name) { return [Match(lesson: index, rank: .exact)] }
        let isTestName: Bool = words.count == 1 && words[0].starts(with: "test".utf8)
        let rest = isTestName ? words : words.filter { !Self.occurs($0, in: lesson.description) }
        if rest.isEmpty, !isCodeName { return [Match(lesson: index, rank: .description)] }

        let tests: [Match] = lesson.tests.filter { test in
            !rest.isEmpty && rest.allSatisfy { Self.occurs($0, in: test) }
        }.map {
            let rank: Rank = isExactly($0) ? .exact : isCodeName && !isTestName ? .captions : .test
            return Match(lesson: index, chapter: $0, rank: rank)
        }
        guard tests.isEmpty else { return tests }
        func mentions(of word: [UInt8]) -> Int {
            lesson.captions.count { Self.occurs(word, in: $0, atWordStart: true) }
        }
        guard rest.allSatisfy({ mentions(of: $0) > 0 }) else { return [] }
        return [Match(lesson: index, rank: .captions, mentions: words.map(mentions).min() ?? 0)]
    }

    private func isExactly(_ name: String) -> Bool {
        name.utf8.lazy.map(Self.lowercased).elementsEqual(words.joined(separator: "-".utf8))
    }

    /// It compares bytes, because every key in the list searches all captions.
    private static func occurs(_ word: [UInt8], in text: String, atWordStart: Bool = false) -> Bool
    {
        var text: String = text
        let letters = UInt8(ascii: "a")...UInt8(ascii: "z")
        return text.withUTF8 { bytes in
            (0..<max(0, bytes.count - word.count + 1)).contains { start in
                word.indices.allSatisfy { lowercased(bytes[start + $0]) == word[$0] }
                    && !(atWordStart && start > 0 && letters.contains(lowercased(bytes[start - 1])))
            }
        }
    }

    private static func lowercased(_ byte: UInt8) -> UInt8 {
        (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte) ? byte + 32 : byte
    }
}
