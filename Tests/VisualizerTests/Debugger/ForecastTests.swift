import Narrators
import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("The forecast is right after every way of moving in time")
struct ForecastTests {
    private let start = modelAfter("run until leader\nmark \"led\"\nrun 100ms", nodes: 3)

    /// Whether the forecast is the one that would be computed from scratch.
    private func isCurrent(_ model: Model) throws -> Bool {
        var fresh = model
        fresh.playback.forecast = nil
        fresh.updateForecast()
        let expected = try #require(fresh.playback.forecast)
        return model.playback.forecast.map { Array($0.events) } == Array(expected.events)
    }

    @Test(
        "keys, commands and searches",
        arguments: [
            "S", ",", "gg", "[", "[ggu", ":goto 3\n", ":t 1s\n", ":why vote n1\n",
            ":run 100ms\ngg:crash n2\nBk\n", "gg:can leader\n", "x=-u",
        ])
    func keys(keys: String) throws {
        var model = start
        for key in keys {
            press(String(key), on: &model)
            while model.state.isSearching { model.advanceSearch() }
        }
        #expect(model.history.place != start.history.place)
        #expect(try isCurrent(model))
    }

    @Test("it looks beyond the next step only for a pane that shows more")
    func depth() throws {
        var model = modelAfter(
            "cluster nodes=3\nrun until leader\npropose leader put x 1",
            size: Size(width: 120, height: 40), layout: .rows)
        model.updateForecast()
        #expect(model.playback.forecast?.rows.count == 1)
        model.selection.focus = .history
        model.updateForecast()
        #expect(try #require(model.playback.forecast).rows.count > 1)
    }

    @Test("a click on the timeline")
    func click() throws {
        var model = start
        let timeline = try #require(model.state.layout?.rect(of: .time))
        model.handle(.mouse(MouseEvent(.click, at: Point(x: 20, y: timeline.y + 1))))
        #expect(model.history.moves < start.history.moves)
        #expect(try isCurrent(model))
    }

    @Test("playback that a paste interrupts")
    func paste() throws {
        var model = start
        press(" ", on: &model)
        model.elapse(microseconds: 1_000_000)
        model.handle(.paste("crash n1"))
        #expect(model.history.moves > start.history.moves)
        #expect(try isCurrent(model))
    }
}
