import Platform

/// Tells a paste from typing, on a terminal that edits its lines itself.
enum TerminalPaste {
    /// A terminal sends a paste at once, but perhaps in several pieces.
    private static let pauseMilliseconds: Int32 = 30

    /// Whether more input has come along with the line that was just read.
    ///
    /// A paste may lack its last newline, and a terminal holds back such a line. It shows it only
    /// while its line editing is off.
    static var continues: Bool {
        var editing = termios()
        guard tcgetattr(STDIN_FILENO, &editing) == 0 else { return false }
        var unedited: termios = editing
        unedited.c_lflag &= ~tcflag_t(ICANON)
        tcsetattr(STDIN_FILENO, TCSANOW, &unedited)
        defer { tcsetattr(STDIN_FILENO, TCSANOW, &editing) }
        var input = pollfd(fd: STDIN_FILENO, events: Int16(POLLIN), revents: 0)
        return poll(&input, 1, pauseMilliseconds) > 0
    }
}
