import Narrators

/// Formats the playback speed.
package struct SpeedFormatter: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    package func ratio(_ divisor: Int) -> String {
        divisor >= 1000 ? "1 s = 1 ms" : "1 s = \(1000 / max(1, divisor)) ms"
    }

    /// How much slower than real time the cluster is shown, the longest form first.
    package func slowdowns(_ divisor: Int) -> [String] {
        divisor == 1 ? forms("rows.realTime") : forms("rows.slower", ["factor": divisor])
    }
}
