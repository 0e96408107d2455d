import ArgumentParser
import ContentLibrary
import Localization
import Narrators
import Platform
import RaftSim
import RaftTrials

extension FuzzCommand {
    /// Runs malformed scripts, seed after seed, until the time or count limit is reached.
    func fuzzScripts(_ options: ScriptFuzzOptions) throws {
        let texts =
            try options.files.isEmpty
            ? ScenarioLibrary.groups.flatMap(\.scenarios).map { Array($0.text.utf8) }
            : options.files.map { try ScriptFile.bytes(of: $0) }
        let fuzz = ScriptFuzzer(texts: texts)
        TrapReporter.begin()
        let start = realMicroseconds()
        var totals = ScriptFuzzTotals()
        var seed: UInt64 = options.seed ?? 1
        while totals.texts < options.count ?? .max, !Interruption.isRequested {
            let seconds = Double(realMicroseconds() - start) / 1e6
            if let limit = options.timeLimit, seconds >= Double(limit) { break }
            TrapReporter.set("fuzz: " + say("cli.fuzz.textTraps", "seed" => seed) + "\n")
            if print { printOut(Quoting.quoted(fuzz.text(seed: seed))) }
            let outcome = fuzz.run(seed: seed)
            totals.add(outcome)
            if let problem = outcome.problem {
                printError("fuzz: --seed \(seed): \(sentence(problem))\n\(outcome.quotedText)")
                totals.failures += 1
                if totals.failures == 20 { break }
            }
            if totals.texts % 256 == 0 { showProgress(totals.progress) }
            seed &+= 1
        }
        showProgress(nil)
        TrapReporter.end()
        let seconds = Double(realMicroseconds() - start) / 1e6
        printTable([
            (say("cli.fuzz.rowTexts"), totals.texts), (say("cli.fuzz.rowParsed"), totals.parsed),
            (say("cli.fuzz.rowCarriedOut"), totals.carriedOut),
            (say("cli.fuzz.rowSteps"), totals.steps),
            (say("cli.fuzz.rowTextRate"), Int(Double(totals.texts) / max(seconds, 0.001))),
            (say("cli.fuzz.rowFailures"), totals.failures),
        ])
        if totals.failures > 0 { throw ExitCode(1) }
    }
}

/// The options of `fuzz --texts`.
struct ScriptFuzzOptions: ParsableArguments, ValidatedCommand {
    @Option(help: .say("cli.fuzz.textSeconds"))
    var seconds: Int?

    @Option(help: .say("cli.fuzz.textSeed"))
    var seed: UInt64?

    @Option(help: .say("cli.fuzz.textCount"))
    var count: Int?

    @Argument(help: .say("cli.fuzz.textFiles"))
    var files: [String] = []

    /// In seconds; nil if only the count limits the run.
    var timeLimit: Int? { seconds ?? (count == nil ? 60 : nil) }

    func validateOptions() throws {
        let hasValidTime: Bool = (1...1_000_000).contains(seconds ?? 1)
        guard hasValidTime, (1...1_000_000_000).contains(count ?? 1) else {
            throw ValidationError(say("cli.fuzz.badTexts"))
        }
    }

    /// Refuses any that was given, for a run without `--texts`.
    func rejectAll() throws {
        try reject(say("cli.fuzz.needsTexts", "option" => "--seed"), if: seed != nil)
        try reject(say("cli.fuzz.needsTexts", "option" => "--seconds"), if: seconds != nil)
        try reject(say("cli.fuzz.needsTexts", "option" => "--count"), if: count != nil)
        if let file = files.first {
            throw ValidationError(say("cli.fuzz.unusedFile", "file" => file))
        }
    }
}

private struct ScriptFuzzTotals {
    var texts = 0
    var parsed = 0
    var carriedOut = 0
    var steps = 0
    var failures = 0

    mutating func add(_ outcome: ScriptFuzzer.Outcome) {
        texts += 1
        parsed += outcome.isParsed ? 1 : 0
        carriedOut += outcome.wasRun ? 1 : 0
        steps += outcome.steps
    }

    var progress: String {
        say("cli.fuzz.textProgress", count: texts, "parsed" => parsed, "failed" => failures)
    }
}

/// Prints which script made the program trap, the only failure that a return value cannot report.
private enum TrapReporter {
    private static let size = 256
    // Written before each script, read by a signal handler, which may touch nothing else.
    nonisolated(unsafe) private static let bytes = UnsafeMutablePointer<UInt8>.allocate(
        capacity: size)
    nonisolated(unsafe) private static var count = 0
    private static let signals = [SIGILL, SIGTRAP, SIGSEGV, SIGBUS, SIGABRT, SIGFPE]

    static func begin() {
        bytes.initialize(repeating: 0, count: size)
        for number in signals {
            signal(number) { number in
                _ = write(STDERR_FILENO, TrapReporter.bytes, TrapReporter.count)
                signal(number, SIG_DFL)
                raise(number)
            }
        }
    }

    static func set(_ text: String) {
        count = 0
        for byte in text.utf8.prefix(size) {
            bytes[count] = byte
            count += 1
        }
    }

    static func end() {
        for number in signals { signal(number, SIG_DFL) }
    }
}
