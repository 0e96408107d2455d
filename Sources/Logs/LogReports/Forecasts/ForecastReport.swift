import Forecasts
import Incidents
import Localization
import Narrators
import RaftSim
import TerminalUI

/// The full report on settings: what was simulated, the table, and what the table leaves out.
package struct ForecastReport: Localizing {
    /// Nil if the simulation could not reproduce any episode.
    package private(set) var table: ForecastTable?
    private(set) var assumed: [TuningChange.Name] = []
    /// The reasons why periods without a leader are missing from the table.
    private(set) var omissions: [String] = []
    /// If there is no table: a `raftarium try` command that simulates a similar failure.
    private(set) var similarCommand: String?
    private let formatter: ForecastFormatter

    package var l10n: Localizer { formatter.l10n }

    /// Creates a report on hypothetical failures.
    package init(_ forecast: Forecast, l10n: Localizer) {
        formatter = ForecastFormatter(l10n: l10n)
        let titles = forecast.episodes.map { formatter.text(of: $0) }
        table = ForecastTable(forecast: forecast, titles: titles, formatter: formatter)
    }

    /// Creates a report on those episodes in real logs that the simulation reproduces.
    package init(
        _ model: IncidentModel, _ narrator: IncidentNarrator, trying custom: [[TuningChange]],
        in forecast: inout Forecast
    ) throws(ClusterTuning.Conflict) {
        formatter = ForecastFormatter(l10n: narrator.l10n)
        func clock(_ episode: FailureEpisode) -> String {
            narrator.timeOfDay(episode.logged?.span.lowerBound ?? 0, tenths: false)
        }
        guard IncidentModel.canSimulate(narrator.incident) else {
            omissions = [say("forecast.otherRaft")]
            return
        }
        assumed = model.assumed
        var reproduced: [FailureEpisode] = []
        for episode in model.episodes {
            if let reason = mismatch(of: episode, in: &forecast) {
                let (time, what) = (clock(episode), formatter.text(of: episode))
                omissions.append(
                    say("forecast.unlike", "clock" => time, "what" => what, "reason" => reason))
            } else {
                reproduced.append(episode)
            }
        }
        if reproduced.isEmpty, let tuning = model.episodes.first?.tuning {
            omissions.append(
                say("forecast.correct", "settings" => formatter.text(of: tuning, assumed: assumed)))
            similarCommand = model.episodes[0].similarCommand
        }
        if !model.unexplained.isEmpty {
            let clocks = model.unexplained.sorted().map { narrator.timeOfDay($0, tenths: false) }
            omissions.append(say("forecast.unexplained", "clock" => list(clocks)))
        }
        if !model.undated.isEmpty {
            let clocks = model.undated.sorted().map { narrator.timeOfDay($0, tenths: false) }
            omissions.append(say("forecast.undated", "clock" => list(clocks)))
        }
        if model.leftOut > 0 {
            omissions.append(say("forecast.leftOut", count: model.leftOut))
        }
        if narrator.incident.gaps.isEmpty { omissions.append(say("forecast.noGap")) }
        guard !reproduced.isEmpty else { return }
        forecast.begin(with: reproduced)
        try forecast.addDefaultRows()
        for settings in custom { try forecast.add(settings) }
        let titles = reproduced.map { episode in
            let voters = episode.tuning.voters
            let size =
                voters == forecast.tuning.voters ? "" : " (\(formatter.text(of: .voters(voters))))"
            return "\(clock(episode)) \(formatter.text(of: episode))\(size)"
        }
        table = ForecastTable(forecast: forecast, titles: titles, formatter: formatter)
    }

    /// How runs with the original settings differ from the logs; nil if they agree.
    private func mismatch(of episode: FailureEpisode, in forecast: inout Forecast) -> String? {
        let outcome: Forecast.Outcome
        do { outcome = try forecast.outcome(of: episode) } catch {
            return formatter.text(of: error)
        }
        guard !outcome.reproduces(episode), let logged = episode.logged else { return nil }
        guard outcome.runsWithLoss > 0 else { return say("forecast.neverLost") }
        let observed = logged.withoutWrites
        return say(
            "forecast.differs",
            "losses" => formatter.leadersLost(in: outcome),
            "time" => formatter.durationText(from: outcome.shortest, to: outcome.longest),
            "realLosses" => say("forecast.times", count: logged.losses),
            "realTime"
                => formatter.durationText(
                    from: observed.lowerBound, to: observed.upperBound))
    }

    /// A typical run of the first episode in the first row.
    package var lesson: ForecastLesson? {
        guard let forecast = table?.forecast,
            let episode = try? forecast.episodes[0].with(forecast.rows[0].settings)
        else { return nil }
        return ForecastLesson(episode, seed: forecast.rows[0].outcomes[0].typicalSeed, l10n: l10n)
    }

    package func lines(width: Int) -> [StyledLine] {
        func paragraph(_ text: String, _ style: StyleRole = .text) -> [StyledLine] {
            ForecastFormatter.wrap(text, columns: min(width, 100) - 2).map {
                StyledLine("  " + $0, style)
            }
        }
        var paragraphs: [[StyledLine]] = []
        if let table {
            let settings = formatter.text(of: table.forecast.tuning, assumed: assumed)
            let runs = say("forecast.simulated", count: table.forecast.runs, "settings" => settings)
            paragraphs.append(paragraph(runs + " " + say("forecast.legend")))
            for part in table.parts(width: width) {
                paragraphs += [part.lines] + part.advice.map { paragraph($0) }
            }
            paragraphs.append(paragraph(say("forecast.notModelled"), .textDim))
        }
        paragraphs += omissions.map { paragraph($0) }
        if let similarCommand {
            paragraphs.append(
                paragraph(say("forecast.similar")) + [StyledLine("  " + similarCommand)])
        }
        return Array(paragraphs.joined(separator: [StyledLine()]))
    }

    package func text(width: Int) -> String {
        lines(width: width).map { $0.spans.map(\.text).joined() }.joined(separator: "\n")
    }

    package func blocks(width: Int) -> [IncidentReport.Block] {
        [.answer(say("forecast.title")), .lines(text(width: width))]
    }

    package var json: String {
        JSONText.object { json in
            table?.write(to: &json)
            json.array("assumed", of: assumed) { $0.value($1.rawValue) }
            json.array("withoutTable", of: omissions) { $0.value($1) }
        }
    }
}
