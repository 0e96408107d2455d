import TestSupport
import Testing

@testable import RaftSim

@Suite("A snapshot that its receiver doesn't need")
struct StaleSnapshotTests {
    /// n2 leads, and sends a snapshot of four data chunks to n1, which has all of its entries.
    private func history(_ options: String, before: String = "") throws -> History {
        let puts = ["a", "b", "c"].map { "propose leader put \($0) @1KiB\n" }.joined()
        let text = """
            raftarium 2
            cluster nodes=3 seed=7 ordered=on chunk=1KiB bandwidth=200KiB \(options)
            campaign n2
            run 100ms
            \(puts)run 300ms
            \(before)
            snapshot n2
            run 50ms
            snapshot n2 to n1
            run 300ms
            expect agree
            """
        return try #require(try Walkthrough(script: text).runner.history)
    }

    private func events(_ options: String, before: String = "") throws -> [Event.Kind] {
        try history(options, before: before).events.filter { $0.node == NodeID(1) }.map(\.kind)
    }

    /// How many chunks had arrived when Raft ignored the snapshot.
    private func chunksBeforeVerdict(_ events: [Event.Kind]) throws -> Int {
        let verdict = events.firstIndex {
            if case .fact(.snapshot(.snapshotIgnored(_, _, _, .notNewer))) = $0 { return true }
            return false
        }
        return events[..<(try #require(verdict))].count {
            if case .transfer(.chunkDelivered) = $0 { true } else { false }
        }
    }

    @Test(
        "TinyKV's Raft judges it after the last chunk, even if the node has made the same one",
        arguments: ["", "snapshot n1"])
    func whole(before: String) throws {
        let events = try events("rules=tinykv", before: before)
        #expect(try chunksBeforeVerdict(events) == 5)
        #expect(!events.contains { if case .transfer(.chunkRefused) = $0 { true } else { false } })
    }

    @Test("a node that collects no files doesn't keep it")
    func volatile() throws {
        let world = try history("rules=tinykv machine=volatile").world
        #expect(world.nodes[0].peer.disk.files.map(\.kind) == [.generated])
    }

    @Test(
        "engine 11 and the other rule sets refuse its first chunk",
        arguments: ["rules=tinykv engine=11", "rules=default"])
    func refused(options: String) throws {
        #expect(try chunksBeforeVerdict(events(options)) == 1)
    }
}
