import Narrators
import RaftSim
import Testing

@testable import Controls
@testable import LinearUI
@testable import Panes
@testable import UIState
@testable import Visualizer

/// A cluster, a question about it, and what the answer must and must not contain.
struct AskedQuestion: CustomStringConvertible, Sendable {
    let description: String
    let session: String
    /// Linear-mode input; only the answer to the last line is checked.
    let lines: [String]
    var says: [String] = []
    var neverSays: [String] = []

    init(
        _ description: String, _ session: String, ask lines: String..., says: [String] = [],
        neverSays: [String] = []
    ) {
        self.description = description
        self.session = session
        self.lines = lines
        self.says = says
        self.neverSays = neverSays
    }
}

@Suite("Expected answers to why questions")
struct WhyAnswerTests {
    /// No election timer expires, and a message takes 5 ms.
    static func calm(_ options: String) -> String {
        "cluster seed=1 election=1000 heartbeat=5 latency=5ms disk=1ms \(options)\n"
    }
    static let led = "campaign n1\nrun until leader == n1 within 50ms\n"

    /// A script written on one line.
    static func lines(_ text: String) -> String { text.replacing("; ", with: "\n") }

    /// The same, loaded as a script. Typed commands advance with the UI's clock, so their steps are
    /// numbered differently.
    static func text(_ lines: String) -> String { "raftarium 1\n" + self.lines(lines) }

    private static func model(of session: String) throws -> Model {
        guard session.hasPrefix("raftarium 1\n") else { return modelAfter(session) }
        let text = try SessionParser(file: "question").parse(Array(session.utf8))
        return Model(walkthrough: try Walkthrough(text))
    }

    static let questions =
        votes + membersOfThatTime + hopeless + timers + requests + promises + rules + causes
        + oddSituations

    // MARK: Votes

    private static let votes = [
        AskedQuestion(
            "two ask before they raise their terms: nothing is split",
            calm("nodes=3 prevote=on") + "campaign n1\ncampaign n2\nrun 2ms", ask: "why leader",
            says: ["n1 and n2 are requesting pre-votes"], neverSays: ["Split vote"]),
        AskedQuestion(
            "the same in one line, of three",
            calm("nodes=5 prevote=on") + "campaign n1\ncampaign n2\ncampaign n4\nrun 1ms",
            ask: "why", neverSays: ["Split vote", "nobody can win it"]),
        AskedQuestion(
            "voters that still count on the leader ignore it when it asks again",
            "cluster nodes=3 seed=1 election=15 heartbeat=5 latency=5ms disk=1ms checkquorum=on\n"
                + led + "run until applied 1 on all within 200ms\ncut n2 -> n1\ncut n3 -> n1\n"
                + "run until n1.role == follower within 1s\nheal\ncampaign n1\nrun 15ms",
            ask: "why not n1", says: ["n2 ignored the request", "regarded n1 as the leader"],
            neverSays: ["lost"]),
        AskedQuestion(
            "a request that was lost is named",
            calm("nodes=3") + "cut n1 -> n2\ncampaign n1\nrun 3ms\nheal\nrun 1ms",
            ask: "why not n1", says: ["n2 never got the request: m"], neverSays: ["reply"]),
        AskedQuestion(
            "so is a reply",
            calm("nodes=3")
                + "cut n2 -> n1\ncut n3 -> n1\ncampaign n1\nrun 30ms\nheal\nrun 1ms",
            ask: "why not n1", says: ["n2 got the request, but its reply m"]),
    ]

    // MARK: Membership

    private static let membersOfThatTime = [
        AskedQuestion(
            "an election is judged by the voters of its time, who were fewer",
            calm("nodes=5 voters=n1..n3") + led
                + "run until applied 1 on n1..n3 within 200ms\nchange n1 v4 v5\n"
                + "run until voters == 5 and outgoing == 0 within 500ms\nrun 100ms",
            ask: "why leader", says: ["2 of 3 voters, needs 2"], neverSays: ["of 5"]),
        AskedQuestion(
            "or more",
            calm("nodes=5") + led
                + "run until applied 1 on all within 200ms\nchange n1 r4 r5\n"
                + "run until voters == 3 and outgoing == 0 within 500ms\nrun 100ms",
            ask: "why leader", says: ["3 of 5 voters, needs 3"], neverSays: ["of 3, needs"]),
        AskedQuestion(
            "who has not applied a change must not stand",
            calm("nodes=4 voters=n1..n3") + led
                + "run until applied 1 on n1..n3 within 200ms\ndisk n2 latency=60ms\n"
                + "change n1 v4\nrun until n2.commit == 2 within 2s",
            ask: "why not n2",
            says: [
                "must apply a committed membership change", "Only a voter can start an election",
            ],
            neverSays: ["would win"]),
        AskedQuestion(
            "who was removed and does not know it would be turned away",
            calm("nodes=4 destroy=on") + led
                + "run until applied 1 on all within 200ms\nrun 100ms\nchange n1 r4\n"
                + "run until n4.last == 2 within 100ms\nisolate n4\n"
                + "run until voters == 3 within 200ms\nrun 100ms\ncrash n1\nheal\nrun 20ms",
            ask: "why not n4", says: ["n2 knows that n4 was removed"], neverSays: ["would win"]),
        AskedQuestion(
            "what a leader knows of a log is no more than that",
            calm("nodes=3") + led
                + "run until applied 1 on all within 200ms\npropose n1 put a 1\n"
                + "run until applied 2 on all within 200ms\ncampaign n2\n"
                + "run until leader == n2 within 50ms\ntransfer n2 n3",
            ask: "history 4", says: ["n3, which has acknowledged 0 of 3 entries"],
            neverSays: ["has 0 of 3"]),
    ]

    // MARK: No possible winner

    private static let hopeless = [
        AskedQuestion(
            "nobody can ever win: one is no voter as it knows, the other's log is too short",
            "cluster nodes=2 seed=1 election=15 heartbeat=5 latency=5ms disk=1ms\n" + led
                + "run until applied 1 on all within 200ms\nchange n1 l1\n"
                + "run until n2.last == 2 within 50ms\ncut n1 -> n2\n"
                + "run until n1.applied == 2 within 50ms\npropose n1 put x 1\n"
                + "run until n1.last == 3 within 20ms\nrun 5ms\ncrash n1\nrestart n1\nheal\n"
                + "run 30s",
            ask: "why leader",
            says: [
                "No node that is up can win", "n1 is not a voter, so it does not start elections",
                "n1 has a more up-to-date log",
            ],
            neverSays: ["No node is requesting votes yet", "starts a new election"])
    ]

    // MARK: Timers

    private static let timers = [
        AskedQuestion(
            "aligned timers run out together, whatever was drawn behind",
            "cluster nodes=3 seed=1 latency=5ms disk=1ms\ntimers align\nrun 151ms",
            ask: "why n1", says: ["expired at the same time"], neverSays: ["shortest"]),
        AskedQuestion(
            "also for the last of them",
            "cluster nodes=3 seed=1 latency=5ms disk=1ms\ntimers align\nrun 151ms",
            ask: "why n3", says: ["expired at the same time"],
            neverSays: ["shortest", "expired after"]),
    ]

    // MARK: Requests and rejections

    private static let requests = [
        AskedQuestion(
            "a request that finds its node down goes back to the crash",
            calm("nodes=3") + "crash n1\nclient c1 put x 1\nrun 8ms", ask: "why",
            says: ["Caused by step 0: n1 crashes"], neverSays: ["Caused by request"]),
        AskedQuestion(
            "a leader that hands over says why it takes no command",
            calm("nodes=3") + led
                + "run until applied 1 on all within 200ms\ncrash n3\ntransfer n1 n3\n"
                + "propose n1 put x 1\nrun 5ms", ask: "why",
            says: ["A leader accepts no commands during a leadership transfer"]),
    ]

    @Test("each question gets its expected answer", arguments: questions)
    func answered(_ question: AskedQuestion) throws {
        var app = LinearApp(model: try Self.model(of: question.session))
        let answer = question.lines.map { app.answer($0) }.last?.joined(separator: "\n") ?? ""
        for words in question.says { #expect(answer.contains(words), "\(answer)") }
        for words in question.neverSays { #expect(!answer.contains(words), "\(answer)") }
    }
}
