import Localization
import Narrators

/// Formats the playback speed.
package struct SpeedFormatter: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// The status line's label, the longest form first. The automatic speed changes all the time,
    /// so it is compared with its usual self, and any other with real time.
    package func labels(_ tempo: Tempo) -> [String] {
        guard tempo.isAutomatic else { return labels(slowdown: tempo.slowdown) }
        guard tempo.doublings != 0 else { return forms("status.slowMotion") }
        return forms(
            tempo.doublings > 0 ? "speed.raisedLabel" : "speed.loweredLabel",
            "factor" => 1 << abs(tempo.doublings))
    }

    func notice(_ tempo: Tempo) -> String {
        guard tempo.isAutomatic else { return say("notice.speed", "new" => ratio(tempo)) }
        let factor: Int = 1 << abs(tempo.doublings)
        return switch tempo.doublings {
        case 0: say("speed.usual")
        case -1: say("speed.half")
        case 1: say("speed.twice")
        case ..<0: say("speed.lowered", "factor" => factor)
        default: say("speed.raised", "factor" => factor)
        }
    }

    /// The speed in linear mode.
    package func spoken(_ tempo: Tempo) -> String {
        tempo.isAutomatic ? labels(tempo)[0] : ratio(tempo)
    }

    private func ratio(_ tempo: Tempo) -> String {
        "1 s = \(Self.decimal(1_000 / tempo.slowdown)) ms"
    }

    private func labels(slowdown: Double) -> [String] {
        if slowdown == 1 { return forms("rows.realTime") }
        return slowdown > 1
            ? forms("rows.slower", "factor" => Self.decimal(slowdown))
            : forms("speed.faster", "factor" => Self.decimal(1 / slowdown))
    }

    /// With at most two decimal places.
    private static func decimal(_ number: Double) -> String {
        (Int64((number * 100).rounded()) * 10_000).millionths
    }
}
