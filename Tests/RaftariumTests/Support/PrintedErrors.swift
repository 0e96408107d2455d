import ArgumentParser
import Synchronization
import Testing

@testable import raftarium

/// Runs a command, and returns what it would have written to standard error.
@discardableResult
func printedErrors(of command: () throws -> Void) rethrows -> String {
    let lines = Mutex<[String]>([])
    try errorReceiver.withValue({ line in lines.withLock { $0.append(line) } }, operation: command)
    return lines.withLock { $0.joined(separator: "\n") }
}

/// Expects a command to end with exit code 2, and with these words.
func expectRefusal(
    _ words: String, sourceLocation: SourceLocation = #_sourceLocation, _ command: () throws -> Void
) {
    let printed: String = printedErrors {
        #expect(throws: ExitCode(2), sourceLocation: sourceLocation, performing: command)
    }
    #expect(printed.contains(words), sourceLocation: sourceLocation)
}
