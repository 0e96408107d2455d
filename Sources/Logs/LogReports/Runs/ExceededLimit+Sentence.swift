import Localization
import LogChecker
import Narrators

extension ExceededLimit {
    /// Says that the check is unfinished, why, and where.
    func sentence(_ l10n: Localizer) -> String {
        let reason = l10n.say(.member(kind.rawValue, of: "explain.limit"))
        guard let place = place(l10n) else {
            return l10n.say("explain.unfinished", "reason" => reason)
        }
        return l10n.say("explain.unfinishedAt", "reason" => reason, "place" => place)
    }

    private func place(_ l10n: Localizer) -> String? {
        guard let line else { return file }
        guard let file else { return l10n.say("explain.line", "line" => line) }
        return "\(file):\(line)"
    }
}
