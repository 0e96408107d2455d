/// Rules for what etcd logs outside its Raft library: as text up to 3.4, and as JSON since.
extension Rule {
    static let etcd: [Rule] = [
        Rule("starting an etcd server") { hit in
            return [
                Fact(.begins), Fact(.named, text: hit.field("name")?.word),
                Fact(.heartbeatTime, seconds: hit.field("heartbeat-interval")?.seconds),
                Fact(.electionTime, seconds: hit.field("election-timeout")?.seconds),
                Fact(.preVote, text: hit.field("pre-vote")?.word),
            ] + names(in: hit.field("initial-cluster"))
        },
        Rule("etcd Version: ", .begins),
        Rule("\"msg\":\"Running: ", .begins),
        Rule("configuring peer listeners", .begins),
        Rule("server has been already initialized", .begins),
        Rule(": initial cluster = ") { names(in: $0.rest) },
        Rule(": name = ") { [Fact(.named, text: $0.rest.word)] },
        Rule(": heartbeat = ") { [Fact(.heartbeatTime, seconds: $0.rest.seconds)] },
        Rule(": election = ") { [Fact(.electionTime, seconds: $0.rest.seconds)] },
        Rule("starting local member") {
            [Fact(.begins), Fact(.cluster, text: $0.field("cluster-id")?.word)]
        },
        Rule("starting member ") {
            [Fact(.begins), Fact(.cluster, text: $0.rest.word(behind: "in cluster "))]
        },
        Rule("signal; shutting down", .stops),
        Rule("signal, shutting down", .stops),
        Rule("added member") { hit in
            let id =
                (hit.field("added-peer-id") ?? hit.field("recovered-remote-peer-id")
                ?? hit.rest).word
            guard id?.allSatisfy(\.isHexDigit) == true else { return [] }
            return [Fact(.adds, id), Fact(.listensAt, id, text: hit.rest.word(behind: "://"))]
        },
        Rule(": removed member ", peer: .removes),
        Rule("\"removed member\"") {
            [Fact(.removes, $0.field("removed-remote-peer-id")?.word)]
        },
        Rule("sync duration of ") { [Fact(.writesSlowly, seconds: $0.rest.seconds)] },
        Rule("slow fdatasync") { [Fact(.writesSlowly, seconds: $0.field("took")?.seconds)] },
        Rule("failed to send out heartbeat on time") { hit in
            let late = hit.field("exceeded-duration") ?? hit.rest.rest(behind: " for ")
            let beat =
                hit.field("heartbeat-interval") ?? hit.rest.rest(behind: "exceeded the ")
            // etcd measures the delay from two heartbeat intervals after the last heartbeat.
            let seconds = (late?.seconds ?? 0) + 1.5 * (beat?.seconds ?? 0.1)
            return [
                Fact(.sendsLate, seconds: seconds), Fact(.heartbeatTime, seconds: beat?.seconds),
            ]
        },
        Rule("start to send database snapshot") {
            [Fact(.sendsSnapshot, $0.rest.word(behind: ", to "))]
        },
        Rule("sending database snapshot\"") { [Fact(.sendsSnapshot, $0.remotePeer)] },
    ]

    static let etcdLinks: [Rule] = [
        Rule("the member has been permanently removed", .isRemoved),
        Rule("cluster ID mismatch") { hit in
            let named = hit.rest.word(behind: "remote[") ?? hit.rest.word(behind: "peer[")
            return [Fact(.meetsStranger, hit.remotePeer ?? named)]
        },
        Rule("lost TCP streaming connection") { $0.loss(of: $0.remotePeer, isOfStream: true) },
        Rule("became inactive") { hit in
            let peer = hit.field("peer-id")?.word ?? hit.before.memberID
            // A write to an old connection fails even if the peer is back.
            return hit.error.has(anyOf: ["canceled", "broken pipe"])
                ? [] : [Fact(hit.error.loss, peer)]
        },
        Rule("became active") {
            [Fact(.finds, $0.field("peer-id")?.word ?? $0.before.memberID)]
        },
        Rule("established TCP streaming connection") {
            $0.rest.has("reader") ? [Fact(.finds, $0.remotePeer)] : []
        },
        Rule("established a TCP streaming connection with peer ") {
            $0.rest.has("reader") ? [Fact(.finds, $0.rest.word)] : []
        },
        Rule("lost the TCP streaming connection with peer ") {
            $0.rest.has("reader") ? [Fact(.loses, $0.rest.word, seconds: Hit.readTimeout)] : []
        },
        Rule(" on stream M") {
            $0.loss(of: $0.before.memberID, isOfStream: $0.before.has("to read"))
        },
        Rule("health check for peer ") { $0.probe(of: $0.rest.word) },
        Rule("prober detected unhealthy status") { $0.probe(of: $0.remotePeer) },
        Rule("failed to reach the peer") { hit in
            hit.probe(
                of: hit.field("remote-member-id")?.word ?? hit.rest.word(behind: "of member "))
        },
    ]

    static let etcdTroubles: [Rule] = [
        Rule("from remote peer because it was removed") {
            [Fact(.refusesRemoved, $0.field("remote-peer-id-from")?.word)]
        },
        Rule("rejected the stream from peer ", peer: .refusesRemoved),
        Rule("has already been bootstrapped", .isKnownAlready),
        Rule("database space exceeded", .quotaIsReached),
        Rule("alarm NOSPACE raised", .quotaIsReached),
        Rule("exceeded backend quota", .quotaIsReached),
        Rule("alarm raised", alarm), Rule("due to an alarm", alarm),
        // etcd 3.6 does not log the alarm itself, only its reasons and its effects.
        Rule("alarm CORRUPT raised", .isCorrupt), Rule("found hash mismatch", .isCorrupt),
        Rule("compaction hash mismatch", .isCorrupt), Rule("corrupt cluster", .isCorrupt),
        Rule("prober found high clock drift") {
            [Fact(.clockDiffers, $0.remotePeer, seconds: $0.field("clock-drift")?.seconds)]
        },
        Rule("the clock difference against peer ") {
            [Fact(.clockDiffers, $0.rest.word, seconds: $0.rest.rest(behind: "high ")?.seconds)]
        },
    ]

    @Sendable private static func alarm(_ hit: Hit) -> [Fact] {
        if hit.line.has("CORRUPT") { return [Fact(.isCorrupt)] }
        return hit.line.has("NOSPACE") ? [Fact(.quotaIsReached)] : []
    }

    /// `s1=http://10.0.0.1:2380,s2=…`
    private static func names(in text: LogText?) -> [Fact] {
        (text?.list ?? []).compactMap { pair in
            LogText(ArraySlice(pair.utf8)).word(behind: "://").map {
                Fact(.isCalled, String(pair.prefix { $0 != "=" }), text: $0)
            }
        }
    }
}

extension Hit {
    /// etcd closes a stream after this many seconds without data.
    fileprivate static let readTimeout = 5.0

    fileprivate var remotePeer: String? { field("remote-peer-id")?.word }

    /// Only a line that gives a reason counts: etcd also logs connections that it closes itself.
    fileprivate func loss(of peer: String?, isOfStream: Bool) -> [Fact] {
        let kind = error.loss
        guard kind != .loses, peer != nil else { return [] }
        return [Fact(kind, peer, seconds: isOfStream && kind == .timesOut ? Hit.readTimeout : nil)]
    }

    /// A probe repeats its last error for seconds after the peer is back.
    fileprivate func probe(of peer: String?) -> [Fact] {
        loss(of: peer, isOfStream: false).map { fact in
            var fact = fact
            fact.mayBeStale = true
            return fact
        }
    }
}
