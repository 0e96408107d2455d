import AttachProcess
import Localization
import Narrators
import Platform

/// The shell command that `VISUAL` or `EDITOR` names.
struct Editor {
    let command: String

    static var configured: Editor? {
        ["VISUAL", "EDITOR"].compactMap { ProcessInfo.processInfo.environment[$0] }
            .first { !$0.allSatisfy(\.isWhitespace) }.map(Editor.init)
    }

    /// The arguments that open a file at a line. The program's path may be quoted, or follow `env`.
    func arguments(file path: String, line: Int) -> [String] {
        let file = path.hasPrefix("/") ? path : "./" + path
        let words = command.split { " \"'".contains($0) }
        for word in words {
            switch word.split(separator: "/").last?.prefix(while: { $0 != "." }) {
            case "code", "code-insiders", "codium", "cursor": return ["--goto", "\(file):\(line)"]
            case "subl", "zed", "hx": return ["\(file):\(line)"]
            case "goland", "idea": return ["--line", "\(line)", file]
            default: continue
            }
        }
        return ["+\(line)", file]
    }

    /// Waits for the editor.
    /// - Returns: what went wrong, if anything.
    func open(file path: String, line: Int) -> String? {
        guard access(path, F_OK) == 0 else { return say("source.fileGone", "file" => path) }
        // A path with spaces is often left unquoted.
        let script = access(command, X_OK) == 0 ? #""$0" "$@""# : command + #" "$@""#
        let code = ChildProcess.runInForeground(
            ["/bin/sh", "-c", script, command] + arguments(file: path, line: line))
        return switch code {
        case 0: nil
        case 126, 127: say("source.editorNotRun", "editor" => command)
        default: say("source.editorFailed", "editor" => command, "code" => Int(code))
        }
    }
}
