import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// A step is animated, but the animation never delays input.
@Suite("Step animation")
struct TableAnimationTests {
    private func app(_ keys: [Key?], motion: Bool = true) -> App<InMemoryTerminal> {
        var model = modelAfter("campaign n1\nrun until leader == n1\nrun 100ms\npropose n1 put x 1")
        model.state.pin(.rows)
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
        let table = try #require(model.state.layout?.rect(of: .nodes))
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
