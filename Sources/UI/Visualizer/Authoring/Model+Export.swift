/// Exports the session without leaving it. The program does the work, from the recording.
extension Model {
    /// - Returns: false without arguments.
    mutating func requestExport(_ arguments: String) -> Bool {
        guard !arguments.allSatisfy(\.isWhitespace) else { return false }
        pause()
        if isRecording {
            runner.noteProgress(now: true)
            exportRequest = arguments
        } else {
            showError(l10n.say("notice.hasNoRecording"))
        }
        return true
    }

    /// Lends the terminal to a program before the next frame.
    /// - Parameter program: returns an error message, if it has one.
    package mutating func lendTerminal(to program: @escaping () -> String?) {
        guest = Guest(run: program)
    }
}
