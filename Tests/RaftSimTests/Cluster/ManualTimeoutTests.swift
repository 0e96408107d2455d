import RaftSim
import TestSupport
import Testing

@Suite("Manual timeouts")
struct ManualTimeoutTests {
    /// Runs a script on five nodes with manual timeouts, after n1 was elected.
    @discardableResult
    private func run(_ script: String, options: String = "") throws -> Simulation {
        let walkthrough = try Walkthrough(
            script: """
                raftarium 1
                cluster nodes=5 seed=7 timeouts=manual \(options)
                campaign n1
                run 100ms
                expect leader == n1
                \(script)
                """)
        return try #require(walkthrough.runner.history?.world)
    }

    @Test("nobody campaigns until told to, under any rules", arguments: RuleSet.allCases)
    func waiting(rules: RuleSet) throws {
        let world = try run(
            """
            mark "elected"
            crash n1
            restart n1
            timers align
            tick n2 100
            run 5s
            expect no leader and not n2.term changes and not sent MsgVote
            campaign n5
            run 100ms
            """, options: "rules=\(rules.rawValue)")
        #expect(world.leader == NodeID(5))
    }

    @Test("a timer counts down, and then waits")
    func reading() throws {
        let early = try #require(try run("crash n1").timer(of: NodeID(2)))
        #expect(early.isManual && !early.isWaiting && early.left > .zero)
        let late = try #require(try run("crash n1\nrun 400ms").timer(of: NodeID(2)))
        #expect(late.isWaiting && late.left == .zero)
        #expect(try run("").timer(of: NodeID(1))?.isManual == false)
    }

    @Test("back on auto, a waiting timer fires once, at the time that it shows")
    func reset() throws {
        var world = try run("crash n1\nrun 5003ms\nset timeouts=auto")
        let left = try #require(world.timer(of: NodeID(2))?.left)
        #expect(left == .milliseconds(7))
        var events: [Event] = []
        world.advance(to: world.now + left, into: &events)
        #expect(world.states.dropFirst().map(\.term) == [2, 2, 2, 2])
        world.advance(to: world.now + .seconds(2), into: &events)
        #expect(world.leader != nil)
    }

    @Test("a lease protects the leader, and ends as usual")
    func lease() throws {
        let world = try run(
            """
            crash n1
            campaign n2
            run 30ms
            expect no leader and n3.term == 1
            run 300ms
            campaign n2
            run 50ms
            """, options: "checkquorum=on")
        #expect(world.leader == NodeID(2))
    }

    @Test("CheckQuorum makes an isolated leader step down")
    func checkQuorum() throws {
        let world = try run("isolate n1\nrun 2s", options: "checkquorum=on")
        #expect(world.states.allSatisfy { $0.role == .follower && $0.term == 1 })
    }

    @Test("a transfer elects its target")
    func transfer() throws {
        #expect(try run("transfer n1 n3\nrun 100ms").leader == NodeID(3))
    }

    @Test("a pre-vote restarts the timer, and a won one leads to the election")
    func preVote() throws {
        let script = "crash n1\nrun 1s\ncampaign n4\n"
        #expect(try run(script, options: "prevote=on").timer(of: NodeID(4))?.isWaiting == false)
        #expect(try run(script + "run 100ms", options: "prevote=on").leader == NodeID(4))
    }

    @Test("a candidate keeps resending its requests after its timer has run out")
    func resending() throws {
        let world = try run(
            "crash n1\nisolate n2\ncampaign n2\nrun 2s\nheal\nrun 200ms", options: "resend=on")
        #expect(world.leader == NodeID(2) && world.state(of: NodeID(2)).term == 2)
    }

    @Test("the option enters the digest only while it is manual")
    func digest() throws {
        func digest(_ line: String) throws -> WorldDigest? {
            try Walkthrough(script: "raftarium 1\ncluster nodes=3 \(line)").runner.history?.world
                .digest
        }
        #expect(try digest("timeouts=auto") == digest(""))
        #expect(try digest("timeouts=manual") != digest(""))
    }
}
