import Narrators
import RaftSim
import TestSupport
import Testing

@Suite("Notes on where the running rules differ from the paper")
struct DepartureTests {
    private func history(_ options: String, _ lines: String) throws -> History {
        let text = "raftarium 1;cluster seed=1 \(options);\(lines)".replacing(";", with: "\n")
        return try #require(try Walkthrough(Session(script: text)).runner.history)
    }

    /// The notes on every step of a run.
    private func notes(_ rules: String, _ lines: String) throws -> [String] {
        let history = try history("nodes=3 rules=\(rules)", lines)
        let explainer = try #require(DepartureExplainer(Localizer(), in: history.world))
        return Dictionary(grouping: history.events, by: \.step).values.flatMap(explainer.notes)
    }

    /// n3 misses an entry, restarts, and is denied every vote.
    private static let denied =
        "campaign n1;run 50ms;crash n3;propose n1 put x 1;run 50ms;restart n3;campaign n3;run 1s;"

    @Test(
        "a denied vote that resets the timer is pointed out",
        arguments: [("default", "etcd"), ("tinykv", "TinyKV")])
    func timer(rules: String, author: String) throws {
        let notes = try notes(rules, Self.denied)
        #expect(notes.contains("\(author) also resets the election timer here; Figure 2 does not"))
        #expect(notes.contains { $0.hasSuffix("in Figure 2, it stays a candidate") })
        #expect(notes.contains { $0.contains("own vote") } == (rules == "default"))
    }

    @Test("the paper's rules get a note only where they stop short")
    func paper() throws {
        #expect(try notes("paper", Self.denied) == [])
        let notes = try notes("paper", "campaign n1;run 50ms;change n1 r3;run 100ms")
        #expect(!notes.isEmpty && notes.allSatisfy { $0.hasPrefix("rules=paper differs") })
    }

    @Test(
        "a note names the right source, and the option that follows the paper",
        arguments: [
            ("tinykv", "campaign n1;run 50ms;read n2 x", "uses etcd's ReadIndex"),
            ("tinykv", "campaign n1;run 50ms;propose n1 put x 1", "counts its own copy at once"),
            ("paper", "campaign n1;run 3ms;isolate n1;campaign n1;run 9ms", "resend=on"),
            ("paper", "campaign n1;run 50ms;cut n1 -> n3;change n1 r3;run 1s", "sticky=on"),
            ("etcd", "campaign n1;run 50ms;set noop=off;" + succession, "§6 would accept"),
        ])
    func sources(rules: String, lines: String, expected: String) throws {
        let notes = try notes(rules, lines)
        #expect(notes.contains { $0.contains(expected) }, "\(notes)")
        #expect(!notes.contains { $0.hasPrefix("TinyKV forwards") })
    }

    /// n2 becomes leader with an entry that it does not know to be committed.
    private static let succession =
        "propose n1 put x 1;run until n2.last == 2;crash n1;run 20ms;campaign n2;run 50ms;"
        + "change n2 r1"

    @Test("what is waiting includes a stale leader that etcd never tells")
    func staleLeader() throws {
        let lines =
            "campaign n1;run 50ms;isolate n1;campaign n2;run 50ms;crash n2;crash n3;heal;run 1s"
        let world = try history("nodes=4 learners=n4 rules=etcd", lines).world
        let answer = CommitClaim.waiting(in: world).map(CommitExplainer(Localizer()).line)
        #expect(answer.contains { $0.hasPrefix("n4 is in a later term, but does not tell n1") })
    }
}
