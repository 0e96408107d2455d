import Exports
import LogChecker
import RaftSim
import RaftTrials
import TestSupport
import Testing

@testable import raftarium

/// However the log of a healthy run is damaged, the checker must not report a violation.
@Suite("Healthy runs whose logs were damaged")
struct DamagedLogTests {
    /// Random runs, half of them with membership changes.
    private static let runs: [[String]] = sample(1, of: [7, 14, 23]).flatMap { (seed: UInt64) in
        [false, true].compactMap { log(of: FuzzCase(seed: seed, members: $0)) }
    }

    private static func log(of run: FuzzCase) -> [String]? {
        let text = Array(run.run().script.utf8)
        guard let session = try? SessionParser(file: "test").parse(text),
            let history = NonStoppingRunner.run(session)
        else { return nil }
        var lines: [String] = []
        TraceWriter.write(history) { if lines.count < 1_000 { lines.append($0) } }
        return lines
    }

    private static func verdict(on files: [[String]]) -> RunReport? {
        var logs = files.map { file in
            var rest = Array((file.joined(separator: "\n") + "\n").utf8)
            return LogLineSplitter {
                defer { rest = [] }
                return rest
            }
        }
        var reader = LogReader()
        if var together = ServerLogMerger(&logs) {
            reader.read(&together)
        } else {
            for place in logs.indices { reader.read(&logs[place]) }
        }
        reader.finish()
        return RunReport.worst(of: reader.reports)
    }

    @Test("no violation is reported", .slow, arguments: sample(4, of: DamagedLog.allCases))
    func noFalseAlarm(damage: DamagedLog) {
        for (place, run) in Self.runs.enumerated() {
            for seed in sample(1, of: 1...5 as ClosedRange<UInt64>) {
                let report = Self.verdict(on: damage.files(of: run, seed: seed))
                #expect(
                    report?.verdict != .broken,
                    "run \(place), seed \(seed): \(String(describing: report?.cause))")
            }
        }
    }
}
