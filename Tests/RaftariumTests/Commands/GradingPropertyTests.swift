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

@Suite("The grader agrees with the screen")
struct GradingPropertyTests {
    private static let exercises: [String] = ScenarioLibrary.all.map(\.name).filter {
        $0.hasPrefix("exercise-")
    }

    /// Keys for actions, for time, and for changing the past. `\n` is enter, and `⎋` is escape.
    private static let moves: [String] =
        "xXeEfFiHATPJ^ssssSS..,cu!D+12345".map(String.init) + [
            "p\n", "aT", "|1\n", "|12\n", "=-⎋", "=(⎋", "=)⎋", "⎋", ":run 300ms\n", ":run 2s\n",
            ":run 6s\n", ":set loss=5%\n", ":wipe n2\n", ":break double-vote\n", ":retake\n",
            ":goal leader\n", ":say Why?\n", ":compact leader 2\n",
        ]

    /// Random keys seldom solve an exercise, so every other student begins with one of these.
    private static let solutions: [String: String] = [
        "exercise-a-leader-of-your-choice":
            "run 200ms; crash n2; freeze n1; run 400ms; thaw n1; run 1s",
        "exercise-old-entry": "propose n1 put x 4; run 1s",
        "exercise-waiting-callbacks": "campaign n3; run 1s; campaign n2; run 1s",
    ]

    /// Works on an exercise, and remembers the fewest actions with which the screen has called it
    /// solved.
    private struct Student {
        var model = Model()
        var fewestActions: Int?
        var recording = ""

        init(_ exercise: String) {
            model.offerLibrary()
            model.runner.beginRecord()
            press(":lessons \(exercise)\n")
            for chunk in model.takeRecordingChunks() where chunk.recording > 0 {
                append(chunk.lines)
            }
            model.handle(.function(5))
            model.handle(.end)
        }

        mutating func press(_ keys: String) {
            for key in keys {
                let special: [Character: Key] = ["\n": .enter, "⎋": .escape]
                model.handle(special[key] ?? .character(key))
                while model.state.isSearching { model.advanceSearch() }
                if let result = model.lessonState.goals.first?.result(in: model.history) {
                    fewestActions = min(result.inputs, fewestActions ?? .max)
                }
            }
            if model.modes.prompt != nil { model.handle(.escape) }
        }

        mutating func handIn() throws -> ScriptSource {
            model.runner.noteProgress(now: true)
            for chunk in model.takeRecordingChunks() { append(chunk.lines) }
            return try ScriptSource(name: "student.raft", text: Array(recording.utf8))
        }

        private mutating func append(_ lines: [String]) {
            for line in lines {
                recording += line + "\n"
                if line == RecordingText.firstLine { recording += RecordingText.signature }
            }
        }
    }

    @Test("whatever keys a student presses", .slow, arguments: exercises)
    func randomKeys(exercise: String) throws {
        let scenario = try #require(ScenarioLibrary.named(exercise))
        var grader = try Grader(exercise: ScriptSource(scenario))
        for seed in requestedSeeds("GRADE_RUNS") ?? Array(1...tiered(fast: 2, extended: 60)) {
            var random = Random(seed: UInt64(seed))
            var student = Student(exercise)
            let solution: String? = seed.isMultiple(of: 2) ? Self.solutions[exercise] : nil
            let lines: [String] = solution?.split(separator: "; ").map { ":\($0)\n" } ?? []
            let keys: [String] = lines + (0..<25).map { _ in random.pick(Self.moves) }
            for move in keys { student.press(move) }

            let rows: [Grader.Row] = grader.rows(for: try student.handIn())
            let story: Comment = "seed \(seed): \(keys) gave \(rows)"
            #expect(rows.count == 1, story)
            #expect(rows[0].note.hasPrefix("\""), story)
            #expect(Int(rows[0].actions) == student.fewestActions, story)
            #expect(rows[0].isReached || solution == nil, story)
        }
    }

    @Test("the time limit counts from the goal to the move that reaches it")
    func timeLimit() throws {
        // Nothing happens by itself, so the clock runs on before the goal and after the crash.
        let script = """
            raftarium 2
            cluster nodes=3 timeouts=manual
            run 5s
            goal n1.alive == no within 1s
            run 900ms
            crash n1
            run 5s

            """
        let walkthrough = try Walkthrough(script: script)
        #expect(walkthrough.goals.first?.reached?.time == Duration(microseconds: 900_000))
        var model = Model(walkthrough: walkthrough)
        model.handle(.end)
        #expect(model.state.hasSolvedExercise)
    }
}
