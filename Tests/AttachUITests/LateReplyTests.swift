@testable import AttachTrials
import Testing

@testable import AttachCore

@Suite("Runs with a late reply")
struct LateReplyTests {
    @Test("a search of 180 runs holds each kind of reply across each change")
    func coverage() {
        let plans: [RunPlan] = (1...180).map { RunPlan(run: $0, Greeting(), .snapshots) }
        #expect(LateReply.all(at: .snapshots).filter { !plans.contains(.lateReply($0)) } == [])
    }

    @Test("a search starts without faults, and then has the lab's faults before any late reply")
    func order() {
        let plans: [RunPlan] = (1...180).map { RunPlan(run: $0, Greeting(), .snapshots) }
        let early = plans.prefix { if case .lateReply = $0 { false } else { true } }
        #expect(plans.starts(with: [.idle, .calm]))
        #expect([.uniform, .changingLeaders, .blackout, .fallingBehind].allSatisfy(early.contains))
    }

    @Test("the held message is of the planned kind", arguments: LateReply.all(at: .replication))
    func heldMessage(reply: LateReply) throws {
        let toy = ToyRaft([.startsAtLogEnd])
        var setup = AttachSetup(for: toy.greeting, at: .replication)
        setup.seed = try #require(
            (1...200).first { RunPlan(run: $0, toy.greeting, .replication) == .lateReply(reply) })
        var generator = ScheduleGenerator(
            setup, greeting: toy.greeting, stage: .replication, run: setup.seed)
        var cluster = AttachedCluster(generator.setup, on: AnswerTree(toy))
        while !cluster.network.messages.contains(where: \.isHeld),
            let command = generator.next(for: cluster)
        {
            cluster.run(command)
        }
        #expect(cluster.network.messages.contains { $0.isHeld && reply.matches($0) })
    }
}
