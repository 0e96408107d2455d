import Localization
import Narrators
import RaftSim

/// Names what works in place of an option that the UI doesn't have.
enum GuessedOption {
    /// The subcommands that open the UI with a simulated cluster.
    private static let screenCommands = ["watch", "replay", "resume"]

    /// - Parameter message: the parser's error, which is always in English.
    /// - Returns: nil if the error is about something else, or there is no advice.
    static func advice(after message: String, arguments: [String]) -> String? {
        let otherCommands = Raftarium.commandNames.filter { !screenCommands.contains($0) }
        guard !otherCommands.contains(arguments.first ?? ""),
            let match = message.firstMatch(of: /Unknown option '--([a-z-]+)/)
        else { return nil }
        let name = String(match.1)
        switch name {
        case "replay", "load", "open", "file", "script": return say("cli.guess.replay")
        case "speed", "fast", "slow": return say("cli.guess.speed")
        case "no-color", "no-colors", "no-colour", "nocolor", "mono":
            return say("cli.guess.noColor")
        case "light", "dark": return say("cli.guess.theme", "kind" => name)
        case "lesson", "lessons": return say("cli.guess.lessons")
        case _ where Raftarium.commandNames.contains(name):
            return say("cli.guess.subcommand", "name" => name)
        default: return OptionRow.named(name).map { say("cli.guess.option", "name" => $0.name) }
        }
    }
}
