import ContentLibrary
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer
@testable import raftarium

@Suite("Finding and opening the built-in lessons")
struct LessonLibraryTests: LessonPaging {
    @Test("lessons under TinyKV's rules run on the newest engine, as a student's own cluster does")
    func tinyKVEngine() throws {
        let lessons = ScenarioLibrary.all.filter { $0.text.contains(/\ncluster .*rules=tinykv/) }
        #expect(lessons.count > 37)
        #expect(
            try lessons.filter { try Session(script: $0.text).engine != .newest }.map(\.name) == [])
    }

    private func list(searching words: String = "") throws -> Model {
        var model = Model()
        model.offerLibrary()
        for character in "L" + words { model.handle(.character(character)) }
        return model
    }

    @Test("the list opens on the tour and both courses, and right crosses between them")
    func firstScreen() throws {
        var model = try list()
        try expectSnapshot(text(model) + "\n", at: "Tests/RaftariumTests/Snapshots/lesson-list.txt")
        for key in [Key.right, .down, .down, .right, .enter] { model.handle(key) }
        let opened: String? = model.lessonState.lessonName
        #expect(opened == "raw-node")
    }

    @Test("a search finds every lesson, and every test")
    func search() throws {
        let catalog: LessonCatalog = try list().lessonState.catalog
        #expect(catalog.listed("").named("figure-7-a") == nil)
        for lesson in sample(12, of: ScenarioLibrary.all.map(\.name)) + ["figure-7-a"] {
            #expect(catalog.listed(lesson).named(lesson) != nil)
        }
        let tests: [String] = catalog.listed("Test").lessons.compactMap(\.firstChapter)
        #expect(tests.sorted() == HelpText.tests.map(\.name).sorted())
    }

    @Test("a test's name opens its chapter")
    func labTest() throws {
        var model = try list(searching: "testrejoin3b")
        model.handle(.enter)
        let captions: [String] = model.state.captions.map(\.text)
        #expect(captions == ["TestRejoin3B"])
    }

    @Test("a goal is shown only once it counts")
    func earlyGoal() throws {
        let pages = try pages("exercise-a-leader-of-your-choice")
        #expect(!text(pages[0]).contains("goal:"))
        #expect(text(try #require(pages.last)).contains("goal:"))
    }

    @Test(
        "an exercise keeps its task on the screen, in words",
        arguments: ScenarioLibrary.all.map(\.name).filter { $0.hasPrefix("exercise-") })
    func task(_ name: String) throws {
        var model = try #require(try pages(name).last)
        model.state.pin(.rows)
        model.perform("isolate n2")
        let goal = try #require(model.lessonState.goals.first)
        let task: String = try #require(goal.task)
        let shown: String = text(model).split(whereSeparator: \.isWhitespace).joined(separator: " ")
        #expect(shown.contains(task) && !shown.contains("\(goal.condition)"))
        let namesSetup: Bool = model.lessonState.names(chapter: "the world")
        #expect(namesSetup != ScenarioLibrary.named(name)?.marks.contains("the world"))
    }

    @Test("a client's label leaves no half of a message beside it")
    func labelOverMessage() throws {
        var model = try pages("tinykv-2ab-append")[5]
        model.handle(.resize(Size(width: 100, height: 30)))
        model.state.pin(.rows)
        let rows = text(model).split(separator: "\n")
        let row = try #require(rows.first { $0.contains("ErrStaleCommand") })
        #expect(!row.contains("lost"))
    }

    @Test("pages without a headline have the title in its place, and not the news")
    func headline() throws {
        let tops: [String] = try pages("exercise-a-leader-of-your-choice").map { page in
            var buffer = ScreenBuffer(size: TerminalUI.Size(width: 80, height: 3))
            LargeHeadline(state: page.state).render(in: buffer.bounds, on: &buffer)
            return buffer.text
        }
        #expect(Set(tops).count == 1)
    }
}
