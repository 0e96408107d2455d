import Forecasts
import Localization
import Narrators
import RaftSim

/// One run of an episode, as a script with captions.
package struct ForecastLesson: Localizing {
    private let episode: FailureEpisode
    private let formatter: ForecastFormatter
    private var lines: [String] = []

    package var l10n: Localizer { formatter.l10n }
    package var text: String { lines.joined(separator: "\n") + "\n" }

    init(_ episode: FailureEpisode, seed: UInt64, l10n: Localizer) {
        self.episode = episode
        formatter = ForecastFormatter(l10n: l10n)
        let run = EpisodeRun(episode, seed: seed)
        let title = say("forecast.lesson.title", "what" => formatter.text(of: episode))
        lines = [
            "\(Command.header)", "\(Narration.title(title))",
            "cluster \(ClusterPlan(run.world.setup))",
        ]
        var now = VirtualTime.start
        for (time, moment) in run.history {
            if time > now { lines.append("run \(time - now)") }
            now = time
            add(moment)
        }
        if run.world.now > now { lines.append("run \(run.world.now - now)") }
        let summary =
            run.withoutWrites.isFinite
            ? say("forecast.lesson.end", "time" => formatter.durationText(run.withoutWrites))
            : say("forecast.lesson.noEnd")
        let options = run.world.options
        let hint = say(
            "forecast.lesson.branch", "ticks" => 2 * options.election, "tick" => options.tick)
        lines.append("\(Narration.say(summary + " " + hint))")
    }

    private mutating func add(_ moment: EpisodeRun.HistoryEntry) {
        switch moment {
        case .input(let input): lines.append("\(Command(input))")
        case .ready:
            lines.append("\(Narration.mark(say("forecast.lesson.before")))")
            caption(
                say(
                    "forecast.lesson.ready",
                    "who" => name(NodeID(1)), "settings" => formatter.text(of: episode.tuning)))
        case .leaves(let outage):
            let seconds = outage.length?.seconds ?? .infinity
            caption(formatter.text(of: outage.kind, name(outage.node), 1, for: [seconds]) + ".")
        case .returns(let outage): caption(say("forecast.lesson.back", "who" => name(outage.node)))
        case .leads(let node, let term):
            caption(say("forecast.lesson.leads", "who" => name(node), "term" => term))
        case .stepsDown(let node): caption(say("forecast.lesson.stepsDown", "who" => name(node)))
        case .skipped(let span):
            caption(say("forecast.lesson.skipped", "time" => formatter.durationText(span.seconds)))
        }
    }

    private mutating func caption(_ text: String) { lines += ["\(Narration.say(text))", "wait"] }

    /// `n1 (s3)`
    private func name(_ node: NodeID) -> String {
        let loggedName = episode.logged?.names.dropFirst(node.arrayIndex).first ?? ""
        return loggedName.isEmpty ? "\(node)" : "\(node) (\(loggedName))"
    }
}
