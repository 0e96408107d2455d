import TestSupport
import Testing

@testable import RaftSim

@Suite("Under TinyKV's rules, each node acts in the order of a real store")
struct StoreOrderTests {
    static let folder = "Tests/RaftSimTests/Scenarios/Orders"

    @Test(arguments: [
        "batch", "conflict", "deposed", "election", "follower", "get", "heartbeat", "log-gc",
        "put", "restart", "snapshot",
    ])
    func order(_ name: String) throws {
        let lines = try ScriptFixture("\(Self.folder)/\(name).txt").text.split(separator: "\n")
        let script = lines.filter { $0.hasPrefix("> ") }.map { $0.dropFirst(2) }
        let simulated = try StoreOrder(Walkthrough(script: script.joined(separator: "\n")))
        for node in NodeSet(first: 3) {
            let recorded = lines.filter { $0.hasPrefix("\(node) ") }.map { String($0.dropFirst(3)) }
            #expect(withoutEmptyReady(simulated.lines[node] ?? []) == withAllowances(recorded))
        }
    }

    // MARK: The allowances of FORMAT.md

    private func withAllowances(_ recorded: [String]) -> [String] {
        let afterBootstrap = recorded.drop { $0.hasPrefix("write ") }
        let lines = afterBootstrap.filter { line in
            !["rewrite", "schedule", "wait"].contains(where: line.hasPrefix)
        }
        return withRepliesLast(
            withAtomicLoad(lines.map { $0.replacing("last=5/0", with: "last=5/5") }))
    }

    /// Deleting, ingesting and the records are one batch, and `applied` moves before Advance.
    private func withAtomicLoad(_ recorded: [String]) -> [String] {
        guard let ingest = recorded.firstIndex(where: { $0.hasPrefix("ingest kv") }) else {
            return recorded
        }
        var lines = recorded
        let batch = lines[ingest + 1] + lines[ingest].dropFirst("ingest kv".count)
        lines.replaceSubrange(ingest - 1...ingest + 1, with: [batch])
        return lines.map { $0.replacing("applied=7>10", with: "applied=10>10") }
    }

    /// The replies of a Ready follow its last batch.
    private func withRepliesLast(_ recorded: [String]) -> [String] {
        var lines: [String] = []
        for line in recorded {
            let replies = lines.reversed().prefix { $0.hasPrefix("reply ") }.count
            lines.insert(line, at: lines.count - (line.hasPrefix("write kv") ? replies : 0))
        }
        return lines
    }

    private func withoutEmptyReady(_ simulated: [String]) -> [String] {
        guard let task = simulated.firstIndex(of: "task generate"), simulated[task - 1] == "ready",
            simulated[task + 1].hasPrefix("advance ")
        else { return simulated }
        return Array(simulated[..<(task - 1)]) + [simulated[task]] + Array(simulated[(task + 2)...])
    }
}
