import ArgumentParser
import Localization
import Narrators
import Platform
import RaftSim
import RaftTrials

/// `raftarium bench`: measures the cost of commits, elections, simulation steps and time travel on
/// this machine.
struct BenchCommand: ParsableCommand, ValidatedCommand {
    static let configuration = CommandConfiguration(named: "bench")

    @Flag(help: .say("cli.bench.json"))
    var json = false

    @Option(help: .say("cli.bench.repetitions"))
    var repetitions = 5

    @Option(help: .say("cli.bench.entries"))
    var entries = 100_000

    @Option(help: .say("cli.bench.steps"))
    var steps = 500_000

    @Option(help: .say("cli.bench.behind"))
    var behind = 1_000_000

    @Option(help: .say("cli.bench.history"))
    var history = 1_000_000

    @Option(help: ArgumentHelp(say("cli.bench.compare"), valueName: "file"), completion: .file())
    var compare: String?

    @Flag(help: .say("cli.bench.exports"))
    var exports = false

    @Flag(help: .say("cli.bench.why"))
    var why = false

    @OptionGroup var language: LanguageOptions

    func validateOptions() throws {
        guard (1...1000).contains(repetitions), (1...100_000_000).contains(entries),
            (1...1_000_000_000).contains(steps), (5_000...100_000_000).contains(behind),
            (10_000...100_000_000).contains(history)
        else { throw ValidationError(say("cli.bench.ranges")) }
    }

    func run() throws {
        let earlier = try compare.map(BenchReport.read)
        if !Raftarium.isOptimized { printError(say("cli.bench.notOptimised")) }
        if exports { return try measureExports() }
        if why { return try measureWhy() }
        // Runs first, so that no other benchmark contributes to its peak memory.
        let catchUp = try measureCatchUp()
        show(catchUp.line, catchUp.nanosecondsPerEntry, earlier?.cost(like: catchUp))
        var report = BenchReport(catchUp: catchUp)
        for nodes in [1, 3, 5] {
            for batch in [1, 64] {
                for (bytes, facts) in [(16, false), (256, false), (16, true)] {
                    let results = try measure(
                        ReplicationBenchmark.Load(
                            nodes: nodes, batch: batch, bytes: bytes, recordsFacts: facts))
                    report.add(results, withFacts: facts)
                    show(
                        results.line(withFacts: facts), results.median,
                        earlier?.median(like: results, withFacts: facts))
                }
            }
        }
        for facts in [false, true] {
            for kind in [RoundResults.Kind.idleTick, .election] {
                let results = try measure(kind, withFacts: facts)
                report.rounds.append(results)
                show(results.line, results.median, earlier?.median(like: results))
            }
        }
        for nodes in [5, 50] {
            let results = try measureTravel(nodes: nodes)
            report.travel.append(results)
            show(results.line, results.nanosecondsPerStep, earlier?.cost(like: results))
        }
        let bare = try measureSteps(isBare: true).median
        report.bareStepsPerSecond = bare
        show(
            say("cli.bench.bare", "rate" => Int(bare)), 1 / bare,
            earlier.map { 1 / $0.bareStepsPerSecond })
        let states = measureStates()
        report.statesPerSecond = states
        show(
            say("cli.bench.states", "rate" => Int(states)), 1 / states,
            earlier.map { 1 / $0.statesPerSecond })
        let stepResults = try measureSteps(isBare: false)
        report.steps = stepResults
        show(stepResults.line, 1 / stepResults.median, earlier.map { 1 / $0.steps.median })
        if json { printJSON(try report.json(comparedWith: earlier)) }
    }

    /// Prints a line of the table, with the ratio to the earlier result if there is one.
    private func show(_ line: String, _ cost: Double, _ before: Double?) {
        guard !json else { return }
        guard let before, (0.001...1_000).contains(cost / before) else { return printOut(line) }
        printOut(line + "; " + say("cli.bench.before", "ratio" => (cost / before).fixed(2)))
    }

    private func measure(_ load: ReplicationBenchmark.Load) throws -> CommitResults {
        var nanoseconds: [Double] = []
        var messages = 0.0
        for _ in 0..<repetitions {
            var benchmark = ReplicationBenchmark(load)
            let sentBefore = benchmark.messages
            let before = benchmark.entriesApplied
            let start = cpuNanoseconds()
            let count = benchmark.run(entries: entries)
            let elapsed = cpuNanoseconds() - start
            guard benchmark.isConsistent, benchmark.entriesApplied == before + count else {
                throw BenchError.inconsistent(load)
            }
            nanoseconds.append(Double(elapsed) / Double(count))
            messages = Double(benchmark.messages - sentBefore) / Double(count)
        }
        return CommitResults(
            nodes: load.nodes, batch: load.batch, bytes: load.bytes,
            nanosecondsPerCommit: nanoseconds, median: median(nanoseconds),
            messagesPerCommit: messages)
    }

    /// Measures idle ticks or elections in a five-node cluster with no client requests.
    private func measure(
        _ kind: RoundResults.Kind, withFacts: Bool
    ) throws -> RoundResults {
        let load = ReplicationBenchmark.Load(nodes: 5, recordsFacts: withFacts)
        var nanoseconds: [Double] = []
        for _ in 0..<repetitions {
            var benchmark = ReplicationBenchmark(load)
            // An election costs as much as twenty ticks of all nodes.
            let count = kind == .idleTick ? entries : max(1, entries / 20)
            let elapsed = time {
                kind == .idleTick ? benchmark.idle(ticks: count) : benchmark.elect(times: count)
            }
            guard benchmark.isConsistent else { throw BenchError.inconsistent(load) }
            nanoseconds.append(Double(elapsed) / Double(count))
        }
        return RoundResults(
            kind: kind, nodes: load.nodes, facts: withFacts, nanoseconds: nanoseconds,
            median: median(nanoseconds))
    }

    /// New states explored per second on one core, starting from a fresh three-node cluster.
    private func measureStates() -> Double {
        var bounds = SearchBounds()
        (bounds.timeouts, bounds.states) = (3, max(1, steps / 5))
        let start = cpuNanoseconds()
        var explorer = Explorer(
            from: Simulation(ClusterSetup(nodeCount: 3)), until: .violation, within: bounds,
            isExhaustiveOnly: true)
        while explorer.answer == nil { explorer.advance(with: .serial) }
        return Double(explorer.states) * 1e9 / Double(max(1, cpuNanoseconds() - start))
    }

    private func measureSteps(isBare: Bool) throws -> StepResults {
        var rates: [Double] = []
        var events = 0
        for _ in 0..<repetitions {
            var benchmark = SteppingBenchmark(isBare: isBare)
            let start = cpuNanoseconds()
            let count = benchmark.run(steps: steps)
            let elapsed = cpuNanoseconds() - start
            guard benchmark.isHealthy else { throw BenchError.brokenInvariant }
            events = benchmark.eventCount
            rates.append(Double(count) * 1e9 / Double(elapsed))
        }
        return StepResults(
            stepsPerSecond: rates, median: median(rates),
            eventsPerStep: Double(events) / Double(steps))
    }

    private func measureCatchUp() throws -> CatchUpResults {
        var benchmark = CatchUpBenchmark()
        let start = cpuNanoseconds()
        let missing = benchmark.fallBehind(by: behind)
        let middle = cpuNanoseconds()
        let span = benchmark.catchUp()
        let end = cpuNanoseconds()
        guard benchmark.isSound, missing >= behind else { throw BenchError.notCaughtUp }
        return CatchUpResults(
            behind: missing, secondsToFallBehind: Double(middle - start) / 1e9,
            nanosecondsPerEntry: Double(middle - start) / Double(missing),
            secondsToCatchUp: Double(end - middle) / 1e9,
            virtualSecondsToCatchUp: Double(span.microseconds) / 1e6,
            snapshots: benchmark.snapshots, snapshotBytes: benchmark.snapshotBytes,
            longestLog: benchmark.longestLog, longestDiskLog: benchmark.longestDiskLog,
            longestUnsynced: benchmark.longestUnsynced,
            peakResidentKiB: ProcessMemory.kibibytes("VmHWM"))
    }
}

enum BenchError: Error, CustomStringConvertible {
    case inconsistent(ReplicationBenchmark.Load)
    case brokenInvariant
    case notCaughtUp
    case inexactTravel

    var description: String {
        switch self {
        case .inconsistent(let load):
            say(
                "cli.bench.inconsistent",
                "nodes" => load.nodes, "batch" => load.batch, "bytes" => load.bytes)
        case .inexactTravel: say("cli.bench.inexactTravel")
        case .brokenInvariant: say("cli.bench.brokenInvariant")
        case .notCaughtUp: say("cli.bench.notCaughtUp")
        }
    }
}

private func median(_ values: [Double]) -> Double {
    let sorted = values.sorted()
    let middle = sorted.count / 2
    return sorted.count % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2
}
