import AttachGo
import AttachProcess
import Foundation
import TestSupport
import Testing

/// Our own Raft implementations in Go, which are in `Tests/EndToEnd`.
enum GoFixture: String, CaseIterable {
    case minikv, ministore
    case mitLab = "mit_lab"

    /// A Go that is new enough for MIT's lab. CI always names one.
    private static let newGo: String? = ProcessInfo.processInfo.environment["RAFTARIUM_TEST_GO"]

    func project() throws -> GoProject {
        var project = try GoProject(folder: folder())
        if case .written(let store) = project.store { project = store }
        project.environment["CGO_ENABLED"] = "0"
        if self == .mitLab, let go = GoFixture.newGo {
            let folder = URL(fileURLWithPath: go).deletingLastPathComponent().path
            let path = ProcessInfo.processInfo.environment["PATH"] ?? ""
            project.environment["PATH"] = "\(folder):\(path)"
        }
        return project
    }

    /// The store's bugs are edits, which a script makes in a copy.
    private func folder() throws -> String {
        let tests = Repository.url("Tests/EndToEnd").path
        guard self == .ministore else { return "\(tests)/\(rawValue)" }
        let copy = Repository.url(".build/ministore-\(UUID())").path
        let script =
            "import sys, ministore_variants as m; m.copy_with_variants(m.Path(sys.argv[1]))"
        try #require(ChildProcess.run(["python3", "-c", script, copy], in: tests).code == 0)
        return copy
    }

    /// The environment variable that injects bugs.
    var bugVariable: String { self == .mitLab ? "LAB_BUG" : rawValue.uppercased() + "_BUG" }

    /// With `RAFTARIUM_TEST_GO` set, a missing Go is a failure and no reason to skip a test.
    fileprivate var isTested: Bool {
        let package = self == .mitLab ? "testing/synctest" : "testing"
        return GoFixture.newGo != nil
            || (try? ChildProcess.run(["go", "list", package]))?.code == 0
    }
}

extension Trait where Self == ConditionTrait {
    static func builds(_ fixture: GoFixture) -> Self {
        .enabled(if: fixture.isTested, "Go is missing or too old, and RAFTARIUM_TEST_GO is not set")
    }
}
