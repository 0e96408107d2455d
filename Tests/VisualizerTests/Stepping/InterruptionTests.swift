import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Debugger
@testable import LinearUI
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Whatever advances time can be stopped")
struct InterruptionTests {
    private static let script = """
        cluster nodes=3 seed=7
        run until leader
        stop when n1.term == 9
        """

    @Test(
        "it shows its progress, stops, and leaves a recording that verifies",
        arguments: [
            ":run 600s\n", ":run until n1.term == 9\n", ":step 900000\n", ":step 60000 tick\n",
            ":t 50s\n", "c",
        ], [Key.escape, .control("c")])
    func screen(keys: String, stop: Key) throws {
        var user = try Stepper(Self.script)
        let task = LongTask()
        var now: Microseconds = 0
        var progress: [String] = []
        task.screen = (
            clock: {
                now += 10_000
                return now
            },
            show: {
                progress.append($0)
                return progress.count == 3 ? stop : nil
            }
        )
        user.model.state.searches.longTask = task
        press(keys, on: &user.model)
        #expect(Set(progress).count == 3 && progress.allSatisfy { $0.hasPrefix("simulating") })
        #expect(user.notice == "stopped at \(user.model.l10n.time(user.model.world.now))")
        #expect(user.model.world.now < .start + .seconds(1))

        task.reset(afterKey: true)
        press(":propose leader put x 1\n:run 100ms\n", on: &user.model)
        #expect(user.model.world.states.allSatisfy { $0.applied == 2 })
        #expect(try user.reopened().model.world.steps == user.model.world.steps)
    }

    @Test("in linear mode too", arguments: ["run 600s", "play 50s"])
    func linear(line: String) throws {
        var app = LinearApp(model: try Stepper(Self.script).model)
        var now: Microseconds = 0
        app.allowInterruption(
            clock: {
                now += 10_000
                return now
            }, isInterrupted: { _ in true })
        let start = app.model.world.now
        _ = app.answer(line)
        #expect(app.model.world.now > start && app.model.world.now < start + .seconds(1))
    }
}
