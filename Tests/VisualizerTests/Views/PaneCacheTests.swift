import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// Unchanged panes are not redrawn, and that must never affect what a frame shows.
@Suite("The pane cache")
struct PaneCacheTests {
    /// The next frame drawn with the cache, and the panes that had to be redrawn.
    private func frame(
        _ model: Model, _ panes: inout PaneCache
    ) -> (shown: ScreenBuffer, new: Set<PaneName>) {
        var buffer = ScreenBuffer(size: model.size, glyphs: model.glyphs)
        RootView(model).render(in: buffer.bounds, on: &buffer, keeping: &panes)
        return (buffer, panes.redrawn)
    }

    private func afresh(_ model: Model) -> ScreenBuffer {
        var buffer = ScreenBuffer(size: model.size, glyphs: model.glyphs)
        RootView(model).render(in: buffer.bounds, on: &buffer)
        return buffer
    }

    /// The starting states for random keys. Each exercises different parts of the model.
    enum Scene: String, CaseIterable {
        case cluster, many, rows, hall, ascii, low, lesson, observed, wide
    }

    private func model(_ scene: Scene) throws -> Model {
        var model =
            switch scene {
            case .lesson: try modelPresenting()
            case .observed: try modelPresenting(WatchModeTests.text, presents: false)
            default: ActionFixture.model("", nodes: scene == .many ? 23 : 5)
            }
        model.glyphs = scene == .ascii ? .ascii : .unicode
        model.handle(.resize(Size(width: 120, height: 40)))
        if scene == .hall { model.state.pin(.hall) }
        if scene == .rows || scene == .wide { model.state.pin(.rows) }
        if scene == .wide { model.handle(.resize(Size(width: 200, height: 60))) }
        if scene == .low {
            // A one-row history, with a mark above a row that the filter hides.
            model.handle(.resize(Size(width: 80, height: 20)))
            for line in ["workload clients=2 keys=5 puts=50% rate=100/s", "run 50ms", "mark \"m\""]
            {
                model.setUp(line)
            }
            for key in ActionFixture.keys("&zzz\n") { model.handle(key) }
        }
        return model
    }

    @Test(
        "after random keys, a cached frame equals one drawn from scratch",
        arguments: sample(3, of: Scene.allCases))
    func atRandom(scene: Scene) throws {
        var model = try model(scene)
        var panes = PaneCache()
        var kept = 0
        let seed = UInt64(Scene.allCases.firstIndex(of: scene) ?? 0)
        let keys = ActionTests.keys(seed: seed, count: tiered(fast: 30, extended: 800))
        for (count, key) in keys.enumerated() {
            if let key { model.handle(key) }
            model.elapse(microseconds: 20_000)
            model.state.scanBranch()
            _ = model.takeRecordingChunks()
            let frame = frame(model, &panes)
            kept += frame.new.isEmpty ? 1 : 0
            let expected = afresh(model)
            guard frame.shown != expected else { continue }
            let key = key.map { "\($0)" } ?? "no key"
            Issue.record("frame \(count), \(key):\n\(frame.shown.text)\nnot\n\(expected.text)")
            return
        }
        // A few keys may all change something.
        if TestTier.isExtended { #expect(kept > 50) }
    }

    @Test("selecting another node redraws the table, but not the timeline")
    func fewPlaces() {
        var model = ActionFixture.model(ActionFixture.proposed, nodes: 5)
        model.playback.isPlaying = false
        model.state.pin(.rows)
        model.handle(.resize(Size(width: 200, height: 60)))
        var panes = PaneCache()
        func new(after key: String) -> Set<PaneName> {
            press(key, on: &model)
            _ = model.takeRecordingChunks()
            return frame(model, &panes).new
        }
        _ = new(after: "2")
        #expect(new(after: "4").isSubset(of: [.nodes, .history, .why]))
        #expect(new(after: "s").contains(.nodes))
    }

    @Test("a key redraws only the panes that it changes")
    func fewPanes() {
        var model = ActionFixture.model(ActionFixture.proposed, nodes: 5)
        model.playback.isPlaying = false
        model.handle(.resize(Size(width: 200, height: 60)))
        var panes = PaneCache()
        func new(after keys: String) -> Set<PaneName> {
            for key in ActionFixture.keys(keys) { model.handle(key) }
            _ = model.takeRecordingChunks()
            return frame(model, &panes).new
        }
        #expect(new(after: "2").count == 6)
        #expect(new(after: "j") == [.nodes, .why])
        #expect(new(after: ":") == [])
        #expect(new(after: "crash n1") == [])
        #expect(new(after: "\n").count == 6)
        #expect(new(after: "h").contains(.nodes))
        #expect(new(after: "\t\t\t\t").contains(.history))
        #expect(new(after: "k") == [.history, .why])
    }
}
