/// Rules for current and older versions of Consul, Nomad, Vault and other users of hashicorp/raft.
extension Rule {
    static let hashicorpRoles: [Rule] = [
        Rule("entering leader state", .leader),
        Rule("entering candidate state") {
            [
                Fact(
                    .candidate,
                    number: $0.rest.field("term")?.number ?? $0.rest.number(behind: "in term "))
            ]
        },
        Rule("entering follower state") { hit in
            let text = hit.rest
            let leader =
                text.field("leader-address") ?? text.field("leader")
                ?? text.rest(behind: "(Leader: ")
            return [Fact(.follower)] + about(leader, .follows)
        },
        Rule("vote granted") {
            about($0.rest.field("from") ?? $0.rest.rest(behind: "from "), .isAnswered)
        },
    ]

    static let hashicorp: [Rule] = [
        Rule("creating Raft") { hit in
            [Fact(.begins), Fact(.named, text: hit.rest.word(behind: "LocalID:"))]
        },
        Rule("initial configuration") { [Fact(.begins)] + servers(in: $0.rest) },
        Rule("updating configuration") { hit in
            let id = hit.rest.field("server-id")?.address ?? hit.rest.word(behind: "(")
            return servers(in: hit.rest) + [
                Fact(hit.rest.has("RemoveServer") ? .removes : .adds, id)
            ]
        },
        Rule("serf: EventMemberJoin: ") { hit in
            let words = hit.rest.list
            guard words.count > 1, !hit.line.has("serf.wan") else { return [] }
            return [Fact(.isCalled, String(words[0].prefix { $0 != "." }), text: words[1])]
        },
        Rule("adding server", server), Rule("adding LAN server", server),
        Rule("found peers.json file", .recovers), Rule("raft recovery initiated", .recovers),
        Rule("heartbeat timeout reached, starting") {
            about($0.rest.field("last-leader-addr") ?? $0.rest.field("last-leader"), .misses)
        },
        Rule("heartbeat timeout from ") { about($0.rest, .misses) },
        Rule("New leader elected: ") { about($0.rest.field("payload") ?? $0.rest, .follows) },
        Rule("voting for self") { about($0.rest.field("id"), .hasID) },
        Rule("No cluster leader", .lacksLeader),
        Rule("pre-vote successful") { _ in [Fact(.preVote, text: "true")] },
        Rule("pre-vote campaign failed") { _ in [Fact(.preVote, text: "true")] },
        Rule("failed to contact quorum of nodes", .lostMajority),
        Rule("failed to contact") { hit in
            guard let seconds = (hit.rest.field("time") ?? hit.rest.rest(behind: " in "))?.seconds
            else { return [] }
            return [
                Fact(
                    .hearsNothing, hit.rest.field("server-id")?.address ?? hit.rest.word,
                    seconds: seconds)
            ]
        },
        Rule("requestVote with a newer term", .meetsHigherTerm),
        Rule("has newer term, stopping replication") { peer(in: $0.line, .meetsHigherTerm) },
        Rule("rejecting ") { hit in
            let text = hit.rest
            guard text.has("since our last") || text.has("have a leader") else { return [] }
            let from = text.field("candidate") ?? text.field("from") ?? text.rest(behind: "from ")
            return about(from, text.has("have a leader") ? .refusesLed : .refusesOld)
        },
        Rule("failed to make requestVote RPC", failure), Rule("failed to heartbeat to", failure),
        Rule("failed to appendEntries to", failure),
        Rule("pipelining replication") { peer(in: $0.rest, .finds) },
        Rule("successfully transferred leadership", .handsOver),
        Rule("stepping down from active operation", .handsOver),
        Rule("installed remote snapshot", .takesSnapshot),
        Rule("no known peers, aborting election", .knowsNobody),
        Rule("not part of stable configuration", .hasNoVote),
        Rule("not part of a stable configuration", .hasNoVote),
        Rule(": shutting down server", .stops), Rule("\"shutting down server", .stops),
        Rule("marked as sealed") { _ in [Fact(.stops, text: "sealed")] },
        Rule("security barrier initialized", .isSetUp), Rule("proxy environment", .launches),
        Rule(vaultExit) { _ in [] },
    ]

    static let vaultExit = "Vault shutdown triggered"

    /// A name with its port: `s2 (Addr: tcp/10.0.0.2:8300)` or `name=s2.global addr=10.0.0.2:4647`.
    @Sendable private static func server(_ hit: Hit) -> [Fact] {
        let text = hit.rest
        let address = text.rest(behind: "tcp/") ?? text.rest(behind: "Addr: ") ?? text.field("addr")
        guard let name = (text.field("server") ?? text.field("name") ?? text).word,
            let address = address?.address, address.contains(":")
        else { return [] }
        return [Fact(.isCalled, String(name.prefix { $0 != "." }), text: address)]
    }

    private static func about(_ server: LogText?, _ kind: Fact.Kind) -> [Fact] {
        server?.address.map { [Fact(kind, $0)] } ?? []
    }

    @Sendable private static func failure(_ hit: Hit) -> [Fact] {
        peer(in: hit.rest, hit.rest.loss).map { fact in
            var fact = fact
            // A call takes ten seconds to time out, and by then the peer may be back.
            fact.mayBeStale = fact.kind == .timesOut
            return fact
        }
    }

    /// The server in `{Voter vault-1 vault-1:8201}`, in its JSON, or a bare address.
    private static func peer(in text: LogText, _ kind: Fact.Kind) -> [Fact] {
        let listed = text.rest(behind: "oter ")
        guard let id = (listed ?? text.field("ID"))?.address else {
            return about(
                text.field("peer") ?? text.rest(behind: " to ") ?? text.rest(behind: " "), kind
            )
            .filter { $0.peer?.contains(":") == true }
        }
        let address = listed?.rest(behind: " ") ?? text.field("Address")
        return [Fact(kind, id), Fact(.listensAt, id, text: address?.address)]
    }

    /// `[{Suffrage:Voter ID:vault-1 Address:vault-1:8201} …]`
    private static func servers(in text: LogText) -> [Fact] {
        var facts = [Fact(.members)]
        var text = text
        while let next = text.rest(behind: "Suffrage:"), let id = next.rest(behind: "ID:")?.address
        {
            if next.word == "Voter" {
                facts[0].voters.append(id)
            } else {
                facts[0].learners.append(id)
            }
            facts.append(Fact(.listensAt, id, text: next.rest(behind: "Address:")?.address))
            text = next
        }
        return facts
    }
}

extension LogText {
    /// `10.0.0.9:8300` or `[fd00::9]:8300`, with or without quotes; nil where it is empty.
    var address: String? {
        var word = bytes.dropFirst(bytes.first == 34 ? 1 : 0).prefix {
            $0 > 44 && $0 != 92 && $0 < 123
        }
        if word.last == UInt8(ascii: ":") { word.removeLast() }
        return word.isEmpty ? nil : LogText(word).string
    }

    /// The product that embeds hashicorp/raft.
    var product: String? {
        if has("nomad") { return "Nomad" }
        if has("storage.raft") { return "Vault" }
        return has("agent.server") || has("consul") ? "Consul" : nil
    }
}
