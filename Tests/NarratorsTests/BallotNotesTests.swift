import Narrators
import RaftSim
import TestSupport
import Testing

@Suite("The ballot notes of an exported page")
struct BallotNotesTests {
    @Test("notes that follow a run equal those that are worded afresh at each step")
    func updates() throws {
        let script = """
            raftarium 1;cluster nodes=7 seed=1 rules=paper;campaign n1;run 50ms;crash n3
            propose n1 put x 1;run 50ms;restart n3;crash n1;isolate n2;isolate n7
            campaign n7;campaign n3;run 50ms
            heal;isolate n7;campaign n2;run 1s;campaign n4;campaign n5;run 1s
            """
        let wordings = try follow(script)
        #expect(wordings.contains { $0.contains("cannot win") })
        #expect(wordings.contains { $0.contains("was behind") })
    }

    @Test("the tally of a stale leader goes when it crashes")
    func staleLeaderCrashes() throws {
        let script = """
            raftarium 1;cluster nodes=5 rules=tinykv start=0/0 seed=1 tick=60s latency=1ms disk=0
            campaign n1;run until n1.role == leader;partition n1 n2 | n3 n4 n5;run until quiet
            campaign n3;run until n3.role == leader;isolate n3;run until quiet;crash n1;crash n3
            """
        #expect(try follow(script).contains { $0.contains("won") })
    }

    /// Compares updated notes with fresh ones at each step, and returns all their wordings.
    private func follow(_ script: String) throws -> Set<String> {
        let session = try Session(script: script.replacing(";", with: "\n"))
        var history = try #require(try Walkthrough(session).runner.history)
        var (notes, wordings) = (BallotNotes(), Set<String>())
        let l10n = Localizer()
        for move in 0...history.moves {
            history.go(toMove: move)
            let (old, fresh) = (notes.texts, BallotNotes(history.world, l10n).texts)
            let changed = notes.update(to: history.world, l10n)
            try #require(notes.texts == fresh)
            try #require(changed == NodeSet(NodeSet(first: 7).filter { old[$0] != fresh[$0] }))
            wordings.formUnion(fresh.values)
        }
        return wordings
    }
}
