import Exports
import LogChecker
import RaftSim
import Testing

@testable import raftarium

/// Runs a script as `run --trace` does, and checks the trace as `explain` does.
enum TracedRun {
    /// - Parameter isLogged: Selects the lines that the log contains.
    static func report(
        on text: String, where isLogged: (String) -> Bool = { _ in true }
    ) throws -> RunReport {
        let session = try SessionParser(file: "test").parse(Array(text.utf8))
        var log = ""
        TraceWriter.write(try #require(NonStoppingRunner.run(session))) {
            if isLogged($0) { log += $0 + "\n" }
        }
        var rest = Array(log.utf8)
        var lines = LogLineSplitter {
            defer { rest = [] }
            return rest
        }
        var reader = LogReader()
        reader.read(&lines)
        reader.finish()
        #expect(reader.reports.count == 1)
        return try #require(reader.reports.first)
    }
}
