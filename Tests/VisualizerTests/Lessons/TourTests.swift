import RaftSim
import Narrators
import TerminalUI
import TestSupport
import Testing

@testable import Visualizer

@Suite("The tour")
struct TourTests {
    private static let text = """
        raftarium 1
        cluster nodes=5 seed=30
        mark "start"
        say "Nobody leads. Press [space]."
        goal leader
        say "Press [S]: back until nobody leads."
        goal no leader
        say "Press [s] until there is a leader."
        goal leader
        say "Press [x]."
        goal no leader
        say "Press [space]."
        goal leader
        say "Press [p], then enter."
        goal waiting > 0 or answered > 0
        say "Press [space]."
        goal answered > 0
        say "Press [w]."
        say "Press [w]."
        say "Press [esc]."
        say "The end."
        """

    private func tour(_ text: String = text) throws -> Tour {
        try #require(Tour(try Session(script: text)))
    }

    /// Presses the key that each step asks for, letting time pass, until the tour ends.
    @Test("pressing the keys that it names reaches its end", arguments: [80, 120])
    func hands(width: Int) throws {
        let size = Size(width: width, height: width == 80 ? 24 : 40)
        var model = Model(size: size)
        model.offer(tour: try tour())
        for key in ":tour" { model.handle(.character(key)) }
        model.handle(.enter)
        #expect(model.lessonState.tour?.stepIndex == 0 && !model.playback.isPlaying)
        var frames = 0
        var last: Int?
        while let tour = model.lessonState.tour, !tour.isAtEnd, frames < 2_000 {
            frames += 1
            if last != tour.stepIndex {
                #expect(screen(of: model).text.contains(tour.step.text.prefix(20)))
                last = tour.stepIndex
            }
            let isWaiting = tour.isKeyPressed && model.playback.isPlaying
            if isWaiting {
                model.elapse(microseconds: 100_000)
            } else if let key = tour.step.action?.row.keys.first {
                model.handle(key)
                if model.input.prompt != nil { model.handle(.enter) }
            }
        }
        #expect(model.lessonState.tour?.isAtEnd == true)
        #expect(model.world.violation == nil)
        model.handle(.escape)
        #expect(model.lessonState.tour == nil && model.playback.isForecastShown)
    }

    @Test("it can be completed in the real app with keys alone")
    func robot() throws {
        let size = Size(width: 80, height: 24)
        var model = Model(size: size)
        model.offer(tour: try tour())
        model.startTour()
        let wait: [Key?] = Array(repeating: nil, count: 120)
        var keys: [Key?] = [.character(" ")] + wait
        keys += Array(repeating: Key.character("S"), count: 3)
        keys += Array(repeating: Key.character("s"), count: 4)
        keys += [.character("x"), .character(" ")] + wait
        keys += [.character("p"), .enter, .character(" ")] + wait
        keys += [.character("w"), .character("w"), .escape]
        var time = 0
        var app = App(
            model: model, terminal: InMemoryTerminal(size: size, keys: keys),
            clock: {
                time += 100_000
                return time
            })
        app.run()
        #expect(
            app.model.lessonState.tour?.isAtEnd == true,
            "\(app.model.lessonState.tour?.stepIndex ?? -1)")
        #expect(app.terminal.screen?.text.contains("The end.") == true)
    }

    @Test("a wrong key does not advance it, and :tour off leaves it")
    func off() throws {
        var model = Model(size: Size(width: 80, height: 24))
        model.offer(tour: try tour())
        model.startTour()
        model.handle(.character("d"))
        #expect(model.lessonState.tour?.stepIndex == 0)
        for key in ":tour off" { model.handle(.character(key)) }
        model.handle(.enter)
        #expect(model.lessonState.tour == nil && model.input.notice?.isError == false)
        for key in ":tour off" { model.handle(.character(key)) }
        model.handle(.enter)
        #expect(model.input.notice?.isError == true)
        for key in ":tour on" { model.handle(.character(key)) }
        model.handle(.enter)
        #expect(model.input.notice?.text.contains("expected tour [skip | off]") == true)
    }

    @Test("one key press completes only one step, even if the next asks for the same key")
    func once() throws {
        var model = Model(size: Size(width: 80, height: 24))
        model.offer(
            tour: try tour(
                "raftarium 1\ncluster nodes=3 seed=1\nsay \"[w] once.\"\nsay \"[w] twice.\"\n"
                    + "say \"[d] now.\"\nsay \"The end.\""))
        model.startTour()
        press("w", on: &model)
        #expect(model.lessonState.tour?.stepIndex == 1)
        press("w", on: &model)
        #expect(model.lessonState.tour?.stepIndex == 2)
    }

    @Test("it shows when the clock is running")
    func waits() throws {
        var model = Model(size: Size(width: 80, height: 24))
        model.offer(tour: try tour())
        model.startTour()
        #expect(!screen(of: model).text.contains("space pause"))
        press(" ", on: &model)
        #expect(screen(of: model).text.contains("space pause"))
    }

    @Test("a step whose key is disabled completes if its goal is met, and can be skipped")
    func stuck() throws {
        var model = Model(size: Size(width: 80, height: 24))
        model.offer(
            tour: try tour(
                "raftarium 1\ncluster nodes=3 seed=1\nsay \"Restart it: [X].\"\ngoal leader\n"
                    + "say \"Restart it: [X].\"\nsay \"The end.\""))
        model.startTour()
        press("X", on: &model)
        #expect(model.lessonState.tour?.stepIndex == 0)
        #expect(model.input.notice?.text.contains(":tour skip") == true)
        press(":tour skip\n", on: &model)
        #expect(model.lessonState.tour?.stepIndex == 1)
        press("X", on: &model)
        #expect(model.lessonState.tour?.isAtEnd == true)
    }

    @Test("skipping a step still reaches that step's goal")
    func skipped() throws {
        var model = Model(size: Size(width: 80, height: 24))
        model.offer(
            tour: try tour(
                """
                raftarium 1
                cluster nodes=3 seed=1
                say "Time: [space]."
                goal leader
                say "Back: [S]."
                goal no leader
                say "Forward: [s]."
                goal leader
                say "Crash it: [x]."
                goal no leader
                say "Time: [space]."
                goal leader
                say "Ask: [p]."
                goal waiting > 0 or answered > 0
                say "The end."
                """))
        model.startTour()
        while let tour = model.lessonState.tour, !tour.isAtEnd {
            let goal = try #require(tour.step.goal)
            press(":tour skip\n", on: &model)
            let isThere = model.runner.holds(goal, since: model.playback.sentBefore)
            #expect(isThere, "\(goal)")
            #expect(model.lessonState.tour?.stepIndex == tour.stepIndex + 1)
            #expect(model.input.notice == nil)
        }
    }

    @Test("it names the user's remapped keys")
    func remapped() throws {
        var model = Model(size: Size(width: 80, height: 24))
        model.preferences.keyMap = KeyMap([.playOrPause: [.key(.character("K"))]])
        model.offer(tour: try tour())
        model.startTour()
        #expect(screen(of: model).text.contains("Press [K]."))
        press("K", on: &model)
        #expect(model.playback.isPlaying && model.lessonState.tour?.isKeyPressed == true)
    }

    @Test("a script without a cluster or without narration is not a tour")
    func empty() throws {
        #expect(Tour(try Session(script: "raftarium 1\ncluster nodes=3")) == nil)
        #expect(Tour(try Session(script: "raftarium 1\nsay \"x\"")) == nil)
    }
}
