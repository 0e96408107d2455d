import CursesTerminal
import IncidentUI
import Localization
import LogReports
import Narrators
import Platform
import TerminalUI
import UIState
import Visualizer

/// Connects the incident screen to the real terminal, the logs and the file system.
final class IncidentSession: IncidentHost {
    private let logs: IncidentLogs
    private let followed: FollowedLogs?
    private let appearance: ResolvedAppearance
    /// Warnings about simulations that could not be recorded, printed on exit.
    private var warnings: [String] = []

    init(
        _ logs: IncidentLogs, following followed: FollowedLogs? = nil, appearance: AppearanceOptions
    )
        throws
    {
        // The log may have arrived on standard input, which is now needed for the keyboard.
        if isatty(STDIN_FILENO) == 0 { ControllingTerminal()?.replaceInput() }
        (self.logs, self.followed) = (logs, followed)
        self.appearance = try ResolvedAppearance(appearance)
    }

    func show(_ screen: IncidentScreen, settings: SettingsPane) throws {
        var (screen, terminal) = (screen, try appearance.openTerminal())
        CrashMessage.prepare(recording: nil, terminal: CursesTerminal.name)
        screen.keyMap = KeyMap(appearance.config.keys)
        terminal.show(
            ThemeChoices(appearance.library.entries, chosen: appearance.themeName).entry.theme)
        var app = IncidentApp(screen: screen, settings: settings, terminal: terminal, host: self)
        app.run()
        app.terminal.awaitLateReplies()
        CursesTerminal.close()
        CursesTerminal.reraiseExitSignal()
        for problem in appearance.problems + warnings { printError(problem) }
    }

    var isFollowing: Bool { followed != nil }

    func poll() -> IncidentReport? { followed?.poll() }

    func anonymized(_ report: IncidentReport) -> IncidentReport {
        logs.report(checked: report.checked, isAnonymous: true)
    }

    /// Saves the page in the working directory, under an unused name.
    func save(_ report: IncidentReport) -> String {
        var (file, number) = ("incident.html", 1)
        while FileManager.default.fileExists(atPath: file) {
            number += 1
            file = "incident-\(number).html"
        }
        let page = IncidentPage.html(of: report, tableWidth: TerminalSize.tableColumns)
        let signed = Data(ExportDigest.comment.signing(Array(page.utf8)))
        let isSaved = FileManager.default.createFile(atPath: file, contents: signed)
        return say(isSaved ? "incident.screen.saved" : "incident.screen.unsaved", "file" => file)
    }

    func open(_ model: Model, on terminal: inout CursesTerminal) {
        let recorder = Recorder(folder: StateFolder())
        recorder.writesToDisk = appearance.keepsRecordings
        var model = model
        model.state.setCatalog(l10n.catalog)
        appearance.prepare(&model, showsStats: false)
        if model.world.isObserved {
            var keys = appearance.config.keys
            keys[.quit] = KeyMap(keys).bindings(to: .quit) + [.key(.escape)]
            model.preferences.keyMap = KeyMap(keys)
        }
        var app = App(
            model: model, terminal: terminal, clock: realClock,
            write: {
                recorder.append($0)
                return recorder.writeError
            })
        app.didRecord = { recorder.serve(&$0) }
        app.run()
        terminal = app.terminal
        recorder.close()
        warnings += recorder.renameNotices + [recorder.exitWarning].compactMap(\.self)
    }
}
