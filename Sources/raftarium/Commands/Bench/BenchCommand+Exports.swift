import Localization
import Narrators
import Platform

/// What one export costs, measured as a process of its own.
private struct ExportResults: Codable {
    let workload: String
    let format: String
    /// 1 for the usual size, or 10.
    let size: Int
    let seconds: Double
    /// The median CPU time of `raftarium run` for the same script.
    let runSeconds: Double
    let peakBytes: Int
    let fileBytes: Int

    /// - Parameter usual: the same export at the usual size.
    func line(comparedWith usual: ExportResults?) -> String {
        let line = say(
            "cli.bench.export",
            "workload" => workload, "size" => size, "format" => format,
            "seconds" => seconds.fixed(2),
            "ratio" => (seconds / runSeconds).fixed(1), "goal" => max(2, 20 * runSeconds).fixed(1),
            "memory" => peakBytes >> 20, "file" => fileBytes >> 10)
        guard let usual, usual.size < size else { return line }
        let memory = Double(peakBytes) / Double(usual.peakBytes)
        let file = Double(fileBytes) / Double(usual.fileBytes)
        let growth = say(
            "cli.bench.exportGrowth",
            "time" => (seconds / usual.seconds).fixed(1), "memory" => memory.fixed(1),
            "file" => file.fixed(1))
        return line + "; " + growth
    }
}

extension BenchCommand {
    func measureExports() throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: false)
        defer { try? FileManager.default.removeItem(at: folder) }
        let (script, output) = (folder.path + "/bench.raft", folder.path + "/export")
        // By default: five and a half idle minutes, two busy seconds, and one large election.
        let clients = "workload clients=3 rate=60/s"
        let workloads = [
            ("idle", 5, "", steps / 4), ("busy", 5, clients, steps / 40),
            ("63 nodes", 63, clients, steps / 40),
        ]
        var all: [ExportResults] = []
        for (workload, nodes, load, length) in workloads {
            for size in [1, 10] {
                let start = "raftarium 2\ncluster nodes=\(nodes) seed=1\n\(load)\n"
                try TextFile.replace(script, with: start + "step \(max(1, length) * size)\n")
                // The run is short, so noise would distort every ratio.
                let run = try (0..<5).map { _ in try measure(["run", script], writing: output) }
                    .sorted { $0.seconds < $1.seconds }[2]
                for format in ["--html", "--cast", "--film", "--svg", "--ladder --svg"] {
                    let options = format.split(separator: " ").map(String.init)
                    let export = try measure(["export", script] + options + ["-"], writing: output)
                    let results = ExportResults(
                        workload: workload, format: format, size: size, seconds: export.seconds,
                        runSeconds: run.seconds, peakBytes: export.peak, fileBytes: export.bytes)
                    let usual = all.first { $0.workload == workload && $0.format == format }
                    if !json { printOut(results.line(comparedWith: usual)) }
                    all.append(results)
                }
            }
        }
        all += try measureWalkthrough(script, writing: output)
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys]
        if json { printJSON(String(decoding: try encoder.encode(["exports": all]), as: UTF8.self)) }
    }

    /// Measures a walkthrough of 30 captions. Markdown should cost no more than a cast.
    private func measureWalkthrough(_ script: String, writing output: String) throws
        -> [ExportResults]
    {
        let pages: [String] = (1...30).map { "propose leader put x \($0)\nrun 20ms\nsay \($0)\n" }
        try TextFile.replace(
            script, with: "raftarium 2\ncluster nodes=5 seed=1\nrun 1s\n" + pages.joined())
        let run = try measure(["run", script], writing: output)
        return try [("--cast", "-"), ("--markdown", output)].map { format, target in
            let export = try measure(["export", script, format, target], writing: output)
            let results = ExportResults(
                workload: "30 captions", format: format, size: 1, seconds: export.seconds,
                runSeconds: run.seconds, peakBytes: export.peak, fileBytes: export.bytes)
            if !json { printOut(results.line(comparedWith: nil)) }
            return results
        }
    }

    /// Runs this program with its output in a file, whose size is `bytes`.
    private func measure(_ arguments: [String], writing file: String) throws
        -> (seconds: Double, peak: Int, bytes: Int)
    {
        let command = ["sh", "-c", #"exec "$@" > "$0""#, file, Raftarium.path] + arguments
        var words: [UnsafeMutablePointer<CChar>?] = command.map { strdup($0) } + [nil]
        defer { for word in words { free(word) } }
        var (process, status, usage, info): (pid_t, Int32, rusage, stat) = (0, 0, rusage(), stat())
        guard posix_spawn(&process, "/bin/sh", nil, nil, &words, environ) == 0,
            wait4(process, &status, 0, &usage) == process, status == 0, stat(file, &info) == 0
        else {
            throw reportError(
                say("cli.bench.exportFailed", "arguments" => arguments.joined(separator: " ")))
        }
        func seconds(_ time: timeval) -> Double {
            let fraction: Double = Double(time.tv_usec) / 1e6
            return Double(time.tv_sec) + fraction
        }
        let total: Double = seconds(usage.ru_utime) + seconds(usage.ru_stime)
        return (total, ProcessMemory.peak(usage), Int(info.st_size))
    }
}
