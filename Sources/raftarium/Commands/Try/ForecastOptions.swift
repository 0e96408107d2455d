import ArgumentParser
import Forecasts
import Localization
import LogReports
import Narrators
import Platform

/// The options that `explain` and `try` share.
struct ForecastOptions: ParsableArguments {
    @Option(
        parsing: .unconditional, help: ArgumentHelp(say("cli.try.cluster"), valueName: "settings"),
        transform: ForecastOptions.settings)
    var cluster: [TuningChange]?

    @Option(help: ArgumentHelp(say("cli.try.lesson"), valueName: "file"), completion: .file())
    var lesson: String?

    @Sendable static func settings(_ text: String) throws -> [TuningChange] {
        do { return try TuningChange.parse(text) } catch {
            throw ValidationError(ForecastFormatter(l10n: l10n).text(of: error))
        }
    }

    /// Refuses to overwrite an existing file: it may be a log, or a lesson that someone has edited.
    func validate() throws {
        guard let lesson, FileManager.default.fileExists(atPath: lesson) else { return }
        throw ValidationError(say("cli.try.exists", "file" => lesson))
    }

    /// Saves the lesson, if one is asked for.
    func saveLesson(of report: ForecastReport) throws {
        guard let lesson else { return }
        guard let text = report.lesson?.text else {
            throw reportError(say("forecast.lesson.none"), status: 1)
        }
        if lesson == "-" { return printScript(text) }
        try OutputFile.create(lesson, with: text)
        printError(say("cli.try.saved", "file" => lesson))
    }
}
