import ArgumentParser
import Localization
import LogChecker
import LogReports
import Narrators

/// Scores how many logs in a folder get the right verdict; for people who change a check.
///
/// The list has a line for each log: file, what is wrong, the rule, the server, the line. The last
/// four are empty if nothing is wrong.
enum ExplainScore {
    /// Prints the result for each log, then the score.
    static func printResults(of list: String) throws {
        let rows = try ScriptFile.text(of: list).split(whereSeparator: \.isNewline).dropFirst()
        var correct = 0
        for row in rows {
            let cells = row.split(separator: "\t", omittingEmptySubsequences: false)
            let line = cells.count > 4 ? Int(cells[4]) : nil
            var reader = LogReader()
            try LogFile(LogRotation.folder(of: list) + cells[0]).read(into: &reader)
            reader.finish()
            let report = RunReport.worst(of: reader.reports) ?? RunReport()
            let isCorrect = isCorrect(report, expecting: line)
            if isCorrect { correct += 1 }
            let expected = line.map { "\($0) \(cells[2])" } ?? "-"
            let found = report.cause.map { "\($0.line) \(report.formatted.rule(of: $0))" } ?? "-"
            printOut("\(isCorrect ? "  " : "! ")\(cells[0]): \(report.verdict.rawValue)")
            printOut("    \(expected)\n    \(found)")
        }
        printOut(say("explain.scored", "right" => correct, "all" => rows.count))
        if correct < rows.count { throw ExitCode(1) }
    }

    /// Whether the reported line is within three of the expected one. Rules are compared by hand.
    private static func isCorrect(_ report: RunReport, expecting line: Int?) -> Bool {
        guard let line else { return report.verdict == .none }
        return report.cause.map { abs($0.line - line) <= 3 } ?? false
    }
}
