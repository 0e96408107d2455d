import ArgumentParser
import LogChecker
import LogReports

/// What the exit code of `explain` says about the logs. `attach` uses the same codes.
enum ExplainStatus: Int32 {
    case noViolation = 0
    case violation = 1
    case unfinished = 2

    /// - Parameter report: the worst of all runs; nil if there is none.
    init(_ report: RunReport?) {
        if report?.verdict == .broken {
            self = .violation
        } else {
            self = report?.exceededLimit == nil ? .noViolation : .unfinished
        }
    }

    init(_ report: IncidentReport) {
        self = report.isBroken ? .violation : ExplainStatus(report.checked)
    }

    /// - Throws: the exit code, unless it is 0.
    func exitUnlessClean() throws {
        if self != .noViolation { throw ExitCode(rawValue) }
    }
}
