import RaftSim
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

struct AttachedWatchpointTests {
    @Test(
        "a watchpoint stops attached code, and says why",
        arguments: [
            ("n2.term changes", "n2.term changed from 0 to 1"),
            ("n2.term >= n1.term", "n2.term changed from 0 to 1, n1.term is 1"),
            ("sent MsgVoteResp from n3 to n1", "from n3 to n1)"),
            ("n2.match > 0", "n2.match changed from 0 to 1"),
        ])
    func stop(condition: String, reason: String) throws {
        let proposal = condition.contains("match") ? "; elect; propose n1" : ""
        let screen = try AttachedScreen(after: "timeout n1" + proposal)
        screen.type("stop when \(condition)")
        screen.press("c")
        #expect(screen.notice.hasPrefix("stopped") && screen.notice.contains(reason))
    }

    @Test("a part that stays true does not hide the other")
    func independentParts() throws {
        let screen = try AttachedScreen(after: "timeout n1")
        screen.type("stop when n2.term == 1 or n1.role changes")
        screen.press("cc")
        #expect(screen.notice == "stopped: n1.role changed from candidate to leader")
    }

    @Test("a field that the code doesn't report is refused")
    func unknownField() throws {
        let screen = try AttachedScreen()
        screen.type("stop when n2.snapshot changes")
        #expect(screen.notice.contains("known only for a simulated cluster"))
        #expect(screen.model.runner.stopCondition == nil)
    }

    @Test("W says whom the rules allow to win")
    func winners() throws {
        let screen = try AttachedScreen(after: "crash n3")
        screen.press("W")
        #expect(screen.page.contains("a majority vote for n1 and n2"))
    }
}
