@testable import AttachTrials
import RaftCore
import Testing

@testable import AttachCore

@Suite("The attached cluster")
struct AttachedClusterTests {
    private let twoMessages = NodeAnswer().sending(.append, to: 2, term: 0)
        .sending(.heartbeat, to: 2, term: 0)

    @Test("repeating the past asks the adapter nothing, and a branch replays only its own node")
    func timeTravel() throws {
        var nodes = ScriptedCluster()
        let start = nodes.cluster
        try nodes.run("tick n1; tick n2; tick n1")
        let asked = nodes.adapter.requests.count
        nodes.cluster = start
        try nodes.run("tick n1; tick n2")
        #expect(nodes.adapter.requests.count == asked)
        try nodes.run("compact n1")
        let replayed = nodes.adapter.requests[asked...]
        #expect(
            replayed.map(\.action) == [
                .start(nodes: 3, base: 0, snapshotEvery: 0), .tick, .compact,
            ])
        #expect(replayed.allSatisfy { $0.node == NodeID(1) })
        #expect(nodes.tree.departures == 0)
    }

    @Test("a node that answers differently in a new process is noticed")
    func departure() throws {
        var nodes = ScriptedCluster()
        try nodes.run("tick n1", .state(.candidate, term: 1))
        nodes.adapter.stop()
        try nodes.run("tick n1", .state(.candidate, term: 2))
        #expect(nodes.tree.departures == 1)
    }

    @Test("a store whose tasks never end is in an endless loop", arguments: [true, false])
    func endlessTasks(waits: Bool) throws {
        let json = #"{"busy":true,"store":{"tasks":["apply"],"waits":\#(waits),"last":0}}"#
        let answer = try Array(json.utf8).withUnsafeBufferPointer { try NodeAnswer(json: $0) }
        let adapter = ScriptedAdapter()
        adapter.greeting.hasStore = true
        var cluster = AttachedCluster(AttachSetup(), on: AnswerTree(adapter))
        adapter.answers = Array(repeating: answer, count: 2 * AttachedCluster.endlessTaskCount)
        cluster.run(.tick(NodeID(1), count: 2))
        #expect(cluster.failure?.problem?.kind == .loop)
        #expect(cluster.failure?.node == NodeID(1))
    }

    @Test("only faults beyond the lab's tests count as harsh")
    func harshFaults() throws {
        var nodes = ScriptedCluster(faults: .tinykv)
        try nodes.run("tick n1", twoMessages)
        var ordered = nodes
        try ordered.run("drop n1 -> n2; deliver n1 -> n2; timeout n3; restart n2")
        #expect(ordered.cluster.harshFaults == [])
        try nodes.run("duplicate n1 -> n2; deliver n1 -> n2 3")
        #expect(nodes.cluster.harshFaults == [.reordering, .duplication])
    }

    @Test("a partition loses the messages in flight and later ones")
    func partition() throws {
        var nodes = ScriptedCluster()
        try nodes.run("tick n1; partition n2; tick n1", twoMessages, twoMessages)
        #expect(nodes.cluster.network.messages == [])
        try nodes.run("heal; tick n1", twoMessages)
        #expect(nodes.cluster.network.messages.count == 2)
    }

    @Test("the messages to one node arrive as a batch")
    func batch() throws {
        var nodes = ScriptedCluster()
        try nodes.run("tick n1; deliver to n2", twoMessages)
        let flags = nodes.adapter.requests.compactMap { request -> Bool? in
            if case .deliver(_, _, let hasMore) = request.action { hasMore } else { nil }
        }
        #expect(flags == [true, false])
    }

    @Test(
        "a call fails at the caller's next tick",
        arguments: ["drop to n2", "deliver to n2; crash n2"])
    func failedCall(fault: String) throws {
        var nodes = ScriptedCluster()
        try nodes.run(
            "tick n1; " + fault, NodeAnswer().sending(.vote, to: 2, term: 0) { $0.call = 4 })
        #expect(!nodes.adapter.requests.contains { $0.action == .fail(call: 4) })
        try nodes.run("tick n1")
        #expect(nodes.adapter.requests.suffix(2).map(\.action) == [.fail(call: 4), .tick])
    }

    @Test("a call to a node that is cut off blocks, until its link is part of a stable majority")
    func blockedCall() throws {
        var setup = AttachSetup()
        setup.blockingTime = 100
        let call = NodeAnswer().sending(.vote, to: 2, term: 0) { $0.call = 4 }
        for (wait, fails) in [("tick 9", false), ("tick 10", true), ("first 3 of stabilize", true)]
        {
            var nodes = ScriptedCluster(setup)
            try nodes.run("isolate n2; tick n1", call)
            try nodes.run(wait)
            #expect(nodes.adapter.requests.contains { $0.action == .fail(call: 4) } == fails)
        }
    }

    @Test("staggered nodes each get another head start")
    func stagger() {
        var setup = AttachSetup()
        setup.isStaggered = true
        let nodes = ScriptedCluster(setup)
        let ticks = nodes.cluster.allNodes.map { node in
            nodes.adapter.requests.count { $0.node == node && $0.action == .tick }
        }
        #expect(ticks.sorted() == [0, 1, 2])
    }

    @Test("a run that uses up its steps has no verdict")
    func budget() throws {
        var nodes = ScriptedCluster()
        nodes.cluster.budget = 100
        try nodes.run("stabilize")
        #expect(nodes.cluster.isCutShort && nodes.failure == nil)
        #expect(nodes.adapter.requests.count == 103)
    }

    @Test("a search counts its runs in the order of their seeds, whichever ends first")
    func tally() throws {
        var nodes = ScriptedCluster()
        try nodes.run("recover")
        let failure = try #require(nodes.cluster.failure)
        func run(seed: Int, fails: Bool) -> AttachFuzzer.Run {
            var setup = AttachSetup()
            setup.seed = seed
            let failing = FailingSchedule(Schedule(setup), failure, in: nodes.cluster)
            return AttachFuzzer.Run(
                steps: 10, isCutShort: seed == 0, failures: fails ? [failing] : [])
        }
        for order in [[0, 1, 2, 3], [3, 2, 1, 0], [2, 0, 3, 1]] {
            var tally = FuzzTally(runs: nil, keepsGoing: false)
            for number in order { tally.add(run(seed: number, fails: number > 1), number: number) }
            tally.finish()
            #expect((tally.runCount, tally.unfinishedCount, tally.stepCount) == (2, 1, 30))
            #expect(tally.failures.map(\.schedule.setup.seed) == [2])
            #expect(!tally.needs(run: 3))
        }
    }

    @Test("abandoned runs are replaced, but not without end", arguments: [(2, 10, 10), (8, 5, 35)])
    func abandonedRuns(period: Int, finished: Int, abandoned: Int) throws {
        var nodes = ScriptedCluster()
        try nodes.run("recover")
        let failure = try #require(nodes.cluster.failure)
        let excused = FailingSchedule(Schedule(AttachSetup()), failure, in: nodes.cluster)
        var tally = FuzzTally(runs: 10, keepsGoing: false)
        while let number = tally.claim() {
            let finishes = (number + 1).isMultiple(of: period)
            tally.add(AttachFuzzer.Run(excused: finishes ? nil : excused), number: number)
        }
        #expect((tally.runCount, tally.abandonedCount) == (finished, abandoned))
        #expect(tally.isConclusive == (finished == 10))
    }

    @Test("a long backlog of messages is not an endless exchange")
    func backlog() throws {
        var nodes = ScriptedCluster()
        var burst = NodeAnswer()
        burst.sent = Array(
            repeating: NodeMessage(.heartbeat, to: NodeID(2)),
            count: AttachFinding.endlessMessageCount + 1)
        try nodes.run("tick n1; settle", burst)
        #expect(nodes.failure == nil && nodes.cluster.network.messages.isEmpty)
    }

    @Test("a long log may take more messages to repair than a short one", arguments: [1, 1_000])
    func longRepair(length: Int) throws {
        var setup = AttachSetup()
        setup.isStrict = true
        var nodes = ScriptedCluster(setup)
        try nodes.run(
            "tick n3", .state(.follower, term: 1, log: Array(repeating: 1, count: length)))
        nodes.adapter.answers = (1...AttachFinding.endlessMessageCount + 500).map { number in
            var answer = NodeAnswer()
            answer.sent = [NodeMessage(.heartbeat, to: NodeID(1 + number % 2))]
            answer.sent[0].index = number
            return answer
        }
        nodes.cluster.run([.tick(NodeID(1), count: 1), .settle(among: [])])
        #expect(nodes.cluster.failure?.ruleName == (length == 1 ? "endlessMessages" : nil))
    }

    @Test("a cluster that elects nobody does not recover")
    func noLeader() throws {
        var nodes = ScriptedCluster()
        try nodes.run("recover")
        let stall = try #require(nodes.cluster.failure?.stall)
        #expect((stall.goal, stall.milliseconds) == (.election, 4_000))
        #expect(stall.causes == [.neverCampaigned(nodes.cluster.allNodes)])
        #expect(StageProbe(nodes.adapter).stage == .elections)
    }

    @Test("messages that multiply are stopped early, and count as work", arguments: [true, false])
    func flood(isDelivered: Bool) {
        var nodes = ScriptedCluster()
        var answer = NodeAnswer()
        answer.sent = Array(repeating: NodeMessage(.heartbeat, to: NodeID(2)), count: 1_000)
        nodes.adapter.answers = [twoMessages] + Array(repeating: answer, count: 30)
        nodes.cluster.budget = 20_000
        let command: ClusterCommand = isDelivered ? .settle(among: []) : .tick(NodeID(1), count: 30)
        nodes.cluster.run([.tick(NodeID(1), count: 1), command])
        #expect(nodes.failure == (isDelivered ? .endlessMessages(.heartbeat) : nil))
        #expect(nodes.cluster.isCutShort == !isDelivered)
        #expect(nodes.adapter.requests.count < 30 && nodes.tree.cost > 10_000)
    }
}
