import RaftSim
import ContentLibrary
import TerminalUI
import TestSupport
import Testing

@testable import Visualizer

/// The first run of the program starts the shipped tour.
@Suite("The first minute")
struct FirstMinuteTests {
    private static let setup = ClusterSetup(options: .ofNewSession)

    private func newModel() throws -> Model {
        let text = try #require(ScenarioLibrary.named("tour")).text
        var model = Model(setup: Self.setup)
        model.pin(.rows)
        model.offer(tour: Tour(try Session(script: text)))
        return model
    }

    private func model(_ size: Size = Size(width: 80, height: 24)) throws -> Model {
        var model = try newModel()
        model.beginFirstMinute(on: size)
        return model
    }

    private func play(_ model: inout Model) {
        for _ in 0..<400 where model.playback.isPlaying { model.elapse(microseconds: 100_000) }
    }

    private func caption(_ model: Model) -> String { model.captions.last?.text ?? "" }

    @Test("it is the start of the tour")
    func sameAsTour() throws {
        var (first, asked) = (try model(), try newModel())
        asked.startTour()
        #expect(first.captions == asked.captions && !first.captions.isEmpty)
        #expect(first.world.setup == asked.world.setup)
        first.elapse(microseconds: 1_000_000)
        #expect(first.world.now == .start, "the clock waits")
    }

    @Test("its keys lose a write in a partition, survive a crash, and reach the end of the tour")
    func whole() throws {
        var model = try model()
        #expect(model.lessonState.tour?.steps.count == 10)
        var layouts: Set<[Int?]> = []
        func turn(_ keys: String, to page: Int, showing words: String) throws {
            press(keys, on: &model)
            play(&model)
            #expect(model.lessonState.tour?.stepIndex == page - 1)
            #expect(screen(of: model).text.contains(words), "page \(page)")
            let table = try #require(model.layout.flatMap { NodeTableView(model, $0) })
            layouts.insert(model.world.nodes.map { table.point(of: $0.id)?.y } + [table.axis?.end])
        }
        try turn(" ", to: 2, showing: "t1 noop")
        try turn("p\n...", to: 3, showing: "| partition")
        try turn("|⎋", to: 3, showing: "x=1 OK")
        try turn("|1\n", to: 4, showing: "space play")
        try turn("p\n ", to: 5, showing: "! conflict")
        try turn("H ", to: 6, showing: "t1 x=2 ◄ deleted")
        try turn("2x ", to: 7, showing: "n3 LEADER")
        try turn("w", to: 8, showing: "3 of 5 voters, needs 3")
        #expect(!screen(of: model).text.contains("Caused by"))
        try turn("X ", to: 9, showing: "t3 noop")
        #expect(layouts.count == 1)
        for _ in 0..<6 where model.world.leader != nil { press("S", on: &model) }
        #expect(model.lessonState.tour?.isAtEnd == true)
        press("⎋", on: &model)
        #expect(model.lessonState.tour == nil && model.history.isAtTip)
    }

    @Test("a partition that leaves the leader its majority does not turn the page")
    func wrongSide() throws {
        var model = try model()
        press(":tour skip\n:tour skip\n|3\n", on: &model)
        #expect(model.world.partitionGroups.count == 2 && model.lessonState.tour?.stepIndex == 2)
    }

    @Test("skipping every page does what its keys would have done")
    func skipping() throws {
        var model = try model()
        for page in 1...9 {
            press(":tour skip\n", on: &model)
            #expect(model.lessonState.tour?.stepIndex == page && !model.input.hasError)
            #expect((model.world.partitionGroups.count == 2) == [3, 4].contains(page))
        }
    }

    @Test("every page fits on the screen", arguments: [(60, 16), (80, 24), (100, 30), (120, 40)])
    func pagesFit(width: Int, height: Int) throws {
        var model = try model(Size(width: width, height: height))
        for _ in try #require(model.lessonState.tour).steps {
            let area = try #require(model.layout).captions
            let shown = screen(of: model).text(in: area).split(whereSeparator: \.isWhitespace)
            let missing = Set(caption(model).split(separator: " ")).subtracting(shown)
            #expect(missing == [], "\(caption(model))")
            press(":tour skip\n", on: &model)
        }
    }

    @Test(
        "any other action ends it, and the key works as usual",
        arguments: ["s", "p", "|", "i", ":crash n1\n"])
    func another(keys: String) throws {
        var (model, usual) = (try model(), try newModel())
        usual.playback.isPlaying = false
        press(keys, on: &model)
        press(keys, on: &usual)
        #expect(model.lessonState.tour == nil)
        #expect(model.history.moves == usual.history.moves)
        #expect(model.input.prompt == usual.input.prompt)
    }

    @Test("an explicitly started tour continues when another key is pressed")
    func requested() throws {
        var model = try newModel()
        model.startTour()
        press("s", on: &model)
        #expect(model.lessonState.tour != nil)
    }

    @Test(
        "esc first closes help, Why or a selection, and then leaves the tour",
        arguments: ["?", "w", "2"])
    func looking(key: String) throws {
        var model = try model()
        let before = model.captions
        press(key + "⎋", on: &model)
        #expect(model.captions == before)
        #expect(screen(of: model).text.contains("esc leave the tour"))
        press("⎋", on: &model)
        #expect(model.lessonState.tour == nil)
    }

    @Test("pausing keeps the page, and says how to continue")
    func pause() throws {
        var model = try model()
        press("  ", on: &model)
        #expect(!model.playback.isPlaying && model.lessonState.tour?.stepIndex == 0)
        #expect(screen(of: model).text.contains("space play"))
        press(" ", on: &model)
        play(&model)
        #expect(model.lessonState.tour?.stepIndex == 1)
    }

    @Test("it does not start on a screen that is too small for the usual layout")
    func small() throws {
        let model = try model(Size(width: 50, height: 14))
        #expect(model.lessonState.tour == nil && model.playback.isPlaying)
    }
}

/// A step is animated, but the animation never delays input.
@Suite("Step animation")
struct TableAnimationTests {
    private func app(_ keys: [Key?], motion: Bool = true) -> App<InMemoryTerminal> {
        var model = modelAfter("campaign n1\nrun until leader == n1\nrun 100ms\npropose n1 put x 1")
        model.pin(.rows)
        model.playback.isPlaying = false
        model.preferences.hasMotion = motion
        var terminal = InMemoryTerminal(size: Size(width: 80, height: 24))
        terminal.keys = keys
        return App(model: model, terminal: terminal, clock: { 0 })
    }

    @Test("a step shows two intermediate frames, and none with motion turned off")
    func frames() throws {
        var model = app([]).model
        let before = screen(of: model)
        let start = TableAnimation.Start(place: model.history.place, time: model.world.now)
        press("s", on: &model)
        let after = screen(of: model)
        let table = try #require(model.layout?.rect(of: .nodes))
        let frames = try #require(TableAnimation(from: start, to: model)).frames(on: before)
        let tables = ([before] + frames + [after]).map { $0.text(in: table) }
        #expect(tables.count == 4 && Set(tables).count == 4)
        #expect(
            frames.allSatisfy {
                $0.text(in: Rect(x: 0, y: 0, width: 80, height: 2))
                    == before.text(in: Rect(x: 0, y: 0, width: 80, height: 2))
            })
        model.preferences.hasMotion = false
        let still = TableAnimation(from: start, to: model)
        #expect(still == nil)
    }

    @Test("keys pressed in quick succession give the same result with and without motion")
    func keys() {
        var app = app([.character("s"), .character("s"), .character("s"), .character("q")])
        app.run()
        var still = self.app(
            [.character("s"), .character("s"), .character("s"), .character("q")], motion: false)
        still.run()
        #expect(app.model.history.moves == still.model.history.moves)
        #expect(app.terminal.screen == still.terminal.screen)
    }
}
