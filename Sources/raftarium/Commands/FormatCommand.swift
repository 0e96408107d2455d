import ArgumentParser
import RaftSim

/// `raftarium fmt`: formats a script in its canonical form.
struct FormatCommand: ParsableCommand, ValidatedCommand {
    static let configuration = CommandConfiguration(named: "fmt")

    @Flag(name: [.short, .long], help: .say("cli.fmt.write"))
    var write = false

    @Flag(help: .say("cli.fmt.check"))
    var check = false

    @OptionGroup var language: LanguageOptions

    @Argument(help: .say("cli.fmt.files"), completion: .file())
    var files: [String]

    func validateOptions() throws {
        try reject(say("cli.fmt.noFile"), if: files.isEmpty)
        try reject(say("cli.fmt.both"), if: write && check)
        try reject(say("cli.fmt.standardInput"), if: write && files.contains("-"))
    }

    func run() throws {
        var needsFormatting = false
        for file in files.map(ScriptSource.path) {
            let source = try ScriptSource.load(file)
            let text = SessionParser(file: source.name).formatted(source.text)
            let isChanged = Array(text.utf8) != source.text
            if check, isChanged {
                needsFormatting = true
                printOut(source.name)
            }
            // A line that looks unfinished is left out, but someone may have typed it.
            let losesLine: Bool = source.unfinishedLine != nil
            if write, isChanged { try TextFile.replace(file, with: text, keepsOld: losesLine) }
            if !check, !write { printScript(text) }
        }
        if needsFormatting { throw ExitCode(1) }
    }
}
