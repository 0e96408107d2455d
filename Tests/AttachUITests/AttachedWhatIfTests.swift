import RaftSim
import TestSupport
import Testing

@testable import AttachUI
@testable import Controls
@testable import Debugger
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Changing the past of attached code")
struct AttachedWhatIfTests {
    private func lostElection() throws -> AttachedScreen {
        let screen = try AttachedScreen()
        screen.type("campaign n1;run 20ms;isolate n3;propose leader put x 1;run 200ms")
        screen.type("crash leader;heal;campaign n3;run 20ms")
        return screen
    }

    private func finish(_ screen: AttachedScreen) {
        while screen.model.state.isSearching { screen.model.advanceSearch() }
    }

    @Test("w leads to the isolation, and without it the candidate wins", .slow)
    func withoutIsolation() throws {
        let screen = try lostElection()
        screen.press(":filter refuses\nwwww")
        #expect(
            screen.model.state.selectedEntry.map(screen.model.state.text) == "isolate n3",
            "\(screen.text)")
        screen.press("-")
        finish(screen)
        #expect(
            screen.text.contains("n3 wins term 2"), "\(screen.text)")
        screen.press("w")
        #expect(screen.text.contains("In 8 replays"), "\(screen.text)")
        let recording = try open(screen.recording())
        #expect(recording.runner.history?.branches.count == 2)
        let tidied = try Walkthrough(try #require(recording.tidied())).runner.history
        #expect(tidied?.branches.count == 1 && tidied?.world.leader == NodeID(3))
    }

    @Test("an edit that changes nothing gives the same run, and leader means the new leader", .slow)
    func intent() throws {
        let screen = try lostElection()
        let digest = screen.model.world.digest
        screen.press("=⇞;\n")
        finish(screen)
        #expect(screen.model.history.branches.count == 2 && screen.model.world.digest == digest)
        screen.press("⎋=⇞")
        screen.model.change(screen.model.state.selectedEntry, to: "campaign n2")
        finish(screen)
        #expect(screen[1].isUp && !screen[2].isUp)
    }

    @Test("the comparison looks ahead without a trace, and a restart needs its crash", .slow)
    func lookAhead() throws {
        let screen = try AttachedScreen()
        screen.type("campaign n1;run 20ms;crash n3;crash n2;propose n1 put x 1;restart n3;crash n3")
        let steps = screen.model.history.tipMoves
        screen.press("=⇞j-")
        finish(screen)
        #expect(screen.text.contains("skipped restart n3: n3 is up"), "\(screen.text)")
        #expect(screen.text.contains("Neither branch has settled"), "\(screen.text)")
        screen.press("u=⇞jj-")
        finish(screen)
        #expect(screen.text.contains("crash of n2, x=1 is committed"), "\(screen.text)")
        #expect(screen.model.history.branches.allSatisfy { $0.tip.moves <= steps })
    }

    @Test("a shifted trial gives the code other random numbers, and the session keeps its own")
    func shifts() throws {
        let model = try lostElection().model
        let draws: [[Int]] = try [0, 1, 2, 0].map { shift in
            var trial = EditedReplay(
                trialOf: model.history, from: 2, shift: shift, until: model.world.now,
                model.state.commands)
            trial.finish()
            let driver = try #require(trial.commands.attached as? AttachedRunner).driver
            return driver.details.flatMap(\.requests).map(\.request.draw)
        }
        #expect(Set(draws).count == 3 && draws[0] == draws[3])
    }

    @Test(
        "why not names lost requests and a healthy leader",
        arguments: [
            ("isolate n3;campaign n3;heal;why not n3", "n2 never got the request"),
            ("why not n2", "n1 leads term 1 and can reach n2"),
        ])
    func whyNot(lines: String, text: String) throws {
        let screen = try AttachedScreen()
        screen.type("campaign n1;run 20ms;" + lines)
        #expect(screen.text.contains(text), "\(screen.text)")
    }

    @Test("a command says why the code could not run it")
    func brokenDriver() throws {
        let screen = try AttachedScreen()
        screen.model.runner = try lostElection().model.runner
        screen.type("crash n2")
        #expect(screen.model.input.hasError)
    }

    @Test("a recording says that it needs the code")
    func recording() throws {
        var model = Model(walkthrough: try open(lostElection().recording()))
        for key in "=-" { model.handle(.character(key)) }
        #expect(model.input.notice?.text.contains("attach --replay") == true)
    }
}
