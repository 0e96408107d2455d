import CursesTerminal
import Localization
import Narrators
import Platform

/// The size of the terminal that standard output goes to.
enum TerminalSize {
    /// Nil if standard output goes to a file or a pipe.
    static var standardOutput: (columns: Int, rows: Int)? {
        var size = winsize()
        guard ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &size) == 0 else { return nil }
        return (Int(size.ws_col), Int(size.ws_row))
    }

    /// The width at which paragraphs are wrapped.
    static let textColumns: Int = {
        let widest = 88
        guard let terminal = standardOutput, terminal.columns > 0 else { return widest }
        return min(widest, max(40, terminal.columns))
    }()

    /// The width that a table may fill.
    static var tableColumns: Int { max(standardOutput?.columns ?? 0, textColumns) }
}

/// The terminal's keyboard, available even if standard input is redirected.
struct ControllingTerminal {
    private let descriptor: Int32

    /// - Returns: nil if the program has no terminal.
    init?() {
        descriptor = isatty(STDIN_FILENO) == 1 ? STDIN_FILENO : CursesTerminal.openKeyboard()
        guard descriptor >= 0, isatty(descriptor) == 1 else { return nil }
    }

    /// Whether the next line is empty; anything else means no.
    func readsEnter() -> Bool { readLine() == "" }

    /// The next line without its line break; nil at the end of the input.
    func readLine() -> String? {
        var bytes = [UInt8](repeating: 0, count: 256)
        let count = read(descriptor, &bytes, bytes.count)
        guard count > 0, bytes[count - 1] == UInt8(ascii: "\n") else { return nil }
        return String(decoding: bytes[..<(count - 1)], as: UTF8.self)
    }

    func replaceInput() { dup2(descriptor, STDIN_FILENO) }
}

extension TerminalError {
    /// The error message: what is missing, and what may help.
    var message: String {
        switch self {
        case .notATerminal: say("cli.terminal.none")
        case .noKeyboard: say("cli.terminal.noKeyboard")
        case .unknown(""): say("cli.terminal.noName")
        case .unknown(let name): say("cli.terminal.unknown", "name" => name)
        case .cannotPlaceCursor(let name): say("cli.terminal.noCursor", "name" => name)
        }
    }
}

/// The message printed if the program crashes: where the recording was saved, and what to report.
enum CrashMessage {
    /// Builds the message in advance, because a signal handler cannot build it.
    static func prepare(recording: URL?, terminal: String) {
        var lines = [say("cli.crash.isBug")]
        let name = terminal.isEmpty ? say("cli.info.notSet") : terminal
        var facts = [say("cli.crash.lines"), Raftarium.version, "TERM=\(name)"]
        if let path = recording?.path {
            lines.append(say("cli.crash.kept", "file" => path.shellQuoted))
            facts.insert(say("cli.crash.file"), at: 0)
        }
        lines.append(say("cli.crash.report", "facts" => facts.joined(separator: ", ")))
        CursesTerminal.setCrashMessage("\n" + lines.joined(separator: "\n") + "\n")
    }
}
