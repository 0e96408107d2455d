import RaftCore
import Testing

@testable import AttachCore

@Suite("Checks on an attached store")
struct StoreCheckerTests {
    private let adapter = ScriptedAdapter()
    private var cluster: AttachedCluster

    /// A single node that leads term 6, and has applied its no-op at index 6.
    init() throws {
        (adapter.greeting.hasStore, adapter.greeting.base) = (true, 5)
        adapter.greeting.faults = .tinykv
        adapter.start = try StoreCheckerTests.answer(
            log: [0], applied: 6,
            writes: [
                "kv RegionLocalState 20", "kv RaftApplyState 6,5,5", "raft entry:6 6",
                "raft RaftLocalState 6,1,6,6,6",
            ])
        var setup = AttachSetup()
        setup.nodeCount = 1
        cluster = AttachedCluster(setup, on: AnswerTree(adapter))
        try #require(cluster.failure == nil)
    }

    /// - Parameters:
    ///   - log: the commands of the entries after index 5.
    ///   - applied: an index that is committed and applied in this step.
    ///   - store: more fields of `store`, each followed by a comma.
    private static func answer(
        log: [Int], accepted: Int? = nil, applied: Int? = nil, writes: [String], store: String = ""
    ) throws -> NodeAnswer {
        let entry = applied.map { #""applied":[{"index":\#($0),"command":\#(log[$0 - 6])}],"# }
        let json = """
            {"state":{"role":"leader","term":6,"commit":\(applied ?? 6),"log":{"base":5,\
            "terms":\(log.map { _ in 6 }),"commands":\(log)}},\(entry ?? "")\
            \(accepted.map { #""accepted":\#($0),"# } ?? "")\
            "store":{\(store)"writes":\(writes),\
            "term":6,"vote":1,"last":\(5 + log.count),"lastTerm":6}}
            """
        return try Array(json.utf8).withUnsafeBufferPointer { try NodeAnswer(json: $0) }
    }

    private mutating func run(_ text: String, _ answers: NodeAnswer...) throws {
        adapter.answers = answers
        cluster.run(try ScheduleParser.schedule(text, defaultSetup: cluster.setup).commands)
    }

    private static let saved = ["raft entry:7 6", "raft RaftLocalState 6,1,7,7,6"]
    private static let applied = ["kv data:x 1", "kv RaftApplyState 7,5,5"]
    private static let success = #""replies":[{"command":1,"op":"put"}],"#

    private mutating func put(writes: [String] = saved + applied, store: String = success) throws {
        try run(
            "propose n1 put x 1",
            Self.answer(log: [0, 1], accepted: 7, applied: 7, writes: writes, store: store))
    }

    @Test("a write that is saved, applied and answered is in order")
    mutating func correct() throws {
        try put()
        #expect(cluster.failure == nil && cluster.warnings.isEmpty)
        #expect(adapter.requests.last?.action == .propose(command: 1, .put("x", value: "1")))
    }

    @Test(
        "a disk that contradicts itself or the log is a failure",
        arguments: [
            (["raft entry:7"], StoreViolation.entryMissing(index: 7, truncated: 5, last: 7)),
            (["raft RaftLocalState 6,1,7,7,5"], .wrongLastTerm(index: 7, saved: 5, actual: 6)),
            (["raft RaftLocalState 6,1,7,9,6"], .staleTail(saved: 9, actual: 7)),
            (["raft RaftLocalState 6,1,6,6,6"], .appliedBeyondLast(applied: 7, last: 6)),
            (
                ["raft entry:7 5", "raft RaftLocalState 6,1,7,7,5"],
                .entryNotWritten(index: 7, term: 6)
            ),
            (["kv RaftApplyState 7,4,5"], .truncatedWentBack(from: 5, to: 4)),
            (["kv RaftApplyState 7,6,5"], .wrongTruncatedTerm(index: 6, saved: 5, actual: 6)),
            (
                ["kv RaftApplyState", "raft RaftApplyState 7,5,5"],
                .recordMissing(name: "RaftApplyState", isInOtherEngine: true)
            ),
            (["kv data:x"], .wrongData(applied: 7, key: "x", stored: nil, expected: "1")),
            (["kv data:y 2"], .wrongData(applied: 7, key: "y", stored: "2", expected: nil)),
        ])
    mutating func disk(more: [String], expected: StoreViolation) throws {
        try put(writes: Self.saved + Self.applied + more)
        guard case .store(let violation, _) = cluster.failure?.kind else {
            Issue.record("found \(String(describing: cluster.failure))")
            return
        }
        #expect(violation == expected)
    }

    @Test("a missing answer and an unsaved applied index are only warnings")
    mutating func warnings() throws {
        try put(writes: Self.saved + ["kv data:x 1"], store: "")
        #expect(cluster.failure == nil)
        #expect(cluster.warnings.map(\.ruleName) == ["appliedIndexWithData", "answeredOnce"])
    }

    @Test("an error for a request that the leader has applied is a warning")
    mutating func errorAfterApply() throws {
        try put(store: #""replies":[{"command":1,"error":"StaleCommand"}],"#)
        let violation = StoreViolation.errorAfterApply(.put("x", value: "1"), error: "StaleCommand")
        #expect(cluster.failure == nil)
        #expect(cluster.warnings.map(\.kind) == [.store(violation, .handleRaftReady)])
    }

    @Test("a write may not succeed before its entry is committed")
    mutating func earlySuccess() throws {
        try run(
            "propose n1 put x 1",
            Self.answer(log: [0, 1], accepted: 7, writes: Self.saved, store: Self.success))
        let violation = StoreViolation.successWithoutCommit(
            .put("x", value: "1"), index: 7, isReplaced: false)
        #expect(cluster.failure?.kind == .store(violation, .proposeRaftCommand))
    }

    @Test("a read must see a write only if a client has seen that", arguments: [true, false])
    mutating func staleRead(isAcknowledged: Bool) throws {
        try put(store: isAcknowledged ? Self.success : "")
        var reply = try Self.answer(
            log: [0, 1], writes: [], store: #""replies":[{"command":2,"op":"get"}],"#)
        reply.state = nil
        try run("propose n1 get x", reply)
        #expect(cluster.failure?.ruleName == (isAcknowledged ? "readsAreFresh" : nil))
    }

    @Test("the disk is judged only after the snapshot's data has been applied")
    mutating func pendingSnapshot() throws {
        try put(writes: Self.saved + ["kv RaftApplyState 7,5,5"], store: #""tasks":["apply"],"#)
        #expect(cluster.failure == nil)
        var task = try Self.answer(log: [0, 1], writes: [], store: #""ran":{"name":"apply"},"#)
        task.state = nil
        try run("tick n1", task, NodeAnswer())
        #expect(adapter.requests.suffix(2).map(\.action) == [.task, .tick])
        #expect(
            cluster.failure?.ruleName == "sameData" && cluster.failure?.function == .applySnapshot)
    }

    @Test("a crash between two writes takes the node down, and counts as a harsh fault")
    mutating func crashBetweenWrites() throws {
        var crash = try Self.answer(log: [0], writes: ["raft entry:6"], store: #""crashed":true,"#)
        (crash.state, crash.isBusy) = (nil, true)
        try run("crash n1 before write 2; propose n1 put x 1", NodeAnswer(), crash)
        #expect(!cluster[NodeID(1)].isUp && cluster.failure == nil)
        #expect(cluster.harshFaults == [.crashesBetweenWrites])
        try run("restart n1", Self.answer(log: [0], writes: []))
        #expect(cluster.failure?.ruleName == "diskHoldsLog")
    }

    @Test("the store's commands and its cluster line read back as they are written")
    func text() throws {
        let lines = [
            "cluster nodes=3 seed=1 layer=raftstore", "task n2", "crash n1 before write 3",
            "propose leader delete x",
        ]
        let text = lines.joined(separator: "\n")
        #expect(try ScheduleParser.schedule(text, defaultSetup: AttachSetup()).lines == lines)
        #expect(ClientOperation("put \"x\" 1") == nil && ClientOperation("get") == nil)
    }
}
