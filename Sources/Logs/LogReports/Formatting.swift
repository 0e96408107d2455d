import Localization
import Narrators

/// Lists and durations, as incidents and forecasts both write them.
extension Localizing {
    /// `s1, s2 and s3`; empty if there are no names.
    func list(_ names: [String]) -> String { names.isEmpty ? "" : l10n.series(names) }

    /// `9.7 s`, `2 min 5 s`, `3 h 10 min`
    func duration(_ seconds: Double, hasWholeSeconds: Bool = false) -> String {
        let whole = Int(seconds.rounded())
        if whole >= 7200 {
            return say("incident.hours", "hours" => whole / 3600, "minutes" => whole / 60 % 60)
        }
        if whole >= 100 {
            return say("incident.minutes", "minutes" => whole / 60, "seconds" => whole % 60)
        }
        let isWhole = hasWholeSeconds && seconds == Double(whole)
        return say(
            "incident.seconds",
            "seconds" => isWhole ? "\(whole)" : max(0, seconds).fixed(seconds < 0.1 ? 3 : 1))
    }
}
