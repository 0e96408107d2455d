import Platform
import RaftSim

/// Where recordings are stored: `raftarium/recordings` in the XDG state folder.
struct StateFolder {
    let recordings: URL

    /// `RAFTARIUM_STATE_HOME` wins over `XDG_STATE_HOME`, and that over `~/.local/state`.
    init(environment: [String: String] = ProcessInfo.processInfo.environment) {
        let base =
            environment.folder("RAFTARIUM_STATE_HOME")
            ?? environment.folder("XDG_STATE_HOME")?.appendingPathComponent("raftarium")
            ?? environment.homeFolder.appendingPathComponent(".local/state/raftarium")
        recordings = base.appendingPathComponent("recordings", isDirectory: true)
    }

    /// Holds the digests of the exports that can't contain their own.
    var exportDigests: URL {
        recordings.deletingLastPathComponent().appendingPathComponent("exports", isDirectory: true)
    }

    /// The path for a new recording. Its name holds the start time and the process ID, so that
    /// names sort by age and none is used twice.
    /// - Parameter taken: paths that are reserved, although their files may not exist yet.
    func newRecording(besides taken: [URL] = []) -> URL {
        let stem = "\(StateFolder.timeOfDay())-\(getpid())"
        var url = recordings.appendingPathComponent("\(stem).raft")
        var number = 2
        while taken.contains(url) || FileManager.default.fileExists(atPath: url.path) {
            url = recordings.appendingPathComponent("\(stem)-\(number).raft")
            number += 1
        }
        return url
    }

    /// All recordings, the most recently written first.
    func recordingsByAge() -> [URL] {
        let names = try? FileManager.default.contentsOfDirectory(atPath: recordings.path)
        let dated = (names ?? []).filter { $0.hasSuffix(".raft") }.map { name in
            let url = recordings.appendingPathComponent(name)
            return (url, url.modificationDate)
        }
        return dated.sorted { ($0.1, $0.0.path) > ($1.1, $1.0.path) }.map(\.0)
    }

    /// The newest recording in which the user did something, or else the newest that can be read.
    func latestRecording() -> URL? {
        latestOwnRecording() ?? recordingsByAge().first { !$0.isEmptyFile }
    }

    /// One that is stored elsewhere counts even if it is gone, or an older session would take its
    /// place unnoticed.
    func latestOwnRecording() -> URL? {
        let inFolder: URL? = recordingsByAge().first(where: Self.hasOwnWork)
        guard let path = try? String(contentsOf: elsewhereFile, encoding: .utf8), !path.isEmpty,
            elsewhereFile.modificationDate >= inFolder?.modificationDate ?? .distantPast
        else { return inFolder }
        return URL(fileURLWithPath: path)
    }

    /// Holds the path of the latest recording outside the folder, and is as old as its last line.
    private var elsewhereFile: URL {
        recordings.deletingLastPathComponent().appendingPathComponent("latest-elsewhere")
    }

    /// Makes a recording the latest one, wherever it is stored. Call it after every write.
    func noteWork(in recording: URL) {
        let isInFolder: Bool = recording.deletingLastPathComponent().path == recordings.path
        guard !isInFolder, Self.hasOwnWork(recording) else { return }
        create()
        try? Data(recording.path.utf8).write(to: elsewhereFile)
    }

    /// A failure shows when something is written there.
    func create() {
        try? FileManager.default.createDirectory(
            at: recordings, withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700])
    }

    static func hasOwnWork(_ recording: URL) -> Bool {
        guard let data = try? Data(contentsOf: recording, options: .mappedIfSafe) else {
            return true
        }
        return !data.isEmpty && !isUnused(data)
    }

    /// Whether a recording has only a new cluster, or a script that was only read.
    static func isUnused(_ data: Data) -> Bool {
        let lines: [Substring] = String(decoding: data.suffix(examinedBytes), as: UTF8.self)
            .split(whereSeparator: \.isNewline)
        if lines.last?.hasPrefix("cluster ") == true { return true }
        guard let end = lines.lastIndex(of: SessionRunner.endOfOpenedScript[...]) else {
            return false
        }
        return !lines[(end + 1)...].contains { RecordingText.isWork(String($0)) }
    }

    /// Reading a script adds far less than this to the end of its recording.
    private static let examinedBytes = 1 << 14

    /// The local date and time, in a format that sorts by age: `2026-11-26-143000`.
    private static func timeOfDay() -> String {
        var now = time(nil)
        var parts = tm()
        localtime_r(&now, &parts)
        var text = [CChar](repeating: 0, count: 32)
        let count = strftime(&text, text.count, "%Y-%m-%d-%H%M%S", &parts)
        return String(decoding: text.prefix(count).map(UInt8.init(bitPattern:)), as: UTF8.self)
    }
}

extension [String: String] {
    /// The folder that an environment variable names. The XDG rules say to ignore a relative path.
    func folder(_ variable: String) -> URL? {
        guard let path = self[variable], path.hasPrefix("/") else { return nil }
        return URL(fileURLWithPath: path, isDirectory: true)
    }

    /// The user's home folder: `HOME`, as XDG requires, or else the one that the system reports.
    var homeFolder: URL { folder("HOME") ?? FileManager.default.homeDirectoryForCurrentUser }
}

extension URL {
    /// Its path, with `~` for the home folder.
    var pathFromHome: String {
        let home: String = ProcessInfo.processInfo.environment.homeFolder.path + "/"
        return path.hasPrefix(home) ? "~/" + path.dropFirst(home.count) : path
    }

    var modificationDate: Date {
        let attributes = try? FileManager.default.attributesOfItem(atPath: path)
        return attributes?[.modificationDate] as? Date ?? .distantPast
    }

    /// Whether the file is empty, as happens when the disk was full.
    var isEmptyFile: Bool {
        var file = stat()
        return stat(path, &file) == 0 && file.st_size == 0
    }
}
