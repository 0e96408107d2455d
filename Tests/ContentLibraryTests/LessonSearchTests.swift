import ContentLibrary
import HelpSearch
import Testing

@Suite("Searching the lessons")
struct LessonSearchTests {
    private func found(_ query: String) -> [Scenario] {
        let lessons = ScenarioLibrary.all.compactMap { ScenarioLibrary.words[$0.name] }
        return LessonSearch(query).matches(in: lessons).map { ScenarioLibrary.all[$0.lesson] }
    }

    @Test(
        "a name from the lab leads to the course",
        arguments: ["ApplySnapshot", "ErrStaleCommand", "SaveReadyState"])
    func course(name: String) throws {
        let course = try #require(ScenarioLibrary.group(named: "tinykv-course"))
        #expect(course.scenarios.contains(try #require(found(name).first)))
    }

    @Test("an exact name comes before the courses")
    func exactName() {
        let lessons = [("votes-and-terms", true), ("votes", false)].map { name, isInCourse in
            LessonSearch.Lesson(
                name: name, description: name, tests: [], captions: [], isInCourse: isInCourse)
        }
        #expect(LessonSearch("votes").matches(in: lessons).map(\.lesson) == [1, 0])
        #expect(found("heartbeats").first?.name == "heartbeats")
        #expect(found("TestBasic2B").first?.name == "tinykv-2b-basic")
    }
}
