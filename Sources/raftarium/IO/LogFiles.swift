import Incidents
import LogChecker
import Platform

/// The logs named on one command line. The logs of a cluster's servers are read together, and the
/// parts of a rotated log count as one log.
struct LogFiles {
    /// Logs that were read together, and the reports that they produced.
    struct Cluster {
        var reports: Range<Int>
        fileprivate var logs: [[String]]

        var count: Int { logs.count }

        /// Maps line numbers of the merged log to logs and lines by reading the files again.
        fileprivate func origins(of lines: Set<Int>) throws -> [Int: (file: String, line: Int)] {
            // Standard input cannot be read twice.
            guard !lines.isEmpty, !logs.joined().contains("-") else { return [:] }
            let open = try logs.map { try OpenLog($0) }
            var lineSources = open.map(\.lines)
            var merger = ServerLogMerger(&lineSources)
            let origins = merger?.origins(of: lines) ?? [:]
            return origins.mapValues { (open[$0.file].name, $0.line) }
        }
    }

    private let logs: [[String]]
    /// The groups of logs that were read together.
    private(set) var clusters: [Cluster] = []
    /// Known once the logs have been read.
    private(set) var rotatedParts = RotatedParts()

    /// Called repeatedly while a pipe has nothing to read.
    var whileWaiting: ((Int) -> Void)?

    /// The first compressed file that ended early.
    private var damagedFile: String?

    /// More logs than this may be too many to keep open at once.
    private static let maxOpenFiles = 63

    init(_ paths: [String]) { logs = LogRotation.logs(of: paths) }

    /// Whether all logs are regular files. A pipe cannot be read twice.
    var canBeReadAgain: Bool {
        logs.joined().allSatisfy(TextFile.isRegular)
    }

    func cluster(of report: Int) -> Cluster? { clusters.first { $0.reports.contains(report) } }

    /// The verdict on all runs, with each line that it cites traced to its file.
    func worst(of reports: [RunReport]) throws -> RunReport? {
        let cited: Set<Int?> = [
            RunReport.worst(among: reports), reports.firstIndex { $0.exceededLimit != nil },
        ]
        return RunReport.worst(of: try located(reports) { cited.contains($0) })
    }

    /// The reports, with the lines of those at some indexes traced to their files.
    func located(_ reports: [RunReport], where isWanted: (Int) -> Bool = { _ in true }) throws
        -> [RunReport]
    {
        var located = reports
        for index in reports.indices where isWanted(index) {
            located[index].locate(at: try origins(of: reports[index], at: index))
        }
        return located
    }

    /// The file and the line of each of a report's lines, if it was read from several files.
    private func origins(of report: RunReport, at index: Int) throws
        -> [Int: (file: String, line: Int)]
    {
        var inLogs = try cluster(of: index)?.origins(of: report.lines) ?? [:]
        let citedFile: String? = report.cause?.file ?? report.exceededLimit?.file
        let log: String = citedFile ?? logs.first?.last ?? ""
        if inLogs.isEmpty, rotatedParts.isRotated(log) {
            for line in report.lines { inLogs[line] = (log, line) }
        }
        return inLogs.mapValues { log, line in
            let location = rotatedParts.location(ofLine: line, in: log, named: log)
            return (location.file, location.line)
        }
    }

    /// Feeds all logs to `reader`.
    mutating func read(into reader: inout LogReader) throws {
        if logs.count <= LogFiles.maxOpenFiles {
            try read(logs, into: &reader)
        } else {
            for indexes in LogFiles.folders(of: logs) {
                let folder: [[String]] = indexes.map { (index: Int) -> [String] in logs[index] }
                let separate: [[[String]]] = folder.map { (log: [String]) -> [[String]] in [log] }
                let batches: [[[String]]] = try mustBeReadTogether(folder) ? [folder] : separate
                for batch in batches { try read(batch, into: &reader) }
                reader.finishFolder(of: LogFiles.names(of: folder))
            }
        }
        reader.finish()
        if let damagedFile { reader.note(ExceededLimit(.damagedFile, file: damagedFile)) }
    }

    /// Whether a folder's logs can be the traces of one cluster, with a file for each server.
    private func mustBeReadTogether(_ folder: [[String]]) throws -> Bool {
        guard folder.count > LogFiles.maxOpenFiles else { return true }
        guard canBeReadAgain else { return false }
        var lines = try folder.prefix(LogFiles.maxOpenFiles).map { try OpenLog($0).lines }
        return ServerLogMerger(&lines) != nil
    }

    /// Reads logs that can be open at once.
    private mutating func read(_ batch: [[String]], into reader: inout LogReader) throws {
        var open: [OpenLog] = try batch.map { (paths: [String]) -> OpenLog in try OpenLog(paths) }
        let files: [LogFile] = open.flatMap { (log: OpenLog) -> [LogFile] in log.files }
        let progress = ReadingProgress(of: files)
        for file in files { file.progress = progress }
        for file in files where file.isPipe { file.whileWaiting = whileWaiting }
        // Each run may have a folder of its own.
        if !readTogether(Array(open.indices), of: &open, into: &reader) {
            let folders: [[Int]] = LogFiles.folders(of: batch)
            for folder in folders {
                if folders.count > 1, readTogether(folder, of: &open, into: &reader) { continue }
                for index in folder {
                    reader.read(&open[index].lines, of: logs.count > 1 ? open[index].name : nil)
                }
                if folders.count > 1 {
                    let paths: [[String]] = folder.map { (index: Int) -> [String] in batch[index] }
                    reader.finishFolder(of: LogFiles.names(of: paths))
                }
            }
        }
        progress.end()
        for log in open { try finish(log) }
    }

    /// The indexes of the logs in each folder.
    private static func folders(of logs: [[String]]) -> [[Int]] {
        let folders = Dictionary(grouping: logs.indices) { LogRotation.folder(of: logs[$0][0]) }
        return folders.values.sorted { $0[0] < $1[0] }
    }

    private static func names(of logs: [[String]]) -> Set<String> {
        Set(logs.compactMap(\.last).map { ScriptFile.name(of: $0) })
    }

    private mutating func finish(_ log: OpenLog) throws {
        for file in log.files { try file.reportProblem() }
        damagedFile = damagedFile ?? log.files.first(where: \.isDamaged)?.name
        for part in log.files.dropLast() {
            let suffix = String(part.name.dropFirst(log.name.count))
            rotatedParts.append(suffix: suffix, lineCount: part.lineCount, to: log.name)
        }
    }

    private mutating func readTogether(
        _ indexes: [Int], of open: inout [OpenLog], into reader: inout LogReader
    ) -> Bool {
        var lines: [LogLineSplitter] = indexes.map { open[$0].lines }
        let found = ServerLogMerger(&lines)
        for (index, lines) in zip(indexes, lines) { open[index].lines = lines }
        guard var merger = found else { return false }
        let merged: [Int] = merger.mergedLogs.map { indexes[$0] }
        let first = reader.reports.count
        reader.read(&merger)
        let paths: [[String]] = merged.map { open[$0].paths }
        clusters.append(Cluster(reports: first..<reader.reports.count, logs: paths))
        for index in indexes where !merged.contains(index) {
            reader.read(&open[index].lines, of: open[index].name)
        }
        return true
    }
}

/// A log whose parts are read one after another.
private struct OpenLog {
    let paths: [String]
    let name: String
    var lines: LogLineSplitter
    let files: [LogFile]

    init(_ paths: [String]) throws {
        let files = try paths.map { try LogFile($0) }
        self.paths = paths
        self.files = files
        // The newest part has the log's own name.
        name = files[files.count - 1].name
        var index = 0
        lines = LogLineSplitter {
            while index < files.count {
                let chunk = files[index].read()
                if index < files.count - 1 {
                    files[index].lineCount += chunk.count { $0 == UInt8(ascii: "\n") }
                }
                if !chunk.isEmpty { return chunk }
                index += 1
            }
            return []
        }
    }
}

/// The naming scheme of rotated logs: `run.log`, `run.log.1`, `run.log.2.gz`.
enum LogRotation {
    /// The parts of each log, the oldest first.
    static func logs(of paths: [String]) -> [[String]] {
        let known = Set(paths)
        var parts: [String: [(age: Int, path: String)]] = [:]
        for path in paths {
            // If the unnumbered file is not among the paths, the numbers may be server numbers.
            guard let (log, age) = part(path), known.contains(log) else { continue }
            parts[log, default: []].append((age, path))
        }
        let older = Set(parts.values.joined().map(\.path))
        return paths.filter { !older.contains($0) }.map { path in
            (parts[path] ?? []).sorted { $0.age > $1.age }.map(\.path) + [path]
        }
    }

    static func folder(of path: String) -> String {
        path.lastIndex(of: "/").map { String(path[...$0]) } ?? ""
    }

    /// `run.log.2.gz` is part 2 of `run.log`.
    private static func part(_ path: String) -> (log: String, age: Int)? {
        var name = path[...]
        for suffix in [".gz", ".xz", ".zst", ".bz2"] where name.hasSuffix(suffix) {
            name.removeLast(suffix.count)
        }
        guard let dot = name.lastIndex(of: "."), let age = Int(name[name.index(after: dot)...])
        else { return nil }
        return (String(name[..<dot]), age)
    }
}
