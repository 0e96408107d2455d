import RaftSim
import ContentLibrary
import TestSupport
import Testing

@Suite("Lessons hold, and fail with the rule that they teach broken")
struct LessonTests {
    private static func session(_ scenario: Scenario) throws -> Session {
        try SessionParser(file: scenario.name).parse(Array(scenario.text.utf8))
    }

    @Test("each has a title, marks, sentences and assertions", arguments: ScenarioLibrary.all)
    func parts(_ scenario: Scenario) throws {
        let session = try LessonTests.session(scenario)
        #expect(session.title != nil)
        let names = Set(session.lines.map(\.command.name))
        for name in ["mark", "say", "expect"] { #expect(names.contains(name), "no \(name)") }
    }

    /// A scenario with one of the bugs that it teaches about.
    struct Lesson: Sendable, CustomTestStringConvertible {
        let scenario: Scenario
        let bug: RaftCore.Bug
        var testDescription: String { "\(scenario.name) with \(bug.name)" }

        static var all: [Lesson] {
            ScenarioLibrary.all.flatMap { scenario -> [Lesson] in
                let lines = (try? LessonTests.session(scenario).lines) ?? []
                return lines.flatMap { line -> [Lesson] in
                    guard case .narration(.teaches(let bugs)) = line.command else { return [] }
                    return bugs.map { Lesson(scenario: scenario, bug: $0) }
                }
            }
        }
    }

    @Test("a broken rule breaks the lesson about it", .slow, arguments: Lesson.all)
    func teaches(_ lesson: Lesson) throws {
        let session = try LessonTests.session(lesson.scenario)
        #expect(throws: Walkthrough.Failure.self) {
            try Walkthrough(session, breaking: [lesson.bug])
        }
    }

    @Test("every planted bug has a lesson that fails with it")
    func everyBug() {
        let taught = Set(Lesson.all.map(\.bug))
        let untaught = Bug.allCases.filter { !taught.contains($0) }
        #expect(untaught.map(\.name) == [])
    }

    @Test("there are thirty lessons beside the labs at least, and names are unique")
    func count() {
        let all = ScenarioLibrary.all
        #expect(all.count { $0.group != "labs" } >= 30)
        #expect(Set(all.map(\.name)).count == all.count)
    }
}
