import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Stepping through TinyKV's ready loop")
struct LabLoopSteppingTests {
    private let start = "cluster nodes=3 seed=7 rules=tinykv\ncampaign n1\nrun 40ms\n"

    @Test("a write stops at the commit's batch, at the data's batch, and at what that has changed")
    func write() throws {
        var user = try Stepper(start + "propose n1 put x 1")
        user.model.perform("look disk")
        let screens: [String] = user.stops { screen(of: $0.model).text }
        let found: [Int] = ["│ Commit 7 ", "kvWB unsynced", "AppliedIndex 7*"].compactMap { text in
            screens.firstIndex { $0.contains(text) }
        }
        try #require(found.count == 3)
        #expect(found == Array(found[0]...found[0] + 2))
        #expect(!screens[found[2]].contains("Commit 7*"))
    }

    @Test("a snapshot is loaded, and then installed")
    func snapshot() throws {
        var user = try Stepper(
            start
                + "crash n3\npropose n1 put x 1\npropose n1 put y 2\nrun 50ms\n"
                + "compact n1 7\nrestart n3"
        )
        let headlines: [String] = user.stops { $0.headline }
        let found: [Int] = ["is loading", "has loaded", "has installed"].compactMap { text in
            headlines.firstIndex { $0.contains(text) }
        }
        #expect(found.count == 3 && found == found.sorted())
    }
}
