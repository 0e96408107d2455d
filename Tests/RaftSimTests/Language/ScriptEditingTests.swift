import TestSupport
import Testing

@testable import RaftSim

/// An author makes a mistake, steps back and corrects it. Viewers see only the corrected branch.
@Suite("Correcting a walkthrough")
struct ScriptEditingTests {
    /// As recorded by version 0.5: a `say` line names its step, but not which input it precedes.
    private static let corrected = """
        raftarium 1
        # recorded by raftarium 0.5
        cluster nodes=3 seed=7 pace=auto tick=10ms heartbeat=5 election=15 latency=2ms..8ms \
        ordered=on disk=1ms..2ms engine=5
        @0+70.901ms say "Three followers."
        @6 crash n1  # 226.298ms
        @19 check 9de35b26b0bc0d66  # 248.694ms
        @6 say "Better: I crash n2."
        branch "what-if-1" from "main" at 6 after 0
        @6 crash n2  # 226.298ms
        @19 say "The end."
        """

    private static func walk(_ text: String) throws -> Walkthrough {
        try Walkthrough(script: text)
    }

    /// Runs lines as a user would type them, and returns the recording.
    private static func record(_ lines: [String]) throws -> (runner: SessionRunner, text: String) {
        var runner = SessionRunner(keepsEvents: false, limits: nil)
        runner.beginRecord()
        for line in lines { try run(line, &runner) }
        runner.noteProgress(now: true)
        let text = runner.takeRecord().joined(separator: "\n")
        return (runner, text)
    }

    private static func run(_ text: String, _ runner: inout SessionRunner) throws {
        let line = try #require(try SessionParser().parseLine(text))
        #expect(runner.run(line).failure == nil, "\(text)")
    }

    private static func sentences(_ items: [Narrated]) -> [String] {
        items.compactMap { if case .say(let text) = $0.narration { text } else { nil } }
    }

    @Test("the presentation omits the mistake, and narration precedes what it announces")
    func better() throws {
        let walkthrough = try Self.walk(Self.corrected)
        let way = walkthrough.presentedItems
        #expect(Self.sentences(way) == ["Three followers.", "Better: I crash n2.", "The end."])
        #expect(Set(way.map(\.place.branch)) == [walkthrough.runner.history?.current])
        // Before the input at step 6, which would be the seventh move.
        #expect(way[1].place.moves == 6)
    }

    @Test("the tidied script has only the corrected branch, and runs to the same step")
    func tidied() throws {
        let walkthrough = try Self.walk(Self.corrected)
        let text = try #require(walkthrough.tidied()).description
        #expect(text.contains("crash n2") && !text.contains("crash n1"))
        #expect(!text.contains("branch") && !text.contains("@") && !text.contains("check"))
        #expect(text.contains("cluster nodes=3 seed=7 ordered=on engine=12\n"))
        let again = try Self.walk(text)
        #expect(Self.sentences(again.items) == Self.sentences(walkthrough.presentedItems))
        #expect(again.runner.history?.world.steps == walkthrough.runner.history?.world.steps)
    }

    @Test("narration inserted between two inputs is replayed at the same position")
    func amongInputs() throws {
        var (runner, text) = try Self.record(
            ["cluster nodes=3 seed=7", "run until leader", "crash n1", "crash n2"])
        let moves = try #require(runner.history?.moves) - 1
        runner.history?.stepBack()
        try Self.run("say \"Now n2 goes too.\"", &runner)
        text += runner.takeRecord().map { "\n" + $0 }.joined()
        #expect(text.contains(" after 1 say "), "\(text)")
        let item = try #require(try Self.walk(text).items.last { $0.narration.name == "say" })
        #expect(item.place.moves == moves)
    }

    @Test("a caption at a mark has the time of the last such mark that was not retracted")
    func captionAtMark() throws {
        let (runner, _) = try Self.record([
            "cluster nodes=3", "run 10ms", #"mark "a""#, "run 10ms", #"mark "a""#, "run 10ms",
            #"@mark "a" say "Second.""#, #"unsay "a""#, #"@mark "a" say "First.""#,
        ])
        let captions: [Narrated] = runner.narration.filter { $0.narration.name == "say" }
        #expect(captions.map(\.later.microseconds) == [20_000, 10_000])
    }

    @Test("unsay retracts narration, also in a recording")
    func unsay() throws {
        let text = """
            raftarium 1
            cluster nodes=3 seed=7
            say "One."
            mark "here"
            ask "Two?" answer yes
            unsay "One."
            unsay
            """
        #expect(try Self.walk(text).items.map(\.narration) == [.mark("here")])
        #expect(throws: Walkthrough.Failure(line: 3, reason: .neverSaid("x"))) {
            try Self.walk("raftarium 1\ncluster nodes=3\nunsay \"x\"")
        }
        // When a recording is replayed, the sentence is still waiting for its step.
        let recorded = try Self.record(
            ["cluster nodes=3 seed=7", "run until leader", "say \"typo\"", "unsay", "say \"type\""])
        #expect(try Self.sentences(Self.walk(recorded.text).items) == ["type"])
    }

    @Test("narration about the mistake is omitted along with the abandoned branch")
    func aboutTheMistake() throws {
        var (runner, text) = try Self.record(
            ["cluster nodes=3 seed=7", "run until leader", "crash n1", "say \"n1 is gone.\""])
        runner.history?.stepBack()
        runner.noteProgress()
        try Self.run("crash n2", &runner)
        text += runner.takeRecord().map { "\n" + $0 }.joined()
        // As an earlier version would have written it.
        let walkthrough = try Self.walk(text)
        #expect(Self.sentences(walkthrough.presentedItems) == [])
        #expect(Self.sentences(walkthrough.items) == ["n1 is gone."])
    }

    @Test("narration with a position does not turn a script with branches into a recording")
    func positions() throws {
        let text = """
            raftarium 1
            cluster nodes=3 seed=7
            run until leader
            say "first"
            branch "other" from "main" at 5
            @9 say "second"
            run 100ms
            """
        #expect(try Self.sentences(Self.walk(text).presentedItems) == ["first", "second"])
    }

    @Test("curly quotes around branch names also work in recordings")
    func quotes() throws {
        let text = Self.corrected.replacing("\"what-if-1\"", with: "“what-if-1”")
            .replacing("\"main\"", with: "“main”")
        #expect(try Self.walk(text).runner.history?.branch.name == "what-if-1")
    }

    @Test("a branch forks at the given step even without digests")
    func missingDigests() throws {
        let text = """
            raftarium 1
            cluster nodes=3 seed=7 engine=5
            branch "other" from "main" at 12
            @12 crash n2
            """
        let history = try #require(try Self.walk(text).runner.history)
        #expect(history.branch.forkStep == 12)
    }

    @Test("a recording from a newer engine is reported as such")
    func newerEngine() throws {
        let text = Self.corrected.replacing("engine=5", with: "engine=99")
        let errors = #expect(throws: ParseErrors.self) { try Self.walk(text) }
        #expect(errors?.errors.first?.problem == .newerEngine)
    }
}
