import RaftCore
import Testing

@testable import AttachCore

@Suite("Locks that explain a lack of progress")
struct BlockageTests {
    private var nodes = ScriptedCluster()

    /// Lets three idle nodes stall. The closure gives a node's blockage at a tick.
    private mutating func stall(_ blockage: (_ node: Int, _ tick: Int) -> Blockage?) throws -> Stall
    {
        nodes.adapter.answers = (0..<3 * AttachedCluster.patience).map { request in
            var answer = NodeAnswer()
            answer.blockage = blockage(request % 3 + 1, request / 3)
            return answer
        }
        nodes.cluster.run(.stabilize([], commits: false))
        return try #require(nodes.cluster.failure?.stall)
    }

    @Test("a node that stays blocked is the cause, together with the node that it calls")
    mutating func cycle() throws {
        let stall = try stall { node, tick in
            let callees = [2: 3, 3: 2]
            return tick > node ? callees[node].map { Blockage(message: "waits", callee: $0) } : nil
        }
        #expect(stall.blocked.map(\.node) == [NodeID(2), NodeID(3)])
        #expect(nodes.cluster.failure?.node == NodeID(2))
    }

    @Test("a short wait for a lock explains nothing")
    mutating func shortWait() throws {
        let stall = try stall { _, tick in tick > 380 ? Blockage(message: "waits") : nil }
        #expect(stall.blocked.isEmpty)
        #expect(nodes.cluster.failure?.node == nil)
    }

    @Test("a lock that was released long ago explains nothing")
    mutating func earlyWait() throws {
        let stall = try stall { _, tick in tick < 120 ? Blockage(message: "waits") : nil }
        #expect(stall.blocked.isEmpty)
    }

    @Test("a node that calls itself is named once")
    mutating func ownCall() throws {
        let stall = try stall { node, _ in node == 1 ? Blockage(message: "waits", callee: 1) : nil }
        #expect(stall.blocked.map(\.node) == [NodeID(1)])
    }

    @Test("a node that runs again in the end is the cause, but is not shown as blocked")
    mutating func endedWait() throws {
        let stall = try stall { node, tick in
            node == 1 && tick < 300 ? Blockage(message: "waits") : nil
        }
        #expect(stall.blocked.map(\.node) == [NodeID(1)])
        #expect(nodes.cluster.failure?.node == nil)
    }
}
