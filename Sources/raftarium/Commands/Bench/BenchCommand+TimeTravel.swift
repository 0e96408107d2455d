import Localization
import Narrators
import RaftTrials

/// The CPU time and memory that it costs to jump to any moment of a long history.
struct TimeTravelResults: Codable {
    var nodes: Int
    var steps: Int
    var events: Int
    var nanosecondsPerStep: Double
    /// Milliseconds to jump from one random moment to another, with no copy of the world nearby.
    var leap: Quantiles
    /// Milliseconds for one step back, measured repeatedly after each jump.
    var stepBack: Quantiles
    /// How much the process's memory grew; nil if the system does not report it.
    var bytes: Int?
    var copies: Int

    /// Milliseconds.
    struct Quantiles: Codable {
        var median: Double
        var p99: Double
        var max: Double

        init(nanoseconds: [Int]) {
            let sorted = nanoseconds.sorted()
            func quantile(_ fraction: Double) -> Double {
                let index = Int((Double(sorted.count - 1) * fraction).rounded(.up))
                return Double(sorted[index]) / 1e6
            }
            median = quantile(0.5)
            p99 = quantile(0.99)
            max = quantile(1)
        }

        var line: String {
            say(
                "cli.bench.quantiles",
                "median" => median.fixed(2), "p99" => p99.fixed(2), "most" => max.fixed(2))
        }
    }

    var line: String {
        let summary = say(
            "cli.bench.travel",
            "nodes" => nodes, "steps" => steps, "events" => events,
            "perStep" => Int(nanosecondsPerStep), "leap" => leap.line, "back" => stepBack.line,
            "copies" => copies)
        guard let bytes else { return summary }
        let perStep = (Double(bytes) / Double(steps)).fixed(0)
        let perEvent = (Double(bytes) / Double(events)).fixed(0)
        return summary + "; "
            + say("cli.bench.memory", "perStep" => perStep, "perEvent" => perEvent)
    }
}

extension BenchCommand {
    /// The number of random jumps, and of steps back after each jump.
    private static let leaps = 500
    private static let stepsBack = 20

    func measureTravel(nodes: Int) throws -> TimeTravelResults {
        let before = ProcessMemory.kibibytes("VmRSS")
        var benchmark = TimeTravelBenchmark(nodes: nodes)
        let elapsed = time { benchmark.run(to: history) }
        let grown = ProcessMemory.kibibytes("VmRSS").flatMap { now in
            before.map { max(0, now - $0) * 1_024 }
        }
        guard benchmark.isHealthy else { throw BenchError.brokenInvariant }
        var leaps: [Int] = []
        var stepsBack: [Int] = []
        for _ in 0..<BenchCommand.leaps {
            leaps.append(time { benchmark.jump() })
            for _ in 0..<BenchCommand.stepsBack { stepsBack.append(time { benchmark.stepBack() }) }
        }
        guard benchmark.isExact(samples: 20) else { throw BenchError.inexactTravel }
        return TimeTravelResults(
            nodes: nodes, steps: history, events: benchmark.eventCount,
            nanosecondsPerStep: Double(elapsed) / Double(history),
            leap: TimeTravelResults.Quantiles(nanoseconds: leaps),
            stepBack: TimeTravelResults.Quantiles(nanoseconds: stepsBack), bytes: grown,
            copies: benchmark.checkpointCount)
    }

    /// The CPU time that `body` takes, in nanoseconds.
    func time(_ body: () -> Void) -> Int {
        let start = cpuNanoseconds()
        body()
        return cpuNanoseconds() - start
    }
}
