import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// Each test gives a part of the lecture without a break, so a point's keys include any cleanup
/// after the point before it.
@Suite("A lecture on Raft in production", .serialized)
struct ProductionLectureTests {
    /// A cluster that has had a leader for a while.
    private static func begun(_ width: Int, _ height: Int, _ rules: RuleSet = .default) -> Lecture {
        var lecture = Lecture(width, height, hall: true, rules: rules)
        lecture.wait { $0.world.leader != nil }
        lecture.wait(seconds: 3)
        return lecture
    }

    @Test(
        "a learner joins and is promoted, and the leader is removed", .slow,
        arguments: Lecture.sizes)
    func members(width: Int, height: Int) throws {
        var lecture = Self.begun(width, height)
        let leader = try #require(lecture.model.world.leader)
        lecture.point("add a learner", most: 3) { lecture in
            lecture.type("J")
            lecture.expect("n6 is a new node")
            lecture.type("a6")
            lecture.wait(for: "n6 learner")
            lecture.expect("majority: 3 of 5")
        }
        lecture.wait(seconds: 5)
        lecture.point("promote it, remove the leader", most: 6) { lecture in
            lecture.type("av")
            lecture.wait(for: "majority: 4 of 6")
            lecture.wait(seconds: 3)
            lecture.type("ao")
            lecture.wait(for: "\(leader) steps down")
            lecture.wait { ![nil, leader].contains($0.world.leader) }
            lecture.expect("majority: 3 of 5")
        }
        try lecture.expectReplay()
    }

    @Test(
        "membership changes happen one at a time, or together through joint consensus", .slow,
        arguments: Lecture.sizes)
    func changes(width: Int, height: Int) throws {
        var lecture = Self.begun(width, height)
        let others = (1...5).filter { NodeID($0) != lecture.model.world.leader }
        lecture.point("one change at a time", most: 6) { lecture in
            lecture.type("\(others[0])a7\(others[1])a7")
            lecture.expect("rejects the membership change")
            lecture.expect("an earlier change")
        }
        lecture.wait(seconds: 5)
        lecture.point("two members at once", most: 7) { lecture in
            lecture.type("\(others[2])Vl\(others[3])\n")
            lecture.wait(for: "a majority of both the old and the new configuration")
        }
        lecture.wait { !$0.world.configuration.isJoint }
        lecture.wait(seconds: 5)
        lecture.point("hand over", most: 2) { lecture in
            lecture.type("\(others[1])E")
            lecture.expect("has the whole log, so the leader sends it TimeoutNow")
            lecture.wait(for: "n\(others[1]) leads term")
        }
    }

    @Test("the hall layout can ask the class which node times out next", arguments: Lecture.sizes)
    func next(width: Int, height: Int) {
        var lecture = Lecture(width, height, hall: false)
        lecture.type(" :layout hall\n")
        lecture.expect("which node will be next?")
        lecture.type("v")
        lecture.expect("which node will be next?", false)
        lecture.expect("election timer expires first")
    }

    @Test(
        "a read waits at an isolated leader, and a lease lets it return a stale value",
        arguments: Lecture.sizes)
    func reads(width: Int, height: Int) throws {
        var lecture = Self.begun(width, height)
        let first = try #require(lecture.model.world.leader)
        lecture.point("a read that is answered, and one that waits", most: 6) { lecture in
            lecture.type("p\n")
            lecture.wait(seconds: 3)
            lecture.type("ar")
            lecture.wait(for: "x is 1")
            lecture.type("aR")
            let others = (1...5).map(NodeID.init).filter { $0 != first }
            lecture.expect("a read has 1 of 5 acknowledgments")
            lecture.expect("none from \(others[0]),")
        }
        lecture.wait { $0.world.leader != first }
        lecture.wait(seconds: 5)
        let second = try #require(lecture.model.world.leader)
        lecture.point("a lease, and the stale read that it allows", most: 6) { lecture in
            lecture.type("aL")
            lecture.wait { $0.world.leader != second }
            lecture.type("p\n")
            lecture.wait(seconds: 5)
            lecture.expect("INVARIANT VIOLATED", false)
            lecture.type("aL")
            lecture.expect("INVARIANT VIOLATED: a read is stale")
            expectToRead(BigText.capitals("violation"), .single, lecture.model)
        }
    }

    @Test("the lease item waits until the leader could serve a read")
    func leaseNeedsCommit() {
        var lecture = Self.begun(80, 24, .paper)
        lecture.type("aL")
        lecture.expect("needs a commit first")
        #expect(!lecture.model.world.nodes.contains { $0.isFrozen })
    }

    @Test(
        "a snapshot over a slow link arrives chunk by chunk", .extended,
        arguments: [("x", RuleSet.default), ("i", .default), ("x", .paper)])
    func snapshot(fault: String, rules: RuleSet) throws {
        var lecture = Self.begun(80, 24, rules)
        let other = lecture.model.world.leader == NodeID(5) ? 4 : 5
        lecture.point("a snapshot over a slow link", most: 8) { lecture in
            lecture.type("\(other)\(fault)P")
            lecture.wait(seconds: 10)
            lecture.type("aS")
            for count in 1...9 { lecture.wait(for: "(\(count) of ") }
            let term = lecture.model.world.nodes[other - 1].peer.raft.term
            lecture.wait { $0.world.nodes[other - 1].peer.raft.log.entries.base.index > 0 }
            #expect(lecture.model.world.nodes[other - 1].peer.raft.term == term, "no timeout")
        }
        try lecture.expectReplay()
    }

    @Test("a heartbeat between two chunks is not shown as a probe", .slow)
    func heartbeatBetweenChunks() {
        var lecture = Lecture(80, 24, hall: true, rules: .paper, defaults: .ofNewSession)
        lecture.wait { $0.world.leader != nil }
        lecture.wait(seconds: 3)
        lecture.type("5xP")
        lecture.wait(seconds: 10)
        lecture.type("aS")
        for count in 3...5 { lecture.wait(for: "(\(count) of ") }
        var checks = 0
        lecture.wait { model in
            if model.world.incomingSnapshots[NodeID(5)]?.isOnItsWay != true { return true }
            if model.world.consistencyCheck(of: NodeID(5)) != nil { checks += 1 }
            return false
        }
        #expect(checks == 0)
    }

    @Test("the slow snapshot says what it needs if the node lacks nothing")
    func nothingToSend() {
        var lecture = Self.begun(120, 40)
        lecture.type(lecture.model.world.leader == NodeID(5) ? "4aS" : "5aS")
        lecture.expect("not behind; crash it with x, then press P")
    }

    @Test("a node restarts with an empty disk", arguments: Lecture.sizes)
    func emptyDisk(width: Int, height: Int) throws {
        var lecture = Self.begun(width, height)
        let leader = try #require(lecture.model.world.leader)
        lecture.point("what it forgot, and what to do", most: 4) { lecture in
            lecture.type("\(leader == NodeID(5) ? 4 : 5)aw")
            lecture.expect("remove it and add a new node")
            lecture.wait { $0.world.nodes.contains { !$0.isUp } }
            lecture.expect("it lacks entries that")
        }
    }
}
