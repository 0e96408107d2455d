import AttachCore
import AttachGo
import AttachProcess
import Foundation
import Testing

private let hasGo = (try? ChildProcess.run(["go", "version"]))?.code == 0

@Suite struct GoProjectTests {
    private let tests = #filePath.split(separator: "/").dropLast(2).map { "/" + $0 }.joined()

    @Test(.enabled(if: hasGo, "Go is not installed"))
    func aTinyKVSolutionIsBuiltAndRuns() throws {
        let project = try GoProject(folder: tests + "/EndToEnd/minikv")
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
            #expect(runs[0].steps == runs[1].steps && runs[0].steps > 50)
        }
    }

    @Test(.enabled(if: hasGo, "Go is not installed"), arguments: ["minikv", "mit_lab"])
    func tracedAndUntracedCodeGiveTheSameAnswers(lab: String) throws {
        guard let built = try buildUnlessGoIsOld(lab) else { return }
        defer { withExtendedLifetime(built) {} }
        let (plain, traced) = (built.command, try #require(built.buildTraced()))
        let pair = try AdapterPair(
            [plain, traced].map {
                try AdapterProcess(command: $0, sourceFolder: built.sourceFolder, isBuiltIn: true)
            })
        let fuzzer = AttachFuzzer(stage: .snapshots, usesAllFaults: true)
        // A traced run takes about a second. TRACE_RUNS=200 asks for more of them.
        let environment = ProcessInfo.processInfo.environment
        let usual = environment["RAFTARIUM_TESTS"] == "extended" ? 25 : 3
        for seed in 1...max(1, Int(environment["TRACE_RUNS"] ?? "") ?? usual) {
            #expect(fuzzer.run(seed: seed, on: AnswerTree(pair)).failures.isEmpty)
        }
        #expect(pair.differences == 0 && pair.lineCount > 1_000)
    }

    private func buildUnlessGoIsOld(_ lab: String) throws(GoError) -> GoAdapter? {
        do { return try GoProject(folder: tests + "/EndToEnd/" + lab).build() } catch {
            guard case .oldGo = error else { throw error }
            return nil
        }
    }

    @Test func aFolderWithoutRaftIsRejected() {
        let folder = tests + "/AttachTests"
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
