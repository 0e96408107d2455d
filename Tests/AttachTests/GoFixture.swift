import AttachGo
import AttachProcess
import Foundation
import TestSupport
import Testing

/// Our own Raft implementations in Go, which are in `Tests/EndToEnd`.
enum GoFixture: String, CaseIterable {
    case minikv
    case mitLab = "mit_lab"

    /// A Go that is new enough for MIT's lab. CI always names one.
    private static let newGo: String? = ProcessInfo.processInfo.environment["RAFTARIUM_TEST_GO"]

    func project() throws -> GoProject {
        var project = try GoProject(folder: Repository.url("Tests/EndToEnd/\(rawValue)").path)
        project.environment["CGO_ENABLED"] = "0"
        if self == .mitLab, let go = GoFixture.newGo {
            let folder = URL(fileURLWithPath: go).deletingLastPathComponent().path
            let path = ProcessInfo.processInfo.environment["PATH"] ?? ""
            project.environment["PATH"] = "\(folder):\(path)"
        }
        return project
    }

    /// The environment variable that injects bugs.
    var bugVariable: String { self == .minikv ? "MINIKV_BUG" : "LAB_BUG" }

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
