import ArgumentParser
import Forecasts
import Localization
import LogReports
import Narrators

/// `raftarium try`: compares settings under hypothetical failures.
struct TryCommand: ParsableCommand, ValidatedCommand {
    static let configuration = CommandConfiguration(named: "try")

    @Option(help: ArgumentHelp(say("cli.try.crash"), valueName: "who"))
    var crash: [String] = []

    @Option(help: ArgumentHelp(say("cli.try.freeze"), valueName: "who"))
    var freeze: [String] = []

    @Option(help: ArgumentHelp(say("cli.try.cut"), valueName: "who"))
    var cut: [String] = []

    @Option(help: .say("cli.try.runs"))
    var runs = Forecast.defaultRuns

    @Flag(help: .say("cli.try.json"))
    var json = false

    @OptionGroup var options: ForecastOptions
    @OptionGroup var language: LanguageOptions

    @Argument(help: .say("cli.try.settings"), transform: ForecastOptions.settings)
    var settings: [[TuningChange]] = []

    func validateOptions() throws {
        try reject(say("cli.try.badRuns"), if: !(1...1_000).contains(runs))
        for episode in try episodes() {
            for row in settings.isEmpty ? [[]] : settings {
                do { _ = try episode.with(row) } catch {
                    throw ValidationError(ForecastFormatter(l10n: l10n).text(of: error))
                }
            }
        }
    }

    func run() throws {
        let report = try report()
        if options.lesson != "-" {
            json ? printJSON(report.json) : printOut(report.text(width: TerminalSize.tableColumns))
        }
        try options.saveLesson(of: report)
    }

    func report() throws -> ForecastReport {
        var forecast = Forecast(runs: runs)
        forecast.begin(with: try episodes())
        if settings.isEmpty { try forecast.addDefaultRows() }
        // A single setting is compared with the unchanged cluster, if that can be simulated.
        if settings.count == 1 { try? forecast.add([]) }
        for row in settings { try forecast.add(row) }
        return ForecastReport(forecast, l10n: l10n)
    }

    private func episodes() throws -> [FailureEpisode] {
        let tuning = ClusterTuning().with(options.cluster ?? [])
        var failures: [(Outage.Kind, String)] =
            freeze.map { (.frozen, $0) } + cut.map { (.cutOff, $0) } + crash.map { (.down, $0) }
        if failures.isEmpty { failures = [(.frozen, "leader=2s"), (.cutOff, "leader=5sx3")] }
        return try failures.map { kind, text in
            if let episode = FailureEpisode(kind, text, in: tuning) { return episode }
            // Blame the first part that cannot be read.
            func isValid(before separator: Character) -> Bool {
                FailureEpisode(
                    kind, String(text.lowercased().prefix { $0 != separator }), in: tuning)
                    != nil
            }
            guard isValid(before: "=") else {
                throw ValidationError(say("cli.try.badTrouble", "text" => text))
            }
            throw ValidationError(
                say(isValid(before: "x") ? "cli.try.badRepeats" : "cli.try.badTime", "text" => text)
            )
        }
    }
}
