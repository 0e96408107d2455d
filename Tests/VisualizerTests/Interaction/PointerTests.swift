import Narrators
import PictureParts
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Doing things with the pointer")
struct PointerTests {
    private func model(_ picture: PictureKind = .rows) -> Model {
        var model: Model = modelAfter("campaign n1\nrun 6s", size: Size(width: 140, height: 40))
        model.state.preferPicture(option: picture, setting: nil)
        model.state.clearNotice()
        return model
    }

    private func place(ofNode number: Int, in model: Model) throws -> Point {
        let view = RootView(model)
        let points = (0..<model.size.height).lazy.flatMap { y in
            stride(from: 0, to: model.size.width, by: 8).map { Point(x: $0, y: y) }
        }
        return try #require(points.first { view.target(at: $0) == .cluster(.node(NodeID(number))) })
    }

    @Test("each half of the hint for the speed has its own direction")
    func speed() throws {
        let start: Model = model()
        var (slower, faster) = (start, start)
        try slower.mouse(.click, on: "<> speed")
        try faster.mouse(.click, on: "> speed")
        for (clicked, key) in [(slower, "<"), (faster, ">")] {
            var typed: Model = start
            press(key, on: &typed)
            #expect(clicked.playback.tempo == typed.playback.tempo)
        }
        #expect(slower.playback.tempo != faster.playback.tempo)
    }

    @Test(
        "four clicks partition two nodes, and two propose a write", arguments: PictureKind.allCases)
    func prompts(picture: PictureKind) throws {
        var model: Model = model(picture)
        try model.mouse(.click, on: "| partition")
        for number in [4, 5] { model.mouse(.click, at: try place(ofNode: number, in: model)) }
        let marked: ScreenBuffer = screen(of: model)
        let names: [Point] = (1...5).compactMap {
            model.state.layout.flatMap(model.state.picture)?.point(of: NodeID($0))
        }
        #expect(
            names.map { marked[$0.x, $0.y].style == .notice } == [false, false, false, true, true])
        try model.mouse(.click, on: "enter partition")
        var typed: Model = self.model(picture)
        press("|45\n", on: &typed)
        #expect(model.world.digest == typed.world.digest)
        model.state.clearNotice()
        try model.mouse(.click, on: "p propose")
        try model.mouse(.click, on: "enter send")
        #expect(model.world.requests.openCount == 1)
    }

    @Test(
        "a node's short menu is beside it, and has only what applies",
        arguments: PictureKind.allCases)
    func shortMenu(picture: PictureKind) throws {
        var model: Model = model(picture)
        let leader: Point = try place(ofNode: 1, in: model)
        model.mouse(.rightClick, at: leader)
        let crash: Point = try #require(point(of: "Crash it", in: model))
        #expect(abs(crash.x - leader.x) < 8 && abs(crash.y - leader.y) < 4)
        #expect(
            point(of: "Restart it", in: model) == nil
                && point(of: "Start an election", in: model) == nil)
        model.mouse(.click, at: crash)
        #expect(!model.world.nodes[0].isUp && model.modes.all.isEmpty)
        model.mouse(.rightClick, at: try place(ofNode: 1, in: model))
        #expect(point(of: "Crash it", in: model) == nil)
        try model.mouse(.click, on: "Restart it")
        #expect(model.world.nodes[0].isUp)
    }

    @Test("a double click repeats a step, but no fault, and doesn't hit what it has uncovered")
    func doubleClicks() throws {
        func after(_ kinds: [MouseEvent.Kind], on text: String, in start: Model) throws -> String {
            var model: Model = start
            let place: Point = try #require(point(of: text, in: model))
            for kind in kinds { model.mouse(kind, at: place) }
            let isRefused: Bool = model.input.notice?.isError == true
            return "\(model.world.digest) \(model.modes.all.count) \(model.hasQuit) \(isRefused)"
        }
        var (busy, noticed) = (model(), model())
        busy.perform("propose n1 put x 1")
        busy.state.clearNotice()
        noticed.state.showNotice(String(repeating: "-", count: 30) + " notice")
        let double: [MouseEvent.Kind] = [.click, .doubleClick]
        #expect(
            try after(double, on: "s step", in: busy)
                == after([.click, .click], on: "s step", in: busy))
        #expect(
            try after(double, on: "x crash", in: model())
                == after([.click], on: "x crash", in: model()))
        #expect(
            try after(double, on: "notice", in: noticed)
                == after([.click], on: "notice", in: noticed))
    }

    @Test("the short menu proposes at its own node")
    func proposal() throws {
        var model: Model = model()
        model.mouse(.rightClick, at: try place(ofNode: 4, in: model))
        try model.mouse(.click, on: "Propose a write here")
        #expect(model.modes.prompt?.kind == .propose(NodeID(4)))
    }

    @Test("playback waits while the short menu is open")
    func waiting() throws {
        var model: Model = model()
        model.update(.playOrPause)
        model.mouse(.rightClick, at: try place(ofNode: 2, in: model))
        #expect(!model.playback.isPlaying)
        model.mouse(.click, at: Point(x: 139, y: 30))
        #expect(model.playback.isPlaying && model.modes.all.isEmpty)
    }

    @Test("a double click opens the inspector, and a click outside closes it")
    func inspector() throws {
        var model: Model = model()
        let node: Point = try place(ofNode: 3, in: model)
        model.mouse(.click, at: node)
        model.mouse(.doubleClick, at: node)
        let title: String = try #require(model.modes.page?.title)
        #expect(title.contains("n3"))
        model.mouse(.click, at: Point(x: 70, y: 20))
        model.mouse(.click, at: Point(x: 0, y: 38))
        #expect(model.modes.all.isEmpty)
    }

    @Test(
        "the picture follows a drag, there and back, and the scale stays",
        arguments: PictureKind.allCases)
    func drag(picture: PictureKind) throws {
        var model: Model = model(picture)
        let slot: Rect = try #require(model.state.layout?.rect(of: .time))
        func time(after kind: MouseEvent.Kind, _ x: Int) -> VirtualTime {
            // Only the first press has to hit the timeline.
            model.mouse(kind, at: Point(x: slot.x + x, y: kind == .click ? slot.maxY - 1 : 0))
            return model.world.now
        }
        let pressed: VirtualTime = time(after: .click, 60)
        let earlier: VirtualTime = time(after: .drag, 30)
        #expect(earlier < pressed && time(after: .drag, -20) < earlier)
        #expect(time(after: .drag, 60) == pressed)
        press("s", on: &model)
        let stepped: VirtualTime = model.world.now
        #expect(time(after: .drag, 30) == stepped)
    }

    @Test("a click in the list opens a lesson")
    func lessonList() throws {
        var model: Model = ModeTests.start
        press("L", on: &model)
        let lesson: Lesson = try #require(LessonListTests.lessons.first?.lessons.last)
        try model.mouse(.click, on: lesson.title)
        #expect(model.lessonState.lessonName == lesson.name)
    }

    @Test("a host's buttons keep their places in free play")
    func places() {
        var model: Model = model()
        model.preferences.host.hasButtons = true
        func places() -> [Int?] {
            let bar: [KeyHint] = HostButtons(model.state, modes: model.modes).bar
            return [Action.playOrPause, .healAll, .lessons, .help].map { action in
                bar.firstIndex { $0.action == action }
            }
        }
        let usual: [Int?] = places()
        for keys in ["2", "x", " ", "|34\n", "H", "X", "r"] {
            press(keys, on: &model)
            #expect(places() == usual, "\(keys)")
        }
    }

    @Test("the headline of typed logs leads to what can follow")
    func typedLogs() throws {
        var model: Model = modelAfter(keys: ":logs 1 2 4 | 1 2 | 1 2 | 1 | 1 3 leader=1\n")
        try model.mouse(.click, on: "what can follow")
        #expect(model.modes.page != nil)
    }

    @Test("a host with buttons gets them instead of the key bar, without quit")
    func hostButtons() {
        var model: Model = model()
        model.preferences.host.hasButtons = true
        let actions: [Action] = HostButtons(model.state, modes: model.modes).bar.compactMap(
            \.action)
        #expect(
            Set(actions.prefix(12)).isSuperset(of: [
                .playOrPause, .fault, .undo, .partition, .healAll, .propose,
            ]))
        #expect(!actions.contains(.quit) && point(of: "? help", in: model) == nil)
    }
}
