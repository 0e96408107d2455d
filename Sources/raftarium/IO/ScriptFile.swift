import Platform
import RaftSim

/// Reads scripts and settings up to a size limit, with errors that say what went wrong.
enum ScriptFile {
    static let sizeLimit = SessionLimits.textBytes

    /// The name of a file in error messages.
    static func name(of path: String) -> String {
        path == "-" ? say("cli.file.standardInput") : path
    }

    /// Reads a script; `-` means standard input.
    /// - Throws: `ExitCode(2)` after printing the error.
    static func bytes(of path: String) throws -> [UInt8] {
        do { return try contents(of: path) } catch {
            throw reportError(error.message(file: name(of: path)))
        }
    }

    /// The text of a configuration or a theme. Bytes of another encoding, as in a Latin-1 comment,
    /// spoil only their own line.
    static func settings(in path: String) throws(ReadError) -> String {
        var bytes = try contents(of: path)
        guard !bytes.contains(0) else { throw .notText }
        // With old Mac line ends, a first comment would silently swallow the whole file.
        if !bytes.contains(10) { bytes = bytes.map { $0 == 13 ? 10 : $0 } }
        return String(decoding: bytes, as: UTF8.self)
    }

    /// A file's contents in UTF-8.
    static func contents(of path: String) throws(ReadError) -> [UInt8] {
        let text = try TextEncoding.utf8(rawBytes(of: path))
        try TextEncoding.checkStart(of: text)
        return text
    }

    private static func rawBytes(of path: String) throws(ReadError) -> [UInt8] {
        let descriptor = path == "-" ? STDIN_FILENO : open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw .system(SystemError(code: errno)) }
        defer { if path != "-" { close(descriptor) } }
        var bytes: [UInt8] = []
        var chunk = [UInt8](repeating: 0, count: 1 << 16)
        // The file may be a pipe or a device, whose size is not known in advance.
        while true {
            let count = read(descriptor, &chunk, chunk.count)
            if count == 0 { return bytes }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { throw .system(SystemError(code: errno)) }
            guard bytes.count + count <= sizeLimit else { throw .tooLong }
            bytes += chunk[..<count]
        }
    }

    static func text(of path: String) throws -> String {
        String(String(decoding: try bytes(of: path), as: UTF8.self).trimmingPrefix("\u{FEFF}"))
    }
}

/// The lines of standard input as they come, for a conversation with another program.
struct InputLines {
    /// Longer lines are cut off. The parser rejects them anyway, whatever follows.
    private static let lineLimit = (1 << 20) + 2

    private var chunk = [UInt8](repeating: 0, count: 1 << 16)
    private var unread = 0..<0

    /// Whether more has been read already than `next` has returned.
    var hasUnread: Bool { !unread.isEmpty }

    /// The next line without its newline; nil after the last line.
    mutating func next() -> [UInt8]? {
        var line: [UInt8] = []
        var hasBegun = false
        while true {
            if unread.isEmpty {
                let count = read(STDIN_FILENO, &chunk, chunk.count)
                if count < 0, errno == EINTR { continue }
                guard count > 0 else { return hasBegun ? line : nil }
                unread = 0..<count
            }
            hasBegun = true
            let end = chunk[unread].firstIndex(of: UInt8(ascii: "\n"))
            let room = max(0, InputLines.lineLimit - line.count)
            line += chunk[unread.lowerBound..<(end ?? unread.upperBound)].prefix(room)
            unread = (end.map { $0 + 1 } ?? unread.upperBound)..<unread.upperBound
            if end != nil { return line }
        }
    }
}
