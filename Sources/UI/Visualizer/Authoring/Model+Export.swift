/// Exports the session without leaving it. The program does the work, from the recording,
/// which it has in memory even if that is not on disk.
extension Model {
    /// - Returns: false without arguments.
    package mutating func requestExport(_ arguments: String) -> Bool {
        guard !arguments.allSatisfy({ $0.isWhitespace }) else { return false }
        state.pause()
        if !preferences.host.hasFiles {
            state.showError(l10n.say("host.noExport"))
        } else if runner.isRecorded {
            runner.noteProgress(now: true)
            exportRequest = arguments
        } else {
            state.showError(state.recordingAdvice)
        }
        return true
    }

    /// Whether the user has asked to quit, and can still be asked to save something first.
    package var canPostponeQuit: Bool { hasQuit && !input.hasEnded }

    package mutating func postponeQuit(warning: String) {
        hasQuit = false
        state.pause()
        state.showError(warning)
    }

    /// Lends the terminal to a program before the next frame.
    /// - Parameter program: returns an error message, if it has one.
    package mutating func lendTerminal(to program: @escaping () -> String?) {
        guest = Guest(run: program)
    }
}
