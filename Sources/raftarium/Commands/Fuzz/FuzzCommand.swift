import ArgumentParser
import Localization
import Narrators
import Platform
import RaftSim
import RaftTrials

/// `raftarium fuzz`: many clusters under random faults, each checked after every step.
struct FuzzCommand: ParsableCommand, ValidatedCommand {
    static let configuration = CommandConfiguration(named: "fuzz")

    @Option(help: .say("cli.fuzz.seeds"))
    var seeds = SeedRange(first: 1, last: 200, isDefault: true)

    @Option(
        help: .say("cli.fuzz.bug"), completion: .list(Bug.allCases.map(\.name)),
        transform: Bug.named)
    var bug: [Bug] = []

    @Option(help: .say("cli.fuzz.nodes"))
    var nodes = "5"

    @Flag(help: .say("cli.fuzz.members"))
    var members = false

    @Option(help: .say("cli.fuzz.rules"))
    var rules = RuleSet.default

    @Option(help: .say("cli.fuzz.timeouts"))
    var timeouts = TimeoutMode.auto

    @Flag(help: .say("cli.fuzz.print"))
    var print = false

    @Option(help: .say("cli.fuzz.events"))
    var events = 0

    @Flag(help: .say("cli.fuzz.first"))
    var first = false

    @Flag(inversion: .prefixedNo, help: .say("cli.fuzz.shorten"))
    var shorten = true

    @Flag(help: .say("cli.fuzz.score"))
    var score = false

    @Option(
        name: .customLong("crash-sweep"),
        help: ArgumentHelp(say("cli.fuzz.crashSweep"), valueName: "file"))
    var crashSweep: String?

    @Option(
        name: .customLong("cluster-test"),
        help: ArgumentHelp(say("cli.fuzz.clusterTest"), valueName: "name"))
    var clusterTest: String?

    @Flag(help: .say("cli.fuzz.texts"))
    var texts = false

    @OptionGroup(title: say("cli.fuzz.textsTitle"))
    var textOptions: ScriptFuzzOptions

    @Option(help: .say("cli.fuzz.threads"))
    var threads = ProcessInfo.processInfo.activeProcessorCount

    @OptionGroup var language: LanguageOptions

    func validateOptions() throws {
        try reject(say("cli.fuzz.badThreads"), if: !(1...256).contains(threads))
        try reject(
            say("cli.fuzz.badNodes"), if: nodes != "any" && !(1...9).contains(nodeCount ?? 0))
        try check("--events", events, in: 0...Int.max)
        if let absent = bug.first(where: { !Options(rules: rules).allows($0) }) {
            throw ValidationError(say("failure.noMechanism", "bug" => absent.name))
        }
        try rejectUnusedOptions()
    }

    /// An ignored option would let the fuzzer pass something other than what was asked for.
    private func rejectUnusedOptions() throws {
        if !texts { try textOptions.rejectAll() }
        try reject(say("cli.fuzz.badRules"), if: rules != .default && crashSweep != nil)
        let allModes: [(name: String, isGiven: Bool, uses: [String])] = [
            ("--texts", texts, ["--print"]),
            ("--crash-sweep", crashSweep != nil, ["--bug"]),
            ("--cluster-test", clusterTest != nil, ["--seeds", "--bug"]),
            ("--score", score, ["--seeds", "--bug", "--nodes", "--rules"]),
        ]
        let modes = allModes.filter { $0.isGiven }
        guard let mode = modes.first else { return }
        let others: [String] = modes.dropFirst().map { $0.name } + givenOptions
        if let unused = others.first(where: { !mode.uses.contains($0) }) {
            throw ValidationError(
                say("cli.fuzz.notInMode", "option" => unused, "mode" => mode.name))
        }
    }

    /// The options that differ from their defaults, of those that can change a result.
    private var givenOptions: [String] {
        let isGiven: KeyValuePairs<String, Bool> = [
            "--seeds": !seeds.isDefault,
            "--bug": !bug.isEmpty,
            "--nodes": nodeCount != 5,
            "--members": members,
            "--rules": rules != RuleSet.default,
            "--timeouts": timeouts != TimeoutMode.auto,
            "--print": print,
            "--events": events > 0,
            "--first": first,
        ]
        return isGiven.filter { $0.value }.map { $0.key }
    }

    func run() throws {
        try Interruption.catching {
            defer { Interruption.exitIfRequested() }
            try fuzz()
        }
    }

    private func fuzz() throws {
        if texts { return try fuzzScripts(textOptions) }
        if let crashSweep { return try sweep(crashSweep) }
        if let clusterTest { return try runClusterTests(clusterTest) }
        if score { return try scoreBugs() }
        let start = realMicroseconds()
        var totals = FuzzTotals()
        var next = seeds.first
        while next <= seeds.last, !(first && !totals.failures.isEmpty), !Interruption.isRequested {
            let count = Int(min(UInt64(threads * 8), seeds.last - next + 1))
            for outcome in outcomes(from: next, count: count) {
                if first, !totals.failures.isEmpty { break }
                totals.add(outcome)
                if outcome.hasFailed {
                    for event in outcome.lastEvents { printOut("\(event)") }
                }
                if print { printOut(outcome.script, terminator: "") }
            }
            next += UInt64(count)
            showProgress(
                say("cli.fuzz.progress", count: totals.seeds, "failed" => totals.failures.count))
        }
        showProgress(nil)
        let seconds = Double(realMicroseconds() - start) / 1e6
        if !print {
            report(totals, seconds: seconds)
            printCounterexample(of: totals.firstFailed?.shrinker())
        }
        if !totals.failures.isEmpty { throw ExitCode(1) }
    }

    /// Runs one test of TinyKV's cluster suite, or all of them, at full size.
    private func runClusterTests(_ name: String) throws {
        let tests = ClusterTest.table.filter { name == "all" || $0.name == name }
        guard !tests.isEmpty else {
            let names = ClusterTest.table.map(\.name).joined(separator: " ")
            throw reportError(say("cli.fuzz.noSuchTest", "name" => name, "names" => names))
        }
        var hasFailed = false
        for test in tests {
            for seed in seeds.first...seeds.last {
                if Interruption.isRequested { break }
                let outcome = test.run(seed: seed, at: .full, bugs: bug)
                hasFailed = hasFailed || outcome.failure != nil
                let failed = outcome.failure.map {
                    say("cli.fuzz.testFailed", "reason" => sentence($0))
                }
                let end = failed ?? say("cli.fuzz.testHeld")
                printOut(
                    say(
                        "cli.fuzz.test",
                        "name" => test.name, "seed" => seed, "end" => end,
                        "answers" => outcome.answered, "retries" => outcome.retried,
                        "snapshots" => outcome.snapshots, "steps" => outcome.steps))
            }
        }
        if hasFailed { throw ExitCode(1) }
    }

    /// Ends a report with a minimal counterexample for its first failure.
    func printCounterexample(of shrinker: @autoclosure () -> Shrinker?) {
        guard shorten, !Interruption.isRequested, let shrinker = shrinker() else { return }
        let story = ShortenCommand.counterexample(of: shrinker, executor: .threads(threads))
        printOut("\n" + say("cli.fuzz.story") + "\n")
        printScript(story)
    }

    var nodeCount: Int? { Int(nodes) }

    /// Runs several seeds in parallel and returns the outcomes in seed order.
    private func outcomes(from start: UInt64, count: Int) -> [FuzzOutcome] {
        ParallelExecutor.threads(threads).mapUntilInterrupted(jobs: count) { index in
            FuzzCase(
                seed: start + UInt64(index), bugs: bug, nodes: nodeCount,
                members: members ? true : nil, rules: rules, timeouts: timeouts
            ).run(lastEvents: events)
        }
    }

    private func report(_ totals: FuzzTotals, seconds: Double) {
        printTable([
            (say("cli.fuzz.rowSeeds"), totals.seeds), (say("cli.fuzz.rowSteps"), totals.steps),
            (say("cli.fuzz.rowRate"), Int(Double(totals.steps) / max(seconds, 0.001))),
            (say("cli.fuzz.rowFailures"), totals.failures.count),
        ])
        for seed in totals.leaderless {
            printOut("  " + say("cli.fuzz.leaderless", "seed" => seed))
        }
        for seed in totals.withStaleLeader {
            printOut("  " + say("cli.fuzz.staleLeader", "seed" => seed))
        }
        for failure in totals.failures.prefix(20) {
            let reason = sentence(failure.reason)
            printOut("  " + say("cli.fuzz.seedFailed", "seed" => failure.seed, "reason" => reason))
            let bugs = bug.map { " --bug \($0.name)" }.joined()
            let size = (nodes == "5" ? "" : " --nodes \(nodes)") + (members ? " --members" : "")
            let preset =
                (rules == .default ? "" : " --rules \(rules.rawValue)")
                + (timeouts == .auto ? "" : " --timeouts \(timeouts.rawValue)")
            printOut("    raftarium fuzz --seeds \(failure.seed)\(bugs)\(size)\(preset) --print")
        }
    }
}

/// The totals of many runs.
private struct FuzzTotals {
    var seeds = 0
    var steps = 0
    var failures: [(seed: UInt64, reason: FuzzFailure)] = []
    var leaderless: [UInt64] = []
    var withStaleLeader: [UInt64] = []
    var firstFailed: FuzzOutcome?

    mutating func add(_ outcome: FuzzOutcome) {
        seeds += 1
        steps += outcome.steps
        if outcome.hasFailed, firstFailed == nil { firstFailed = outcome }
        if outcome.isLeaderless { leaderless.append(outcome.seed) }
        if outcome.hasStaleLeader { withStaleLeader.append(outcome.seed) }
        if let failure = outcome.failure { failures.append((outcome.seed, failure)) }
    }
}

/// `FIRST..LAST` or one number.
struct SeedRange: Equatable, CustomStringConvertible {
    var first: UInt64
    var last: UInt64
    /// Whether this is the default range rather than one given with `--seeds`.
    var isDefault = false

    var description: String { "\(first)..\(last)" }
}

extension SeedRange: ExpressibleByArgument {
    init?(argument: String) {
        let ends = argument.split(separator: ".", omittingEmptySubsequences: false)
        let numbers = ends.compactMap { UInt64($0) }
        switch (ends.count, numbers.count) {
        case (1, 1): self.init(first: numbers[0], last: numbers[0])
        case (3, 2) where ends[1].isEmpty && numbers[0] <= numbers[1]:
            self.init(first: numbers[0], last: numbers[1])
        default: return nil
        }
        guard last < .max else { return nil }
    }
}

extension TimeoutMode: ExpressibleByArgument {}

extension Bug {
    /// The parser's own conversion would list all sixty names in the help and in its error.
    fileprivate static func named(_ name: String) throws -> Bug {
        if let bug = Bug(name: name) { return bug }
        let question: String? = NameSuggestion.question(for: name, among: allCases.map(\.name))
        throw ValidationError(question ?? say("cli.fuzz.listOfBugs"))
    }
}
