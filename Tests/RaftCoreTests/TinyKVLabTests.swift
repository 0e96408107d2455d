import Testing

@testable import RaftCore

/// The demands of TinyKV's 2A and 2C tests that a lesson cannot observe: what a single call leaves
/// in the node, and what one Ready holds. The lessons in `labs` cover the rest.
@Suite("TinyKV's rules in the Raft module")
struct TinyKVLabTests {
    private static let snapshot = Snapshot(
        position: Position(index: 20, term: 3),
        configuration: Configuration(voters: NodeSet(first: 2)))

    private func node(of count: Int, writes: Int = 1) -> RaftFixture {
        RaftFixture(Configuration(voters: NodeSet(first: count))) {
            ($0.switches, $0.maxEntries, $0.writes) = (RuleSet.tinykv.switches, 0, writes)
        }
    }

    private func leader(of count: Int) -> RaftFixture {
        var scene = node(of: count)
        scene.raft.campaign()
        scene.settle()
        for voter in stride(from: 2, through: count, by: 1) {
            scene.hear(.voteResponse, from: voter)
        }
        for voter in stride(from: 2, through: count, by: 1) {
            scene.hear(.appendResponse, from: voter, index: 1)
        }
        scene.said = []
        return scene
    }

    private func ready(of raft: inout Raft) -> Ready {
        var ready = Ready()
        raft.takeReady(into: &ready)
        return ready
    }

    @Test("TestProgressLeader2AB: the leader's Match and Next follow its log before any write")
    func ownProgress() {
        var raft = node(of: 2).raft
        raft.campaign()
        raft.step(Message(.voteResponse, from: NodeID(2), to: raft.id, term: 1))
        for last in 1...4 {
            #expect(raft.progress[0].match == last && raft.progress[0].next == last + 1)
            raft.propose([7])
        }
        #expect(raft.log.stable == 0 && raft.log.committed == 0)
    }

    @Test("TestSingleNodeCommit2AB: a single node commits as it appends")
    func singleNode() {
        var raft = node(of: 1).raft
        raft.campaign()
        for byte: UInt8 in [1, 2] { raft.propose([byte]) }
        #expect(raft.log.committed == 3)
        #expect(raft.settledCommit == 0, "a crash can still undo them")
    }

    @Test("TestRawNodeStart2AC: one Ready both writes and applies a single node's entry")
    func oneReady() {
        var raft = leader(of: 1).raft
        raft.propose([7])
        let work = ready(of: &raft)
        #expect(work.entries.map(\.index) == [2] && work.committed == 2...2)
        raft.persisted()
        raft.applied(through: 2)
        #expect(!raft.hasReady && raft.settledCommit == 2)
    }

    @Test(
        "TestRawNodeRestart2AC and its 2C twin: the first Ready holds only what is committed",
        arguments: [Position.zero, snapshot.position])
    func restart(base: Position) {
        var log = EntryLog(base: base)
        for offset in 1...2 { log.append(Entry(index: base.index + offset, term: 3)) }
        var raft = Raft(
            id: NodeID(1), options: node(of: 1).raft.options,
            configuration: Self.snapshot.configuration,
            hardState: HardState(term: 3, commit: base.index + 1), entries: log, seed: 1)
        let work = ready(of: &raft)
        #expect(work.committed == base.index + 1...base.index + 1)
        #expect(!work.hasWrite && work.messages.isEmpty)
        raft.persisted()
        raft.applied(through: base.index + 1)
        #expect(!raft.hasReady)
    }

    @Test("TestLeaderCommitEntry2AB: each follower is sent the entry once, and the commit once")
    func announcements() {
        var scene = leader(of: 3)
        scene.propose()
        for follower in 2...3 { scene.hear(.appendResponse, from: follower, index: 2) }
        #expect(scene.said.map(\.to.rawValue) == [2, 3, 2, 3])
        #expect(scene.said.map(\.commit) == [1, 1, 2, 2])
        #expect(scene.raft.progress.map(\.next) == [3, 3, 3])
    }

    @Test("TestProvideSnap2C: a proposal sends the snapshot to a follower that has never replied")
    func snapshotToSilent() {
        var scene = node(of: 2)
        scene.raft.step(
            Message(.snapshot, from: NodeID(2), to: NodeID(1), term: 3, snapshot: Self.snapshot))
        scene.settle()
        scene.lead()
        scene.raft.progress[1].next = 15
        for _ in 0..<2 {
            scene.said = []
            scene.propose()
            #expect(scene.said.map(\.kind) == [.snapshot] && scene.raft.progress[1].next == 15)
            scene.raft.reportSnapshot(NodeID(2), ok: false)
        }
    }

    @Test("TestRestoreSnapshot2C: a snapshot replaces the log and the set of peers")
    func restore() {
        var raft = node(of: 4).raft
        raft.step(
            Message(.snapshot, from: NodeID(2), to: raft.id, term: 3, snapshot: Self.snapshot))
        #expect(raft.log.entries.last == Self.snapshot.position && raft.leader == NodeID(2))
        #expect((1...4).filter { raft.progress(of: NodeID($0)) != nil } == [1, 2])
    }

    @Test("with asynchronous writes, the leader's copy counts only once it is on disk")
    func asynchronous() {
        var raft = leader(of: 3).raft
        var options = raft.options
        options.writes = 2
        raft.propose([1])
        raft.change(options: options)
        #expect(!ready(of: &raft).isBeside, "entry 2 counts already, so it is written first")
        raft.persisted()
        raft.propose([2])
        #expect(ready(of: &raft).isBeside && raft.progress[0].match == 2)
        raft.persisted()
        #expect(raft.progress[0].match == 3)
    }
}
