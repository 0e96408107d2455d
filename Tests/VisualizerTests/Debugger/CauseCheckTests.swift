import Narrators
import RaftSim
import TestSupport
import Testing

@testable import Controls
@testable import Debugger
@testable import LinearUI
@testable import Panes
@testable import RaftWorld
@testable import UIState
@testable import Visualizer

@Suite("w checks its cause by experiment")
struct CauseCheckTests {
    private static let start = "cluster nodes=3 seed=7 gc-limit=4; campaign n1; run 100ms; "
    private static let writes = (1...6).map { "propose n1 put a \($0); " }.joined()

    /// Selects the last row with this text, and follows its chain until the check begins.
    private func chain(_ script: String, from text: String, start: String = Self.start) throws
        -> Model
    {
        var model = modelAfter(WhyAnswerTests.lines(start + script))
        model.state.scanWholeBranch()
        let row = model.state.story.rows.lastIndex { model.state.headline(of: $0).contains(text) }
        model.followChain(from: try #require(row))
        return model
    }

    private func page(_ model: Model) -> String {
        LinearHistoryPresenter(model.state).why().joined(separator: "\n")
    }

    private static let confirmed: [[String]] = [
        ["crash n1; run 400ms", "wins a majority", "crash n1"],
        [
            "link n1 -> n3 loss=100%; run until n3.role == candidate", "n3 times out",
            "link n1 -> n3 loss=100%",
        ],
        ["crash n1; campaign n2; run 50ms", "wins a majority", "campaign n2"],
        [
            "crash n3; \(writes)run 300ms; campaign n2; run 100ms; restart n3; run 200ms",
            "its snapshot", "crash n3",
        ],
        ["crash n3; \(writes)run 20s; restart n3; run 200ms", "its snapshot", "crash n3"],
        ["isolate n1; propose n1 put a 1; run 500ms; heal; run 200ms", "n1 deletes", "isolate n1"],
        [
            "isolate n1; propose n1 put a 1; run 60ms; heal; run 100ms", "commits entry 2",
            "propose n1 put a 1",
        ],
        [
            "propose n1 put a 1; run 3ms; propose n1 put a 2; run 50ms", "commits entry 2",
            "propose n1 put a 1",
        ],
    ]

    /// Stands for an adapter whose process can't be started again.
    private final class FailingNodes: AttachedNodes, @unchecked Sendable {
        var hasFailed = false

        func run(_: ParsedLine, in _: inout SessionRunner, _: Localizer) -> CommandOutcome? { nil }
        func copy(shift _: Int) -> any AttachedNodes { FailingNodes() }
        func extend(_: inout SessionRunner, until _: VirtualTime?) -> Bool {
            hasFailed = true
            return false
        }
    }

    @Test("a replay whose adapter fails is cut short, and no time passes in it")
    func failedAdapter() {
        let model = modelAfter(WhyAnswerTests.lines(Self.start + "run 400ms"))
        let commands = CommandRunner(attached: FailingNodes(), l10n: model.l10n)
        var trial = EditedReplay(trialOf: model.history, from: 2, until: model.world.now, commands)
        while !trial.isDone { trial.advance() }
        #expect(trial.isCutShort && trial.world.now < model.world.now)
    }

    @Test("a cause is attributed to the user only after the replays", arguments: confirmed)
    func cause(_ example: [String]) throws {
        var model = try chain(example[0], from: example[1])
        #expect(page(model).contains("may have caused") && !page(model).contains("You did"))
        model.finishCheck()
        #expect(page(model).contains("You did this. In 8 replays without '\(example[2])'"))
        #expect(model.history.branches.count == 1)
    }

    @Test("a cut is not the cause of a loss if the receiver was down before it")
    func cutAfterCrash() throws {
        let model = try chain("crash n3; run 60ms; isolate n3; run 60ms", from: "the link is cut")
        #expect(page(model).contains("n3 crashes") && !page(model).contains("isolated"))
    }

    @Test("an earlier leader's no-op is not the same entry")
    func otherNoOp() throws {
        var model = try chain(
            "propose leader put x 1; propose leader put x 2; run 400ms; isolate leader; run 100ms; "
                + "propose leader put x 3; run 100ms; campaign n1; run 35ms", from: "n1 commits",
            start: "cluster nodes=3 seed=658 rules=tinykv gc-limit=4; run until leader; run 60ms; ")
        model.finishCheck()
        #expect(!page(model).contains("still happens"))
    }

    @Test("a fault outside the chain is no cause if any node times out without it")
    func otherTimeout() throws {
        var model = try chain(
            "cut n2 -> n3; run 40ms; crash n1; run 5ms; crash leader; run 400ms; heal; run 40ms; "
                + "partition n1 n3 | n2; run 210ms", from: "n2 times out",
            start: "cluster nodes=3 seed=168 rules=paper; run until leader; run 60ms; ")
        model.finishCheck()
        #expect(page(model).contains("No single action"))
    }

    @Test("of two faults that are each enough, neither is the cause")
    func twoFaults() throws {
        var model = try chain("isolate n1; run 60ms; crash n1; run 400ms", from: "wins a")
        model.finishCheck()
        #expect(page(model).contains("No single action") && !model.state.hasConfirmedCause)
        #expect(page(model).contains("left out too: n1 crashes"))
    }

    @Test("a fault that the chain does not reach is found, and w goes there")
    func otherFault() throws {
        var model = try chain(
            "link n1 -> n3 latency=900ms; run until n3.role == candidate", from: "n3 times out")
        model.finishCheck()
        #expect(page(model).contains("depends on step"))
        model.followCause()
        #expect(page(model).contains("replays without 'link n1 -> n3"))
    }

    @Test("a fault that only decided the tally is not why a minority can't win")
    func minority() throws {
        var model = modelAfter(
            WhyAnswerTests.lines(
                """
                cluster nodes=5 seed=346 rules=tinykv engine=10 ordered=on
                run until leader; run 60ms
                \(String(repeating: "propose leader put x 1; ", count: 6))run 5ms
                isolate n1; run 400ms; heal; run 100ms; partition n2 n5; run 100ms; set loss=20%
                run 105ms
                """))
        model.state.scanWholeBranch()
        let row = model.state.story.rows.lastIndex {
            model.state.headline(of: $0).contains("can win term")
        }
        model.followChain(from: try #require(row))
        model.finishCheck()
        model.followCause()
        #expect(page(model).contains("partition separates") && !page(model).contains("loss"))
    }

    @Test("a later partition replaces the earlier one as the cause of a loss")
    func laterPartition() throws {
        let model = try chain(
            "isolate n3; run 9ms; partition n1 | n2 | n3; run until n3.role == candidate",
            from: "n3 times out")
        #expect(model.state.selectedEntry.map(model.state.text)?.hasPrefix("partition") == true)
    }

    @Test(
        "headlines name what stands in the way",
        arguments: [
            ("crash n1; crash n2; campaign n3; run 20ms", "only 1 of 3 voters is running"),
            ("crash n2; crash n3; run 300ms", "only 1 of 3 voters is running"),
            ("crash n3; run 1ms; transfer n1 n3; run 5ms", "n1 cannot hear back from n3"),
        ])
    func obstacle(script: String, text: String) {
        let model = modelAfter(WhyAnswerTests.lines(Self.start + script))
        #expect(
            HeadlineFormatter(model.l10n).headline(of: model.world, model.history.events).more
                .contains(text))
    }

    @Test("an old fault that only decided who leads is not the cause")
    func formerLeader() throws {
        var model = try chain(
            "campaign n2; run 1s; isolate n2; run 60ms; crash n2; run 400ms", from: "wins a")
        model.finishCheck()
        #expect(page(model).contains("left out too: n2 crashes"))
    }

    @Test("an election that the voters ignored leads to what started it")
    func ignoredElection() throws {
        var model = try chain(
            "set checkquorum=on; cut n1 -> n3; campaign n3; run until n3.term == 3",
            from: "n3 times out")
        model.finishCheck()
        #expect(model.state.selectedEntry != nil && page(model).contains("n3 starts an election"))
    }

    @Test("the winner of a close race owes it to chance")
    func chance() throws {
        var model = try chain("campaign n2; run 1ms; campaign n3; run 40ms", from: "wins a")
        model.finishCheck()
        #expect(page(model).contains("chance played a part") && !model.state.hasConfirmedCause)
    }

    @Test("an uncommitted entry leads to the fault without which it commits")
    func uncommitted() {
        var model = modelAfter(
            WhyAnswerTests.lines(Self.start + "crash n2; crash n3; propose n1 put a 1; run 100ms"))
        (model.selection.focus, model.selection.logCursor) = (.log, 2)
        press("ww", on: &model)
        model.finishCheck()
        #expect(page(model).contains("without 'crash n3', the stall of entry 2"))
    }

    @Test("the picture follows the chain, and esc cancels the check and brings the present back")
    func picture() throws {
        var model = try chain("crash n1; run 400ms; restart n1; run 100ms", from: "wins a")
        #expect(model.state.isSearching && model.history.isAtTip)
        #expect(screen(of: model).text.hasPrefix("  n1 crashes"))
        #expect(!screen(of: model).text.contains("LEADER"))
        press("⎋", on: &model)
        #expect(!model.state.isSearching)
        press("⎋⎋", on: &model)
        #expect(screen(of: model).text.contains("LEADER"))
    }

    @Test(
        "without a confirmed cause, its effect stays away under other random numbers", .slow,
        arguments: RuleSet.allCases)
    func randomSessions(rules: RuleSet) {
        var confirmed = 0
        for seed in 1...tiered(fast: 2, extended: 40) {
            var random = Random(seed: UInt64(seed))
            let start = session(seed: seed, rules: rules, &random)
            let rows = start.state.story.rows.indices.map {
                ($0, start.state.story.events[start.state.story.rows[$0].headline])
            }
            var topics: Set<String> = []
            for (row, event) in rows.reversed() {
                guard let topic = event.topic, topics.insert(topic).inserted else { continue }
                var model = start
                model.followChain(from: row)
                model.finishCheck()
                if case .otherFault? = model.state.chainStep?.check?.verdict { model.followCause() }
                guard model.state.hasConfirmedCause, let cause = model.state.selectedEntry else {
                    continue
                }
                confirmed += 1
                let again = replay(
                    start.history, without: cause.moves, around: event, seed: random.next())
                #expect(
                    !again.contains { $0.topic == topic }, "seed \(seed): \(event)\n\(page(model))")
            }
        }
        #expect(confirmed >= 4, "too little happened")
    }

    private func session(seed: Int, rules: RuleSet, _ random: inout Random) -> Model {
        var model = modelAfter("cluster nodes=3 seed=\(seed) rules=\(rules) gc-limit=4\nrun 400ms")
        for turn in 0..<6 {
            let node = NodeID(1 + random.next(below: 3))
            let leader = model.world.leader ?? node
            let undo = model.world.nodes.first { !$0.isUp }.map { "restart \($0.id)" } ?? "heal"
            let lines = [
                "crash \(node) keep=0", "isolate \(node)", "isolate \(leader)",
                "cut \(leader) -> \(node)", "campaign \(node)", undo, undo, undo,
            ]
            model.perform(lines[random.next(below: lines.count)])
            for key in 0..<random.next(below: 6) {
                model.perform("propose \(leader) put k\(key) \(turn)")
            }
            model.perform("run \(20 + random.next(below: 300))ms")
        }
        return model
    }

    /// Feeds the inputs before an event to a bare simulation, which gets a new random generator in
    /// place of the removed ones.
    /// - Returns: its events from then on that are within 100 ms of that event.
    private func replay(
        _ history: History, without moves: ClosedRange<Int>, around event: Event, seed: UInt64
    ) -> [Event] {
        var (world, events) = (Simulation(history.world.setup), [Event]())
        func run(until time: VirtualTime) {
            while let due = world.nextStepTime(), due <= time { _ = world.step(into: &events) }
            world.moveClock(to: time)
        }
        for (entry, move) in zip(history.journal, history.actionMoves)
        where entry.time <= event.time {
            run(until: entry.time)
            if moves.contains(move) {
                (world.random, events) = (Random(seed: seed), [])
            } else {
                _ = world.apply(entry.input, into: &events)
            }
        }
        run(until: event.time + .milliseconds(100))
        return events.filter { $0.time + .milliseconds(100) >= event.time }
    }

    @Test("aligning the timers is no contact with the leader")
    func alignedTimers() {
        var model = modelAfter(
            WhyAnswerTests.lines(
                Self.start + "crash n1; run 100ms; timers align; run until n2.role == candidate"))
        model.state.pause()
        let text = page(model)
        #expect(text.contains("No message from leader n1") && text.contains("See also"), "\(text)")
    }

    @Test("a second vote leads to the loss of the first, and nothing is forecast after it")
    func wipedVote() throws {
        var model = try chain(
            "cut n2 n3; campaign n2; run until leader; crash n1; wipe n1; restart n1; "
                + "cut n1 n2; campaign n3; run 50ms",
            from: "voted twice", start: "cluster nodes=3 seed=5; ")
        model.finishCheck()
        #expect(page(model).contains("without 'wipe n1'"), "\(page(model))")
        press("⎋⎋⎋⎋⎋⎋", on: &model)
        #expect(screen(of: model).text.contains("the run has stopped"))
    }

    @Test(
        "a timeout is not blamed on an election that had nothing to do with it",
        arguments: [
            ("isolate n2; run 200ms", "of these timers, n3's"),
            ("set latency=200ms; run 760ms", "were still in flight"),
        ])
    func unrelatedElection(script: String, text: String) {
        var model = modelAfter(
            WhyAnswerTests.lines("cluster nodes=3 seed=5 rules=paper; " + script))
        model.state.pause()
        #expect(page(model).contains(text) && !page(model).contains("Caused by step"))
    }

    @Test("a timeout in a backlog of ticks is explained as one")
    func backlog() throws {
        var model = try chain(
            "disk n2 latency=400ms; cut n3 -> n1; campaign n1; run 1s", from: "n3 times out",
            start: "cluster nodes=3 seed=5 rules=paper; ")
        model.finishCheck()
        #expect(page(model).contains("a backlog of messages"), "\(page(model))")
        // n3 became a candidate in this term before the backlog reset n2's timer.
        #expect(page(model).contains("n2's timer expired after n3's"))
    }

    @Test("the sending of a vote request is not like any other sending")
    func requestInFlight() {
        var model = modelAfter(
            WhyAnswerTests.lines(
                "cluster nodes=5 seed=33; set prevote=on; run 500ms; crash leader; freeze n1; "
                    + "freeze n2; run 700ms"))
        press("1lwww", on: &model)
        model.finishCheck()
        #expect(page(model).contains("replays without 'freeze n2'"), "\(page(model))")
    }

    @Test("an action that is not needed is shown with what happens without it")
    func similarEvent() throws {
        var model = try chain("isolate n1; run 60ms; crash n1; run 400ms", from: "wins a")
        model.finishCheck()
        #expect(page(model).contains(/still happens at 0\.\d+ ?s \(n\d wins/), "\(page(model))")
    }

    @Test("the check says why it prefers another fault to the action at the end of the chain")
    func preferredFault() {
        var model = modelAfter(
            WhyAnswerTests.lines(
                "cluster nodes=5 seed=12; run 500ms; crash leader; run until n2.vote == n1; "
                    + "crash n1; restart n1; run until leader"))
        press("wwww", on: &model)
        model.finishCheck()
        let text = page(model)
        #expect(text.contains(/Without this action, .*\(n1 wins .*n3 crashes/), "\(text)")
    }
}

extension Model {
    fileprivate mutating func followChain(from row: Int) {
        select(row: row)
        selection.focus = .why
        for _ in 0..<20 where !state.isSearching { followCause() }
    }

    fileprivate mutating func finishCheck() { while state.isSearching { advanceSearch() } }
}

extension Event {
    /// What makes two events the same, independently of `WhyEffect`; nil if it is not tested.
    fileprivate var topic: String? {
        switch kind {
        case .fact(.election(.roleChanged(let change)))
        where change.isStepDown || change.to != .follower:
            "\(node) becomes \(change.to)"
        case .fact(.election(.voteRefused(_, _, _, let candidate, _, .logBehind, _))):
            "\(candidate) is behind"
        case .fact(.follower(.appendRejected)): "\(node) rejects"
        case .fact(.follower(.conflictTruncated)): "\(node) deletes"
        case .fact(.snapshot(.snapshotRestored)): "\(node) installs"
        case .network(.lost(_, .append, let from, let to, _)): "\(from) loses to \(to)"
        default: nil
        }
    }
}
