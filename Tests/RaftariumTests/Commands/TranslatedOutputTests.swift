import ContentLibrary
import LogChecker
import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing
import Visualizer

@testable import Controls
@testable import UIState
@testable import raftarium

@Suite("The command line in another language")
struct TranslatedOutputTests {
    /// Names that are never translated.
    static let names: Set<String> = {
        var names: Set = [
            "raftarium", "TERM", "xterm", "xterm-256color", "linux", "dumb", "auto", "file", "name",
            "one", "hall",
            "story", "messages", "phases", "keys", "esc", "ASCII", "Unicode", "truecolor",
            "disabled", "README", "en", "or", "dark", "light", "xyzzy", "COLORTERM", "nodes",
            "seed", "split-vote", "figure-8", "raft", "true", "violation", "replication",
            "persistence", "snapshots", "manual", "svg", "png",
        ]
        names.formUnion(Raftarium.commandNames)
        for command in Raftarium.configuration.subcommands {
            names.formUnion(command.configuration.aliases)
        }
        names.formUnion(HelpTopic.allCases.map(\.rawValue))
        names.formUnion(Arrangement.allCases.map(\.rawValue))
        names.formUnion(PictureKind.allCases.map(\.rawValue))
        names.formUnion(RuleSet.allCases.map(\.rawValue))
        names.formUnion(AttachCommand.Faults.allCases.map(\.rawValue))
        names.formUnion(LoggingSnippet.allCases.map(\.rawValue))
        names.formUnion(BuiltInThemes.all.map(\.name))
        names.formUnion(ScenarioLibrary.groups.map(\.name))
        names.formUnion(Bug.allCases.map(\.name))
        for row in ConfigRow.table { names.insert(row.name) }
        for row in Action.table {
            names.formUnion(row.bindings.map(\.name) + [row.action.configName])
        }
        return names
    }()

    /// The words in Latin letters, excluding names, options, paths and quoted text.
    static func english(in text: String) -> [String] {
        let quoted = text.split(separator: "\"", omittingEmptySubsequences: false)
        let free = stride(from: 0, to: quoted.count, by: 2).map { quoted[$0] }
        return free.joined().split(whereSeparator: \.isWhitespace).flatMap { token -> [String] in
            let bare = token.drop { !$0.isLetter && !"-/<~".contains($0) }
            if bare.first.map({ "-/<~".contains($0) }) != false || token.contains("=") { return [] }
            let words = bare.split { !($0.isLetter || $0.isNumber || $0 == "-" || $0 == "_") }
            return words.map(String.init).filter { word in
                word.filter { $0.isASCII && $0.isLetter }.count > 1 && !names.contains(word)
            }
        }
    }

    @Test("help has no English word but names", .slow)
    func help() throws {
        let program = try TranslatedProgram()
        for command in sample(2, of: [""] + Raftarium.commandNames) {
            let (output, code) = try program.run([command, "--help"].filter { !$0.isEmpty })
            #expect(code == 0)
            #expect(TranslatedOutputTests.english(in: output) == [], "\(command): \(output)")
        }
    }

    @Test("linear mode reads the configuration and reports invalid settings")
    func linear() throws {
        let program = try TranslatedProgram()
        let file = try program.folder.write("them = 1\n", to: "own.toml")
        let call = ["watch", "--linear", "--config", file]
        let (output, code) = try program.run(call, isForeign: false)
        #expect(code == 0)
        #expect(output.contains("own.toml:1: there is no setting them"), "\(output)")
    }

    @Test("reports and errors have no English word but names", .slow)
    func reports() throws {
        let program = try TranslatedProgram()
        let calls: [([String], Int32)] = [
            (["info"], 0), (["themes"], 0), (["help"], 0), (["help", "signs"], 0),
            (["help", "xyzzy"], 1), (["help", "verify"], 0),
            (["--print-config"], 0), (["--bogus"], 2), (["watch", "--nodes", "99"], 2),
            (["watch", "--nodes"], 2), (["watch", "--layout", "x"], 2), (["watch"], 2),
            (["watch", "--theme", "x"], 2), (["fmt"], 2), (["fmt", "/no/such"], 2),
            (["run", "/no/such"], 2), (["scenarios", "xyzzy"], 2), (["resume"], 2),
            (["export", "split-vote"], 2), (["verify", "split-vote"], 0), (["trim", "x"], 2),
            (["fuzz", "--seeds", "1..2", "--threads", "1"], 0),
        ]
        for (call, wanted) in sample(3, of: calls) {
            let (output, code) = try program.run(call)
            #expect(code == wanted, "\(call): \(output)")
            #expect(TranslatedOutputTests.english(in: output) == [], "\(call): \(output)")
        }
    }
}
