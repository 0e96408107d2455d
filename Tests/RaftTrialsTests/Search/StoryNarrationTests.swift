import ContentLibrary
import Debugger
import Narrators
import RaftSim
import RaftTrials
import TestSupport
import Testing
import Visualizer

@Suite("Narrating counterexamples")
struct StoryNarrationTests {
    /// Regenerates the story of a script and returns its pages.
    private func pages(of text: String) throws -> [String] {
        let history = try #require(try Walkthrough(script: text).runner.history)
        let story = try #require(Shrinker(history)).counterexample
        return CounterexampleNarrator(Localizer()).script(of: story).split(separator: "\n").filter {
            $0.hasPrefix("say ")
        }
        .map { String($0.dropFirst(5).dropLast()) }
    }

    private func pages(of bug: RaftCore.Bug) throws -> [String] {
        try pages(of: ScenarioLibrary.story(of: bug.name).text)
    }

    private func told(_ bug: RaftCore.Bug) throws -> String {
        try pages(of: bug).joined(separator: " ")
    }

    @Test("where a disk contradicts its node's memory, the ending shows the disks")
    func disks() throws {
        let lines = """
            raftarium 1;cluster nodes=3 latency=5ms disk=0 async=on;break stable-ignores-term
            campaign n1;run 30ms;disk n1 latency=50ms;campaign n2;propose n1 put x 1
            run until violation
            """
        let told = try pages(of: lines.replacing(";", with: "\n")).joined(separator: " ")
        #expect(told.contains("the logs on disk at index 2. n1 has 'put x 1' from term 1."))
    }

    @Test("a crash names what it loses, and a limit says what it limits")
    func named() throws {
        #expect(try told(.votesAskedBeforeSync).contains("crashes before it has written"))
        #expect(try told(.windowIgnored).contains("limits its in-flight AppendEntries to "))
    }

    @Test("a story says that the old voters could elect a leader only if they could")
    func rivals() throws {
        #expect(try told(.directSwap).contains("they could elect a leader without n1."))
        let single = ScenarioLibrary.story(of: "direct-swap").text
            .replacing("r2 r3", with: "r2 transition=implicit")
        #expect(try !pages(of: single).joined().contains("could elect"))
    }

    @Test(
        "a story gives the correct behavior, the bug, where it strikes, and the harm",
        arguments: sample(12, of: RaftCore.Bug.allCases))
    func shape(bug: RaftCore.Bug) throws {
        let pages = try pages(of: bug)
        let places = ["How it should work: ", "The bug: ", "The result", "Why it matters: "]
            .compactMap { start in pages.firstIndex { $0.hasPrefix(start) && $0.count > 35 } }
        #expect(places.count == 4 && places == places.sorted())
        #expect(pages.count { $0.contains("The bug strikes here: ") } == 1)
        #expect(pages.suffix(2).contains { $0.hasPrefix("Rule violated: ") && $0.count > 35 })
        #expect(!pages.contains { $0.contains("A correct node would not do this") })
        #expect(pages.filter { !$0.hasSuffix(".") || $0.count > 120 } == [])
    }

    @Test(
        "a story shows the faulty step with its values, even if no event reports it",
        arguments: [
            (
                RaftCore.Bug.acknowledgeTooMuch,
                "believes that n1 has stored entry 1 ('put x 2'), but"
            ),
            (.hardStateNotPersisted, "The term on n1's disk is 0 but should be 1"),
            (.readBeforeApply, "A correct node would reply with the value 1."),
            (
                .anyLogWins,
                "even though n2's log ends with entry 1 (term 1) and n3's log ends with entry 2"
            ),
            (.proposalMatchedByIndexOnly, "'put x 1' was entry 2 (term 1), which was overwritten"),
            (
                .snapshotApplyNotSent,
                "holds no keys. But its applied index is 2, and applying the log up to there "
                    + "gives x"
            ),
        ])
    func faultyStep(bug: RaftCore.Bug, sentence: String) throws {
        #expect(try told(bug).contains(sentence))
    }

    @Test("what a correct cluster does a step later in the same instant is not blamed on the bug")
    func innocent() throws {
        #expect(try told(.halfQuorum).contains("and commits entry 2. The bug strikes here"))
        #expect(try !told(.staleTailLeft).contains("A correct node would"))
    }

    @Test("a story ends with the violated invariant and its source")
    func ending() throws {
        let last = try #require(try pages(of: .doubleVote).last)
        #expect(last.hasPrefix("Rule violated: a node votes") && last.hasSuffix("of the paper)."))
    }

    @Test("a story names the faulty node, not the node that is harmed")
    func culprit() throws {
        #expect(try told(.anyLogWins).contains("strikes here: n3 did not compare the logs."))
        #expect(try told(.heartbeatCommitUncapped).contains("strikes here: the leader sent"))
    }

    @Test("a story explains timeouts, isolated nodes and stale leaders")
    func circumstances() throws {
        let text = try told(.localReadWithoutLog)
        #expect(text.contains("n2 does not hear from a leader, and its election timer expires."))
        #expect(text.contains("n1 is unaware of term 2 and still acts as leader."))
        #expect(try told(.anyLogWins).contains("n2 reconnects, and now n1 is isolated"))
    }

    @Test("an entry's term is given only if another entry has the same index")
    func contested() throws {
        let text = try told(.anyLogWins)
        #expect(text.contains("n1 replicates entry 1 to n2 and n3 and commits it."))
        #expect(text.contains("and appends it as entry 2 (term 1)."))
        #expect(text.contains("n1 replicates entry 2 ('put x 1') to n3 and commits it."))
    }

    @Test("an election, requests and commits that nothing interrupts are one sentence each")
    func joined() throws {
        let text = try told(.snapshotApplyNotSent)
        #expect(text.contains("n1 starts an election for term 1 and wins."))
        #expect(text.contains("n1 replicates entry 2 to n3 and commits it."))
        #expect(try told(.windowIgnored).contains("n1 receives 'put x 1' and 'put x 2' from"))
        #expect(!text.contains("vote") && !text.contains("succeeded"))
    }

    @Test("with several bugs, a story names each and explains the invariant, not one bug")
    func severalBugs() throws {
        let text = ScenarioLibrary.story(of: "double-vote").text
            .replacing("\nbreak double-vote", with: "\nbreak figure-8 n1\nbreak double-vote n2")
        let told = try pages(of: text).joined(separator: " ")
        #expect(told.contains("The figure-8 bug: a leader") && told.contains("The double-vote bug"))
        #expect(told.contains("n2 has the double-vote bug.") && !told.contains("Every node has"))
        #expect(told.contains("This violates the invariant") && !told.contains("Why it matters"))
    }
}
