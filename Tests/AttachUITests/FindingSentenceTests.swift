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

    @Test("an old snapshot leads to a lesson in which one arrives late")
    func lesson() {
        let finding = AttachFinding(.violation(.service(.decreased(from: 9, to: 4))))
        #expect(AttachNarrator(Localizer()).lesson(for: finding) == "tinykv-2c-raft-snapshots")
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
