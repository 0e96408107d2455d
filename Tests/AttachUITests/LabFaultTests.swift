@testable import AttachTrials
import Testing

@testable import AttachCore

@Suite("The faults of a random run")
struct LabFaultTests {
    @Test("no plan reorders messages unless all faults are allowed", arguments: [true, false])
    func reordering(usesAllFaults: Bool) {
        let toy = ToyRaft()
        toy.greeting.faults = .tinykv
        var setup = AttachSetup(for: toy.greeting, at: .persistence)
        setup.usesAllFaults = usesAllFaults
        let reorders = (1...60).contains { seed in
            setup.seed = seed
            var generator = ScheduleGenerator(
                setup, greeting: toy.greeting, stage: .snapshots, run: seed)
            var cluster = AttachedCluster(
                generator.setup, on: AnswerTree(toy), ignoring: Set(AttachFinding.ruleNames))
            cluster.budget = 500
            while cluster.isRunning, let command = generator.next(for: cluster) {
                // Any later message on its link would overtake a held one.
                if case .message(.hold, _) = command { return true }
                cluster.run(command)
            }
            return cluster.harshFaults.contains(.reordering)
        }
        #expect(reorders == usesAllFaults)
    }
}
