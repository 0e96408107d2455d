/// The cited rule must match the action, and the nodes named must be the relevant ones.
extension WhyAnswerTests {
    static let rules = [
        AskedQuestion(
            "of two groups that decide together, the one without a majority is named",
            lines(
                "cluster nodes=5 voters=n1..n3 seed=2; run until leader; run 200ms; "
                    + "break new-half-decides; change leader v4 v5 r1 r2 transition=explicit; "
                    + "run 200ms; partition n1 n2 | n3 n4 n5; propose leader put x 1; run 100ms; "
                    + "propose n3 put y 1; run 700ms"), ask: "why",
            says: [
                "during joint consensus without a majority of the 3 old voters "
                    + "(votes on disk: n3).",
                "Rule: Joint consensus requires a majority of the old configuration",
            ], neverSays: ["of the 5 voters"]),
        AskedQuestion(
            "a learner is no voter",
            lines(
                "cluster nodes=3 seed=2; break learners-counted; run until leader; run 200ms; "
                    + "change n2 l3; run 200ms; crash n1; propose n2 put x 1; run 100ms"),
            ask: "why", says: ["without a majority of the 2 voters (persisted by n2)."]),
        AskedQuestion(
            "who leaves out the old voters breaks the rule of overlapping majorities",
            lines(
                "cluster nodes=5 voters=n1..n3 seed=2; break direct-swap; run until leader; "
                    + "run 200ms; change leader v4 v5 r1; run 200ms"), ask: "why",
            says: [
                "n2 requires only a majority of n2 n3 n4 n5",
                "also requires a majority of the old voters n1 n2 n3",
                "Rule: Old and new majorities must overlap",
            ]),
        AskedQuestion(
            "votes that are not on disk are votes",
            lines("cluster nodes=3 seed=2; break hard-state-not-persisted; run until leader"),
            ask: "why", says: ["Rule: A node persists the state that a message depends on"]),
        AskedQuestion(
            "too few votes are too few, on disk or not",
            lines("cluster nodes=4 seed=2; break half-quorum; run until leader"),
            ask: "why", says: ["Rule: More than half of the voters must agree"],
            neverSays: ["A node persists the state"]),
        AskedQuestion(
            "a leader that was removed may go on leading",
            lines(
                "cluster nodes=3 seed=2; run until leader; run 100ms; change n2 r2; run 100ms; "
                    + "propose n2 put x 1"), ask: "why",
            says: [
                "stops accepting commands. In the dissertation, it then",
                "in etcd that is optional (stepdown=on)",
            ]),
        AskedQuestion(
            "what a leader writes itself is no follower's acknowledgement",
            calm("nodes=3") + led + "run 1ms", ask: "detail", "event 12",
            neverSays: ["A follower acknowledges"]),
    ]
}
