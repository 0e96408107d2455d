import AttachProcess
import Platform
import Visualizer

/// `:export`: runs `raftarium export` on the session's recording, in the user's terminal. There,
/// its progress shows, ctrl-c cancels it, and its Markdown can be copied. A recording that is not
/// on disk goes through a pipe, which needs no room on any disk.
struct SessionExport {
    let recorder: Recorder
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
        let file: URL? = recorder.completeFile
        let script = "\"$0\" export \"$1\" \(options)"
        let code: Int32 = ChildProcess.runInForeground(
            ["/bin/sh", "-c", script, Raftarium.path, file?.path ?? "-"],
            input: file == nil ? recorder.contents : nil)
        guard code == 0 else { return say("cli.export.failedInSession") }
        if options.contains(ExportFormat.recording.traits.option) { recorder.noteCopy() }
        return nil
    }

    /// Like `run`, but leaves the output on the terminal until the user has read it.
    func runAndWait() -> String? {
        let problem: String? = run()
        _ = ChildProcess.runInForeground([
            "/bin/sh", "-c", "printf '\\n%s ' \"$0\" > /dev/tty; read -r _ < /dev/tty",
            say("cli.export.pressEnter"),
        ])
        return problem
    }

    /// Like `run`, for a line from a pipe or a file, which must not start other programs.
    func runUntrusted() -> String? {
        let hasOperator: Bool = arguments.unicodeScalars.contains(
            where: "`$;&|<>()".unicodeScalars.contains)
        return hasOperator ? say("cli.export.noShell") : run()
    }
}

extension Recorder {
    /// Does what the screen has asked for and needs the whole recording: an export, or quitting.
    func serve(_ model: inout Model) {
        if let arguments = model.exportRequest.take() {
            model.lendTerminal(to: SessionExport(recorder: self, arguments: arguments).runAndWait)
        }
        if model.canPostponeQuit, let warning = takeLossWarning(for: model) {
            model.postponeQuit(warning: warning)
        }
    }
}
