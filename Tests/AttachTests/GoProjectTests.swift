import AttachCore
import AttachGo
import AttachProcess
import AttachTrials
import Foundation
import TestSupport
import Testing

@Suite struct GoProjectTests {
    @Test(.slow, .builds(.minikv)) func aTinyKVSolutionIsBuiltAndRuns() throws {
        let project = try GoFixture.minikv.project()
        #expect(project.kind.name == "tinykv")
        let built = try project.build()
        defer { withExtendedLifetime(built) {} }
        let adapter = try AdapterProcess(
            command: built.command, sourceFolder: built.sourceFolder, isBuiltIn: true)
        #expect(StageProbe(adapter).stage == .snapshots)

        let fuzzer = AttachFuzzer(stage: .snapshots, usesAllFaults: true)
        for seed in 1...5 {
            // Only the first tree sends the ticks of all nodes together.
            let runs = [false, true].map {
                fuzzer.run(seed: seed, on: AnswerTree(adapter, reusesAnswers: $0))
            }
            #expect(runs.allSatisfy { $0.failures.isEmpty && !$0.isCutShort })
            // The second tree may know a part of a follow-up's answers already.
            #expect(runs[0].steps >= runs[1].steps && runs[1].steps > 50)
        }
    }

    @Test(.slow, .builds(.minikv)) func tracingChangesNoAnswerOfTinyKV() throws {
        try compareTracedAndUntraced(.minikv)
    }

    @Test(.slow, .builds(.mitLab)) func tracingChangesNoAnswerOfTheMITLab() throws {
        try compareTracedAndUntraced(.mitLab)
    }

    private func compareTracedAndUntraced(_ fixture: GoFixture) throws {
        let built = try fixture.project().build()
        defer { withExtendedLifetime(built) {} }
        let (plain, traced) = (built.command, try built.buildTraced().command)
        let pair = try AdapterPair(
            [plain, traced].map {
                try AdapterProcess(command: $0, sourceFolder: built.sourceFolder, isBuiltIn: true)
            })
        let fuzzer = AttachFuzzer(stage: .snapshots, usesAllFaults: true)
        // A traced run takes about a second. TRACE_RUNS=200 asks for more of them.
        for seed in requestedSeeds("TRACE_RUNS") ?? Array(1...tiered(fast: 3, extended: 25)) {
            #expect(fuzzer.run(seed: seed, on: AnswerTree(pair)).failures.isEmpty)
        }
        #expect(pair.differences == 0 && pair.lineCount > 1_000)
    }

    @Test func aFolderWithoutRaftIsRejected() {
        let folder = Repository.url("Tests/AttachTests").path
        #expect(throws: GoError.noPackage(folder: folder)) { try GoProject(folder: folder) }
    }
}

/// Sends each request to two adapters, to the second one with tracing.
private final class AdapterPair: Adapter {
    private let adapters: [AdapterProcess]
    private(set) var (differences, lineCount) = (0, 0)

    init(_ adapters: [AdapterProcess]) { self.adapters = adapters }

    var greeting: Greeting { adapters[0].greeting }
    var generation: Int { adapters[0].generation }

    func stop() { for adapter in adapters { adapter.stop() } }

    func ask(_ request: NodeRequest) -> NodeAnswer {
        var traced = request
        traced.isTraced = true
        let (one, other) = (adapters[0].ask(request), adapters[1].ask(traced))
        differences += one.agrees(with: other) ? 0 : 1
        if lineCount <= 1_000 { lineCount += Trace(json: other.trace).lines.count }
        return one
    }
}
