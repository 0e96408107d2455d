import Controls
import Localization
import Narrators
import Platform
import RaftSim
import TerminalUI
import Visualizer

/// The CPU time of `w`, from a snapshot back to a crash about 10,000 steps earlier.
private struct WhyResults: Codable {
    var steps: Int
    /// Milliseconds for one press and its frame.
    var press: TimeTravelResults.Quantiles
    /// Milliseconds for the replays that confirm the cause.
    var check: TimeTravelResults.Quantiles

    var line: String {
        say("cli.bench.whyResult", "steps" => steps, "press" => press.line, "check" => check.line)
    }
}

extension BenchCommand {
    func measureWhy() throws {
        let script = """
            raftarium 2
            cluster nodes=5 seed=1
            campaign n1
            run 100ms
            crash n5
            workload clients=3 rate=60/s
            step 10000
            restart n5
            run until transfers == 1
            """
        let walkthrough = try Walkthrough(SessionParser().parse(Array(script.utf8)))
        var start = Model(walkthrough: walkthrough, size: TerminalUI.Size(width: 120, height: 40))
        start.state.scanWholeBranch()
        var (presses, checks): ([Int], [Int]) = ([], [])
        for _ in 0..<repetitions {
            var (model, screen) = (start, ScreenBuffer(size: start.size, glyphs: .unicode))
            for _ in 0..<10 where !model.state.isSearching {
                let elapsed = time {
                    model.handle(.character("w"))
                    RootView(model).render(in: screen.bounds, on: &screen)
                }
                presses.append(elapsed)
            }
            checks.append(time { while model.state.isSearching { model.advanceSearch() } })
            guard model.state.hasConfirmedCause else { throw reportError(say("cli.bench.noCause")) }
        }
        let results = WhyResults(
            steps: start.history.stepCount, press: .init(nanoseconds: presses),
            check: .init(nanoseconds: checks))
        guard json else { return printOut(results.line) }
        printJSON(String(decoding: try JSONEncoder().encode(["why": results]), as: UTF8.self))
    }
}
