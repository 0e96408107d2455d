/// A phrase to look for in a log line, and how to read facts from a line that has it.
struct Rule: Sendable {
    let words: String
    let read: @Sendable (Hit) -> [Fact]
    /// The kind of fact that the phrase states about another member, if it is always the same.
    var kind: Fact.Kind?
    /// The system that logs this phrase, if only one does.
    var system: Incident.System?
    /// Whether the rules of Raft are checked against such a line.
    var isChecked = false
    /// Whether the phrase comes from a Raft library, which students' programs may use too.
    var isOfLibrary = false

    init(_ words: String, _ read: @escaping @Sendable (Hit) -> [Fact]) {
        self.words = words
        self.read = read
    }

    /// A phrase that states a fact by itself.
    init(_ words: String, _ kind: Fact.Kind) { self.init(words) { _ in [Fact(kind)] } }

    /// A phrase that is followed by another member, and perhaps a term.
    init(_ words: String, peer kind: Fact.Kind) {
        self.init(words) { [Fact(kind, $0.rest.word, number: $0.rest.number(behind: "at term "))] }
        self.kind = kind
    }

    /// A phrase that is followed by a term.
    init(_ words: String, term kind: Fact.Kind) {
        self.init(words) { [Fact(kind, number: $0.rest.number)] }
    }

    /// All rules. The first one that matches is used.
    static let all: [Rule] = Array(
        [
            of(nil, elections, isChecked: true), of(nil, raft),
            of(.etcd, etcd + etcdLinks + etcdTroubles),
            of(.hashicorp, hashicorpRoles, isChecked: true), of(.hashicorp, hashicorp),
            of(nil, groups, isChecked: true), anywhere, marks,
        ].joined())

    private static func of(_ system: Incident.System?, _ rules: [Rule], isChecked: Bool = false)
        -> [Rule]
    {
        rules.map { rule in
            var rule = rule
            (rule.system, rule.isChecked, rule.isOfLibrary) = (system, isChecked, system == nil)
            return rule
        }
    }

    /// Phrases that only identify the system that wrote the log.
    static let marks: [Rule] =
        of(
            .etcd,
            ["| etcdserver", "\"etcdserver/", "rafthttp", "| embed:", "\"embed/"].map {
                Rule($0) { _ in [] }
            })
        + of(
            .hashicorp, ["server.raft", "nomad.raft", "storage.raft"].map { Rule($0) { _ in [] } })

    /// What etcd, TiKV and other users of the same library log about elections.
    private static let elections: [Rule] = [
        Rule("became leader at term ", term: .leader),
        Rule("became candidate at term ", term: .candidate),
        Rule("became pre-candidate at term ", term: .preCandidate),
        Rule("became follower at term ", term: .follower),
        Rule("cast MsgVote for ", peer: .votes),
        // raft-rs logs a pre-vote in the same words.
        Rule("cast vote for ") { hit in
            let term = hit.rest.number(behind: "at term ")
            return hit.line.has("PreVote") ? [] : [Fact(.votes, hit.rest.word, number: term)]
        },
        Rule("received MsgVoteResp from ", peer: .isAnswered),
        Rule("newRaft ") { [Fact(.loads, number: $0.rest.number(behind: "lastindex: "))] },
    ]

    private static let raft: [Rule] = [
        Rule("message with higher term from ", peer: .meetsHigherTerm),
        Rule("lease is not expired") { [Fact(.refusesLed, $0.line.word(behind: "ote from "))] },
        Rule("] rejected ") { hit in
            guard let candidate = hit.rest.word(behind: "ote from "),
                let own = hit.before.lastEntry, let theirs = hit.rest.lastEntry, theirs < own
            else { return [] }
            return [Fact(.refusesOld, candidate)]
        },
        Rule("elected leader ", peer: .follows),
        Rule("lost leader ", peer: .misses),
        Rule("changed leader from ") { hit in
            let term = hit.rest.number(behind: "at term ")
            return [
                Fact(.misses, hit.rest.word),
                Fact(.follows, hit.rest.word(behind: " to "), number: term),
            ]
        },
        Rule("since quorum is not active", .lostMajority),
        Rule("switched to configuration voters=") { hit in
            func ids(_ text: LogText?) -> [String] {
                (text?.list ?? []).map { UInt64($0).map { String($0, radix: 16) } ?? $0 }
            }
            return [
                Fact(.members, voters: ids(hit.rest), learners: ids(hit.rest.field("learners")))
            ]
        },
        Rule("starts to transfer leadership to ", peer: .handsOver),
        Rule("received MsgTimeoutNow from ", peer: .takesOver),
        Rule("sent MsgVote request to ", peer: .asks),
        Rule("sent MsgPreVote request to ", peer: .asks),
        Rule("sent vote request to ", peer: .asks),
        Rule("] sent request to ", peer: .asks),
        Rule("received MsgPreVoteResp from ", peer: .isAnswered),
        Rule("received vote from ", peer: .isAnswered),
        Rule("VoteResp rejection from ", peer: .isAnswered),
        Rule("restored snapshot [", .takesSnapshot),
    ]

    /// Phrases that any program may log. They count only in the log of a known system.
    private static let anywhere: [Rule] = [
        Rule("is out of range [last") { hit in
            let known =
                hit.line.number(behind: "tocommit(") ?? hit.line.number(behind: "to_commit ")
            return [Fact(.lostEntries, number: known)]
        },
        // Linux reports the same error when too many files are watched.
        Rule("no space left on device") { $0.before.has("inotify") ? [] : [Fact(.diskIsFull)] },
        // K3s embeds etcd, which stops with it and logs nothing.
        Rule("]: Stopping k3s.service", .stops), Rule("]: Stopping Lightweight Kubernetes", .stops),
        Rule(" level=fatal ") { $0.before.has(" k3s[") ? lastWords($0) : [] },
        Rule("leaderelection lost") {
            $0.before.has(" k3s[") ? [Fact(.fails, text: "leaderelection lost")] : []
        },
        Rule("\"level\":\"fatal\"", lastWords), Rule("\"level\":\"panic\"", lastWords),
        Rule(" C | etcd") { [Fact(.fails, text: $0.rest.rest(behind: ": ")?.excerpt)] },
        Rule("Main process exited, code=killed") { $0.before.namesServer ? [Fact(.isKilled)] : [] },
        Rule("out of memory: Kill") {
            $0.rest.namesServer ? [Fact(.isKilled, text: "out of memory")] : []
        },
        Rule("rejected connection") { hit in
            guard hit.rest.loss == .distrusts, !hit.rest.has("client endpoint") else { return [] }
            // Older versions use the same words for clients and peers.
            return [Fact(hit.rest.has("peer endpoint") ? .distrusts : .rejectsCaller)]
        },
        Rule("certificate has expired", .hasExpired),
    ]

    @Sendable private static func lastWords(_ hit: Hit) -> [Fact] {
        let said = hit.line.field("error") ?? hit.line.field("msg")
        return [Fact(.fails, text: said.map { LogText($0.unquoted[...]).excerpt })]
    }
}

/// A line that contains a rule's phrase, and where the phrase is.
struct Hit {
    let line: LogText
    let place: Range<Int>

    var before: LogText { line.before(place.lowerBound) }
    var rest: LogText { LogText(line.bytes[place.upperBound...]) }

    /// Tools that sort the fields of JSON put some of them before the message.
    func field(_ name: StaticString) -> LogText? { rest.field(name) ?? before.field(name) }

    /// The part of the line that says what went wrong.
    var error: LogText {
        before.rest(behind: "\"error\":").map { LogText($0.unquoted[...]) } ?? rest
    }
}

extension LogText {
    /// `[logterm: 57, index: 81220`
    fileprivate var lastEntry: (Int, Int)? {
        guard let term = number(behind: "logterm: "), let index = number(behind: "index: ")
        else { return nil }
        return (term, index)
    }

    fileprivate var namesServer: Bool { has(anyOf: ["etcd", "consul", "nomad", "vault", "k3s"]) }

    /// The text, shortened to its start and its end. Go puts an error's cause at the end.
    fileprivate var excerpt: String {
        guard bytes.count > 110 else { return string }
        let end = bytes.suffix(50).drop { $0 != 32 }
        return LogText(bytes.prefix(50).prefix { $0 != UInt8(ascii: "{") }).string + "…"
            + LogText(end).string
    }

    /// Why a connection failed, judging by the error text.
    var loss: Fact.Kind {
        // In a failed lookup, it is the name server that refused or timed out.
        if has(": lookup ") || has("no such host") { return .unresolved }
        if has("refused") { return .refused }
        if has("EOF") || has("reset by peer") { return .closed }
        if has("timeout") || has("deadline exceeded") { return .timesOut }
        // A Vault that is sealed, or shuts down, has no certificate to show.
        if has(anyOf: ["x509:", "bad certificate"])
            || has("tls:") && !has(anyOf: ["close", "internal error"])
        {
            return .distrusts
        }
        return has("no route") || has("unreachable") ? .unroutable : .loses
    }
}
