import AttachCore
import Localization
import Narrators
import RaftSim
import Testing

@testable import Controls
@testable import LinearUI
@testable import Panes
@testable import UIState
@testable import Visualizer

struct AttachedKeysTests {
    @Test("the screen names the code, and opens with its notes")
    func introduction() throws {
        let screen = try AttachedScreen(notes: ["Snapshots are not tested yet."])
        #expect(screen.text.contains("Snapshots are not tested yet."))
        screen.press("⎋")
        #expect(screen.text.contains("Toy Raft"))
        #expect(screen[3].role == .follower && screen[3].known.contains(.log))
    }

    @Test(
        "the prompt says what it cannot do",
        arguments: [
            ("elect; propose leader", "one command"), ("cluster nodes=5; elect", "one command"),
            ("cluster layer=raftstore", "--layer raftstore"),
        ])
    func refusedLine(line: String, reason: String) throws {
        let screen = try AttachedScreen()
        screen.press(":\(line)\n")
        #expect(screen.notice.contains(reason))
        #expect(screen.model.world.nodes.count == 3)
    }

    @Test("space closes the notes and plays")
    func firstSpace() throws {
        let screen = try AttachedScreen(notes: ["Snapshots are not tested yet."])
        screen.press(" ")
        #expect(screen.page.isEmpty && screen.model.playback.isPlaying)
    }

    @Test("going back ends at the started nodes", arguments: ["SSSSSSSSSS", "gg"])
    func start(keys: String) throws {
        let screen = try AttachedScreen(after: "elect")
        screen.press(keys)
        #expect(screen.model.history.stepCount == 1 && screen[1].known.contains(.log))
        #expect(Action.stepBack.disabledReason(in: screen.model.state) != nil)
    }

    @Test("what the adapter does not report is unknown")
    func unknownValues() throws {
        let screen = try AttachedScreen([.hidesLog], after: "elect")
        #expect(!screen[1].known.contains(.log) && screen[1].known.contains(.vote))
        screen.press("1\n")
        #expect(screen.text.contains("unknown") && !screen.text.contains("not logged"))
    }

    @Test("steps go from message to message, and back without asking the adapter")
    func stepping() throws {
        let screen = try AttachedScreen()
        screen.press("s")
        #expect(screen[1].role == .candidate && screen.model.world.network.inFlightCount == 2)
        screen.press("sss")
        #expect(screen[1].role == .leader && screen[2].vote == NodeID(1))
        let requests = screen.adapter.requestCount
        screen.press("SSS")
        #expect(screen[1].role == .candidate && screen[2].vote == NodeID.none)
        screen.press("ss.ggG")
        #expect(screen.model.history.branches.count == 1)
        screen.press("ggssss")
        #expect(screen[1].role == .leader)
        // Only the tick was new.
        #expect(screen.adapter.requestCount - requests < 10)
    }

    @Test("a tick advances the clock by one tick, and playing elects a leader")
    func time() throws {
        let screen = try AttachedScreen()
        screen.press("...")
        #expect(screen.model.world.now == .start + .milliseconds(30))
        screen.play(seconds: 5)
        #expect(screen.model.world.leader == NodeID(1))
    }

    @Test("a proposal appears in the log, and the story stops at its commit")
    func proposing() throws {
        let screen = try AttachedScreen(after: "elect; settle")
        screen.press("p\n")
        #expect(screen.text.contains("x=1") && screen[1].commit == 0)
        screen.press("c")
        #expect(screen[1].commit == 1 && screen[1].applied == 1)
        screen.press("2p\n")
        #expect(screen.notice.contains("did not accept"))
        screen.press("1p put x 1\n")
        #expect(screen.model.input.hasError && !screen.text.contains("put_x"))
    }

    @Test("s follows a repair to its end, and S finds its stops again after a jump")
    func repair() throws {
        let screen = try AttachedScreen([.startsAtLogEnd], after: "elect; settle")
        screen.press(":crash n3\n:propose n1 a\n:run 200ms\n:timeout n2\n:run 200ms\n:restart n3\n")
        screen.model.playback.detail = .story
        var stops: [Int] = []
        var (headlines, pictures) = ("", "")
        for _ in 0..<12 {
            screen.press("s")
            pictures += screen.text
            guard screen.model.history.moves != stops.last else { break }
            stops.append(screen.model.history.moves)
            headlines += screen.text.prefix { $0 != "\n" }
        }
        #expect(headlines.contains(/has no entry 1.*n2 lowers.*n3 appends/))
        #expect(pictures.contains(/missing.*\n.*◄ no match at #1.*\n.*term 1\?/))
        #expect(screen[3].applied == 1 && screen.model.history.isAtTip)
        screen.press("ggG")
        for stop in stops.dropLast().reversed() {
            screen.press("S")
            #expect(screen.model.history.moves == stop)
        }
    }

    @Test("an idle cluster is not stepped through")
    func idle() throws {
        let screen = try AttachedScreen(after: "elect; settle")
        let steps = screen.model.history.tipStepCount
        screen.press("c")
        #expect(
            screen.notice.contains("no node changes in the next")
                && screen.model.history.tipStepCount == steps)
    }

    @Test("nodes time out, crash and restart")
    func nodes() throws {
        let screen = try AttachedScreen()
        screen.press("3e")
        #expect(screen[3].role == .candidate)
        screen.press("x")
        #expect(!screen[3].isUp)
        screen.press("e")
        #expect(screen.model.input.hasError)
        screen.press("X")
        #expect(screen[3].role == .follower && screen[3].vote == NodeID(3))
    }

    @Test("cut links lose messages, until they are healed")
    func links() throws {
        let screen = try AttachedScreen(after: "timeout n1")
        screen.press("2i")
        #expect(screen.model.world.network.numbersInFlight == [2])
        screen.press("H|1\n")
        #expect(screen.model.world.isIsolated(NodeID(1)) && screen.model.world.network.isEmpty)
        screen.type("run until leader")
        #expect(screen.model.world.leader == NodeID(2))
        screen.type("crash n2;restart n2;elect n2 n3")
        #expect(screen[2].role == .leader && screen[2].term == 2)
        screen.type("recover")
        #expect(!screen.model.world.isIsolated(NodeID(1)) && screen[1].applied == 1)
    }

    @Test("a link that is cut in one direction is shown")
    func oneWayCut() throws {
        let screen = try AttachedScreen(after: "elect; settle; cut n1 -> n2")
        #expect(screen.text.contains(Localizer().say("rows.nothingFrom", "node" => "n1")))
    }

    @Test("asking why again follows the message back to its sender")
    func causes() throws {
        let screen = try AttachedScreen(after: "elect")
        let sentences = ["ww", "w"].map { keys in
            screen.press(keys)
            return screen.model.state.explainedRow.map(screen.model.state.headline)
        }
        #expect(
            sentences == [
                "n2 votes for n1 in term 1: both logs are empty",
                "n1 times out and becomes a candidate in term 1",
            ])
    }

    @Test("a message stays in flight while it is held or delayed")
    func messages() throws {
        let screen = try AttachedScreen(after: "timeout n1")
        screen.type("duplicate m1;drop m1;hold m2;delay m3 30ms;run 20ms")
        #expect(screen.model.world.network.numbersInFlight == [2, 3] && screen[2].term == 0)
        screen.type("run 20ms")
        #expect(screen[1].role == .leader)
        screen.type("run 1s")
        #expect(screen.model.world.network.flight(2)?.isHeld == true)
        screen.type("deliver m2")
        #expect(screen.model.world.network.flight(2) == nil)
    }

    @Test(
        "what cannot apply is refused with a reason",
        arguments: [
            (":change n1 +n2\n", "n2"), ("V", "membership"), (":add n4\n", "membership"),
            (":break double-vote\n", "edit the code"), ("1ab", "edit the code"), ("1f", "freeze"),
            (":compact n1\n", "not ready"), (":drop m99\n", "not in flight"),
            (":settle n7\n", "n3"), (":rules paper\n", "only to the simulator"),
            (":set loss=5%\n", "does not support"),
            (":observe 1 \"KILL S1\"\n", "does not support"),
        ])
    func refusals(keys: String, reason: String) throws {
        let screen = try AttachedScreen(after: "elect")
        let moves = screen.model.history.tipMoves
        screen.press(keys)
        #expect(screen.model.input.hasError && screen.notice.contains(reason), "\(screen.notice)")
        #expect(screen.model.history.tipMoves == moves)
    }

    @Test("acting in the middle of a command branches exactly there")
    func branching() throws {
        let screen = try AttachedScreen(after: "elect")
        screen.press("SS")
        #expect(screen[1].role == .candidate && screen[2].term == 1 && screen[3].term == 0)
        screen.type("drop n2 -> n1")
        #expect(screen.notice.contains("started branch"))
        screen.type("settle")
        #expect(screen[1].role == .leader && screen.model.world.network.lostCount == 1)
        screen.type("switch main")
        #expect(screen.model.world.network.lostCount == 0)
    }

    @Test("why shows the message behind a change, and what the code printed")
    func why() throws {
        let screen = try AttachedScreen()
        screen.press("sswz")
        for part in [
            "n2 votes for n1", "RequestVote", "term 1, lastLogIndex 0", "n2 prints: granted: true",
        ] {
            #expect(screen.text.contains(part))
        }
    }

    @Test("printed text cannot control the terminal or fake a state")
    func output() throws {
        let screen = try AttachedScreen([.printsColors])
        screen.press("sswz")
        #expect(screen.text.contains("n2 prints: red") && !screen.text.contains("[31m"))
        #expect(screen[1].term == 1)
    }

    @Test("a finding stops the cluster until the user continues")
    func finding() throws {
        let screen = try AttachedScreen(
            [.forgetsVote], after: AttachedScreen.doubleVote + "; settle")
        #expect(screen.text.contains("voted twice") && screen.text.contains("RULE VIOLATED"))
        #expect(screen.notice.hasSuffix("! to continue."))
        let moves = screen.model.history.tipMoves
        screen.press("s 1x")
        screen.type("settle")
        #expect(screen.model.history.tipMoves == moves)
        screen.press("!")
        screen.type("deliver n2 -> n3")
        screen.play(seconds: 20)
        #expect(
            screen.model.world.missteps.map(\.violatedRule) == [
                .restartKeepsHardState, .voteOncePerTerm, .oneLeader,
            ])
        #expect(!screen.model.playback.isPlaying && screen.model.world.stoppingFinding != nil)
    }

    @Test("a panic shows its location and no rule")
    func panic() throws {
        let screen = try AttachedScreen([.panicsOnPropose], after: "elect")
        screen.press("p\n")
        screen.press("wz")
        #expect(screen.text.contains("log.go:127") && !screen.text.contains("§"))
        screen.press("⎋!X")
        #expect(screen.notice.contains("cannot restart"))
    }

    @Test("code that does not repeat itself is reported")
    func departure() throws {
        let screen = try AttachedScreen([.dependsOnPast], after: "elect; settle")
        screen.press("SSS")
        screen.type("restart n1")
        #expect(screen.notice.contains("answered differently"))
    }

    @Test("linear mode takes the same commands")
    func linear() throws {
        let screen = try AttachedScreen([.forgetsVote])
        screen.nextBuild = []
        var app = LinearApp(model: screen.model)
        let lines = AttachedScreen.doubleVote.split(separator: ";").flatMap {
            app.answer(String($0))
        }
        #expect(lines.contains { $0.contains("voted twice") })
        #expect(app.answer("why").contains { $0.contains("granted: true") })
        #expect(app.answer("rebuild").contains { $0.contains("The finding is gone") })
    }
}
