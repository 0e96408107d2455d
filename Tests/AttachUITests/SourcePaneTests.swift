import AttachCore
import AttachUI
import Narrators
import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("The Source pane")
struct SourcePaneTests {
    private func screen(
        after commands: String = AttachedScreen.doubleVote,
        traced: Set<ToyRaft.Quirk>? = [.forgetsVote]
    ) throws -> AttachedScreen {
        let screen = try AttachedScreen(
            [.forgetsVote], after: commands, tracer: traced.map(ToyRaft.init))
        screen.model.source = SourceDebugger { _, _ in nil }
        screen.model.handle(.resize(Size(width: 80, height: 24)))
        return screen
    }

    /// The number of the selected line.
    private func line(_ model: Model) -> Int? {
        model.state.source?.listing(in: model.state).rows.first(where: \.isSelected)?.number
    }

    @Test("it opens at the change that broke the rule, and an accessor opens with a key")
    func opens() throws {
        let screen = try screen()
        screen.press("#")
        #expect(line(screen.model) == 20 && screen.text.contains("r.vote 0 → 3"))
        #expect(!screen.text.contains("secret"))
        screen.press("k\n")
        #expect(line(screen.model) == 10 && screen.text.contains("secret"))
    }

    @Test("it makes room for the what-if list and the side views", arguments: ["=", "r", "R"])
    func makesRoom(key: String) throws {
        let screen = try screen()
        screen.press("#" + key)
        #expect(screen.model.state.source?.isOpen == false)
    }

    @Test("w goes back to the restart and then to the vote that it lost, and escape returns")
    func origin() throws {
        let screen = try screen()
        let end = screen.model.history.stepCount
        screen.press("#w")
        #expect(line(screen.model) == 30 && screen.model.history.stepCount < end)
        screen.press("w")
        #expect(line(screen.model) == 20 && screen.notice.contains("last save was at toy.go:40"))
        screen.press("⎋⎋")
        #expect(line(screen.model) == 20 && screen.model.history.stepCount == end)
    }

    @Test("stepping by line continues in the neighboring step")
    func stepping() throws {
        let screen = try screen()
        let end = screen.model.history.stepCount
        screen.press("#kk")
        #expect(screen.model.history.stepCount < end && line(screen.model) == 40)
        screen.press("j")
        #expect(screen.model.history.stepCount == end && line(screen.model) == 10)
    }

    @Test(
        "a breakpoint stops in both directions and during playback",
        arguments: ["toy.go:30", "vote"])
    func breakpoints(name: String) throws {
        let screen = try screen()
        let wanted = name == "vote" ? 20 : 30
        screen.type("breakpoint " + name)
        screen.press("C")
        #expect(line(screen.model) == wanted && !screen.model.history.isAtTip)
        screen.press("ggc")
        #expect(line(screen.model) == wanted && screen.notice.contains("breakpoint"))
        let step = screen.model.history.stepCount
        screen.press("gg")
        screen.play(seconds: 600)
        #expect(screen.model.history.stepCount == step)
        screen.type("breakpoint nothing")
        #expect(screen.notice.contains("neither a place"))
    }

    @Test("a long search shows its progress, esc cancels it, and it can be repeated")
    func canceling() throws {
        let screen = try screen(after: "timeout n1; tick 50")
        let task = try #require(screen.model.source?.longTask)
        var (now, shown) = (Int64(0), "")
        task.screen = (
            {
                now += 600_000
                return now
            },
            {
                shown = $0
                return .escape
            }
        )
        screen.press("#")
        #expect(shown.contains("tracing your code") && screen.notice == "Canceled.")
        task.screen = nil
        task.reset(afterKey: true)
        screen.press("#")
        #expect(line(screen.model) == 10)
    }

    @Test("a pause is in the history and the node's details, with the state that is stale")
    func pause() throws {
        let screen = try AttachedScreen(after: "pause n1 f/1")
        #expect(screen.text.contains("n1 pauses a goroutine at toy.go:40"))
        screen.press("1\n")
        #expect(screen.text.contains("is paused at toy.go:40") && screen.text.contains("Stale: n1"))
        screen.press("⎋")
        screen.type("resume n1")
        screen.press("\n")
        #expect(!screen.text.contains("is paused") && !screen.text.lowercased().contains("stale"))
        let events = Array(screen.model.history.events.suffix(2))
        #expect(events[1].kind == .observed(.resumed(at: "toy.go:40")))
        #expect(events[1].cause == events[0].number)
    }

    @Test("a rebuild on another branch judges the failure, and returns to it")
    func rebuildElsewhere() throws {
        let screen = try screen()
        let (branch, step) = (screen.model.history.branch.name, screen.model.history.stepCount)
        screen.press("gg")
        screen.type("timeout n2")
        screen.nextBuild = []
        screen.press("U")
        #expect(screen.page.contains("The finding is gone"))
        #expect(
            screen.model.history.branch.name == branch && screen.model.history.stepCount == step)
    }

    @Test("a node's details and the inspector show the user's own structs")
    func structs() throws {
        let screen = try screen(after: "timeout n1")
        screen.press("1\n")
        #expect(screen.page.contains("► r.vote 0 → 1"))
        screen.press("⎋I")
        #expect(screen.text.contains("Hint") && screen.text.contains("ton2"))
    }

    @Test("without a trace that agrees with the run, the pane says why and the finding stays")
    func noTrace() throws {
        for (traced, words) in [
            (Set<ToyRaft.Quirk>?.some([]), "answered differently"), (nil, "doesn't report"),
        ] {
            let screen = try screen(traced: traced)
            screen.press("#")
            #expect(screen.notice.contains(words) && screen.model.state.source?.isOpen == false)
            #expect(screen.model.world.stoppingFinding != nil)
        }
    }

    @Test("a recording has source only on request, and then needs no code")
    func recordings() throws {
        let live = try screen()
        live.press("#")
        #expect(!live.recording().contains("r.vote"))
        let schedule = try ScheduleParser.schedule(
            AttachedScreen.doubleVote, defaultSetup: AttachSetup())
        let text = AttachRecording.text(
            of: schedule, on: ToyRaft([.forgetsVote]), ignoring: [],
            source: SourceRecorder(on: ToyRaft([.forgetsVote])), Localizer())
        var model = Model(walkthrough: try open(try #require(text)))
        model.source = SourceDebugger { _, _ in nil }
        for key in "#w" { model.handle(.character(key)) }
        #expect(line(model) == 30)
    }
}
