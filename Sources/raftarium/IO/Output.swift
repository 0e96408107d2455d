import ArgumentParser
import Localization
import Narrators
import TerminalUI

#if canImport(Glibc)
    @preconcurrency import Glibc
#elseif canImport(Musl)
    @preconcurrency import Musl
#else
    @preconcurrency import Darwin
#endif

// All output except the screen goes through one of these functions, so that untrusted text never
// reaches a terminal unsanitized.

/// Writes lines to standard output.
func printOut(_ text: String, terminator: String = "\n") {
    print(PlainText.lines(text), terminator: terminator)
}

/// Flushes buffered output, so that a program reading from a pipe receives it.
func flushOutput() { fflush(nil) }

/// Writes one line of JSON to standard output.
/// - Parameter isAnswer: whether another program waits for it.
func printJSON(_ line: String, isAnswer: Bool = false) {
    let plain = PlainText.json(line)
    guard isAnswer else { return print(plain) }
    // Unbuffered, so that the other side gets each answer at once.
    writeAll(plain + "\n", to: STDOUT_FILENO)
}

/// Writes a script to standard output. A file or a pipe gets it byte for byte, so that the
/// script stays the same; a terminal gets it sanitized.
func printScript(_ text: String) {
    writeAll(isatty(STDOUT_FILENO) == 1 ? PlainText.lines(text) : text, to: STDOUT_FILENO)
}

/// Writes an export to standard output, byte for byte as its file would hold it. Any untrusted text
/// in it is already sanitized.
func printExport(_ content: String) {
    writeAll(content, to: STDOUT_FILENO)
}

/// The same for an export that may be an image, which must not go to a terminal.
func printExport(bytes: [UInt8]) { writeAll(bytes[...], to: STDOUT_FILENO) }

/// Takes the place of standard error in one task. Tests run side by side in one process, so none of
/// them can redirect the file.
let errorReceiver = TaskLocal<(@Sendable (String) -> Void)?>(wrappedValue: nil)

/// Writes lines to standard error.
func printError(_ text: String) {
    if let receive = errorReceiver.get() { return receive(text) }
    writeAll(PlainText.lines(text) + "\n", to: STDERR_FILENO)
}

/// Rewrites one line on a terminal, for work that takes a while; nil clears it.
func showProgress(_ text: String?) {
    guard isatty(STDERR_FILENO) == 1 else { return }
    writeAll("\r\u{1B}[K" + PlainText.lines(text ?? ""), to: STDERR_FILENO)
}

/// Writes the whole text, however long it is.
private func writeAll(_ text: String, to file: Int32) { writeAll(ArraySlice(text.utf8), to: file) }

private func writeAll(_ all: ArraySlice<UInt8>, to file: Int32) {
    // Flush first, so that earlier `print` output stays in order.
    fflush(nil)
    var bytes: ArraySlice<UInt8> = all
    while !bytes.isEmpty {
        let count = bytes.withUnsafeBytes { write(file, $0.baseAddress, $0.count) }
        if count < 0, errno == EINTR { continue }
        guard count > 0 else {
            guard file == STDOUT_FILENO else { return }
            printWriteError(errno)
            exit(2)
        }
        bytes.removeFirst(count)
    }
}

/// Makes the program exit with status 2 if its output could not be written, however it ends.
/// Otherwise a full disk would silently truncate the output.
func watchOutput() {
    atexit {
        let isFlushed = fflush(stdout) == 0
        let reason = errno
        guard !isFlushed || ferror(stdout) != 0 else { return }
        printWriteError(isFlushed ? EIO : reason)
        _exit(2)
    }
}

private func printWriteError(_ code: Int32) {
    let name = say("cli.file.standardOutput")
    let reason = SystemError(code: code)
    writeAll(
        say("cli.file.unwritable", "file" => name, "reason" => reason) + "\n", to: STDERR_FILENO)
}

/// Prints an error message, and returns the exit code to throw after it.
func reportError(_ message: String, status: Int32 = 2) -> ExitCode {
    printError(message)
    return ExitCode(status)
}

/// Prints names and their values in two columns.
func printTable(_ rows: [(name: String, value: any CustomStringConvertible)], minWidth: Int = 15) {
    let width = max(minWidth, rows.map { TextMetrics.width($0.name) }.max() ?? 0)
    for (name, value) in rows { printOut(TextMetrics.pad(name, columns: width + 2) + "\(value)") }
}

/// Prints rows of equal length, with each column as wide as its widest cell.
func printColumns(_ rows: [[String]], rightAligned: Range<Int> = 0..<0) {
    let widths = rows[0].indices.map { column in
        rows.map { TextMetrics.width($0[column]) }.max() ?? 0
    }
    for row in rows {
        var text = row.indices.map {
            TextMetrics.pad(
                row[$0], columns: widths[$0], alignment: rightAligned.contains($0) ? .right : .left)
        }.joined(separator: "  ")
        while text.last == " " { text.removeLast() }
        printOut(text)
    }
}
