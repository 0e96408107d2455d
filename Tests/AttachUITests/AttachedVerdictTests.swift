import RaftSim
import Testing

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
}
