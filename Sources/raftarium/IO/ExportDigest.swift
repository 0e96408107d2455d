import Platform
import RaftSim

/// Where an export keeps the digest by which the next one knows that nobody has changed the file.
///
/// A file without a matching digest is the user's. If that is wrong, it costs one backup, and the
/// opposite mistake would cost their work.
enum ExportDigest {
    /// In a `SignedText` comment, as in articles and sites.
    case comment
    /// In the text chunk of a `StampedPNG`.
    case chunk
    /// In a file of the state folder, because players and parsers read all of the output.
    case stateFolder

    /// The comment goes before this line, so that a page still ends as HTML does.
    private static let endOfPage = "</html>\n"

    /// The output, with its digest if that is kept inside.
    func signing(_ bytes: [UInt8]) -> [UInt8] {
        switch self {
        case .comment:
            let text = String(decoding: bytes, as: UTF8.self)
            let end: String = text.hasSuffix(Self.endOfPage) ? Self.endOfPage : ""
            return Array((SignedText.signing(String(text.dropLast(end.count))) + end).utf8)
        case .chunk: return StampedPNG.stamping(bytes, with: "\n")
        case .stateFolder: return bytes
        }
    }

    /// Call it after the output has been written. A failure only costs a backup next time.
    func remember(_ bytes: [UInt8], at path: String) {
        guard self == .stateFolder, TextFile.isRegular(path) else { return }
        let record: URL = Self.record(of: path)
        try? FileManager.default.createDirectory(
            at: record.deletingLastPathComponent(), withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700])
        try? Data(Self.hex(of: bytes).utf8).write(to: record)
    }

    /// Whether a file is an export of any format, as it was written.
    static func isUnedited(_ path: String) -> Bool {
        guard TextFile.isRegular(path) else { return false }
        return matchesRecord(path) || StampedPNG(at: path)?.isUnedited == true
            || matchesComment(path)
    }

    /// Whether the state folder knows of an export to this file, which may have been edited since.
    static func hasRecord(of path: String) -> Bool { TextFile.isRegular(record(of: path).path) }

    private static func matchesRecord(_ path: String) -> Bool {
        guard let recorded = SignedFiles.contents(of: record(of: path).path),
            let data = FileManager.default.contents(atPath: path)
        else { return false }
        return recorded == hex(of: Array(data))
    }

    private static func matchesComment(_ path: String) -> Bool {
        guard let (before, after) = SignedFiles.contents(of: path).flatMap(SignedText.surroundings)
        else { return false }
        // Git may have changed the line endings.
        return before.isEmpty && ["", endOfPage].contains(after.replacing("\r\n", with: "\n"))
    }

    /// Each output has a file of its own, so that simultaneous exports need no lock.
    private static func record(of path: String) -> URL {
        let real: String = URL(fileURLWithPath: path).resolvingSymlinksInPath().path
        return StateFolder().exportDigests.appendingPathComponent(hex(of: Array(real.utf8)))
    }

    private static func hex(of bytes: [UInt8]) -> String {
        var digest = Digest()
        digest.add(bytes)
        return String(digest.bits, radix: 16)
    }
}
