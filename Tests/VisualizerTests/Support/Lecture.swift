import ContentLibrary
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// Simulates a teacher at the keyboard, and counts key presses but not waiting.
struct Lecture {
    static let sizes: [(Int, Int)] = sample(1, of: [(80, 24), (120, 40)])

    private(set) var model: Model
    private var keys = 0

    init(_ width: Int, _ height: Int, hall: Bool) {
        model = Model(size: Size(width: width, height: height))
        if hall { model.state.pin(.hall) }
    }

    /// Starts like `raftarium --hall --rules NAME`.
    init(
        _ width: Int, _ height: Int, hall: Bool, rules: RuleSet,
        defaults: Options = .ofTerminalSession
    ) {
        self.init(width, height, hall: hall)
        let setup = ClusterSetup(options: defaults.ofNewCluster(under: rules))
        model = Model(setup: setup, size: model.size)
        model.runner.beginRecord()
        if hall { model.state.pin(.hall) }
    }

    /// Expects the session's recording to replay to the same state.
    mutating func expectReplay(place: SourceLocation = #_sourceLocation) throws {
        model.runner.noteProgress(now: true)
        let text = model.takeRecord().joined(separator: "\n")
        let replayed = try Walkthrough(SessionParser().parse(Array(text.utf8)))
        let isSame = replayed.runner.history?.world.digest == model.world.digest
        #expect(isSame, sourceLocation: place)
    }

    /// One point of the lecture, which must take at most `most` key presses.
    mutating func point(
        _ name: String, most: Int, _ body: (inout Lecture) -> Void
    ) {
        keys = 0
        body(&self)
        #expect(keys <= most, "\(name): \(keys) keys")
    }

    mutating func type(_ text: String) {
        keys += text.count
        press(text, on: &model)
    }

    /// Makes the built-in lessons available.
    mutating func offerLessons() {
        model.offer(
            lessons: ScenarioLibrary.groups.map { group in
                LessonGroup(
                    name: group.name, summary: group.summary,
                    lessons: group.scenarios.map { scenario in
                        Lesson(
                            name: scenario.name, summary: scenario.summary,
                            text: { scenario.text })
                    })
            })
    }

    /// Opens a lesson from the list. The letters of its name do not count as keys.
    mutating func open(lesson name: String) {
        type("L")
        press(name, on: &model)
        type("\n")
    }

    /// Presses page down until `text` is shown.
    mutating func turnPages(until text: String, place: SourceLocation = #_sourceLocation) {
        for _ in 0..<24 where !shows(text) { model.handle(.pageDown) }
        expect(text, place: place)
    }

    /// Plays until `text` is shown, for at most 40 seconds of playback.
    mutating func wait(for text: String, place: SourceLocation = #_sourceLocation) {
        // The screen changes mainly when events happen, so check other frames only occasionally.
        var rows = -1
        for frame in 0..<400 {
            let count = model.state.story.rows.count
            if count != rows || frame % 10 == 0, shows(text) { break }
            rows = count
            model.elapse(microseconds: 100_000)
        }
        expect(text, place: place)
    }

    /// Plays until the condition holds, for at most 40 seconds of playback.
    mutating func wait(
        place: SourceLocation = #_sourceLocation, until hasHappened: (Model) -> Bool
    ) {
        for _ in 0..<400 where !hasHappened(model) { model.elapse(microseconds: 100_000) }
        let isOver = hasHappened(model)
        #expect(isOver, sourceLocation: place)
    }

    /// Expects `text` to be shown, or not shown.
    func expect(
        _ text: String, _ isShown: Bool = true, place: SourceLocation = #_sourceLocation
    ) {
        let isRead = shows(text) == isShown
        #expect(isRead, "\(text)\n\(screen(of: model).text)", sourceLocation: place)
    }

    mutating func wait(seconds: Int) {
        for _ in 0..<seconds * 10 { model.elapse(microseconds: 100_000) }
    }

    /// Whether `text` is shown, or would be if the teacher paused to read it out.
    func shows(_ text: String) -> Bool {
        if shows(text, on: model) { return true }
        var paused = model
        paused.state.pause()
        return model.playback.isPlaying && shows(text, on: paused)
    }

    /// Whether `text` is shown, in large letters or as plain text.
    private func shows(_ text: String, on model: Model) -> Bool {
        if screen(of: model).text.contains(text) { return true }
        let reader = HallScreenReader(model)
        return reader.shows(text) || reader.shows(BigText.capitals(text))
    }
}
