@testable import AttachTrials
import Testing

@testable import AttachCore

@Suite("Following up a promise")
struct FollowUpTests {
    /// The commands of the follow-up that fails after n2 has voted for n1.
    private func failingCommands(_ quirks: Set<ToyRaft.Quirk>, at stage: Stage) throws -> [String]?
    {
        let schedule = try ScheduleParser.schedule(
            "timeout n1; deliver n1 -> n2", defaultSetup: AttachSetup())
        var cluster = AttachedCluster(
            schedule.setup, on: AnswerTree(ToyRaft(quirks), reusesAnswers: false))
        var followUps = FollowUps(at: stage)
        cluster.run(schedule.commands)
        followUps.watch(cluster, after: schedule)
        cluster.run(.settle(among: []))
        let failed = followUps.attempts().first { $0.cluster.failure != nil }
        return failed?.schedule.commands.dropFirst(2).map(\.description)
    }

    @Test("the voter restarts, and a rival asks")
    func rival() throws {
        #expect(
            try failingCommands([.forgetsVote], at: .persistence) == [
                "restart n2", "timeout n3", "deliver n3 -> n2",
            ])
        #expect(try failingCommands([], at: .persistence) == nil)
    }

    @Test("no node restarts in a stage that doesn't test restarts")
    func stage() throws { #expect(try failingCommands([.forgetsVote], at: .replication) == nil) }
}
