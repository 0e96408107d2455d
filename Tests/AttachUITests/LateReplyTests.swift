import Testing

@testable import AttachCore

@Suite("Runs with a late reply")
struct LateReplyTests {
    @Test("a search of 200 runs holds each kind of reply across each change")
    func coverage() {
        let plans: [RunPlan] = (1...200).map { RunPlan(seed: $0, Greeting(), .snapshots) }
        for kind in LateReply.Kind.allCases {
            for change in LateReply.Change.allCases {
                #expect(plans.contains(.lateReply(LateReply(kind: kind, change: change))))
            }
        }
    }

    @Test("the held message is of the planned kind", arguments: LateReply.all(at: .replication))
    func heldMessage(reply: LateReply) throws {
        let toy = ToyRaft([.startsAtLogEnd])
        var setup = AttachSetup(for: toy.greeting, at: .replication)
        setup.seed = try #require(
            (1...200).first { RunPlan(seed: $0, toy.greeting, .replication) == .lateReply(reply) })
        var generator = ScheduleGenerator(setup, greeting: toy.greeting, stage: .replication)
        var cluster = AttachedCluster(generator.setup, on: AnswerTree(toy))
        while !cluster.network.messages.contains(where: \.isHeld),
            let command = generator.next(for: cluster)
        {
            cluster.run(command)
        }
        #expect(cluster.network.messages.contains { $0.isHeld && reply.matches($0) })
    }
}
