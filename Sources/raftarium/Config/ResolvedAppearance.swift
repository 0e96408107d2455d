import CursesTerminal
import Localization
import Narrators
import Platform
import TerminalUI
import UIState
import Visualizer

/// The appearance of the screen, decided from the flags, the configuration and terminal queries.
struct ResolvedAppearance {
    let folder: ConfigFolder
    let config: Config
    /// Whether the last frame stays on the screen above the shell's prompt.
    private(set) var staysOnScreen = false
    private(set) var keepsRecordings = true
    let library: ThemeLibrary
    let environment: [String: String]
    /// Why the terminal was not queried; nil if it was.
    let reasonNotToAsk: QuerySkipReason?
    let replies: TerminalReplies
    let plan: AppearancePlan
    /// The problems found in the configuration and the themes, each with its location.
    let problems: [String]

    /// The appearance of a screen that is about to open.
    init(_ options: AppearanceOptions) throws {
        try self.init(options.display, opensScreen: true)
        staysOnScreen = options.staysOnScreen
        keepsRecordings = !options.noRecord
    }

    /// - Throws: if a flag names a file or a theme that does not exist.
    init(_ options: DisplayOptions, opensScreen: Bool) throws {
        environment = ProcessInfo.processInfo.environment
        folder = ConfigFolder(flag: options.config, environment: environment)
        var problems: [String] = []
        (config, problems) = try ResolvedAppearance.read(folder)
        library = ThemeLibrary(folder: folder.themes)
        problems += library.problems + library.broken.map(\.reason)
        if let theme = options.theme, library.named(theme) == nil {
            throw reportError(library.errorMessage(theme))
        }
        reasonNotToAsk = ResolvedAppearance.reasonNotToAsk(options, config, environment)
        replies =
            reasonNotToAsk == nil
            ? CursesTerminal.query(opensScreen: opensScreen) : TerminalReplies()
        let flags = AppearanceFlags(
            theme: options.theme, color: ColorDepth(name: options.color), isASCII: options.ascii,
            layout: options.layout, isHall: options.hall, picture: options.picture)
        if let theme = config.theme, library.named(theme) == nil {
            let reason = library.errorMessage(theme)
            problems.insert("\(folder.file.path): theme: \(reason)", at: 0)
        }
        plan = AppearancePlan(
            flags: flags, config: config, environment: environment, replies: replies,
            isUTF8: CursesTerminal.isUTF8, hasWideText: CursesTerminal.hasWideText)
        self.problems = problems
    }

    /// A reason not to query the terminal.
    enum QuerySkipReason { case noTerminal, linear, config, dumb }

    private static func reasonNotToAsk(
        _ options: DisplayOptions, _ config: Config, _ environment: [String: String]
    ) -> QuerySkipReason? {
        guard isatty(STDIN_FILENO) == 1, isatty(STDOUT_FILENO) == 1 else { return .noTerminal }
        if options.linear.isOn { return .linear }
        if !config.asksTerminal { return .config }
        return environment["TERM"] == "dumb" ? .dumb : nil
    }

    static func read(_ folder: ConfigFolder) throws -> (Config, [String]) {
        guard FileManager.default.fileExists(atPath: folder.file.path) else {
            guard !folder.isNamed else {
                throw reportError(say("cli.config.noFile", "file" => folder.file.path))
            }
            return (Config(), [])
        }
        let file: String = folder.file.path
        do { return Config.read(try ScriptFile.settings(in: file), file: file) } catch {
            guard !folder.isNamed else { throw reportError(error.message(file: file)) }
            return (Config(), [error.message(file: file)])
        }
    }

    func openTerminal() throws -> CursesTerminal {
        var options: CursesTerminal.Options = terminalOptions
        options.hasChosenGlyphs = config.glyphs != nil
        let asked: TerminalReplies? = reasonNotToAsk == nil ? replies : nil
        do { return try CursesTerminal.open(options, after: asked) } catch {
            throw reportError(error.message)
        }
    }

    var terminalOptions: CursesTerminal.Options {
        CursesTerminal.Options(
            color: plan.color.value, glyphs: plan.glyphs.value, usesMouse: plan.usesMouse.value,
            isSynchronized: plan.isSynchronized.value, staysOnScreen: staysOnScreen,
            tellsBackground: replies.reportsBackground, background: plan.knownBackground?.value)
    }

    /// The theme to show: the chosen one or, if that is broken, the default for the background.
    var themeName: String {
        if library.named(plan.theme.value) != nil { return plan.theme.value }
        return plan.background.value == .light ? "default-light" : "default-dark"
    }

    /// Applies the user's settings to a model. The script's own settings take precedence.
    func prepare(_ model: inout Model, showsStats: Bool) {
        model.preferences.themes = ThemeChoices(
            library.entries, broken: library.broken, chosen: themeName)
        model.preferences.keyMap = KeyMap(config.keys)
        model.help.library = .builtIn
        model.preferences.configFile = folder.file.pathFromHome
        model.preferences.layout = plan.layout.value
        model.preferences.rules = model.preferences.rules ?? config.rules
        model.preferences.hasMotion = config.hasMotion
        model.preferences.showsHints = config.showsHints
        model.preferences.showsStats = showsStats
        model.preferences.keepsRecordings = keepsRecordings
        model.preferences.usesMouse = plan.usesMouse.value
        model.preferences.followsBackground = plan.followsBackground
        model.state.prefer(speed: config.speed, detail: config.detail, words: config.words)
        model.state.preferPicture(option: plan.flags.picture, setting: config.picture)
        model.announceLessonRules()
        guard let first = problems.first else { return }
        let rest = problems.count - 1
        model.state.showNotice(
            rest > 0 ? say("cli.look.moreProblems", count: rest, "first" => first) : first,
            isError: true)
    }
}
