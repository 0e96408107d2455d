import TestSupport
import Testing

@testable import RaftSim

/// What `Figure2Tests` does not reach: the presets, the store, and TinyKV's and etcd's rules.
@Suite("Rule sets")
struct RuleSetTests {
    private func session(_ options: String, _ lines: String = "") throws -> Session {
        try Session(script: "raftarium 1;cluster \(options);\(lines)".replacing(";", with: "\n"))
    }

    private func runner(_ options: String, _ lines: String = "") throws -> SessionRunner {
        try Walkthrough(session("seed=1 \(options)", lines)).runner
    }

    private func world(_ options: String, _ lines: String = "") throws -> Simulation {
        try #require(try runner(options, lines).history?.world)
    }

    private func events(_ options: String, _ lines: String) throws -> [Event] {
        Array(try #require(try runner(options, lines).history?.events))
    }

    private func messages(_ world: Simulation, _ kind: MessageKind, to node: Int) -> [Message] {
        world.network.flights.map(\.message).filter { $0.kind == kind && $0.to == NodeID(node) }
    }

    // MARK: Presets

    @Test(
        "an explicit option wins over the preset",
        arguments: ["rules=paper noop=on", "noop=on rules=paper"])
    func explicit(options: String) throws {
        let options = try world("nodes=3 \(options)").options
        #expect(options.rules == .paper && options.noop && options.machine == .volatile)
    }

    @Test("a cluster line names the rule set, and only what differs from its preset")
    func printing() throws {
        let tinykv = try session("start=0/0 rules=tinykv nodes=3")
        #expect("\(tinykv)".contains("rules=tinykv start=0/0 engine=10\n"))
        #expect(try "\(session("nodes=3 rules=paper"))".hasSuffix("nodes=3 rules=paper\n"))
        #expect(try "\(session("nodes=3"))".hasSuffix("nodes=3\n"))
    }

    @Test("a script with positions and a rule set does not run on the first engine")
    func engine() throws {
        let script = try session("nodes=3 rules=paper", "@3 crash n1")
        #expect(script.engine == .ninth)
        #expect("\(script)".contains("rules=paper engine=9\n"))
    }

    @Test("the ninth engine keeps the paper's limit of 64 entries, however it is chosen")
    func oldPreset() throws {
        #expect(try world(Self.paper + " engine=9").options.entries == 64)
        #expect(try world(Self.paper, "@0 crash n1").options.entries == 64)
        #expect(try world(Self.paper + " entries=0", "@0 crash n1").options.entries == 0)
        var runner = SessionRunner()
        for line in try session(Self.paper).lines { _ = runner.run(line) }
        runner.settleEngine()
        #expect(runner.history?.world.setup.engine == .ninth)
        #expect(runner.history?.world.follows(.chunksResetTimer) == false)
    }

    @Test(
        "at the manual pace, the first leader can extend the first snapshot",
        arguments: RuleSet.allCases)
    func manualStart(rules: RuleSet) throws {
        let lines = "campaign n1;deliver m1;deliver m3;propose n1 put x 1"
        let world = try world("nodes=3 start=5/5 pace=manual rules=\(rules.rawValue)", lines)
        #expect(world.violation == nil && world.nodes[0].peer.raft.log.entries.last.term == 6)
    }

    @Test(
        "the rule set cannot change, and must exist",
        arguments: ["nodes=3;set rules=paper", "nodes=3 rules=raft"])
    func errors(options: String) {
        #expect(throws: (any Error).self) { try session(options) }
    }

    @Test("a bug is refused if the rule set lacks its mechanism")
    func absentBug() throws {
        var runner = try runner("nodes=3 rules=paper")
        let outcome = runner.run(SessionLine(.breakRule(.windowIgnored, nil)))
        #expect(outcome.failure == .forbidden("window-ignored"))
        #expect(runner.run(SessionLine(.breakRule(.figure8, nil))).failure == nil)
    }

    // MARK: The paper

    private static let paper = "nodes=3 rules=paper"
    private static let elected = "campaign n1;run until leader == n1;run 20ms;"

    @Test("each node compacts by itself, and restarts from its snapshot")
    func compaction() throws {
        let puts = String(repeating: "propose n1 put x 1;run 20ms;", count: 6)
        let lines = Self.elected + puts + "run 300ms;propose n1 put y 2;run 100ms;"
        let world = try world(Self.paper + " gc-limit=4", lines + "crash n2;restart n2")
        for node in world.nodes {
            #expect(node.peer.raft.log.entries.lastIndex == 7, "no entry asks to compact")
            #expect(node.peer.raft.log.entries.base.index >= 5)
        }
        let restarted = world.nodes[1].peer
        #expect(restarted.raft.log.committed == restarted.raft.log.entries.base.index)
        #expect(restarted.machine.data[Array("y".utf8)] == nil)
    }

    @Test("a follower redirects proposals and reads, unless it is told to forward them")
    func redirects() throws {
        let lines = Self.elected + "propose n2 put x 1;read n2 a;run 100ms"
        let redirected = try world(Self.paper, lines)
        #expect(redirected.requests.records.first?.answer == .notLeader(hint: NodeID(1)))
        #expect(redirected.reads.isEmpty)
        #expect(try world(Self.paper + " forward=on", lines).reads.last?.index == 1)
    }

    @Test("a read waits for a commit in the leader's term")
    func read() throws {
        let lines = Self.elected + "read n1 a;run 1s;"
        #expect(try world(Self.paper, lines).reads[0].index == nil)
        #expect(try world(Self.paper, lines + "propose n1 put x 1;run 50ms").reads[0].index == 1)
    }

    @Test("a removed leader steps down, and a restart does not undo the change")
    func removal() throws {
        let lines = "change n1 r1;run 40ms;expect n1.role == follower;crash n2;restart n2;run 5ms"
        let world = try world(Self.paper, Self.elected + lines)
        #expect(world.nodes[1].peer.raft.configuration.voters == [NodeID(2), NodeID(3)])
    }

    @Test("a follower that has lost its disk gets the log again")
    func wiped() throws {
        let lines = "propose n1 put x 1;run 100ms;crash n3;wipe n3;restart n3;run 140ms"
        #expect(try world(Self.paper, Self.elected + lines).nodes[2].peer.raft.log.applied == 1)
    }

    @Test("one AppendEntries carries everything that a follower lacks")
    func noLimit() throws {
        let puts = String(repeating: "propose n1 put x 1;", count: 70)
        let lines = Self.elected + "isolate n3;\(puts)run 50ms;heal;run until n3.last > 0"
        let world = try world(Self.paper + " gc-tick=0 election=1000", lines)
        #expect(world.nodes[2].peer.raft.log.entries.lastIndex == 70)
    }

    @Test(
        "a new leader accepts a change unless its log holds an unapplied one",
        arguments: [("propose n1 put x 1", "10", true), ("propose n1 put x 1", "9", false)]
            + [("change n1 l3", "10", false)])
    func firstChange(last: String, engine: String, isAccepted: Bool) throws {
        let lines = "\(last);run 8ms;crash n1;campaign n2;run 500ms;change n2 r1;run 200ms"
        let options = " engine=\(engine) election=1000 latency=5ms disk=1ms"
        let world = try world(Self.paper + options, Self.elected + lines)
        #expect(world.leader == NodeID(2))
        #expect(world.configuration.members.contains(NodeID(1)) != isAccepted)
    }

    @Test("resend=on asks the silent voters again within the term", arguments: [true, false])
    func resend(isOn: Bool) throws {
        let options = "nodes=5 rules=paper election=1000 resend=\(isOn ? "on" : "off")"
        let lines = "campaign n1;run 2ms;drop m2;drop m3;drop m4;run 40ms;"
        let winners = try world(options + " latency=5ms", lines).expectedWinners
        #expect(winners == (isOn ? [NodeID(1)] : []))
        let world = try world(options + " latency=5ms", lines + "run 10ms")
        let asked = (2...5).filter { !messages(world, .vote, to: $0).isEmpty }
        #expect(asked == (isOn ? [3, 4, 5] : []))
        let later = try self.world(options + " latency=5ms", lines + "run 1s")
        #expect((later.leader != nil) == isOn && later.nodes[0].peer.raft.term == 1)
    }

    @Test("sticky=on keeps a removed server from deposing the leader", arguments: [true, false])
    func sticky(isOn: Bool) throws {
        let lines = "propose n1 put x 1;run 100ms;cut n1 -> n4;change n1 r4;run 50ms;heal;run 3s;"
        let options = "nodes=4 rules=paper sticky=\(isOn ? "on" : "off")"
        let world = try world(options, Self.elected + lines)
        #expect(world.nodes[3].peer.raft.term > 5)
        #expect((world.nodes[0].peer.raft.term == 1) == isOn)
        guard isOn else { return }
        let moved = try self.world(options, Self.elected + lines + "transfer n1 n2;run 50ms")
        #expect(moved.leader == NodeID(2))
        #expect(try self.world(options, Self.elected + lines + "crash n1;run 2s").leader != nil)
    }

    @Test("with sticky=on, a member that has timed out alone gets back in")
    func stickyMember() throws {
        let lines = Self.elected + "isolate n3;run 1s;heal;run until agree and n3.lead != none"
        #expect(try world("nodes=3 sticky=on", lines).nodes[2].peer.raft.role != .candidate)
    }

    /// n3 needs a snapshot of many chunks.
    private static let lagging =
        elected + "crash n3;" + (1...6).map { "propose n1 put k\($0) 123456789;" }.joined()
        + "run 300ms;restart n3;run until sent MsgSnap;"
    private static let chunked = " gc-limit=2 chunk=8B latency=5ms heartbeat=10 election=1000"

    @Test(
        "a chunk resets the election timer only in the paper",
        arguments: [("paper", true), ("paper engine=9", false), ("default", false)])
    func chunks(rules: String, isReset: Bool) throws {
        let events = try events("nodes=3 rules=\(rules)" + Self.chunked, Self.lagging + "run 7ms")
        let chunks = events.filter {
            if case .transfer(.chunkDelivered) = $0.kind { true } else { false }
        }
        let resets = events.filter { event in
            guard case .fact(.election(.timerReset)) = event.kind else { return false }
            return chunks.contains { $0.number == event.cause }
        }
        #expect(chunks.count == 4 && resets.count == (isReset ? 4 : 0))
    }

    @Test("nextIndex advances only when the snapshot has arrived")
    func nextDuringSnapshot() throws {
        let sending = try world(Self.paper + Self.chunked, Self.lagging)
        #expect(sending.progress(of: NodeID(3))?.next == 1)
        let done = try world(Self.paper + Self.chunked, Self.lagging + "run 1s")
        #expect(done.progress(of: NodeID(3))?.next == 7)
    }

    // MARK: TinyKV

    @Test("a snapshot reaches a follower whose replies are all lost")
    func silentFollower() throws {
        let puts = String(repeating: "propose n1 put x 1;run 200ms;", count: 5)
        let lines = "isolate n3;campaign n1;run 50ms;\(puts)heal n1 -> n3;\(puts)"
        let world = try world("nodes=3 rules=tinykv election=1000 gc-limit=2", lines)
        #expect(world.nodes[2].peer.raft.log.entries.base.index > 6)
    }

    @Test(
        "a crash may undo what a single node committed before its write",
        arguments: [(0, 6), (1, 7)])
    func earlyCommit(keep: Int, last: LogIndex) throws {
        let lines =
            "campaign n1;run 100ms;propose n1 put x 1;expect n1.commit == 7 and not committed 7;"
            + "crash n1 keep=\(keep);restart n1;expect n1.last == \(last);run 1s"
        #expect(try world("nodes=1 rules=tinykv disk=10ms", lines).violation == nil)
    }

    @Test("a single node that is adding a voter does not commit later entries alone")
    func earlyCommitDuringChange() throws {
        let lines =
            "campaign n1;run 100ms;crash n2;change n1 v2;run 1ms;propose n1 put x 1;run 100ms"
        let world = try world("nodes=2 voters=n1 rules=tinykv disk=10ms async=on", lines)
        #expect(world.violation == nil && world.nodes[0].peer.raft.log.committed == 7)
    }

    @Test("the first leader has term 6 and appends entry 6", arguments: ["auto", "manual"])
    func start(pace: String) throws {
        let world = try world("nodes=1 rules=tinykv pace=\(pace)", "campaign n1")
        #expect(world.nodes[0].peer.raft.role == .leader, "its own vote counts at once")
        #expect(world.nodes[0].peer.raft.log.entries.last == Position(index: 6, term: 6))
        #expect(world.options.words == .tinykv)
    }

    private static let tinykv = "nodes=3 rules=tinykv pace=manual"
    /// n1 leads, and n3 has received nothing. m1 to m5 are used up.
    private static let leading = "campaign n1;deliver m1;drop m2;deliver m3;drop m4;drop m5;"

    @Test("each append carries everything that the follower has not acknowledged")
    func everything() throws {
        let world = try world(Self.tinykv, Self.leading + "propose n1 put x 1;propose n1 put x 2")
        #expect(messages(world, .append, to: 3).map(\.entries.count) == [2, 3])
        #expect(world.progress(of: NodeID(3))?.next == 6)
    }

    @Test("the reply to a heartbeat triggers an append to a follower that is behind")
    func heartbeat() throws {
        let world = try world(Self.tinykv, Self.leading + "beat n1;deliver m7;deliver m8")
        #expect(messages(world, .heartbeat, to: 2).count == 1)
        #expect(messages(world, .append, to: 3).map(\.entries.count) == [1])
    }

    @Test("nextIndex goes back by one")
    func backByOne() throws {
        let puts = String(repeating: "propose n1 put x 1;", count: 4)
        let lines = "crash n3;\(puts)run 100ms;restart n3;campaign n2;run 140ms"
        let steps = try events("nodes=3 rules=tinykv", Self.elected + lines).compactMap {
            if case .fact(.leader(.rejectionTaken(_, _, _, let next))) = $0.kind {
                next
            } else {
                nil
            }
        }
        #expect(steps == [10, 9, 8, 7])
    }

    @Test(
        "a majority of rejections makes a follower, except in the paper",
        arguments: [("tinykv", Role.follower), ("paper", .candidate)])
    func rejections(rules: String, role: Role) throws {
        let lines =
            "campaign n1;campaign n2;campaign n3;deliver m1;deliver m2;deliver m7;deliver m8"
        #expect(
            try world("nodes=3 rules=\(rules) pace=manual", lines).nodes[0].peer.raft.role == role)
    }

    // MARK: etcd

    @Test("a non-voter does not answer a stale leader", arguments: [("etcd", 0), ("default", 1)])
    func staleLeader(rules: String, replies: Int) throws {
        // n4 learns of term 2 from n2, which then crashes.
        let lines =
            Self.elected + "isolate n1;campaign n2;run until leader == n2;run 20ms;"
            + "crash n2;crash n3;heal;run 1s"
        let world = try world("nodes=4 learners=n4 rules=\(rules)", lines)
        #expect((world.leader == nil) == (replies > 0))
        #expect(world.silentPeers(of: NodeID(1)) == (replies > 0 ? [] : [NodeID(4)]))
    }
}
