import ArgumentParser
import CursesTerminal
import Localization
import Narrators
import Platform
import TerminalUI

/// `raftarium info`: shows where its files are, what it detected about the terminal, and why.
struct InfoCommand: ParsableCommand {
    static let configuration = CommandConfiguration(named: "info")

    @OptionGroup var display: DisplayOptions

    func run() throws {
        let appearance = try ResolvedAppearance(display, opensScreen: false)
        let build = say(Raftarium.isOptimized ? "cli.info.optimised" : "cli.info.notOptimised")
        let paths = [
            (say("cli.info.configuration"), path(appearance.folder.file)),
            (say("cli.info.ownThemes"), path(appearance.folder.themes)),
            (say("cli.info.recordings"), path(StateFolder().recordings)),
            (say("cli.info.language"), ProgramLanguage.current.source),
            (say("cli.info.compiled"), build),
        ]
        printOut(Raftarium.version)
        printTable((paths + terminalRows(appearance)).map { ($0, $1) }, minWidth: 0)
        let problems = appearance.problems + ProgramLanguage.current.problems
        guard !problems.isEmpty else { return }
        printOut("\n" + say("cli.info.unusable"))
        for problem in problems { printOut("  \(problem)") }
    }

    private func path(_ url: URL) -> String {
        let exists = FileManager.default.fileExists(atPath: url.path)
        return exists ? url.path : say("cli.info.notThere", "path" => url.path)
    }

    private func terminalRows(_ appearance: ResolvedAppearance) -> [(String, String)] {
        let plan = appearance.plan
        let term = appearance.environment["TERM"] ?? ""
        let entry = CursesTerminal.terminfoColors
        let background = say(plan.background.value == .dark ? "cli.info.dark" : "cli.info.light")
        let symbols = plan.glyphs.value != .unicode ? "ASCII" : "Unicode"
        let rate = say("cli.info.perSecond", "count" => plan.framesPerSecond.value)
        return [
            ("TERM", name(term, substitute: CursesTerminal.substitute)),
            (say("cli.info.size"), size),
            (say("cli.info.answers"), answers(appearance)),
            (say("cli.info.colors"), because(colors(plan.color.value, entry), plan.color.reason)),
            (say("cli.info.background"), because(background, plan.background.reason)),
            (say("cli.info.theme"), because(appearance.themeName, themeReason(appearance))),
            (say("cli.info.signs"), because(symbols, symbolsReason(plan))),
            (say("cli.info.wholeFrames"), yesOrNo(plan.isSynchronized)),
            (say("cli.info.frames"), because(rate, plan.framesPerSecond.reason)),
            (say("cli.info.mouse"), yesOrNo(plan.usesMouse)),
            (say("cli.info.layout"), because(plan.layout.value.rawValue, plan.layout.reason)),
            (say("cli.info.picture"), because(plan.picture.value.rawValue, plan.picture.reason)),
        ]
    }

    private func name(_ term: String, substitute: String?) -> String {
        guard let substitute else { return term.isEmpty ? say("cli.info.notSet") : term }
        return term.isEmpty
            ? say("cli.info.noName", "substitute" => substitute)
            : say("cli.info.substitute", "name" => term, "substitute" => substitute)
    }

    private func because(_ value: String, _ why: String) -> String { "\(value) (\(why))" }

    private func yesOrNo(_ decision: AppearanceDecision<Bool>) -> String {
        because(say(decision.value ? "cli.info.yes" : "cli.info.no"), decision.reason)
    }

    /// A locale forwarded by ssh is often not installed; another one then supplies the characters.
    private func symbolsReason(_ plan: AppearancePlan) -> String {
        let missing = CursesTerminal.missingLocale
        let why = plan.glyphs.reason
        return missing.isEmpty
            ? why : say("cli.info.missingLocale", "why" => why, "locale" => missing)
    }

    private var size: String {
        guard let size = TerminalSize.standardOutput else { return say("cli.info.noTerminal") }
        return "\(size.columns)x\(size.rows)"
    }

    private func answers(_ appearance: ResolvedAppearance) -> String {
        switch appearance.reasonNotToAsk {
        case .noTerminal: say("cli.info.noTerminal")
        case .linear: say("cli.info.notAskedLinear")
        case .config: say("cli.info.notAskedConfig")
        case .dumb: say("cli.info.notAskedDumb")
        case nil: appearance.replies.isComplete ? say("cli.info.inTime") : say("cli.info.noAnswer")
        }
    }

    /// The color depth actually used, given the requested one and the terminfo entry.
    private func colors(_ choice: ColorChoice, _ entry: Int) -> String {
        let supported = ColorDepth(colors: entry)
        // A terminfo entry that has colors is overridden if 256 or more are demanded.
        let isWidened = choice.forcedDepth.map { $0 >= .colors256 } == true && supported > .mono
        return (isWidened ? choice.depth : min(choice.depth, supported)).name
    }

    private func themeReason(_ appearance: ResolvedAppearance) -> String {
        let requested = appearance.plan.theme
        guard appearance.themeName != requested.value else { return requested.reason }
        return say("cli.info.unusableTheme", "why" => requested.reason, "theme" => requested.value)
    }
}
