import ContentLibrary
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer
@testable import raftarium

@Suite("The eight lessons on TinyKV's project 2")
struct TinyKVCourseTests: LessonPaging {
    static let names = ScenarioLibrary.groups[2].scenarios.map(\.name)

    /// Every page, and after a question its answer.
    private func screens(_ name: String) throws -> [Model] {
        try pages(name).flatMap { page -> [Model] in
            guard page.lessonState.presentation?.question != nil else { return [page] }
            var answered = page
            answered.handle(.pageDown)
            return [page, answered]
        }
    }

    @Test("every page matches its snapshots", arguments: names)
    func snapshots(_ name: String) throws {
        let hall: [Model] = try screens(name)
        let usual: [Model] = hall.map { page in
            var model = page
            model.state.pin(.rows)
            model.handle(.resize(TerminalUI.Size(width: 100, height: 30)))
            return model
        }
        for (layout, models) in [("hall", hall), ("100x30", usual)] {
            try expectSnapshot(
                models.map(text).joined(separator: "\n\n") + "\n",
                at: "Tests/RaftariumTests/Snapshots/\(name)-\(layout).txt")
        }
    }

    @Test(
        "every page has its headline, its whole caption, and only its own view", .slow,
        arguments: names)
    func layout(_ name: String) throws {
        for model in try screens(name) {
            let focus = try #require(model.state.focusedPage?.focus)
            let headline = BigText.capitals(try #require(focus.headline))
            #expect(BigText.canShow(headline, .unicode) && BigText.width(headline) < 80)
            let layout = try #require(model.state.layout)
            #expect(!layout.largeHeadline.isEmpty)
            #expect((layout.rect(of: .messages) != nil) == (focus.view != nil))
            let selected: NodeID? = model.state.selectedNode
            #expect(selected == focus.view?.node)
            let said = Set(model.state.captions.flatMap { $0.text.split(separator: " ") })
            let missing = said.subtracting(text(model).split(whereSeparator: \.isWhitespace))
            #expect(missing == [])
        }
    }

    @Test("nothing is staged that a student's own actions would lack", arguments: names)
    func staging(_ name: String) throws {
        let text = try #require(ScenarioLibrary.named(name)).text
        #expect(!text.contains("engine=") && text.contains("election=10 heartbeat=2"))
        #expect(!text.contains(/\n(link|disk|beat|set) |term=/))
    }

    @Test("no page has AppliedIndex above Commit on a disk", arguments: names)
    func disks(_ name: String) throws {
        for disk in try pages(name).flatMap({ $0.world.nodes.map(\.peer.disk) }) {
            let applied: LogIndex = disk.keyValue.durable.apply.applied.index
            #expect(applied <= disk.raft.durable.local.hardState.commit)
        }
    }

    @Test("each asks a question, and ends with tests that the lab has", arguments: names)
    func ending(_ name: String) throws {
        let scenario = try #require(ScenarioLibrary.named(name))
        #expect(scenario.text.contains("\nask "))
        let last: String = try #require(LessonPresentationTests.sentences(scenario).last)
        let named: [String] = last.matches(of: /Test\w+2[ABC]+/).map { String($0.output) }
        #expect(!named.isEmpty)
        #expect(Set(named).subtracting(HelpText.tests.map(\.name)) == [])
    }
}
