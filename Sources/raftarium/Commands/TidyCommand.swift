import ArgumentParser
import Localization
import Narrators
import RaftSim

/// `raftarium tidy`: rewrites a recording as its author would have written it by hand.
struct TidyCommand: ParsableCommand {
    static let configuration = CommandConfiguration(named: "tidy")

    @OptionGroup var language: LanguageOptions

    @Argument(help: .say("cli.trim.file"), completion: ArgumentCompletions.sources)
    var file: String

    func run() throws {
        let source = try ScriptSource.load(file)
        let walkthrough = try source.run()
        try source.checkCluster(walkthrough.runner)
        guard let session = walkthrough.tidied() else {
            try source.checkSimulated(walkthrough.runner)
            throw reportError(say("cli.tidy.fails", "name" => source.name), status: 1)
        }
        let script = RewrittenScript(session: session, source: source)
        printScript(script.text)
        script.listCaptionsOnOtherBranches(of: walkthrough)
    }
}
