import ArgumentParser
import Debugger
import Localization
import Narrators
import Platform
import RaftSim
import RaftTrials
import Visualizer

/// `raftarium explore`: searches for a state that meets a condition, from the end of a script.
struct ExploreCommand: ParsableCommand, ValidatedCommand {
    static let configuration = CommandConfiguration(named: "explore")

    @Argument(help: .say("cli.trim.file"), completion: ArgumentCompletions.sources)
    var file: String

    @Option(help: ArgumentHelp(say("cli.explore.until"), valueName: "condition"))
    var until = "violation"

    @Option(help: .say("cli.explore.depth"))
    var depth: Int?

    @Option(help: .say("cli.explore.timeouts"))
    var timeouts = SearchBounds().timeouts

    @Option(help: .say("cli.explore.crashes"))
    var crashes = SearchBounds().crashes

    @Option(help: .say("cli.explore.proposals"))
    var proposals = SearchBounds().proposals

    @Option(help: .say("cli.explore.states"))
    var states = SearchBounds().states

    @Option(help: .say("cli.explore.seconds"))
    var seconds: Int?

    @Flag(help: .say("cli.explore.print"))
    var print = false

    @Option(help: .say("cli.explore.threads"))
    var threads: Int?

    @OptionGroup var language: LanguageOptions

    private var bounds: SearchBounds {
        var bounds = SearchBounds()
        if let depth { bounds.depth = depth }
        (bounds.timeouts, bounds.crashes) = (timeouts, crashes)
        (bounds.proposals, bounds.states) = (proposals, states)
        return bounds
    }

    func validateOptions() throws {
        for name in SearchBounds.Name.allCases where !name.range.contains(bounds[name]) {
            throw ValidationError(SearchFormatter(l10n).range(of: name, as: "--\(name)"))
        }
        try check("--seconds", seconds, in: 1...1_000_000)
        try check("--threads", threads, in: 1...256)
    }

    func run() throws {
        let formatter = SearchFormatter(l10n)
        let condition: Condition
        do { condition = try Condition(asked: until[...]) } catch {
            throw reportError("--until: " + formatter.message(error, asked: until[...]))
        }
        let source = try ScriptSource.load(file)
        // A failing script must not exit with 1, because that code means "no".
        guard let runner = try? source.run().runner else { throw ExitCode(2) }
        try source.checkCluster(runner)
        guard let world = runner.history?.world else { return }
        if let reason = formatter.objection(to: condition, in: world) {
            throw reportError(reason)
        }
        var explorer = Explorer(from: world, until: condition, within: bounds)
        let executor = ParallelExecutor.threads(threads)
        searchUntilInterrupted(seconds: seconds) { progress in
            explorer.advance(with: executor)
            progress.show(formatter.progress(of: explorer))
            return explorer.answer != nil
        }
        explorer.stop()
        let answer = formatter.answer(of: explorer)
        guard case .yes(let path) = explorer.answer else {
            let remarks = formatter.remarks(on: explorer, in: world) { "--\($0) \($1)" }
            for line in [answer] + remarks { print ? printError(line) : printOut(line) }
            throw ExitCode(explorer.answer == .no ? 1 : 3)
        }
        do {
            let text = try CounterexampleNarrator(l10n)
                .commands(of: path, to: condition, from: runner).map { "\($0)\n" }.joined()
            let note = formatter.forbidden(among: path.commands, by: runner)
            var script = source.session
            if note != nil {
                script.lines.removeAll { $0.command.name == "forbid" }
            }
            let head = [answer, note].compactMap { $0.map { (print ? "# " : "") + $0 + "\n" } }
            printScript((print ? "\(script)" : "") + head.joined() + text)
        } catch {
            let reason = ErrorFormatter(l10n).message(error)
            throw reportError(say("cli.explore.notReplayed", "reason" => reason))
        }
    }
}
