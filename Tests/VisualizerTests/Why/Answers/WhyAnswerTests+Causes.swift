/// A reported cause must be a real one, and a reported fact must be accurate.
extension WhyAnswerTests {
    static let causes = [
        AskedQuestion(
            "a term is lost because its last hopeful candidate starts the next one",
            text(
                "cluster nodes=3 seed=7 latency=5ms; run 400ms; isolate n1; campaign n1; "
                    + "campaign n3; run 3ms; campaign n3"), ask: "why",
            says: ["Nobody can win term 2", "candidate in term 3"], neverSays: ["is lost"]),
        AskedQuestion(
            "an entry that is sent again has arrived all the same",
            text(
                "cluster nodes=3 seed=7 rules=paper latency=5ms disk=2ms; run 400ms; "
                    + "propose leader put x 1; run 3ms; propose leader put x 2; run 5ms"),
            ask: "nodes", says: ["n1 and n3 are writing it"], neverSays: ["in flight to"]),
        AskedQuestion(
            "an isolated leader misses something, although its log is committed",
            text("cluster nodes=3; run 400ms; isolate leader"), ask: "why not",
            says: ["cannot hear back from a majority"], neverSays: ["nothing is missing"]),
        AskedQuestion(
            "a split vote goes back to what settled it, not to the last vote that was given",
            lines(
                "cluster nodes=3 seed=1; cut n2 -> n1; campaign n1; run 6ms; campaign n3; "
                    + "run 12ms"), ask: "why",
            says: ["Nobody can win term 1", "Caused by step 18: n2 refuses to vote for n3"],
            neverSays: ["n2 votes for n1"]),
        AskedQuestion(
            "a request that finds its node down is no part of what came before",
            text(
                "cluster nodes=3 seed=11; run until leader; workload clients=3 rate=100/s; "
                    + "run 100ms; crash leader; run 400ms"), ask: "event 350",
            says: ["14 gets no reply", "n2 crashes"], neverSays: ["the logs match", "appends"]),
        AskedQuestion(
            "an answer that waited for earlier writes is no snapshot",
            text(
                "cluster nodes=3 seed=3 writes=2 latency=1ms..8ms disk=15ms..20ms; "
                    + "timers align; run 300ms"), ask: "detail", "detail", "event 11",
            says: ["n2 has persisted everything its replies depend on"],
            neverSays: ["snapshot"]),
        AskedQuestion(
            "of a queue, only the message that decided is told",
            text(
                "cluster nodes=3 seed=5 disk=15ms..20ms; run until leader; run 200ms; "
                    + "propose leader put a 1; run 40ms; propose leader put b 2; "
                    + "propose leader put c 3; run 300ms"), ask: "event 117",
            says: ["n2 commits entry 2", "matchIndex 1 to 2: n3"],
            neverSays: [
                "n2 appends entry 4",
                "n1 has acknowledged every entry through index 2",
            ]),
        AskedQuestion(
            "a lost message has no consequences",
            text(
                "cluster nodes=3 seed=2; run until leader; run 100ms; isolate n1; "
                    + "propose n2 put x 1; run 100ms"), ask: "detail", "event 58",
            says: ["AppendEntries m19 from n2 to n1 is lost"], neverSays: ["Next:"]),
        AskedQuestion(
            "a node that a planted bug takes back to an older term was in a later one",
            lines(
                "cluster nodes=3 seed=2; break stale-append-accepted; run until leader; "
                    + "run 200ms; isolate n1; run until n1.role == candidate; heal n2 -> n1; "
                    + "propose n2 put a 1; run 40ms"), ask: "why",
            says: ["term 1 < 2: n2 is the leader of an earlier term, but n1 follows it anyway"],
            neverSays: ["term 1 = 1", "the leader of its own term"]),
        AskedQuestion(
            "entries that a wiped node lacks exist all the same",
            text(
                "cluster nodes=3 seed=2 engine=6; run until leader; run 100ms; isolate n3; "
                    + "propose n2 put x 1; run 100ms; crash n1; wipe n1; restart n1; run 200ms"),
            ask: "event 93", says: ["the message refers to entries that n1 does not have"]),
        AskedQuestion(
            "a leader that crashed did not step down",
            lines(
                "cluster nodes=3 seed=2; run until leader; run 100ms; crash leader; run 500ms"),
            ask: "why stepped down", says: ["n2 crashed while it was leader"],
            neverSays: ["n2 stepped down"]),
        AskedQuestion(
            "a leader does not count on itself as on another one",
            lines("cluster nodes=3 seed=2; run until leader; run 100ms; forget leader"),
            ask: "why", says: ["n2 is the leader, so it has no leader to forget"],
            neverSays: ["still regards"]),
        AskedQuestion(
            "who acknowledges a piece of a snapshot sends none",
            text(
                "cluster nodes=3 seed=2 gc-limit=4 gc-tick=50ms; run until leader; isolate n3; "
                    + "workload clients=1 rate=80/s; run 500ms; workload off; run 200ms; heal; "
                    + "run 500ms"), ask: "detail", "detail", "event 709",
            says: ["n3 tells n2 that it has 1 chunk"], neverSays: ["InstallSnapshot, sent by n3"]),
        AskedQuestion(
            "of two timers that run out together, neither was first",
            text(
                "cluster nodes=3 seed=3 disk=25ms..30ms; run until leader; run 300ms; "
                    + "workload clients=2 rate=50/s; run 137ms; crash leader; run 500ms"),
            ask: "event 230", says: ["several timers expired at the same time"],
            neverSays: ["expired first"]),
        AskedQuestion(
            "a snapshot is made for a follower, not for the heartbeats",
            text(
                "cluster nodes=3 seed=53 gc-limit=4 gc-tick=50ms async=on writes=3 disk=3ms..12ms "
                    + "engine=6; run until leader; workload clients=3 rate=80/s keys=3 puts=70%; "
                    + "run 300ms; "
                    + "crash n1; run 300ms; wipe n1; restart n1; run 500ms; "
                    + "disk n2 latency=50ms..90ms; run 400ms; disk n3 full; run 400ms; "
                    + "disk n3 ok; crash n2 keep=1 torn; run 300ms; restart n2; run 500ms"),
            ask: "detail", "detail", "event 3343",
            says: ["n1 starts generating a snapshot", "n1 needs a snapshot for n2"],
            neverSays: ["sends heartbeats"]),
    ]
}
