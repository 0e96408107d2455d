import ContentLibrary
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Choosing between the rows and the ring")
struct PictureChoiceTests {
    private static let lesson = """
        cluster nodes=3 seed=1
        say "One"
        wait
        look ring
        say "Two"
        wait
        focus n1 disk
        say "Three"
        wait
        look rows
        say "Four"
        wait
        """

    private func presenting(_ script: String) throws -> Model {
        try modelPresenting("raftarium 1\n\(script)\n")
    }

    /// The picture of the page that each key leads to.
    private func pictures(after keys: [Key], on model: inout Model) -> [PictureKind] {
        keys.map { key in
            model.handle(key)
            if model.playback.isPlaying { model.handle(key) }
            return model.selection.picture
        }
    }

    private func forward(_ count: Int) -> [Key] { Array(repeating: .pageDown, count: count) }

    @Test("a lesson's choice lasts, and turning back undoes it")
    func lastingLook() throws {
        var model: Model = try presenting(Self.lesson)
        model.state.preferPicture(option: nil, setting: .ring)
        #expect(pictures(after: forward(4), on: &model) == [.rows, .ring, .ring, .rows])
        #expect(pictures(after: [.pageUp, .pageUp, .pageUp], on: &model) == [.ring, .ring, .rows])
    }

    @Test("the option applies to a lesson until the lesson chooses")
    func option() throws {
        var model: Model = try presenting(Self.lesson)
        model.state.preferPicture(option: .ring, setting: .rows)
        #expect(pictures(after: forward(4), on: &model) == [.ring, .ring, .ring, .rows])
    }

    @Test("the reader's choice lasts in both directions until the lesson chooses again")
    func readersChoice() throws {
        var model: Model = try presenting(Self.lesson)
        _ = pictures(after: forward(2), on: &model)
        model.selection.picture = .rows
        #expect(pictures(after: [.pageDown, .pageUp], on: &model) == [.rows, .rows])
        model.selection.picture = .ring
        #expect(pictures(after: forward(2), on: &model) == [.ring, .rows])
    }

    @Test("the picture of free play survives a new cluster and a lesson")
    func freePlay() {
        var model: Model = modelWithLeader()
        model.offer(lessons: LessonListTests.lessons)
        model.selection.picture = .ring
        model.perform("cluster nodes=3")
        #expect(model.selection.picture == .ring)
        press(":lessons a-crash\n", on: &model)
        #expect(model.state.isInLesson && model.selection.picture == .rows)
        model.leaveLesson()
        #expect(model.selection.picture == .ring)
    }

    @Test("the tour hands over from the ring to the rows, and the user's picture returns after it")
    func tour() throws {
        var model: Model = modelWithLeader()
        model.offer(
            tour: Tour(try Session(script: try #require(ScenarioLibrary.named("tour")).text)))
        model.state.preferPicture(option: nil, setting: .ring)
        model.startTour()
        var pictures: [PictureKind] = []
        for _ in 0..<7 {
            pictures.append(model.selection.picture)
            model.turnTourPage(forward: true)
        }
        #expect(pictures == [.ring, .ring, .ring, .ring, .ring, .rows, .rows])
        model.endTour()
        #expect(model.selection.picture == .ring)
    }

    @Test("a caption keeps its picture in a recording, a tidied script, and a what-if")
    func recording() throws {
        var model: Model = modelAfter("run until leader", nodes: 3, seed: 7, isRecorded: true)
        model.preferences.hasTints = true
        press(":say Rows\n:crash n3\n:run 10ms\n", on: &model)
        model.selection.picture = .ring
        press(":say Ring\n", on: &model)
        let crash = try #require(
            model.state.pastEntries().first { model.state.text(of: $0).hasPrefix("crash") })
        model.select(crash)
        model.change(crash, to: nil)
        while model.state.isSearching { model.advanceSearch() }
        model.runner.noteProgress(now: true)
        let recording: String = model.takeRecord().map { $0 + "\n" }.joined()
        #expect(recording.ranges(of: "showing ring nodes say \"Ring\"").count > 1)
        let tidied: String = "\(try #require(try Walkthrough(script: recording).tidied()))"
        #expect(tidied.contains("showing ring nodes say \"Ring\""))
        #expect(tidied.ranges(of: "showing").count == 1)
    }

    @Test("an author who turns to a caption sees its picture, and then their own again")
    func turning() {
        var model: Model = modelWithLeader()
        model.preferences.hasTints = true
        press(":say Rows\n:run 10ms\n", on: &model)
        model.selection.picture = .ring
        press(":say Ring\n:run 10ms\n", on: &model)
        #expect(pictures(after: [.pageUp, .pageUp], on: &model) == [.ring, .rows])
        model.leavePage()
        #expect(model.selection.picture == .ring)
    }

    @Test("a recorded caption overrides the reader's picture, and the way to a ring has the ring")
    func captions() throws {
        var model: Model = try presenting(
            """
            cluster nodes=3 seed=1
            showing ring nodes say "One"
            run until leader
            showing ring n2 nodes say "Two"
            showing n2 nodes say "Three"
            """)
        #expect(pictures(after: forward(1), on: &model) == [.ring])
        model.handle(.pageDown)
        #expect(model.playback.isPlaying && model.selection.picture == .ring)
        model.state.preferPicture(option: .ring, setting: nil)
        #expect(pictures(after: forward(2), on: &model) == [.ring, .rows])
        model.leavePage()
        #expect(model.selection.picture == .ring)
    }

    @Test("trimming a script keeps the picture that was chosen before the cut")
    func trimming() throws {
        let script = try Session(script: "raftarium 1\ncluster nodes=3\nlook ring\nmark here\n")
        #expect("\(try script.trimmed(from: "here", to: nil))".hasSuffix("look ring\n"))
    }
}
