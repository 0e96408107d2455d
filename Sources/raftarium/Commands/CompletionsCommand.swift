import ArgumentParser
import TerminalUI

/// `raftarium completions SHELL`: prints the script that gives a shell tab completion.
struct CompletionsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(named: "completions")

    @OptionGroup var language: LanguageOptions

    @Argument(help: .say("cli.completions.shell"), completion: .list(["bash", "zsh", "fish"]))
    var shell: String

    func run() throws {
        guard let kind = CompletionShell(rawValue: shell) else {
            throw ValidationError(say("cli.completions.noSuchShell"))
        }
        let script = Raftarium.completionScript(for: kind)
        printOut(CompletionsCommand.patched(script, for: kind))
    }

    /// The parser's script with three fixes: its built-in `help` command, which would hide ours, is
    /// removed; scenarios are offered wherever a subcommand is; and so are the options of `watch`,
    /// because that is the default subcommand.
    private static func patched(_ script: String, for shell: CompletionShell) -> String {
        var lines = script.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
        let starts = lines.indices.filter { lines[$0] == "_raftarium_help() {" }
        if starts.count == 2, let end = lines[starts[1]...].firstIndex(of: "}") {
            lines.removeSubrange(starts[1]...end)
        }
        lines.removeAll { $0.firstRange(of: "Show subcommand help information.") != nil }
        let request = "---completion watch -- positional@0"
        switch shell {
        case .bash:
            insert(
                "if [[ \"${cur}\" = -* || \"${prev}\" = -* ]]; then _raftarium_watch; return; fi",
                after: "# Offer subcommand completions", in: &lines)
            insert(
                "__raftarium_add_completions -W \"$(__raftarium_custom_complete \(request) "
                    + "\"${COMP_CWORD}\" \"$(__raftarium_cursor_index_in_current_word)\")\"",
                after: "# Offer subcommand completions", in: &lines)
        case .zsh:
            offerOptions(in: &lines)
            insert(
                "__raftarium_custom_complete \(request) \"${current_word_index}\" "
                    + "\"$(__raftarium_cursor_index_in_current_word)\" && ret=0",
                after: "_describe -V subcommand subcommands && ret=0", in: &lines)
        default:
            let watch = "_flags_or_options \"raftarium watch\""
            let own = lines.filter { line in
                let isOption = line.firstRange(of: watch) != nil
                let isCommon = ["\" version'", "\" h help'"].contains(where: line.containsSubstring)
                return line.firstRange(of: request) != nil || isOption && !isCommon
            }
            lines += own.map { $0.replacing("\"raftarium watch\"", with: "\"raftarium\"") }
        }
        return lines.joined(separator: "\n")
    }

    /// For zsh: also offers the options of `watch` at the top level, before any subcommand.
    private static func offerOptions(in lines: inout [String]) {
        guard let start = lines.firstIndex(of: "_raftarium_watch() {"),
            let end = lines[start...].firstIndex(of: "}"),
            let index = lines.firstIndex(where: { $0.hasSuffix("local -ar arg_specs=(") })
        else { return }
        let values = lines[start..<end].filter { $0.hasPrefix("    local -ar ___") }
        let options = lines[start..<end].filter {
            $0.hasPrefix("        '--") && !$0.hasPrefix("        '--version")
        }
        lines.insert(contentsOf: options, at: index + 1)
        lines.insert(contentsOf: values, at: index)
    }

    private static func insert(_ line: String, after marker: String, in lines: inout [String]) {
        guard let found = lines.firstIndex(where: { $0.hasSuffix(marker) }) else { return }
        lines.insert(line, at: found + 1)
    }
}
