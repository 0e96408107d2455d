import AttachCore
import AttachUI
import Narrators
import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Exports
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("What the screen shows of attached code")
struct AttachedPictureTests {
    /// n2 has voted for n1, and has just denied n3 its vote.
    private static let denial = "timeout n1; deliver n1 -> n2; timeout n3; deliver n3 -> n2"

    private func facts(_ screen: AttachedScreen) -> [Fact] {
        screen.model.history.events.compactMap {
            if case .fact(let fact) = $0.kind { fact } else { nil }
        }
    }

    @Test("a denied vote has its reason, and says no in its cell and in History")
    func deniedVote() throws {
        let screen = try AttachedScreen(after: Self.denial)
        #expect(screen.text.contains("n2 refuses to vote for n3"))
        #expect(screen.text.contains("n2 has already voted for n1"))
        #expect(screen.text.contains(/n2 follower.* yes +no: voted n1 *\n.* in flight +in flight/))
        screen.press("w")
        #expect(screen.text.contains("term 1, lastLogIndex 0, lastLogTerm 0"))
        #expect(screen.text.contains("n2 replies with term 1, voteGranted false"))
        screen.press("⎋")
        screen.type("deliver n2 -> n3")
        let row = try #require(screen.model.state.explainedRow)
        #expect(screen.model.state.viewModel(of: row).arrow?.label == "vote denied")
        #expect(
            screen.model.world.votes(for: NodeID(3))
                == ReceivedVotes(granted: [NodeID(3)], denied: [NodeID(2)]))
    }

    @Test("no reason is given for a denial that the paper has none for")
    func groundlessDenial() throws {
        let screen = try AttachedScreen([.neverVotes], after: "timeout n1; deliver n1 -> n2")
        #expect(
            !facts(screen).contains { if case .election(.voteRefused) = $0 { true } else { false } }
        )
        screen.press("w")
        #expect(screen.text.contains("voteGranted false"))
    }

    @Test("History says that a request is rejected, also without a known reason")
    func groundlessRejection() throws {
        let screen = try AttachedScreen([.neverVotes], after: "timeout n1; deliver n1 -> n2")
        screen.type("timeout n3;deliver n3 -> n2")
        #expect(screen.text.contains("n2 rejects n3's RequestVote"), "\(screen.text)")
    }

    @Test("a candidate that asks again in its term has not timed out")
    func repeatedRequest() throws {
        let screen = try AttachedScreen([.asksAgain], after: "isolate n1; timeout n1; tick n1 4")
        let events = screen.model.history.events
        #expect(events.count { $0.lostMessage != nil } == 4, "two rounds of requests")
        #expect(events.count { $0.kind.isElectionTimeout } == 1, "\(screen.text)")
        screen.type("tick n1 6")
        #expect(screen.model.world.state(of: NodeID(1)).term == 2)
        #expect(screen.model.history.events.count { $0.kind.isElectionTimeout } == 2)
    }

    @Test("r visits only the views that have data")
    func views() throws {
        let screen = try AttachedScreen(after: "elect")
        for _ in 0..<8 {
            screen.press("r")
            #expect(!screen.text.contains("available only"))
        }
    }

    @Test("a failure's notice has the keys, and leaves the sentence to the headline")
    func failureNotice() throws {
        let screen = try AttachedScreen([.forgetsVote])
        screen.type(AttachedScreen.doubleVote.replacing("; ", with: ";"))
        let finding = try #require(screen.model.world.stoppingFinding)
        let notice = try #require(screen.model.input.notice)
        #expect(notice.text.contains("to rebuild") && !notice.text.contains(finding.says))
    }

    /// The recording of a double vote, and the first words of its finding.
    private func savedFailure() throws -> (ExportSource, opening: String) {
        let schedule = try ScheduleParser.schedule(
            AttachedScreen.doubleVote, defaultSetup: AttachSetup())
        let text = AttachRecording.text(
            of: schedule, on: ToyRaft([.forgetsVote]), ignoring: [], Localizer())
        let script = try ExportSource(try open(try #require(text)))
        let caption = try #require(script.pages.last?.sentences.first)
        return (script, String(caption.prefix(20)))
    }

    @Test("an exported screen and a ladder tell a failure once", arguments: [true, false])
    func exportedFailure(hasCaptions: Bool) throws {
        let (script, opening) = try savedFailure()
        var settings = ScreenAnimation.Settings()
        settings.hasCaptions = hasCaptions
        let frame = ScreenAnimation.lastFrame(script, span: script.whole, settings: settings).text
        let aboveHistory = frame.split(separator: "\n").prefix { !$0.contains("History") }
        #expect(aboveHistory.count { $0.contains(opening) } == 1, "\(frame)")
        let ladder = LadderSVG(theme: .plain, detail: .story, hasCaptions: hasCaptions)
        #expect(ladder.svg(script, span: script.whole).ranges(of: ">" + opening).count == 1)
    }

    @Test("a web page leaves a failure's sentence to its caption")
    func failureOnWebPage() throws {
        let (script, opening) = try savedFailure()
        let page = HTMLPage.html(script, span: script.whole, name: "", dark: .plain, light: .plain)
        #expect(page.ranges(of: ">" + opening).count == 1)
        #expect(page.contains(#""headline":"RULE VIOLATED""#))
    }

    @Test("a reply from an earlier election is not counted")
    func staleVote() throws {
        let screen = try AttachedScreen(
            after: "timeout n1; deliver n1 -> n2; timeout n1; deliver n2 -> n1")
        #expect(screen.model.world.votes(for: NodeID(1))?.granted == [NodeID(1)])
        #expect(screen.text.contains("1 of 3 votes and needs 1 more"))
    }

    @Test("entries are on their wires, and a leader has matchIndex and nextIndex")
    func replication() throws {
        let screen = try AttachedScreen(after: "elect; settle; propose n1 x=1")
        #expect(screen.text.contains(/x=1 ?►/) && screen.text.contains("not committed yet"))
        screen.type("deliver n1 -> n2;deliver n2 -> n1")
        #expect(
            screen.text.contains("n1 commits entry 1")
                && screen.text.contains("stored on n1 and n2"))
        let recorded = try #require(try open(screen.recording()).runner.history).world
        for world in [screen.model.world, recorded] {
            #expect(
                world.indexes(of: NodeID(2), at: NodeID(1)) == FollowerIndexes(match: 1, next: 2))
            #expect(world.indexes(of: NodeID(3), at: NodeID(1))?.match == 0)
        }
        screen.type("crash n1;restart n1")
        #expect(screen.model.world.indexes(of: NodeID(2), at: NodeID(1)) == nil)
    }

    @Test("W says what an entry or a candidate is missing")
    func whyNot() throws {
        let screen = try AttachedScreen(after: "elect; settle; crash n2; isolate n3; propose n1")
        screen.press("W")
        #expect(
            screen.page.contains("is stored on 1 of 3 voters") && screen.page.contains("n2 is down")
        )
        let election = try AttachedScreen(after: Self.denial)
        election.press("3W")
        #expect(election.page.contains("n2 has already voted for n1"))
    }

    @Test("a candidate that gives up has not stepped down, and a leader that crashes has")
    func steppedDown() throws {
        let screen = try AttachedScreen(
            after: "timeout n1; timeout n3; drop from n3; settle; crash n1")
        screen.type("why stepped down n3")
        #expect(screen.model.input.notice?.isError == true)
        screen.type("why stepped down n1")
        #expect(screen.notice.contains("n1 crashed while it was leader"))
    }

    @Test("the inspector opens the message that arrives next, and those that are gone")
    func inspector() throws {
        let screen = try AttachedScreen(after: "timeout n1; hold n1 -> n2")
        screen.press("I")
        #expect(screen.text.contains("m2") && screen.text.contains("lastLogIndex"))
        screen.press("⎋")
        screen.type("deliver n1 -> n3;inspect m2")
        #expect(screen.text.contains("candidateId") && screen.text.contains("n3 votes for n1"))
    }

    @Test("a snapshot replaces the term of a conflicting entry at its last index")
    func conflictingSnapshot() throws {
        let model = try KnownCluster.model(
            of: """
                raftarium 1
                cluster nodes=2 pace=observed names=S1,S2 strict=on engine=10
                observe 1 "1.000 STAT S1 role=F term=2 log=1:1..4"
                observe 2 "2.000 STAT S2 role=L term=2 log=..2 snap=2/2 commit=2"
                observe 3 "3.000 STAT S1 role=F term=2 log=3:1..4 snap=2/2"
                step 3

                """)
        let log = try #require(model.world.state(of: NodeID(1)).log)
        #expect(log.base == Position(index: 2, term: 2) && log.lastIndex == 4)
        // Existing recordings have this digest.
        #expect("\(model.world.digest)" == "f62cdda9f4fe41cd")
    }
}
