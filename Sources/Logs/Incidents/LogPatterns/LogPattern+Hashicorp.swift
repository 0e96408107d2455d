/// Patterns for current and older versions of hashicorp/raft users such as Consul, Nomad and Vault.
extension LogPattern {
    static let hashicorpRoles: [LogPattern] = [
        LogPattern("entering leader state", .leader),
        LogPattern("entering candidate state") {
            let term = $0.rest.field("term")?.number ?? $0.rest.number(after: "in term ")
            return [LogRecord(.candidate, number: term)]
        },
        LogPattern("entering follower state") { match in
            let text = match.rest
            let leader =
                text.field("leader-address") ?? text.field("leader")
                ?? text.rest(after: "(Leader: ")
            return [LogRecord(.follower)] + about(leader, .follows)
        },
        LogPattern("vote granted") {
            about($0.rest.field("from") ?? $0.rest.rest(after: "from "), .isAnswered)
        },
    ]

    static let hashicorp: [LogPattern] = [
        LogPattern("creating Raft") { match in
            [LogRecord(.begins), LogRecord(.named, text: match.rest.word(after: "LocalID:"))]
        }, LogPattern("initial configuration") { [LogRecord(.begins)] + servers(in: $0.rest) },
        LogPattern("updating configuration") { match in
            let id = match.rest.field("server-id")?.address ?? match.rest.word(after: "(")
            return servers(in: match.rest) + [
                LogRecord(match.rest.has("RemoveServer") ? .removes : .adds, id)
            ]
        },
        LogPattern("serf: EventMemberJoin: ") { match in
            let words = match.rest.list
            guard words.count > 1, !match.line.has("serf.wan") else { return [] }
            return [LogRecord(.isCalled, String(words[0].prefix { $0 != "." }), text: words[1])]
        }, LogPattern("adding server", server), LogPattern("adding LAN server", server),
        LogPattern("found peers.json file", .recovers),
        LogPattern("raft recovery initiated", .recovers),
        LogPattern("heartbeat timeout reached, starting") {
            about($0.rest.field("last-leader-addr") ?? $0.rest.field("last-leader"), .misses)
        }, LogPattern("heartbeat timeout from ") { about($0.rest, .misses) },
        LogPattern("New leader elected: ") { about($0.rest.field("payload") ?? $0.rest, .follows) },
        LogPattern("voting for self") { about($0.rest.field("id"), .hasID) },
        LogPattern("No cluster leader", .lacksLeader),
        LogPattern("pre-vote successful") { _ in [LogRecord(.preVote, text: "true")] },
        LogPattern("pre-vote campaign failed") { _ in [LogRecord(.preVote, text: "true")] },
        LogPattern("failed to contact quorum of nodes", .lostMajority),
        LogPattern("failed to contact") { match in
            let silence = match.rest.field("time") ?? match.rest.rest(after: " in ")
            guard let seconds = silence?.seconds else { return [] }
            let peer = match.rest.field("server-id")?.address ?? match.rest.word
            return [LogRecord(.hearsNothing, peer, seconds: seconds)]
        }, LogPattern("requestVote with a newer term", .meetsHigherTerm),
        LogPattern("has newer term, stopping replication") { match in
            // Older versions name the peer before the phrase, and newer ones after it.
            let text =
                match.rest.field("peer") != nil
                ? match.rest : match.before.rest(after: ": peer") ?? match.before.field("peer")
            return text.map { peer(in: $0, .meetsHigherTerm) } ?? []
        },
        LogPattern("rejecting ") { match in
            let text = match.rest
            guard text.has("since our last") || text.has("have a leader") else { return [] }
            let from = text.field("candidate") ?? text.field("from") ?? text.rest(after: "from ")
            return about(from, text.has("have a leader") ? .refusesLed : .refusesOld)
        }, LogPattern("failed to make requestVote RPC", failure),
        LogPattern("failed to heartbeat to", failure),
        LogPattern("failed to appendEntries to", failure),
        LogPattern("pipelining replication") { peer(in: $0.rest, .finds) },
        LogPattern("successfully transferred leadership", .handsOver),
        LogPattern("stepping down from active operation", .handsOver),
        LogPattern("installed remote snapshot", .takesSnapshot),
        LogPattern("no known peers, aborting election", .knowsNobody),
        LogPattern("not part of stable configuration", .hasNoVote),
        LogPattern("not part of a stable configuration", .hasNoVote),
        LogPattern(": shutting down server", .stops), LogPattern("\"shutting down server", .stops),
        LogPattern("marked as sealed") { _ in [LogRecord(.stops, text: "sealed")] },
        LogPattern("security barrier initialized", .isSetUp),
        LogPattern("proxy environment", .launches), LogPattern(vaultExit) { _ in [] },
    ]

    static let vaultExit = "Vault shutdown triggered"

    /// A name with its port: `s2 (Addr: tcp/10.0.0.2:8300)` or `name=s2.global addr=10.0.0.2:4647`.
    @Sendable private static func server(_ match: PatternMatch) -> [LogRecord] {
        let text = match.rest
        let address = text.rest(after: "tcp/") ?? text.rest(after: "Addr: ") ?? text.field("addr")
        guard let name = (text.field("server") ?? text.field("name") ?? text).word,
            let address = address?.address, address.contains(":")
        else { return [] }
        return [LogRecord(.isCalled, String(name.prefix { $0 != "." }), text: address)]
    }

    private static func about(_ server: LogLineBytes?, _ kind: LogRecord.Kind) -> [LogRecord] {
        server?.address.map { [LogRecord(kind, $0)] } ?? []
    }

    @Sendable private static func failure(_ match: PatternMatch) -> [LogRecord] {
        peer(in: match.rest, match.rest.failureKind).map { record in
            var record = record
            // A call takes ten seconds to time out, and by then the peer may be back.
            record.mayBeStale = record.kind == .timesOut
            return record
        }
    }

    /// The server in `{Voter vault-1 vault-1:8201}`, in its JSON, or a bare address.
    private static func peer(in text: LogLineBytes, _ kind: LogRecord.Kind) -> [LogRecord] {
        let listed = text.rest(after: "oter ")
        guard let id = (listed ?? text.field("ID"))?.address else {
            return about(
                text.field("peer") ?? text.rest(after: " to ") ?? text.rest(after: " "), kind
            ).filter { $0.peer?.contains(":") == true }
        }
        let address = listed?.rest(after: " ") ?? text.field("Address")
        return [LogRecord(kind, id), LogRecord(.listensAt, id, text: address?.address)]
    }

    /// `[{Suffrage:Voter ID:vault-1 Address:vault-1:8201} …]`
    private static func servers(in text: LogLineBytes) -> [LogRecord] {
        var records = [LogRecord(.members)]
        var text = text
        while let next = text.rest(after: "Suffrage:"), let id = next.rest(after: "ID:")?.address {
            if next.word == "Voter" {
                records[0].voters.append(id)
            } else {
                records[0].learners.append(id)
            }
            records.append(LogRecord(.listensAt, id, text: next.rest(after: "Address:")?.address))
            text = next
        }
        return records
    }
}

extension LogLineBytes {
    /// `10.0.0.9:8300` or `[fd00::9]:8300`, with or without quotes; nil if it is empty or a time.
    var address: String? {
        var word = bytes.dropFirst(bytes.first == 34 ? 1 : 0).prefix {
            $0 > 44 && $0 != 92 && $0 < 123
        }
        if word.last == UInt8(ascii: ":") { word.removeLast() }
        // A host is never a bare number, as the hour in `18:27:09` is.
        let isTime = word.drop { 48...57 ~= $0 }.first == UInt8(ascii: ":") && word.first != 58
        return word.isEmpty || isTime ? nil : LogLineBytes(word).string
    }

    /// The product that embeds hashicorp/raft.
    var product: String? {
        if has("nomad") { return "Nomad" }
        if has("storage.raft") { return "Vault" }
        return has("agent.server") || has("consul") ? "Consul" : nil
    }
}
