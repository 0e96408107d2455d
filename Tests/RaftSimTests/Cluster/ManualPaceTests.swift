import RaftSim
import TestSupport
import Testing

@Suite("Switching the pace of a running cluster")
struct ManualPaceTests {
    /// Runs a script on three nodes with ordered links, after n1 was elected.
    private func run(_ script: String, options: String = "") throws -> Simulation {
        let start = "cluster nodes=3 seed=7 ordered=on \(options)\ncampaign n1\nrun 140ms"
        return try world(after: "\(start)\n\(script)")
    }

    private func world(after script: String) throws -> Simulation {
        try #require(Walkthrough(script: "raftarium 1\n\(script)").runner.history?.world)
    }

    private func deliver(_ flight: Flight?, in world: inout Simulation) throws {
        var events: [Event] = []
        let number: Int = try #require(flight).number
        #expect(world.apply(.message(number, .deliver), into: &events) == nil)
    }

    @Test("no message arrives and no timer fires", arguments: RuleSet.allCases)
    func standingStill(rules: RuleSet) throws {
        let setup = "propose n1 put x 1\nset pace=manual\ncrash n1"
        let before = try run(setup, options: "rules=\(rules.rawValue)")
        let after = try run("\(setup)\nrun 5s\nstep 9", options: "rules=\(rules.rawValue)")
        #expect(after.network.inFlightCount == 2)
        #expect(after.now == before.now)
        #expect(after.digest == before.digest)
    }

    @Test("switching there and back leaves the timers as they were")
    func timers() throws {
        let plain = try run("crash n1")
        let switched = try run("crash n1\nset pace=manual\nrun 5s\nset pace=auto")
        let timer: TimerReading = try #require(plain.timer(of: NodeID(2)))
        #expect(switched.timer(of: NodeID(2)) == timer)
    }

    @Test(
        "the receiver writes and replies within the delivery",
        arguments: ["", "disk=50ms", "writes=3", "async=on", "rules=tinykv", "rules=paper"])
    func reply(options: String) throws {
        var world = try run("run 600ms\nset pace=manual\npropose n1 put x 1", options: options)
        let append: Flight? = world.network.flights.first { !$0.message.entries.isEmpty }
        try deliver(append, in: &world)
        let reply: Message = try #require(world.network.flights.last).message
        #expect(reply.kind == .appendResponse && !reply.reject)
        #expect(reply.index == append?.message.entries.last?.index)
    }

    @Test("the chosen message overtakes others, and the rest keep their order afterward")
    func overtaking() throws {
        var world = try run("set pace=manual\npropose n1 put x 1\npropose n1 put y 1")
        let waiting: [Flight] = world.network.flights.filter { $0.message.to == NodeID(2) }
        try deliver(waiting.last, in: &world)
        #expect(world.network.flight(waiting[0].number) != nil)
        #expect(world.network.flights.last?.message.reject == true)

        let proposals = (1...9).map { "propose n1 put x \($0)\n" }.joined()
        let script = "raftarium 1\ncluster nodes=3 ordered=on\ncampaign n1\nrun 140ms\n"
        let resumed = try Walkthrough(
            script: script + "set pace=manual\n\(proposals)set pace=auto\nrun until applied 10")
        let events = try #require(resumed.runner.history).events
        #expect(!events.contains { $0.rejectedAppend != nil })
    }

    @Test("a cut link still loses messages")
    func cutLink() throws {
        let world = try run("set pace=manual\nisolate n2\npropose n1 put x 1")
        #expect(world.network.flights.map(\.message.to) == [NodeID(3)])
    }

    @Test("a cluster that starts at the manual pace can be set running")
    func fromManualStart() throws {
        let world = try world(
            after: """
                cluster nodes=3 pace=manual writes=2
                campaign n2
                workload clients=1
                run 1s
                set pace=auto
                run until leader and answered > 3
                """)
        #expect(world.leader == NodeID(2))
    }

    @Test("set takes only the two paces of a simulated cluster")
    func badValue() {
        #expect(throws: ParseError.self) { try SessionParser().parseLine("set pace=observed") }
    }

    @Test("campaign takes several nodes, and all passes over the leader and crashed nodes")
    func campaigns() throws {
        func candidates(_ script: String) throws -> [NodeID] {
            try run(script).states.filter { $0.isUp && $0.role == .candidate }.map(\.id)
        }
        #expect(try candidates("campaign n2 n3") == [NodeID(2), NodeID(3)])
        #expect(try candidates("crash n2\ncampaign all") == [NodeID(3)])
    }
}
