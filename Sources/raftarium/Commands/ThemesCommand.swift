import ArgumentParser
import Localization
import Narrators
import Platform
import TerminalUI
import UIState
import Visualizer

/// `raftarium themes`: lists the themes that `--theme` accepts.
struct ThemesCommand: ParsableCommand {
    static let configuration = CommandConfiguration(named: "themes")

    @OptionGroup var language: LanguageOptions

    func run() throws {
        let folder = ConfigFolder()
        let library = ThemeLibrary(folder: folder.themes)
        let width = (library.names.map(\.count).max() ?? 0) + 2
        for entry in library.entries {
            printOut(
                TextMetrics.pad(entry.name, columns: width) + ThemeFormatter(l10n).note(entry))
        }
        printOut("\n" + say("cli.themes.own", "folder" => folder.themes.path))
        printOut(say("cli.themes.nodeColors"))
        for (_, reason) in library.broken { printError(reason) }
        for problem in library.problems { printError(problem) }
    }
}
