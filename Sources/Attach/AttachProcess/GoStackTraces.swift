import AttachCore
import Platform

/// Finds the user's own lines in what a dying Go program prints.
struct GoStackTraces {
    let sourceFolder: String

    /// The message for a process that got SIGKILL, which we send only after we have given up on it.
    static let killed = "killed from outside"

    /// Why a process ended, judging by its last output.
    func problem(in text: String, exitCode: Int32, wasKilled: Bool) -> NodeProblem {
        let lines = text.split(separator: "\n")
        if wasKilled { return NodeProblem(.exit, message: GoStackTraces.killed) }
        let start = lines.firstIndex { $0.hasPrefix("panic: ") || $0.hasPrefix("fatal error: ") }
        guard let start else {
            let message = lines.last.map { String($0.prefix(300)) } ?? "exit \(exitCode)"
            return NodeProblem(.exit, message: message, locations: locationInLastLine(of: text))
        }
        let message = lines[start].drop { $0 != ":" }.dropFirst(2)
        return NodeProblem(
            message.hasSuffix("deadlock!") ? .deadlock : .panic,
            message: String(message.prefix(300)),
            locations: goroutines(in: lines[start...]).first?.locations ?? [])
    }

    /// Where the user's code is in a dump of all goroutines. One that runs is the best guess.
    /// - Parameter isBusy: whether the process computes, allocates or prints without end, which
    ///   is never the fault of a goroutine that waits.
    func locations(inDump text: String, isBusy: Bool) -> [String] {
        let suspects = goroutines(in: text.split(separator: "\n")[...])
            .filter { !(isBusy && $0.isWaiting) }
        return (suspects.first(where: \.isRunning) ?? suspects.first)?.locations ?? []
    }

    /// Where a goroutine under virtual time waits for something that knows only real time.
    func waitThatStopsTime(inDump text: String) -> [String]? {
        goroutines(in: text.split(separator: "\n")[...]).first(where: \.stopsTime)?.locations
    }

    /// The `name.go:12` that a logger put in the last line.
    func locationInLastLine(of text: String) -> [String] {
        let words = text.split(separator: "\n").last?.split { $0 == " " || $0 == "/" } ?? []
        for word in words {
            let parts = word.split(separator: ":")
            if parts.count > 1, parts[0].hasSuffix(".go"), Int(parts[1]) != nil {
                return ["\(parts[0]):\(parts[1])"]
            }
        }
        return []
    }

    /// The goroutines that are in the user's code.
    private func goroutines(in lines: ArraySlice<Substring>) -> [Goroutine] {
        var found: [Goroutine] = []
        var isInStack = false
        for line in lines {
            if line.hasPrefix("goroutine ") {
                found.append(Goroutine(state: line.drop { $0 != "[" }.dropFirst()))
                isInStack = true
            } else if line.hasPrefix("created by ") {
                // That isn't a caller, and it is all that Go prints of a stack on another thread.
                isInStack = false
            } else if isInStack, found[found.count - 1].locations.count < 3,
                let location = location(inFrame: line)
            {
                found[found.count - 1].locations.append(location)
            }
        }
        return found.filter { !$0.locations.isEmpty }
    }

    /// Reads a line such as "\t/home/ann/raft/log.go:127 +0x1d".
    private func location(inFrame line: Substring) -> String? {
        guard line.hasPrefix("\t" + sourceFolder + "/"), let colon = line.lastIndex(of: ":"),
            // The adapter's own files seem to be in the folder too, but only for the compiler.
            access(String(line[..<colon].dropFirst()), F_OK) == 0
        else { return nil }
        return String(line[..<colon].dropFirst(sourceFolder.count + 2))
            + line[colon...].prefix { $0 != " " }
    }
}

private struct Goroutine {
    /// What follows the bracket in "goroutine 7 [chan receive, 2 minutes]:".
    let state: Substring
    /// Its innermost three lines in the user's code.
    var locations: [String] = []

    var isRunning: Bool { state.hasPrefix("runn") }

    /// Time passes in a synctest bubble only while all of its goroutines are durably blocked.
    var stopsTime: Bool {
        isWaiting && state.contains("synctest bubble") && !state.contains("(durable)")
    }

    /// Whether it sleeps or waits for another goroutine. Waiting for the garbage collector or for
    /// a write is part of being busy.
    var isWaiting: Bool { ["sleep", "chan ", "select", "sync."].contains(where: state.hasPrefix) }
}
