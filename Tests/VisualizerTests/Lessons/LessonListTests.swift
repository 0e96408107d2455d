import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import LinearUI
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("The lesson list")
struct LessonListTests {
    /// Two groups, so that a search can match only one.
    static let lessons = [
        LessonGroup(
            name: "first-steps", summary: "Start here.",
            lessons: [lesson("a-crash", "Power fails"), lesson("a-vote", "Who wins and why")]),
        LessonGroup(
            name: "logs", summary: "What logs hold.",
            lessons: [lesson("log-repair", "A follower's log is repaired")]),
    ]

    private static func lesson(_ name: String, _ summary: String) -> Lesson {
        Lesson(name: name, summary: summary, text: { sampleLesson })
    }

    private func cluster() -> Model {
        var model = ActionFixture.model(ActionFixture.proposed + "\nisolate n5", nodes: 5)
        model.handle(.resize(Size(width: 120, height: 40)))
        press("2", on: &model)
        return model
    }

    @Test("typing filters the list, which shows one line per matching lesson")
    func search() {
        var model = cluster()
        press("L", on: &model)
        #expect(screen(of: model).text.contains("a-crash  Power fails"))
        press("log repaired", on: &model)
        #expect(model.modes.overlay?.unwrapped(as: LessonList.self)?.filter == "log repaired")
        let text = screen(of: model).text
        #expect(text.contains("A follower's log is repaired") && !text.contains("Power fails"))
        press("xyz", on: &model)
        #expect(screen(of: model).text.contains("No lesson matches all of these words."))
        press("\n⎋", on: &model)
        #expect(model.modes.overlay?.unwrapped(as: LessonList.self)?.filter == "")
        press("⎋", on: &model)
        #expect(model.modes.overlay == nil)
    }

    @Test(
        "leaving a lesson restores the cluster as it was, playing or paused",
        arguments: [true, false])
    func back(isPlaying: Bool) {
        var model = cluster()
        if isPlaying { press(" ", on: &model) }
        let before = model
        press("L", on: &model)
        model.handle(.down)
        model.handle(.enter)
        #expect(model.lessonState.presentation != nil && model.state.isInLesson)
        #expect(model.world.digest != before.world.digest)
        model.handle(.pageDown)
        press("1x", on: &model)
        // Opening another lesson does not change where esc returns to.
        press(":lessons log-repair\n", on: &model)
        press("3⎋", on: &model)
        #expect(model.state.isInLesson && model.state.selectedNode == nil)
        press("⎋", on: &model)
        #expect(!model.state.isInLesson)
        #expect(model.world.digest == before.world.digest)
        #expect(model.history.place == before.history.place)
        #expect(model.state.selectedNode == NodeID(2))
        #expect(model.playback.isPlaying == isPlaying)
        press("⎋⎋", on: &model)
        #expect(!model.state.isInLesson)
    }

    @Test("a later group is folded until the selection enters it")
    func folding() {
        var model = cluster()
        let more = LessonGroup(
            name: "more", summary: "More.", lessons: [Self.lesson("late", "Last")])
        model.offer(lessons: Self.lessons + [more])
        press("L", on: &model)
        #expect(screen(of: model).text.contains("► More.  1 lesson"))
        #expect(!screen(of: model).text.contains("Last"))
        for _ in 0..<2 { model.handle(.right) }
        #expect(screen(of: model).text.contains("late  Last"))
        model.handle(.left)
        #expect(model.modes.overlay?.unwrapped(as: LessonList.self)?.selected == 2)
    }

    @Test("a lesson says so if it does not use the rule set that the user chose")
    func rules() {
        var model = cluster()
        model.preferences.rules = .tinykv
        press(":lessons a-vote\n", on: &model)
        #expect(model.input.notice?.text.hasSuffix("and not under tinykv.") == true)
    }

    @Test("each lesson has its own recording, and the cluster's recording resumes afterward")
    func recordings() throws {
        var model = cluster()
        var texts: [Int: [String]] = [:]
        func write() {
            for part in model.takeRecordingChunks() {
                texts[part.recording, default: []] += part.lines
            }
        }
        write()
        model.perform("crash n1")
        press(":lessons a-vote\n", on: &model)
        press("1x", on: &model)
        let lesson = model.world.digest
        write()
        press(":lessons off\n", on: &model)
        model.perform("restart n1")
        model.perform("run 100ms")
        model.handle(.endOfInput)
        write()
        #expect(texts.count == 2)
        for (number, digest) in [0: model.world.digest, 1: lesson] {
            let text = (texts[number] ?? []).joined(separator: "\n")
            let session = try Session(script: text)
            let again = try Walkthrough(session)
            #expect(again.runner.history?.world.digest == digest, "recording \(number)")
        }
    }

    @Test("linear mode lists numbered groups and lessons, and opens one by number")
    func linear() {
        var app = LinearApp(model: cluster())
        let before = app.model.world.digest
        #expect(app.open().contains { $0.contains("\"lessons\" to list the 3 lessons") })
        #expect(app.answer("lessons").first == "1. first-steps: Start here.")
        #expect(app.answer("2").first == "1. log-repair: A follower's log is repaired.")
        let opened = app.answer("1")
        #expect(opened.contains { $0.contains("A crash") })
        #expect(app.model.state.isInLesson)
        _ = app.answer("lessons off")
        #expect(app.model.world.digest == before && !app.model.state.isInLesson)
        #expect(app.answer("lessons nothing").last?.hasPrefix("Error") == true)
    }

    @Test("the next page key returns to the lesson from a path that a search found")
    func searchInLesson() {
        var model = cluster()
        model.open(Self.lessons[0].lessons[0])
        for _ in 0..<2 { model.trigger(.nextStop) }
        let page = model.history.place
        model.acceptCommand("can n2.term > 1")
        while model.state.isSearching { model.advanceSearch() }
        press("s", on: &model)
        #expect(
            model.history.branch.name == "can-1" && screen(of: model).text.contains("Step 1 of"))
        model.handle(.pageDown)
        #expect(model.history.place == page && model.state.isOnScript)
    }

    @Test("esc does not go back to the first lesson of a lecture")
    func lecture() {
        var model = cluster()
        model.open(Self.lessons[0].lessons[0])
        model.suspended = []
        for _ in 0..<40 where model.lessonState.lessonName == "a-crash" { model.trigger(.nextStop) }
        press("⎋⎋", on: &model)
        #expect(model.lessonState.lessonName == "a-vote")
    }
}
