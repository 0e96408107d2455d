import AttachProcess
import Platform

/// `:export`: runs `raftarium export` on the session's recording, in the user's terminal. There,
/// its progress shows, ctrl-c cancels it, and its Markdown can be copied.
struct SessionExport {
    let recording: String
    /// As they were typed. A shell reads them, so that quotes and `~` work as usual.
    let arguments: String

    /// The arguments, with the option that a leading file's name stands for.
    var options: String {
        let trimmed: Substring = arguments.drop(while: \.isWhitespace)
        guard !trimmed.hasPrefix("-") else { return String(trimmed) }
        let quote: Character? = trimmed.first.flatMap { "\"'".contains($0) ? $0 : nil }
        let file: Substring = trimmed.dropFirst(quote == nil ? 0 : 1).prefix { $0 != quote ?? " " }
        let option: String? = ExportFormat(named: String(file))?.traits.option
        return [option, String(trimmed)].compactMap(\.self).joined(separator: " ")
    }

    /// - Returns: an error message if it has failed.
    func run() -> String? {
        let script = "\"$0\" export \"$1\" \(options)"
        let code: Int32 = ChildProcess.runInForeground([
            "/bin/sh", "-c", script, Raftarium.path, recording,
        ])
        _ = ChildProcess.runInForeground([
            "/bin/sh", "-c", "printf '\\n%s ' \"$0\" > /dev/tty; read -r _ < /dev/tty",
            say("cli.export.pressEnter"),
        ])
        return code == 0 ? nil : say("cli.export.failedInSession")
    }
}
