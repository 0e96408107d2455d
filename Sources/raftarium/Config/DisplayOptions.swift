import ArgumentParser
import Localization
import Narrators
import RaftSim
import TerminalUI
import UIState
import Visualizer

/// The options that decide how the screen looks. `raftarium info` shows their effect.
struct DisplayOptions: ParsableArguments, ValidatedCommand {
    @Option(help: .say("cli.look.theme"), completion: ArgumentCompletions.themes)
    var theme: String?

    @Option(help: .say("cli.look.color"), completion: ArgumentCompletions.colors)
    var color = "auto"

    @Flag(help: .say("cli.look.ascii"))
    var ascii = false

    @Option(help: .say("cli.look.layout"))
    var layout: Arrangement?

    @Flag(help: .say("cli.look.hall"))
    var hall = false

    @Option(help: .say("cli.look.picture"))
    var picture: PictureKind?

    @OptionGroup var linear: LinearOptions

    @OptionGroup var language: LanguageOptions

    @Option(help: ArgumentHelp(say("cli.look.config"), valueName: "file"))
    var config: String?

    @Flag(help: .say("cli.look.printConfig"))
    var printConfig = false

    @Flag(help: .say("cli.look.writeConfig"))
    var writeConfig = false

    func validateOptions() throws {
        if printConfig { throw CleanExit.message(Config.commented) }
        if writeConfig {
            let file = try ConfigFolder(flag: config).writeDefaults()
            throw CleanExit.message(say("cli.look.configWritten", "file" => file.path))
        }
        try reject(say("cli.look.badColor"), if: !(["auto"] + ColorDepth.names).contains(color))
    }
}
