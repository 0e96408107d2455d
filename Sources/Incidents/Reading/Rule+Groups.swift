extension Rule {
    /// Rules for servers with many Raft groups: TiKV, CockroachDB, Redpanda, Dragonboat.
    static let groups: [Rule] = [
        // TiKV
        Rule("broadcasting vote request") {
            ($0.rest.field("to")?.list ?? []).map { Fact(.asks, $0) }
        },
        Rule("received votes response") { [Fact(.isAnswered, $0.rest.field("from")?.word)] },
        // CockroachDB: `(n1,s1):1,(n2,s2):3); `
        Rule("lost quorum (down: ") { hit in
            let down = hit.rest.bytes.prefix { $0 != 32 }.split(separator: UInt8(ascii: "("))
            return [Fact(.mostAreDown, voters: down.compactMap { LogText($0).word })]
        },
        // Redpanda
        Rule("vote reply from ") {
            [
                Fact(
                    $0.rest.has("log_ok: false") ? .isTooOld : .isAnswered,
                    $0.rest.word(behind: "id: "))
            ]
        },
        Rule("leader election, current term: ") {
            [Fact($0.before.has("pre-vote") ? .preCandidate : .candidate, number: $0.rest.number)]
        },
        Rule("becoming the leader term:", term: .leader),
        // Dragonboat
        Rule("after receiving higher term from ") {
            [Fact(.meetsHigherTerm, $0.rest.word), Fact(.follower)]
        },
        dragonboat("became leader", .leader), dragonboat("became candidate", .candidate),
        dragonboat("became PreVote candidate", .preCandidate),
        dragonboat("became follower", .follower), dragonboat("has lost quorum", .lostMajority),
        Rule("sent RequestVote to ", peer: .asks), Rule("sent RequestPreVote to ", peer: .asks),
        Rule("received RequestVoteResp from ", peer: .isAnswered),
        Rule("received RequestPreVoteResp from ", peer: .isAnswered),
    ]

    /// `t2082 became leader`
    private static func dragonboat(_ words: String, _ kind: Fact.Kind) -> Rule {
        Rule(words) { hit in hit.before.number(behind: "] t").map { [Fact(kind, number: $0)] } ?? []
        }
    }
}
