import Forecasts
import Incidents
import Localization
import LogReports
import Narrators
import RaftSim
import TerminalUI
import Visualizer

/// The table of settings on an incident's screen: a pane below the cause, and a full page where the
/// user types settings to try.
package struct SettingsPane: View, Localizing {
    package let l10n: Localizer
    private let known: [TuningChange]
    private var custom: [[TuningChange]]
    private var forecast = Forecast()
    private var source: (model: IncidentModel, narrator: IncidentNarrator)?
    private var report: ForecastReport?
    /// Whether the table's first incident is the one in the headline.
    private var fitsHeadline = false

    /// The input field; nil while the page is closed.
    private(set) var field: TextField?
    private var errorText: String?
    private var scroll = 0

    /// The minimum screen height for the table. Below that, it would crowd out the story.
    private static let minimumHeight = 34

    /// - Parameters:
    ///   - known: the cluster's real settings, as given by the user.
    ///   - custom: the settings to try, one row each.
    package init(known: [TuningChange] = [], custom: [[TuningChange]] = [], l10n: Localizer) {
        (self.known, self.custom, self.l10n) = (known, custom, l10n)
    }

    /// Simulates the incident that the screen shows, if it has changed.
    mutating func follow(_ screen: IncidentScreen) {
        let time = screen.mark.flatMap { screen.marks[$0].gap?.lastWrite }
        let model = IncidentModel(screen.incident, known: known, first: time)
        if model != source?.model {
            source = (model, screen.narrator)
            // If the user's settings do not fit this incident, fall back to the usual ones.
            if !tabulate(custom) { _ = tabulate([]) }
        }
        let first = report?.table?.forecast.episodes[0].logged
        fitsHeadline = time.flatMap { first?.span.contains($0) } ?? false
    }

    private mutating func tabulate(_ rows: [[TuningChange]]) -> Bool {
        guard let (model, narrator) = source else { return false }
        do {
            report = try ForecastReport(model, narrator, trying: rows, in: &forecast)
            return true
        } catch {
            errorText = ForecastFormatter(l10n: l10n).text(of: error)
            return false
        }
    }

    /// The forecast for a saved report, which may use different names than the screen.
    mutating func report(on incident: Incident) -> ForecastReport? {
        guard !incident.gaps.isEmpty else { return nil }
        return try? ForecastReport(
            IncidentModel(incident, known: known), IncidentNarrator(incident, l10n: l10n),
            trying: custom, in: &forecast)
    }

    func panel(in size: TerminalUI.Size) -> IncidentScreen.Panel? {
        guard let report, let incident = source?.narrator.incident, !incident.gaps.isEmpty else {
            return nil
        }
        var panel = IncidentScreen.Panel(title: say("forecast.title"), lines: [])
        if IncidentModel.canSimulate(incident) { panel.hints = [("t", say("forecast.screen.try"))] }
        if fitsHeadline { panel.hints.append(("o", say("forecast.screen.open"))) }
        guard size.height >= SettingsPane.minimumHeight else { return panel }
        panel.lines = report.lines(width: size.width)
        if let table = report.table {
            panel.note = say("forecast.screen.runs", "runs" => forecast.runs)
            panel.lines =
                table.parts(width: size.width)[0].lines
                + [StyledLine("  " + say("forecast.notModelled"), .textDim)]
        }
        return panel
    }

    /// The headline's incident as a lesson for the main screen.
    var lesson: Model? {
        guard fitsHeadline, let text = report?.lesson?.text,
            let session = try? SessionParser().parse(Array(text.utf8)),
            let walkthrough = try? Walkthrough(session, isRecorded: true, limits: nil)
        else { return nil }
        return Model(walkthrough: walkthrough, startsPresentation: true)
    }

    /// - Returns: whether the page handled the key.
    mutating func handle(_ key: Key, in size: TerminalUI.Size) -> Bool {
        guard let typed = field?.text else {
            if key.onLatinKeyboard == .character("t") { (field, scroll) = (TextField(), 0) }
            return field != nil
        }
        let hidden = (report?.lines(width: size.width).count ?? 0) - size.height + 4
        errorText = nil
        switch key {
        case .endOfInput, .control("c"), .control("z"): return false
        case .escape: field = nil
        case .enter: if typed.isEmpty || typed == "q" { field = nil } else { add(typed) }
        case .down, .pageDown: scroll = max(0, min(hidden, scroll + (key == .down ? 1 : 10)))
        case .up, .pageUp: scroll = max(0, scroll - (key == .up ? 1 : 10))
        default: _ = field?.handle(key)
        }
        return true
    }

    private mutating func add(_ text: String) {
        do {
            let rows = custom + [try TuningChange.parse(text)]
            if tabulate(rows) { (custom, field) = (rows, TextField()) }
        } catch {
            errorText = ForecastFormatter(l10n: l10n).text(of: error)
        }
    }

    var prompt: PromptLine? {
        field.map {
            PromptLine(StyledLine(" " + say("forecast.screen.prompt"), .hintKey), field: $0)
        }
    }

    package func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let body = rect.dropLast(rows: 3)
        let lines = (report?.lines(width: rect.width) ?? []).dropFirst(scroll)
        let hidden = lines.count - body.height + 1
        let note = hidden > 0 ? "\(buffer.glyphs.moreBelow)\(hidden)" : ""
        let frame = PaneFrame(say("forecast.title"), note: note, isBoxed: false)
        let inside = frame.render(in: body, on: &buffer)
        buffer.write(lines, in: inside)
        let hint = TextMetrics.wrap(
            errorText ?? say("forecast.screen.hint"), columns: rect.width - 2
        )
        .prefix(2)
        let style: StyleRole = errorText == nil ? .hint : .noticeError
        buffer.write(
            hint.map { StyledLine(" " + $0, style) }, in: rect.suffix(rows: hint.count + 1))
        prompt?.render(in: rect.suffix(rows: 1), on: &buffer)
    }
}
