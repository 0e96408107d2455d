import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Narrators
@testable import NodeTable
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Headlines")
struct HeadlineTests {
    private static let led = "run until leader\nrun until applied 1 on all within 200ms\n"

    @Test(
        "the headline reports the latest event, and its cause or what is still missing",
        arguments: [
            (
                "run 1ms", "No leader. n3's election timer expires first.",
                "a node that times out asks the others for their votes"
            ),
            (
                "timers align\nrun 110ms", "No leader. 5 nodes are set to time out together.",
                "can split the vote"
            ),
            (
                "timers align\ncrash n1\ncrash n4\nrun 110ms",
                "No leader. n2, n3 and n5 are set to time out together.", "can split the vote"
            ),
            (
                "set prevote=on\nrun until n3.role == precandidate within 1s\nrun 1ms",
                "n3 starts a pre-vote for term 1", "it has 1 of 5 pre-votes and needs 2 more; "
            ),
            (led + "run 200ms", "n3 leads, and all logs match", "its heartbeats keep"),
            (
                led + "propose n3 put x 1", "n3 appends x=1 to its log as entry 2",
                "it has 0 of 5 acknowledgments and needs 3 more"
            ),
            (
                led + "propose n3 put x 1\nrun until committed 2", "n3 commits entry 2",
                "had acknowledged the entry"
            ),
            // A past event stops being news after two heartbeats; an ongoing condition does not.
            (led + "run 200ms\ncrash n1", "n1 crashes", "it keeps what is on its disk"),
            (led + "crash n1\nrun 200ms", "n3 leads, and n1 is down", ""),
            (
                led + "isolate n3\npropose n3 put x 1\nrun 110ms",
                "The write x=1 is not committed yet",
                "it has 1 of 5 acknowledgments and needs 2 more"
            ),
            (
                led + "propose n3 delete x", "n3 appends delete x to its log as entry 2",
                "it has 0 of 5 acknowledgments and needs 3 more"
            ),
            (
                led + "run 200ms\nfreeze n3\nrun 101ms", "n3 is the leader, but it is frozen",
                "it sends no heartbeats"
            ),
            (led + "isolate n1\npartition n1..n5", "The network heals", "all logs match"),
            (
                led + "change n3 r1 r2 transition=explicit\nrun until outgoing == 5\n"
                    + "isolate n3\npropose n3 put x 1\nrun 110ms",
                "The write x=1 is not committed yet",
                "from 1 of 5 old and 1 of 3 new voters, and needs 2 more old and 1 more new"
            ),
            (
                led + "change n3 r1 r2 r4 r5\nrun until voters == 1 and outgoing == 0 within 1s",
                "The configuration has changed", "n3 is the only voter"
            ),
            // A violation takes priority over everything else.
            (
                "break double-vote\ntimers align\nrun until violation within 5s",
                "INVARIANT VIOLATED: a node voted twice in a term", "n1 voted twice in term 1"
            ),
        ] as [(String, String, String)])
    func says(session: String, text: String, more: String) {
        let model = modelAfter(session)
        let headline = HeadlineFormatter(model.l10n).headline(
            of: model.world, model.history.events)
        #expect(headline.text == text)
        #expect(more.isEmpty ? headline.more.isEmpty : headline.more.contains(more))
        #expect(headline.isViolation == text.hasPrefix("INVARIANT"))
    }

    private static let tie = "set latency=5ms disk=1ms\ncampaign n1\ncampaign n2\n"

    @Test("of two cuts at one moment, the headline reports the second")
    func secondCut() {
        let model = modelAfter(Self.led + "cut n1 -> n2\ncut n4 -> n5")
        #expect(text(of: model) == "n4 cannot reach n5")
    }

    @Test("at a row that is no stop, the headline tells the last stop or the state")
    func betweenStops() {
        var model = modelAfter(Self.tie)
        var lastStop: String = text(of: model)
        var passed = 0
        while model.world.leader == nil {
            press("c", on: &model)
            let event: Event? = model.state.explainedRow.map { model.history.events[$0.headline] }
            guard event?.news.endsStep == false else {
                lastStop = text(of: model)
                continue
            }
            #expect([lastStop, "n1 and n2 are candidates in term 1"].contains(text(of: model)))
            passed += 1
        }
        #expect(passed > 2)
    }

    private func text(of model: Model) -> String {
        HeadlineFormatter(model.l10n).headline(of: model.world, model.history.events).text
    }

    @Test("the headline is about the last of several actions")
    func lastAction() {
        let model = modelWithLeader("crash n3\nrestart n3\ncampaign n2")
        #expect(screen(of: model).text.hasPrefix(" n2 starts an election"))
    }
}
