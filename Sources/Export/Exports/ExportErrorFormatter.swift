import Localization
import Narrators

/// Says why an export cannot be made as requested.
package struct ExportErrorFormatter: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    package func message(_ error: ExportError) -> String {
        switch error {
        case .noCluster: say("export.nothingToShow")
        case .tooLong(let limit): say("export.tooLong", "limit" => limit)
        case .notFound(let name, let reason):
            say("export.noSuchPlace", "name" => name, "reason" => text(reason, for: name))
        }
    }

    private func text(_ reason: ExportError.Reason, for name: String) -> String {
        switch reason {
        case .beforeStart(let start): say("export.beforeStart", "start" => start)
        case .afterEnd(let step): say("export.endsAt", "step" => step)
        case .noPage(let count): say("export.noPage", count: count)
        case .noMark([]): say("export.noMarks")
        case .noMark(let marks):
            nearest(to: name, among: marks) ?? say("export.marks", "names" => list(marks))
        case .noBranch(let names):
            nearest(to: name, among: names) ?? say("export.branches", "names" => list(names))
        }
    }

    private func nearest(to name: String, among names: [String]) -> String? {
        SpellingSuggester.nearest(to: name, among: names).map {
            say("export.nearest", "name" => $0)
        }
    }

    /// Names in quotes, the first twelve of them.
    private func list(_ names: [String]) -> String {
        let shown = names.prefix(12).map { "\"\($0)\"" }.joined(separator: ", ")
        return names.count > 12 ? say("export.andMore", "names" => shown) : shown
    }
}
