import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// The history keeps its important rows, however long a cluster idles.
struct LongEventListTests {
    private func lecture(then lines: String = "run 60s") -> Model {
        modelAfter("run until leader\npropose leader put x 1\nrun 100ms\ncrash n1\n" + lines)
    }

    @Test("after a minute of heartbeats, the history still shows the election")
    func remembered() throws {
        var model = lecture()
        model.state.scanWholeBranch()
        #expect(model.history.events.first.map { $0.time.microseconds > 50_000_000 } == true)
        let said = model.state.visibleRows.map {
            model.state.headline(of: model.state.story.rows[$0])
        }
        #expect(said.contains { $0.contains("becomes leader in term 1") })
        #expect(screen(of: model).text.contains("leads term 1"))
    }

    @Test("search, filter and C reach events from long ago")
    func found() throws {
        var model = lecture()
        press("/votes", on: &model)
        model.handle(.enter)
        let row = try #require(model.state.selectedRow)
        #expect(model.state.headline(of: model.state.story.rows[row]).contains("votes"))
        model.state.setFilter(to: "votes")
        #expect(model.state.visibleRows.count > 1)
        #expect(model.state.visibleRows.allSatisfy { model.state.story.rows[$0].step < 200 })
        model.state.setFilter(to: "")
        press("C", on: &model)
        let previous = try #require(model.state.story.lastRow(at: .story))
        #expect(
            model.state.headline(of: model.state.story.rows[previous]).contains("answers request 1")
        )
        #expect(model.history.stepCount > 20 && model.history.stepCount < 2_000)
    }

    @Test("an election from long ago is explained with the same cause as a recent one")
    func explained() throws {
        var model = lecture()
        press("/becomes leader in term 1", on: &model)
        model.handle(.enter)
        let row = try #require(model.state.selectedRow)
        let reading = WhyViewModel(row, in: model.state)
        let short = modelAfter("run until leader")
        let same = try #require(short.state.story.lastRow(at: .story))
        #expect(reading.causeSentence == WhyViewModel(same, in: short.state).causeSentence)
        #expect(!reading.effects.isEmpty)
        // Go to its cause, which the history does not show, and back to the question.
        let place = model.history.place
        press("ww", on: &model)
        #expect(model.history.place != place || model.state.selectedRow != row)
        model.handle(.escape)
        #expect(
            model.history.place == place && model.state.selectedRow.flatMap(model.player.key) != nil
        )
    }

    @Test("the selected row stays selected while time passes and old events are discarded")
    func selection() throws {
        var model = modelAfter("run until leader")
        let row = try #require(model.state.story.lastRow(at: .story))
        model.state.selectedRow = row
        let said = model.state.headline(of: model.state.story.rows[row])
        for _ in 0..<12 { model.perform("run 5s") }
        model.state.scanWholeBranch()
        let now = try #require(model.state.selectedRow)
        #expect(model.state.headline(of: model.state.story.rows[now]) == said)
    }

    @Test("a very long history drops old rows but keeps the election", .extended)
    func thinned() throws {
        var model = lecture(then: "run 1s")
        model.player.timeline.maxRows = 60
        for number in 0..<80 { model.perform("propose leader put k\(number) 1") }
        model.perform("run 60s")
        model.state.scanWholeBranch()
        #expect(model.state.timeline.rows.count <= 120)
        let said = model.state.visibleRows.map {
            model.state.headline(of: model.state.story.rows[$0])
        }
        #expect(said.contains { $0.contains("becomes leader in term 1") })
        for row in model.state.timeline.rows { #expect(row.row.events.contains(row.row.headline)) }
    }

    @Test("a new branch shows its own past")
    func branch() throws {
        var model = lecture(then: "run 60s\ncrash n2\nrun 60s")
        press("gg", on: &model)
        model.perform("run 5ms")
        model.perform("crash n3")
        model.perform("run 60s")
        model.state.scanWholeBranch()
        let said = model.state.visibleRows.map {
            model.state.headline(of: model.state.story.rows[$0])
        }
        #expect(said.contains { $0.contains("n3 crashes") || $0.contains("n3") })
        #expect(!said.contains { $0.hasPrefix("n2 crash") })
    }
}
