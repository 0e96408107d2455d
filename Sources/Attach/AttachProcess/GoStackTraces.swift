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
        let prefixes = ["panic: ", "fatal error: "]
        guard
            let start = lines.firstIndex(where: { line in prefixes.contains(where: line.hasPrefix) }
            )
        else {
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
    func locations(inDump text: String) -> [String] {
        let all = goroutines(in: text.split(separator: "\n")[...])
        return (all.first(where: \.isRunning) ?? all.first)?.locations ?? []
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

    /// The goroutines that are in the user's code, each with its innermost three lines there.
    private func goroutines(in lines: ArraySlice<Substring>) -> [(
        isRunning: Bool, locations: [String]
    )] {
        var found: [(isRunning: Bool, locations: [String])] = []
        for line in lines {
            if line.hasPrefix("goroutine ") {
                found.append((line.drop { $0 != "[" }.hasPrefix("[runn"), []))
            } else if found.last?.locations.count ?? 3 < 3, let location = location(inFrame: line) {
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
