import RaftSim
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Expectations and digests on attached code")
struct AttachedVerdictTests {
    private func failure(of recording: String) -> SessionRunner.Failure? {
        do {
            _ = try open(recording)
            return nil
        } catch {
            return (error as? Walkthrough.Failure)?.reason
        }
    }

    @Test("a finding is a violation, also after continuing")
    func violation() throws {
        let screen = try AttachedScreen([.forgetsVote], after: AttachedScreen.doubleVote)
        for keys in ["", "!"] {
            screen.press(keys)
            screen.type("expect no violation")
            #expect(screen.notice.contains("failed: there is a finding (voteOncePerTerm)"))
            screen.type("expect violation")
            #expect(screen.model.input.notice?.isError == false)
        }
        #expect(failure(of: screen.recording()) == nil)
    }

    @Test("a panic is a finding that names no rule")
    func panic() throws {
        let screen = try AttachedScreen([.panicsOnPropose], after: "elect; propose n1")
        guard case .found(let finding, isStopped: true) = screen.model.world.verdict else {
            Issue.record("no finding")
            return
        }
        #expect(finding.subject == .problem("panic") && finding.violatedRule == nil)
    }

    @Test("the digests of a new recording are checked")
    func digests() throws {
        let recording = try AttachedScreen(after: "elect").recording()
        #expect(try open(recording).runner.unchecked.isEmpty)
        guard case .digestDiffers? = failure(of: recording.replacing("vote=S1", with: "vote=S2"))
        else {
            Issue.record("an edited recording still opens")
            return
        }
    }

    @Test("a finding cannot be removed from a recording unnoticed")
    func removedFinding() throws {
        let recording = try AttachedScreen([.forgetsVote], after: AttachedScreen.doubleVote)
            .recording()
        #expect(failure(of: recording.replacing("FINDING", with: "COMMENT")) != nil)
    }

    @Test("logs are equal however they were compacted, and whether or not that term is known")
    func snapshots() throws {
        var model = try KnownCluster.model(
            of: """
                raftarium 1
                cluster nodes=2 pace=observed names=n1,n2 strict=on
                observe 1 "0 ATTACH x\\nSTAT S1 role=L term=1 vote=S1 log=1:1..3 commit=2 applied=2"
                observe 2 "1 STAT S2 role=F term=1 vote=S1 log=3:1..3 commit=2 applied=2"
                observe 3 "2 SEND S1>S2 MsgApp term=1 prev=2/1 n=1 commit=2"
                observe 4 "3 deliver m1\\nSEND S2>S1 MsgAppResp term=1 ok=1"

                """)
        model.perform("expect agree and log n1 == log n2")
        #expect(model.input.notice?.isError == false)
        #expect(!model.screenText.contains("does not match") && !model.screenText.contains("skips"))
    }

    @Test("a recording that is not strict opens as it always did, and lists what is not checked")
    func earlierRecording() throws {
        let strict = try AttachedScreen([.forgetsVote], after: AttachedScreen.doubleVote)
            .recording()
        let earlier = strict.replacing(" strict=on", with: "").replacing(
            /check \w+/, with: "check 0000000000000000")
        for line in ["expect no violation\n", "expect no value x\n"] {
            #expect(failure(of: strict + line) != nil)
            let names = try open(earlier + line).runner.unchecked.map(\.narration.name)
            #expect(names == ["check", "expect"])
        }
        // What failed before still fails, and a typed line gets the right answer.
        #expect(failure(of: earlier + "expect n1.term == 9\n") != nil)
        var model = try KnownCluster.model(of: earlier)
        model.perform("expect no violation")
        #expect(model.input.notice?.isError == true)
    }

    @Test("a long finding leaves room for the keys", arguments: ["It stalls. ", "and so on "])
    func longNotice(filler: String) throws {
        let screen = try AttachedScreen()
        screen.model.state.showError(
            "n1 fails " + String(repeating: filler, count: 80) + "here. Press w.")
        #expect(screen.text.contains("n1 fails") && screen.text.contains(" w."))
    }
}
