import Foundation
import RaftSim
import RaftTrials
import TestSupport
import Testing

@Suite("The fuzzer detects every injected bug")
struct InjectedBugTests {
    @Test(
        "the bug's recorded seed violates the recorded invariant", .slow,
        .disabled(if: isUpdatingSnapshots), arguments: RaftCore.Bug.allCases)
    func found(_ bug: RaftCore.Bug) {
        let finding = bug.firstFailingSeed
        let broken = FuzzCase(seed: finding.seed, bugs: [bug]).run()
        #expect(broken.failure != nil)
        #expect(broken.violation?.invariant == finding.invariant)
    }

    @Test(
        "UPDATE=1 searches for each bug's first failing seed and rewrites BugSeed.swift",
        .enabled(if: isUpdatingSnapshots))
    func rewrite() async throws {
        let rows = await withTaskGroup(of: (RaftCore.Bug, String).self) { group in
            for bug in RaftCore.Bug.allCases {
                group.addTask { (bug, InjectedBugTests.row(bug)) }
            }
            return await group.reduce(into: [:]) { $0[$1.0] = $1.1 }
        }
        let path = "Tests/TestSupport/BugSeed.swift"
        let text = try Repository.text(path)
        let head = try #require(text.range(of: "        switch self {\n")).upperBound
        let written = RaftCore.Bug.allCases.compactMap { rows[$0] }.joined()
        try expectSnapshot(text[..<head] + written + "        }\n    }\n}\n", at: path)
    }

    /// The source line that maps a bug to its first failing seed.
    private static func row(_ bug: RaftCore.Bug) -> String {
        for seed in 1...20_000 as ClosedRange<UInt64> {
            let outcome = FuzzCase(seed: seed, bugs: [bug]).run()
            guard outcome.hasFailed else { continue }
            let invariant = outcome.violation.map { ".\($0.invariant)" } ?? "nil"
            let finding = "BugSeed(seed: \(seed), invariant: \(invariant))"
            let line = "        case .\(bug): \(finding)\n"
            return line.count <= 101 ? line : "        case .\(bug):\n            \(finding)\n"
        }
        return "        // Nothing finds \(bug).\n"
    }
}
