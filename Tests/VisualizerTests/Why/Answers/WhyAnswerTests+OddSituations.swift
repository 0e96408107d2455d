/// Single sentences in situations that are too narrow for a page in the gallery.
extension WhyAnswerTests {
    static let oddSituations = [
        AskedQuestion(
            "a leader that waits for its disk sends no heartbeats",
            """
            cluster nodes=3 seed=1
            campaign n1
            run 50ms
            disk n1 latency=2s
            client c1 put x 1
            run 120ms
            """,
            ask: ":why not n2", says: ["can reach n2"], neverSays: ["each heartbeat"]),
        AskedQuestion(
            "the only voter's commitIndex runs ahead of its write",
            """
            cluster nodes=2 voters=n1 learners=n2 seed=1 rules=tinykv
            campaign n1
            run 50ms
            disk n1 latency=500ms
            client c1 put x 1
            run 100ms
            """,
            ask: ":entry 7 n1", says: ["Not committed", "already advanced its commitIndex"],
            neverSays: ["learned of the commit"]),
        AskedQuestion(
            "two leaders of one term are both named",
            """
            cluster nodes=3 seed=1 election=100
            break double-vote n2
            cut n1 n3
            campaign n1
            campaign n3
            run until violation
            expect violation
            continue
            run until violation
            expect violation
            continue
            run 30ms
            """,
            ask: "say", says: ["leads term 1. n"], neverSays: ["stale"]),
        AskedQuestion(
            "a violation is no all-clear",
            """
            cluster nodes=3 seed=1 election=100
            break double-vote n2
            cut n1 n3
            campaign n1
            campaign n3
            run until violation
            expect violation
            continue
            run until violation
            expect violation
            continue
            run 30ms
            """,
            ask: "why not", says: ["Election Safety"], neverSays: ["nothing is missing"]),
        AskedQuestion(
            "a removed leader is marked",
            """
            cluster nodes=3 seed=1
            campaign n1
            run 50ms
            isolate n3
            change n1 r3
            run 50ms
            change n1 r1
            run 50ms
            client c1 put x 1
            read n1 q
            run 400ms
            """,
            ask: "nodes", says: ["Note: not a voter"], neverSays: []),
        AskedQuestion(
            "a resend leads to the cut that interrupted the transfer",
            """
            cluster nodes=3 seed=1 rules=paper gc-limit=4 latency=5ms
            campaign n1
            run 60ms
            crash n3
            propose n1 put a 0
            propose n1 put a 1
            propose n1 put a 2
            propose n1 put a 3
            propose n1 put a 4
            propose n1 put a 5
            run 200ms
            restart n3
            run until transfers == 1
            cut n3 -> n1
            run 60ms
            """,
            ask: "why", says: ["was interrupted", "the link is cut"], neverSays: []),
    ]
}
