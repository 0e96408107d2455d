import Exports
import LogChecker
import LogReports
import Narrators
import Platform
import RaftSim
import TerminalUI
import Visualizer

/// Shows a logged run on the same screen as a lesson, or writes it as an HTML page to share.
struct ObservedScreen {
    private let window: RunWindow
    private let appearance: AppearanceOptions

    /// - Throws: `ExitCode(2)` if the log describes no cluster that can be shown.
    init(_ window: RunWindow?, _ appearance: AppearanceOptions) throws {
        guard let window, !window.servers.isEmpty else { throw reportError(say("explain.nothing")) }
        guard window.canBeShown else { throw reportError(say("explain.tooManyServers")) }
        (self.window, self.appearance) = (window, appearance)
    }

    /// Whether a user is at the terminal, so that the program can offer to open the run.
    static func canOffer(_ appearance: AppearanceOptions) -> Bool {
        isatty(STDOUT_FILENO) == 1 && !appearance.linear.isOn && ControllingTerminal() != nil
    }

    /// Offers to open the run.
    static func isWanted() -> Bool {
        printOut("\n" + say("explain.offer"))
        return ControllingTerminal()?.readsEnter() == true
    }

    /// Opens the run at the moment of the first violation.
    func show() throws {
        // The log may have been piped to standard input, which is needed for the keyboard.
        if !appearance.linear.isOn, isatty(STDIN_FILENO) == 0 {
            ControllingTerminal()?.replaceInput()
        }
        var model = Model(walkthrough: try makeWalkthrough(window, hasCaption: false))
        model.begin(watching: window.presenter.markName)
        if let notice = window.presenter.notice { model.state.showNotice(notice) }
        try appearance.show(model)
    }

    /// Opens a run that is still in progress, and shows new log lines as they are written.
    func show(_ log: GrowingLog) throws {
        guard let walkthrough = try reportingFailure(log.begin) else { return }
        ControllingTerminal()?.replaceInput()
        var model = Model(walkthrough: walkthrough)
        model.begin(watching: window.presenter.markName)
        model.state.showNotice(
            (window.presenter.notice.map { $0 + " " } ?? "") + say("explain.goesOn"))
        try appearance.show(model, arrivals: log.poll)
    }

    func write(to file: String) throws {
        // Only the lines around the first violation: the page must stay small enough to send.
        let part = window.publicPart(before: 1_500, after: 500)
        let walkthrough = try makeWalkthrough(part, hasCaption: true)
        guard var script = try? ExportSource(walkthrough) else {
            throw reportError(say("explain.nothing"))
        }
        script.catalog = l10n.catalog
        let page = HTMLPage.html(
            script, span: script.whole, name: say("explain.title"),
            dark: Theme.builtIn("default-dark"), light: Theme.builtIn("default-light"))
        try OutputFile.write(page, to: file)
    }

    private func makeWalkthrough(_ window: RunWindow, hasCaption: Bool) throws -> Walkthrough {
        try reportingFailure { () throws(Walkthrough.Failure) in
            try window.presenter.walkthrough(hasCaption: hasCaption)
        }
    }

    private func reportingFailure<Run>(_ run: () throws(Walkthrough.Failure) -> Run) throws -> Run {
        do { return try run() } catch {
            throw reportError(ErrorFormatter(l10n).message(error))
        }
    }
}
