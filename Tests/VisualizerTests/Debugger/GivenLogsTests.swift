import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import LinearUI
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Starting from typed logs")
struct GivenLogsTests {
    private static let figure8 = ":logs 1 2 4 | 1 2 | 1 2 | 1 | 1 3 leader=1\n"

    @Test("the first screen shows the logs, but not their history, until the user steps back")
    func firstScreen() throws {
        var model: Model = modelAfter(keys: Self.figure8)
        let text: String = screen(of: model).text
        #expect(text.contains("These logs can occur") && text.contains("n1 LEADER"), "\(text)")
        #expect(!text.contains(/x=|outcome unknown|crashes|restarts|wins|votes for/), "\(text)")
        press("S", on: &model)
        #expect(!screen(of: model).text.contains("stays hidden") && !model.history.isAtTip)
    }

    @Test("linear mode says that the logs can occur, and doesn't print their history")
    func linearMode() {
        var app = LinearApp(model: modelAfter(keys: ""))
        for line in [":logs 1 2 | 1 2 | 1", "logs 1 | 1 | 2"] {
            let text: String = app.answer(line).joined(separator: "\n")
            #expect(text.contains("These logs can occur"), "\(text)")
            #expect(!text.contains(/votes for|crashes|restarts/), "\(text)")
        }
        #expect(!app.answer(":logs 2 1").joined().contains("These logs can occur"))
    }

    @Test("W begins with its conclusions, and leaves every log in view")
    func answers() throws {
        let model: Model = modelAfter(keys: Self.figure8 + "W")
        let lines: [String] = try #require(model.modes.page).lines
        #expect(lines[0] == "n1, n2, n3 and n5 can each be the next leader.")
        #expect(lines[1] == "Entry 1 is safe: every future leader will have it.")
        #expect(lines[2] == "Entry 2 from term 2 is open: n5 can still win without it.")
        #expect(lines.contains("n5 can win, with the votes of n2, n3, n4 and n5."))
        #expect(try model.band(of: 5).contains("t3"), "\(screen(of: model).text)")
    }

    @Test(
        "enter plays the loss on a branch, from W and from the inspector",
        arguments: ["W", ":entry 2 n1\n"])
    func loss(question: String) throws {
        let model: Model = modelAfter(keys: Self.figure8 + question + "\n")
        #expect(model.history.branch.name.hasPrefix("loss"))
        #expect(model.world.states.allSatisfy { $0.term(at: 2) != 2 })
        #expect(screen(of: model).text.contains("n5 wins term 5"), "\(screen(of: model).text)")
    }

    @Test("u after a loss returns to the logs, and keeps their caption")
    func undoLoss() {
        let model: Model = modelAfter(keys: Self.figure8 + ":say Which are safe?\nW\nu")
        #expect(
            model.state.isAtGivenLogs && model.state.captions.map(\.text) == ["Which are safe?"])
    }

    @Test("w doesn't credit the user with a history that was found", arguments: ["w", "W\nw"])
    func author(keys: String) {
        let text: String = screen(of: modelAfter(keys: Self.figure8 + keys)).text
        #expect(text.contains("The script did this") && !text.contains("You did"), "\(text)")
    }

    @Test("two entries are named with and")
    func pair() throws {
        let model: Model = modelAfter(keys: ":logs 1 1 | 1 1 | 1 1\nW")
        #expect(try #require(model.modes.page).lines[1].hasPrefix("Entries 1 and 2 are safe"))
    }

    @Test("a refusal gives the reason, and leaves the cluster as it is")
    func refusal() {
        let before: Model = modelAfter(keys: "")
        let model: Model = modelAfter(keys: ":logs a: 1 2 | b: 1 2 | c: 3 term=3\n")
        let reason = "the leader of term 3 could get only c's vote, and needs 2 in all"
        #expect(model.input.notice?.text == "These logs can't occur: \(reason).")
        #expect(model.history.place == before.history.place && model.world.nodes.count == 5)
    }

    @Test("after a refusal, the headline doesn't say that the logs can occur")
    func refusalAfterOthers() {
        let text = screen(of: modelAfter(keys: Self.figure8 + ":logs 1 2 | 1 1 2 | 1\n")).text
        #expect(text.contains("can't occur") && !text.contains("These logs can occur"), "\(text)")
    }

    @Test(
        "spaces in a setting and a blank between two bars don't change the logs",
        arguments: [
            "1 | 1 | - term=3, 3, 3", "1 | 1 | - | term = 3", "1 | 1 | | term= 3",
            "| 1 |; | 1 |; | | term=3", "１｜1；- term=3、3、3",
        ])
    func looselyTyped(logs: String) {
        let states: [NodeState] = modelAfter(keys: ":logs \(logs)\n").world.states
        #expect(states.map(\.lastIndex) == [1, 1, 0] && states.map(\.term) == [3, 3, 3])
    }

    @Test("W names the next leaders while there is a leader too")
    func withLeader() throws {
        let calm: Model = modelAfter(keys: ":run 1s\n:crash n1\n:run 1s\np\n:run 1s\nW")
        let next = "n2, n3, n4 and n5 can each be the next leader."
        #expect(try #require(calm.modes.page).lines.prefix(2).contains(next))
        let waiting: Model = modelAfter(keys: Self.figure8 + ":run 1ms\nW")
        let lines: [String] = try #require(waiting.modes.page).lines
        #expect(lines.contains("n1, n2, n3 and n5 can each be the next leader."), "\(lines)")
    }

    @Test("a question about an open entry offers the loss of that entry")
    func lossOfAskedEntry() {
        let model: Model = modelAfter(keys: Self.figure8 + ":why commit 3\n")
        #expect(model.modes.page?.offer == .loss(of: Position(index: 3, term: 4)))
    }

    @Test("W answers at once in a high term that has had no leader")
    func highTerm() {
        let model: Model = modelAfter(keys: ":cluster nodes=3 start=5/1000000000\nW")
        #expect(model.modes.page != nil)
    }

    @Test("a pasted table keeps its rows and its empty cells, also in linear mode")
    func pastedTable() {
        let table = "\t1\t2\nS1\t1\t1\nS2\t1\t\nS3\t\t"
        var model: Model = modelAfter(keys: "")
        model.handle(.paste("logs\n" + table))
        model.handle(.enter)
        var app = LinearApp(model: modelAfter(keys: ""))
        #expect(app.answer(pasted: "logs " + table, after: "logs ").unread.isEmpty)
        for world in [model.world, app.model.world] {
            #expect(world.states.map(\.lastIndex) == [2, 1, 0])
        }
        model.handle(.paste("logs S1\t1\t\t2\nS2\t1"))
        model.handle(.enter)
        #expect(model.input.notice?.text.contains("S1: 1 1 4 | S2: 1 1") == true)
    }

    @Test("pasted lines are logs, with their own labels")
    func pasted() {
        var model: Model = modelAfter(keys: ":logs S1: 1 | S2: 1 | S3: 1\n:logs ")
        model.handle(.paste("S1: 5 6 7\nS2: 5 8\nS3: 5 8\n"))
        model.handle(.enter)
        #expect(model.world.states.map(\.lastIndex) == [3, 2, 2])
        #expect(model.world.setup.names == ["S1", "S2", "S3"])
    }
}
