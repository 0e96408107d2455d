import ArgumentParser
import Debugger
import Localization
import Narrators
import RaftSim
import RaftTrials
import Visualizer

/// `raftarium shorten`: reduces a failing run to a minimal counterexample to the same invariant.
struct ShortenCommand: ParsableCommand, ValidatedCommand {
    static let configuration = CommandConfiguration(named: "shorten")

    @Argument(help: .say("cli.trim.file"), completion: ArgumentCompletions.sources)
    var file: String

    @Option(help: .say("cli.shorten.seconds"))
    var seconds: Int?

    @Option(help: .say("cli.shorten.rounds"))
    var rounds: Int?

    @Option(help: .say("cli.shorten.seed"))
    var seed: UInt64 = 1

    @OptionGroup var language: LanguageOptions

    func validateOptions() throws {
        try check("--seconds", seconds, in: 1...1_000_000)
        try check("--rounds", rounds, in: 0...1_000_000)
    }

    func run() throws {
        let source = try ScriptSource.load(file)
        var runner = SessionRunner(keepsEvents: false, limits: source.limits)
        let end = runner.runToFirstFailure(of: source.session)
        try source.checkSimulated(runner)
        guard let shrinker = runner.history.flatMap(shrinker) else {
            if let end { _ = reportFailure(end.reason, in: source.name, line: end.line) }
            throw reportError(say("cli.shorten.nothing", "name" => source.name), status: 1)
        }
        printScript(ShortenCommand.counterexample(of: shrinker, seconds: seconds, rounds: rounds))
    }

    /// A shrinker for the branch on which the script ends, or else for the first failed branch.
    private func shrinker(for history: History) -> Shrinker? {
        var history = history
        for branch in [history.branch] + history.branches.filter({ $0.id != history.current }) {
            try? history.switchBranch(to: branch.name)
            if let found = Shrinker(history, seed: seed) { return found }
        }
        return nil
    }

    /// Shrinks the run and narrates the result. By default, stops when more rounds are unlikely to
    /// help, or after 5 s.
    static func counterexample(
        of shrinker: Shrinker, seconds: Int? = nil, rounds: Int? = nil,
        executor: ParallelExecutor = .threads()
    ) -> String {
        var shrinker = shrinker
        let isUnbounded = seconds == nil && rounds == nil
        searchUntilInterrupted(seconds: isUnbounded ? 5 : seconds) { progress in
            guard shrinker.rounds != rounds else { return true }
            shrinker.advance(with: executor)
            progress.show(SearchFormatter(l10n).progress(of: shrinker))
            return isUnbounded && shrinker.isSettled
        }
        return CounterexampleNarrator(l10n).script(of: shrinker.counterexample)
    }
}
