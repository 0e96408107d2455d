@testable import AttachTrials
import Narrators
import RaftCore
import Testing

@testable import AttachCore
@testable import AttachReports

@Suite("Sentences about findings in attached code")
struct FindingSentenceTests {
    private func sentence(_ kind: AttachFinding.Kind) -> String {
        AttachNarrator(Localizer()).sentence(AttachFinding(kind, node: NodeID(2)))
    }

    @Test("an old snapshot is reported as what was seen, and not as a change of a variable")
    func oldSnapshot() {
        #expect(
            sentence(.violation(.service(.decreased(from: 9, to: 4))))
                == "n2 gave its state machine a snapshot that ends at index 4, although the state "
                + "machine had already reached index 9.")
    }

    /// The checker may count the own vote only at the win, long after it was cast.
    @Test("a candidate's own vote is not said to follow its vote for a rival")
    func ownVote() {
        #expect(
            sentence(.violation(.vote(.twice(term: 3, first: 0, second: 1))))
                == "n2 voted twice in term 3: both for itself as a candidate and for n1.")
    }

    @Test("an old snapshot leads to a lesson in which one arrives late")
    func lesson() {
        let finding = AttachFinding(.violation(.service(.decreased(from: 9, to: 4))))
        #expect(AttachNarrator(Localizer()).lesson(for: finding) == "tinykv-2c-raft-snapshots")
    }

    private func emptyReport(on raft: ToyRaft) -> AttachReport {
        AttachReport(
            greeting: raft.greeting, probe: StageProbe(raft, chosen: .elections), notes: [],
            ignoring: [], hasOwnAdapter: false)
    }

    @Test("only a failure that repeated is said to be reproduced", arguments: [false, true])
    func reproduction(isRepeatable: Bool) {
        let (raft, setup) = (ToyRaft(), AttachSetup())
        var report = emptyReport(on: raft)
        report.effort = AttachReport.Effort(
            FuzzTally(runs: 1, keepsGoing: false), cpuSeconds: 1, usesAllFaults: false,
            keepsGoing: false, wasInterrupted: false)
        var failing = FailingSchedule(
            Schedule(setup, commands: [.settle(among: [])]),
            AttachFinding(.problem(NodeProblem(.panic)), node: NodeID(2)),
            in: AttachedCluster(setup, on: AnswerTree(raft)))
        failing.isRepeatable = isRepeatable
        let item = AttachReport.Case(failing, at: .snapshots, on: AnswerTree(raft))
        let formatter = AttachReportFormatter(report, l10n: Localizer(), columns: 500)
        let story = formatter.story(of: item, number: 1)
        #expect(story.contains("reproduce") == isRepeatable)
        for text in [story, formatter.warning(item) ?? ""] {
            #expect(text.contains("did not repeat") != isRepeatable)
            #expect(!text.contains("depends on"))
            #expect(text.contains("global variable") != isRepeatable)
        }
    }

    @Test("the verdict of a replay has its own paragraph")
    func replayVerdict() {
        var report = emptyReport(on: ToyRaft())
        var replay = AttachReport.Replay(branch: nil)
        replay.idleCommands = ["A note."]
        report.replays = [replay]
        let formatter = AttachReportFormatter(report, l10n: Localizer(), columns: 80)
        #expect(formatter.conclusion == "A note.\n\nThe replay found no failure.")
    }

    @Test("an adapter's words and a panic's message end in one period")
    func finalPeriod() {
        for message in ["a gap", "a gap."] {
            let problem = NodeProblem(.invalid, message: message)
            #expect(sentence(.problem(problem)).hasSuffix(": a gap."))
        }
        #expect(sentence(.problem(NodeProblem(.panic, message: "a gap"))).hasSuffix(": a gap."))
    }

    @Test("a nil response is not called an error")
    func nilResponse() {
        let text = sentence(.store(.errorAfterApply(.get("x"), error: "nil"), .handleRaftReady))
        #expect(text.contains("passed nil") && !text.contains("error"))
    }
}
