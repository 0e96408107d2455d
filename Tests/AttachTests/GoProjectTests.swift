import AttachCore
import AttachGo
import AttachProcess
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

    @Test func aFolderWithoutRaftIsRejected() {
        let folder = tests + "/AttachTests"
        #expect(throws: GoError.noPackage(folder: folder)) { try GoProject(folder: folder) }
    }
}
