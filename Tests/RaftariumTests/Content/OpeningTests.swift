import ContentLibrary
import Narrators
import RaftSim
import TestSupport
import Testing

@testable import Controls
@testable import Debugger
@testable import Panes
@testable import Scenes
@testable import SideViews
@testable import UIState
@testable import Visualizer
@testable import raftarium

@Suite("Everything can be opened")
struct OpeningTests: LessonPaging {
    private static let lessons: [Scenario] = sample(6, of: ScenarioLibrary.all)
    /// Opening a message replays part of the run, and the labs' stress tests send many thousands.
    private static let mostMessages: Int = tiered(fast: 20, extended: 300)

    private func model(atEndOf scenario: Scenario) throws -> Model {
        var model = Model(walkthrough: try ScriptSource(scenario).run(), startsPresentation: false)
        model.jump(toMove: model.history.tipMoves)
        return model
    }

    private func expectInspector(on message: Int, in model: Model) {
        var model: Model = model
        model.apply(Inspector(state: model.state).open(message: message))
        let page: MessageInspection? = model.modes.overlay?.unwrapped(as: MessageOverlay.self)?.page
        #expect(page?.rows.contains { $0.name == "link" } == true, "m\(message) has no contents")
        #expect(text(model).contains("m\(message) "))
    }

    @Test("the inspector opens the messages of a lesson", .slow, arguments: lessons)
    func messages(_ scenario: Scenario) throws {
        let model: Model = try model(atEndOf: scenario)
        let sent: Int = model.world.network.sentCount
        let spacing: Int = sent / Self.mostMessages + 1
        for message in stride(from: 1, through: sent, by: spacing) {
            expectInspector(on: message, in: model)
        }
    }

    @Test(
        "the inspector opens a message that a timer sends over a cut link",
        arguments: [
            "disk=0; campaign n1; run 50ms",
            "gc-limit=2; campaign n1; run 50ms; crash n3; propose n1 put a 1; propose n1 put b 1; "
                + "run 200ms; restart n3; run until transfers == 1",
        ])
    func lostAtOnce(commands: String) throws {
        var model = Model(setup: ClusterSetup())
        let script = "cluster nodes=3 seed=1 \(commands); isolate n3; run 60ms"
        for line in script.split(separator: "; ") { model.setUp(String(line)) }
        let lost: [LostMessage] = LostMessage.recent(in: model.history)
        try #require(!lost.isEmpty)
        for message in lost { expectInspector(on: message.number, in: model) }
    }

    @Test("Why explains every kind of event in a lesson", .slow, arguments: lessons)
    func events(_ scenario: Scenario) throws {
        var model: Model = try model(atEndOf: scenario)
        let history: History = model.history
        var kinds: Set<String> = []
        for event in history.pastEvents(from: 0)
        where kinds.insert(event.kind.descriptor.name).inserted {
            let name: Comment = "\(event.kind.descriptor.name) at step \(event.step)"
            model.jump(toMove: try #require(history.event(numbered: event.number), name).moves)
            model.player.updateRows(model.l10n)
            let row: Int = try #require(model.player.row(ofEventNumbered: event.number), name)
            var explained: ExplainedRow = model.state.explain(row: row)
            explained.focusedEvent = event.number
            #expect(!WhyViewModel(explained).sentence.isEmpty, name)

            var asked: Model = model
            asked.select(row: row)
            asked.selection.focus = .history
            // The second press follows the cause.
            for _ in 0..<2 {
                asked.handle(.character("w"))
                #expect(asked.selection.focus == .why && text(asked).contains("Why"), name)
            }
        }
    }
}
