import Localization
import LogChecker
import Narrators
import Platform
import RaftSim

/// Writes an output to a path that the user has named, and destroys nothing of theirs.
///
/// It replaces an export whose digest shows that nobody has changed it, and moves any other file
/// aside. It refuses a script, a recording or a log, because `export --html *.raft` and swapped
/// arguments both name an input by mistake.
enum OutputFile {
    enum Format: Equatable {
        /// HTML or SVG.
        case markup
        /// PNG, GIF or MP4.
        case image
        /// One screen as plain text.
        case frame(rows: Int)
        case recording
        case other
    }

    /// Why an existing file must stay.
    enum Protection: String {
        case script, log
        /// A file that is not a web page or a figure, judging by its name and its content.
        case notMarkup
        /// The same for an image or a video.
        case notImage
    }

    /// Writes `text` to `path`, or to standard output for `-`.
    /// - Throws: `ExitCode(2)` after printing the reason. The file stays unchanged.
    static func write(_ text: String, to path: String, as format: Format = .markup) throws {
        let digest: ExportDigest = format == .markup ? .comment : .stateFolder
        try save(Array(text.utf8), to: path, as: format, digest: digest)
    }

    static func write(png bytes: [UInt8], to path: String) throws {
        try save(bytes, to: path, as: .image, digest: .chunk)
    }

    static func write(video bytes: [UInt8], to path: String) throws {
        try save(bytes, to: path, as: .image, digest: .stateFolder)
    }

    /// A copy may be all that is left of a session, so only a later copy of that session replaces
    /// it. That needs no state folder, which may be the very thing that can't be written.
    static func write(_ copy: RecordingCopy, to path: String) throws {
        guard path != "-" else { return printExport(bytes: copy.bytes) }
        let isEarlierCopy: Bool = contents(of: path).map { copy.continues(Array($0)) } == true
        if !isEarlierCopy { try refuseInput(at: path, for: .recording) }
        try TextFile.replace(path, withBytes: copy.bytes, keepsOld: !isEarlierCopy)
    }

    /// Writes a script or a test, which is the user's from then on. The command has refused a taken
    /// name before its search, but a file may have appeared since.
    static func create(_ path: String, with text: String) throws {
        try TextFile.replace(path, with: text, keepsOld: true)
    }

    private static func save(
        _ bytes: [UInt8], to path: String, as format: Format, digest: ExportDigest
    ) throws {
        let signed: [UInt8] = digest.signing(bytes)
        guard path != "-" else { return printExport(bytes: signed) }
        // Writing the same again loses nothing, even if the file has no digest.
        let isRepeated: Bool = contents(of: path) == Data(bytes)
        if !isRepeated { try refuseInput(at: path, for: format) }
        let isOurs: Bool = isRepeated || ExportDigest.isUnedited(path)
        try TextFile.replace(path, withBytes: signed, keepsOld: !isOurs)
        digest.remember(signed, at: path)
    }

    /// - Throws: `ExitCode(2)` after printing why `path` must not be replaced.
    static func check(_ path: String, for format: Format) throws {
        // A film takes a while, which a mistyped folder would waste.
        if format == .image,
            access(URL(fileURLWithPath: path).deletingLastPathComponent().path, F_OK) != 0
        {
            let reason = SystemError(code: errno)
            throw reportError(say("cli.file.unwritable", "file" => path, "reason" => reason))
        }
        // A recording may replace an earlier copy, which only its text can tell.
        if format != .recording { try refuseInput(at: path, for: format) }
    }

    private static func refuseInput(at path: String, for format: Format) throws {
        guard let reason = protection(of: path, from: format) else { return }
        throw reportError(say(.member(reason.rawValue, of: "cli.file.protected"), "file" => path))
    }

    static func protection(of path: String, from format: Format) -> Protection? {
        let bytes = start(of: path)
        guard !bytes.isEmpty else { return nil }
        if format == .image, isImage(bytes) { return nil }
        let text = String(decoding: (try? TextEncoding.utf8(bytes)) ?? bytes, as: UTF8.self)
        let lines = text.drop { $0 == "\u{FEFF}" }.split(whereSeparator: \.isNewline)
        if resemblesExport(lines) { return nil }
        let suffixes = URL(fileURLWithPath: path).lastPathComponent.lowercased()
            .split(separator: ".").dropFirst()
        if suffixes.last == "raft" || isScript(lines) { return .script }
        if suffixes.contains("log") || Decompressor(bytes) != nil || hasTimes(lines) { return .log }
        // A frame's sentences read like a log's.
        let isDrawn = text.unicodeScalars.contains { (0x2500...0x257F).contains($0.value) }
        if case .frame(let rows) = format, isDrawn || bytes.count(where: { $0 == 10 }) == rows {
            return nil
        }
        if !ExportDigest.hasRecord(of: path), hasEvents(Array(text.utf8)) { return .log }
        if format == .image {
            return ["png", "gif", "mp4"].contains(suffixes.last) ? nil : .notImage
        }
        return format == .markup && !["html", "htm", "svg"].contains(suffixes.last)
            ? .notMarkup : nil
    }

    /// The first bytes of a regular file. Pipes and devices are not read.
    private static func start(of path: String) -> [UInt8] {
        guard path != "-", TextFile.isRegular(path) else { return [] }
        let file = open(path, O_RDONLY | O_CLOEXEC)
        defer { close(file) }
        var bytes = [UInt8](repeating: 0, count: 1 << 15)
        let count = read(file, &bytes, bytes.count)
        return Array(bytes.prefix(max(0, count)))
    }

    private static func contents(of path: String) -> Data? {
        guard TextFile.isRegular(path) else { return nil }
        return try? Data(contentsOf: URL(fileURLWithPath: path), options: .mappedIfSafe)
    }

    /// Whether the file has the format of an export, which may describe elections as a log does.
    /// That only spares it a refusal, and never a backup.
    private static func resemblesExport(_ lines: [Substring]) -> Bool {
        guard let first = lines.first else { return true }
        let starts = ["<!doctype", "<svg", "webvtt", "{\"version\":2,\"width\":"]
        return starts.contains(where: first.prefix(32).lowercased().hasPrefix)
            || first.hasPrefix("{\"kind\":") && first.firstRange(of: "\"time_ms\":") != nil
            || lines.contains { $0.hasPrefix("event: step ") || $0.hasPrefix("end: step ") }
    }

    private static func isImage(_ bytes: [UInt8]) -> Bool {
        bytes.starts(with: StampedPNG.signature) || bytes.starts(with: "GIF8".utf8)
            || bytes.dropFirst(4).starts(with: "ftyp".utf8)
    }

    private static func isScript(_ lines: [Substring]) -> Bool {
        let words = lines.lazy.compactMap { $0.split(whereSeparator: \.isWhitespace).first }
        return ["raftarium", "cluster"].contains(words.first { !$0.hasPrefix("#") })
    }

    /// Whether most lines have a time of day.
    private static func hasTimes(_ lines: [Substring]) -> Bool {
        let timed = lines.count { line in
            let shape = String(line.prefix(120).map { $0.isWholeNumber ? "0" : $0 })
            return shape.firstRange(of: "0:00:00") != nil
        }
        return timed * 2 > lines.count
    }

    /// Whether `explain` finds an event or a test in the text.
    private static func hasEvents(_ bytes: [UInt8]) -> Bool {
        var rest = bytes
        var log = LogLineSplitter {
            defer { rest = [] }
            return rest
        }
        var reader = LogReader()
        reader.read(&log)
        reader.finish()
        return reader.reports.contains { $0.eventCount > 0 || $0.name != nil }
    }
}
