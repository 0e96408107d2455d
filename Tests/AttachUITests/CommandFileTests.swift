import AttachCore
import AttachUI
import Narrators
import RaftSim
import Testing

@Suite("The commands of attach --replay")
struct CommandFileTests {
    private func resolve(_ text: String) throws -> (commands: [String], notes: [String]) {
        let result = try CommandFile(text, defaultSetup: AttachSetup())
            .resolve(on: ToyRaft(), ignoring: [], Localizer())
        return (result.schedule.commands.map(\.description), result.notes)
    }

    @Test(
        "a file and the prompt take the same spellings",
        arguments: [
            ("campaign n2", ["timeout n2"]), ("crash leader", ["crash n1"]),
            ("cut n1 n2", ["cut n1 -> n2", "cut n2 -> n1"]), ("timeout leader", ["timeout n1"]),
            ("partition n1..n2 | n3", ["partition n1 n2 | n3"]),
            ("partition leader | followers", ["partition n1 | n2 n3"]),
            ("run 0.5s n1..n2", ["run 500ms n1 n2"]), ("drop m5", ["drop n1 -> n2"]),
            ("$ deliver n1 → n2", ["deliver n1 -> n2"]), ("ｃｒａｓｈ n2", ["crash n2"]),
        ])
    func spellings(line: String, commands: [String]) throws {
        let before = "timeout n1; deliver n1 -> n2; deliver n1 -> n3; deliver n2 -> n1"
        let file = try resolve(before + "\n" + line)
        #expect(Array(file.commands.dropFirst(4)) == commands && file.notes.isEmpty)
        let screen = try AttachedScreen(after: before)
        screen.type(line)
        let history = try open(screen.recording()).runner.history
        let recording = try AttachRecording.branches(of: history)[0]
        #expect(recording.schedule.commands.map(\.description) == file.commands)
    }

    /// What `attach --save` writes for a file, opened again.
    private func saved(_ file: CommandFile, on code: ToyRaft) throws -> SessionRunner {
        let result = file.resolve(on: code, ignoring: ["progress"], Localizer())
        let text = AttachRecording.text(
            of: result.schedule, on: code, ignoring: ["progress"], narration: result.narration,
            Localizer())
        return try open(try #require(text)).runner
    }

    private func savedAgain(_ runner: SessionRunner, on code: ToyRaft) throws -> SessionRunner {
        let branches = try AttachRecording.branches(of: runner.history, narration: runner.narration)
        return try saved(CommandFile(branches[0]), on: code)
    }

    private func story(of runner: SessionRunner) -> [String] {
        runner.narration.filter { !["check", "expect"].contains($0.narration.name) }
            .map { "@\($0.step) \($0.narration)" }
    }

    @Test("saving keeps the narration of a list of commands, and of a recording, at its steps")
    func narration() throws {
        let text = "title \"Lab\"\ntimeout n1\nmark \"asked\"\ndeliver n1 -> n2\nsay \"Yes.\""
        let first = try saved(CommandFile(text, defaultSetup: AttachSetup()), on: ToyRaft())
        #expect(story(of: first) == ["@1 title \"Lab\"", "@2 mark \"asked\"", "@3 say \"Yes.\""])
        #expect(story(of: try savedAgain(first, on: ToyRaft())) == story(of: first))
    }

    @Test("the caption of a saved failure is not repeated, and goes when the code is fixed")
    func captionOfFailure() throws {
        let file = try CommandFile(AttachedScreen.doubleVote, defaultSetup: AttachSetup())
        let first = try saved(file, on: ToyRaft([.forgetsVote]))
        #expect(story(of: first).count == 2)
        #expect(story(of: try savedAgain(first, on: ToyRaft([.forgetsVote]))) == story(of: first))
        #expect(story(of: try savedAgain(first, on: ToyRaft())) == [])
    }

    @Test(
        "run until ends where it does at the prompt",
        arguments: ["leader", "n1.role == candidate", "n3.term == 1"])
    func runUntil(condition: String) throws {
        let typed = try AttachedScreen()
        typed.type("run until \(condition)")
        let file = try resolve("run until \(condition)")
        #expect(file.commands.count <= 6 && file.notes.isEmpty)
        let replayed = try AttachedScreen(after: file.commands.joined(separator: "; "))
        #expect(replayed.model.world.states.map(\.role) == typed.model.world.states.map(\.role))
        #expect(replayed.model.world.now == typed.model.world.now)
        #expect(replayed.model.world.network.sentCount == typed.model.world.network.sentCount)
    }

    @Test("durations may have a fraction, and captions and fences are skipped")
    func scripts() throws {
        #expect(
            try resolve("```\nsay \"a; b\"\nrun 1.5s\nstep 2\n```").commands == [
                "run 1500ms", "step", "step",
            ])
    }

    @Test(
        "a command that did nothing is reported with its line",
        arguments: [
            ("crash leader", "no leader"), ("propose n2", "did not accept"),
            ("heal", "no link is cut"),
            ("deliver n1 -> n2", "not in flight"), ("crash n1; crash n1", "n1 is down"),
            ("isolate n1; isolate n1", "changes nothing"), ("compact n1", "not ready"),
            ("elect n1", "no new leader"), ("run until value x == 1", "only for a simulated"),
            ("run until n1.term == 9 within 50ms", "50ms"),
            ("crash n1; crash n2; crash n3; run until leader # within reason", "happen within 4s"),
            ("crash n1; crash n2; crash n3; run until leader within 60s", "happen within 60s"),
        ])
    func idle(line: String, reason: String) throws {
        let notes = try resolve("tick\n" + line).notes
        #expect(
            notes.count == 1 && notes[0].contains("line 2") && notes[0].contains(reason), "\(notes)"
        )
    }

    @Test(
        "a command that reaches a limit is unfinished, and one that doesn't apply is not",
        arguments: [
            ("run until n1.term == 9 within 50ms", true), ("step 10001", true), ("heal", false),
        ])
    func unfinished(line: String, isUnfinished: Bool) throws {
        let result = try CommandFile("tick\n" + line, defaultSetup: AttachSetup())
            .resolve(on: ToyRaft(), ignoring: [], Localizer())
        #expect(result.unfinishedCommand == (isUnfinished ? line : nil))
    }

    @Test(
        "a command that attached nodes cannot take is an error",
        arguments: ["freeze n1", "@3 crash n1", "crash n4", "crash followers", "expect leader"])
    func refused(line: String) {
        let error = #expect(throws: ScheduleError.self) {
            try CommandFile("tick\n" + line, defaultSetup: AttachSetup())
        }
        #expect(error?.line == 2)
    }
}
