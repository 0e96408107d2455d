import AttachCore
import AttachUI
import Narrators
import RaftSim
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// Rebuilding, recordings, and replaying them.
struct AttachedReplayTests {
    /// Two branches, of which the second interrupts an election and ends at a finding.
    private func branchedSession() throws -> AttachedScreen {
        let screen = try AttachedScreen([.forgetsVote], after: "elect; propose leader; settle")
        screen.type("mark \"committed\";goto 3;restart n2;timeout n3;deliver n3 -> n2")
        return screen
    }

    private func tipDigests(_ history: History?) -> [WorldDigest?] {
        history?.branches.map {
            history?.world(at: Place(branch: $0.id, moves: $0.tip.moves))?.digest
        } ?? []
    }

    @Test("an unchanged build replays every branch and mark, and returns to the failure")
    func sameBuild() throws {
        let screen = try branchedSession()
        let (digests, place) = (tipDigests(screen.model.history), screen.model.history.place)
        screen.press("S")
        screen.nextBuild = [.forgetsVote]
        screen.press("U")
        #expect(screen.page.contains("still there") && !screen.page.contains("differ"))
        #expect(digests.count == 2 && tipDigests(screen.model.history) == digests)
        #expect(screen.model.history.place == place)
        #expect(screen.model.runner.marks.map(\.name) == ["committed"])
        #expect(tipDigests(try open(screen.recording()).runner.history) == digests)
    }

    @Test("after a fix the finding is gone, and the first difference is named")
    func fixed() throws {
        let screen = try AttachedScreen([.forgetsVote], after: AttachedScreen.doubleVote)
        screen.nextBuild = []
        screen.model.handle(.character("U"))
        #expect(screen.notice.contains("building toy"))
        _ = screen.model.backend.catchUp(&screen.model)
        #expect(screen.page.contains("The finding is gone"))
        #expect(screen.page.contains("during 'restart n2'"), "\(screen.page)")
        #expect(screen.page.contains("raftarium attach toy --fuzz"))
        #expect(screen.model.world.missteps.isEmpty && screen[2].vote == NodeID(1))
    }

    @Test("a rebuild finds a new failure at the very end of another branch, and goes there")
    func failureElsewhere() throws {
        let screen = try AttachedScreen(after: "elect; propose leader")
        screen.type("goto 1;timeout n2")
        screen.nextBuild = [.panicsOnPropose]
        screen.press("U")
        #expect(screen.page.contains("new finding"), "\(screen.page)")
        #expect(screen.model.history.branch.name == "main")
        #expect(screen.model.world.stoppingFinding != nil)
    }

    @Test("a rebuild names the failure of each branch")
    func twoFailures() throws {
        let screen = try AttachedScreen(after: "elect; propose leader")
        screen.type("goto 1;" + AttachedScreen.doubleVote)
        screen.nextBuild = [.panicsOnPropose, .forgetsVote]
        screen.press("U")
        #expect(screen.page.contains("voted twice"), "\(screen.page)")
        #expect(screen.page.contains("The branch main fails too"), "\(screen.page)")
    }

    @Test("after a compile error the old session goes on")
    func compileError() throws {
        let screen = try AttachedScreen(after: "timeout n1")
        screen.press("U")
        #expect(screen.text.contains("./raft.go:12:2: undefined: votedFor"))
        screen.press("sss")
        #expect(screen[1].role == .leader)
    }

    @Test("a new bug does not lose the rest of the session")
    func cutShort() throws {
        let screen = try AttachedScreen(after: "elect; propose leader; settle; crash n3")
        screen.nextBuild = [.panicsOnPropose]
        screen.press("U")
        #expect(screen.page.contains("new finding") && screen[3].isUp)
        screen.nextBuild = []
        screen.press("U")
        #expect(screen[1].commit == 1 && !screen[3].isUp)
    }

    @Test("a replay that an old finding stops early names it, and calls no later one gone")
    func stoppedEarlier() throws {
        let deniedVote = "timeout n1; deliver n1 -> n2; timeout n3; deliver n3 -> n2; "
        let screen = try AttachedScreen(
            [.forgetsVote], after: deniedVote + AttachedScreen.doubleVote)
        screen.press("!")
        screen.type("settle")
        #expect(
            screen.model.world.missteps.map(\.violatedRule) == [
                .restartKeepsHardState, .voteOncePerTerm, .oneLeader,
            ])
        screen.nextBuild = [.votesTwice]
        screen.press("U")
        #expect(screen.page.contains("voted twice in term 1"), "\(screen.page)")
        #expect(screen.page.contains("ended the replay early") && !screen.page.contains("gone"))
    }

    @Test("a recording opens at the started nodes")
    func opening() throws {
        let walkthrough = try open(AttachedScreen(after: "elect").recording())
        let model = Model(walkthrough: walkthrough, startsPresentation: true)
        #expect(model.history.stepCount == 1)
    }

    @Test("a recording shows the same branches and explanations, and takes no commands")
    func roundTrip() throws {
        let screen = try branchedSession()
        screen.press("!")
        screen.play(seconds: 1)
        screen.type("switch main;run 100ms;switch what-if-1")
        let walkthrough = try open(screen.recording())
        #expect(walkthrough.refusals.isEmpty)
        #expect(tipDigests(walkthrough.runner.history) == tipDigests(screen.model.history))
        var model = Model(walkthrough: walkthrough, size: screen.model.size)
        for key in ":goto 3\nwz" { model.handle(key == "\n" ? .enter : .character(key)) }
        #expect(model.screenText.contains("n2 prints: granted: true"))
        for action in [Action.fault, .rebuild] {
            #expect(action.disabledReason(in: model.state) != nil)
        }
    }

    @Test("a recording yields each branch's commands, and the first one that differs")
    func schedule() throws {
        let history = try open(branchedSession().recording()).runner.history
        let branches = try AttachRecording.branches(of: history)
        #expect(branches.map(\.branchName) == ["what-if-1", "main"])
        #expect(branches[1].schedule.lines.last == "settle")
        let recording = branches[0]
        #expect(recording.schedule.lines[1].hasSuffix(" of elect"))
        #expect(recording.schedule.lines[2...] == ["restart n2", "timeout n3", "deliver n3 -> n2"])
        #expect(
            recording.departure(on: ToyRaft([.forgetsVote, .printsColors]), ignoring: []) == nil)
        #expect(recording.departure(on: ToyRaft(), ignoring: []) == 2)
    }

    @Test("a saved schedule has a mark at its finding")
    func saving() throws {
        let schedule = try ScheduleParser.schedule(
            AttachedScreen.doubleVote, defaultSetup: AttachSetup())
        let text = AttachRecording.text(
            of: schedule, on: ToyRaft([.forgetsVote]), ignoring: ["progress"], Localizer())
        let runner = try open(try #require(text)).runner
        #expect(runner.marks.map(\.step) == [runner.history?.tipStepCount])
        let recording = try AttachRecording.branches(of: runner.history)[0]
        #expect(recording.schedule == schedule && recording.ignoredRules == ["progress"])
    }

    @Test("edited steps are ignored on the screen, and refused for a replay")
    func edited() throws {
        let parts =
            "DO explode\\ndeliver m9\\nSEND S1>S9 MsgApp\\nENTRY x"
            + "\\nFINDING\\ncampaign n8\\nPRINT S0 x\\nadd n4"
        let text = try AttachedScreen().recording() + "observe 2 \"nan \(parts)\"\n"
        let history = try open(text).runner.history
        #expect(history?.world.nodes.count == 3 && history?.world.network.isEmpty == true)
        #expect(throws: AttachRecording.Failure.self) { try AttachRecording.branches(of: history) }
    }

    @Test(
        "after random keys, the recording and a rebuild agree with the screen", .slow,
        arguments: 1...4)
    func randomKeys(seed: UInt64) throws {
        let keys =
            "sssssSSSc..,,xXXeeiH123D+jw\t".map(String.init)
            + [
                "p\n", "|1\n", "gg", "G", "!", ":elect\n", ":settle\n", ":recover\n", ":run 70ms\n",
                ":drop to n2\n", ":hold from n1\n", ":duplicate to n3\n",
                ":branch \"b\" from \"main\" at 4\n",
            ]
        let screen = try AttachedScreen([.forgetsVote])
        var random = Random(seed: seed)
        for _ in 0..<80 { screen.press(keys[Int(random.next() % UInt64(keys.count))] + "⎋") }
        let digests = tipDigests(screen.model.history)
        #expect(tipDigests(try open(screen.recording()).runner.history) == digests)
        let steps = screen.model.history.branches.map(\.tip.steps)
        screen.nextBuild = [.forgetsVote]
        screen.press("U")
        #expect(!screen.page.isEmpty && !screen.page.contains("differ"), "\(screen.page)")
        #expect(zip(screen.model.history.branches, steps).allSatisfy { $0.tip.steps >= $1 })
    }
}
