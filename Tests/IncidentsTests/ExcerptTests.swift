import Foundation
import Testing

@testable import Incidents

@Suite("Pasted log excerpts")
struct ExcerptTests {
    typealias Kind = Incident.Event.Kind

    let one = "a1a1a1a1a1a1a1a1"
    let two = "b2b2b2b2b2b2b2b2"

    func told(_ lines: String...) throws -> Incident {
        try #require(SavedLogs(lines: lines).incidents.first)
    }

    func etcd(_ time: String, _ message: String, _ fields: String = #""a":1"#) -> String {
        #"{"ts":"2026-05-01T10:\#(time)Z","caller":"etcdserver/a.go:1","#
            + #""msg":"\#(message)",\#(fields)}"#
    }

    func consul(_ time: String, _ message: String) -> String {
        "2026-05-01T10:\(time)Z [INFO]  agent.server.raft: \(message)"
    }

    func enters(_ state: String, _ host: String) -> String {
        #"entering \#(state) state: node="Node at \#(host):8300 [X]""#
    }

    /// Cuts each saved log to a window, in seconds from the start of the cluster.
    func cut(_ folder: String, to windows: [ClosedRange<Double>]) throws -> Incident {
        var logs = try SavedLogs(folder)
        let start = try #require(logs.incidents.first).start
        for (place, window) in windows.enumerated() {
            logs.files[place].lines.removeAll { line in
                LogTimestamp(ArraySlice(line.utf8)).map { !window.contains($0.time - start) }
                    ?? true
            }
        }
        return try #require(logs.incidents.first)
    }

    @Test(
        "the peer with a newer term is the one that the line names, never the time",
        arguments: [
            "peer 10.0.0.10:8300 has newer term, stopping replication",
            "peer {Voter 10.0.0.10:8300 10.0.0.10:8300} has newer term, stopping replication",
            #"peer has newer term, stopping replication: peer="{Voter id 10.0.0.10:8300}""#,
        ])
    func newerTerm(message: String) throws {
        let incident = try told(
            "2016/02/02 18:27:01 [INFO] raft: Node at 10.0.0.9:8300 [Leader] entering Leader state",
            "2016/02/02 18:27:09 [ERR] raft: \(message)",
            "2016/02/02 18:27:09 [INFO] raft: Node at 10.0.0.9:8300 [F] entering Follower state")
        let names = incident.members.map(\.name)
        #expect(names.count == 2 && !names.contains { $0.hasPrefix("18") })
    }

    @Test(
        "a leader that is stopped after its excerpt ends is not reported as killed",
        arguments: ["consul", "nomad"])
    func endsEarly(folder: String) throws {
        let incident = try cut(folder, to: [0...28, 0...28, 45...60])
        #expect(incident.gaps.last?.cause.kind == .gone)
    }

    @Test("no member is reported as isolated because the leader is frozen or its excerpt has ended")
    func notCutOff() throws {
        let frozen = try cut("vault", to: [41...90, -5...20, -5...90]).outline
        #expect(frozen.contains("stoodStill s3") && !frozen.contains("cutOff s1"))
        let late = try cut("vault", to: [-5...40, 67...90, -5...40])
        #expect(!late.outline.contains("cutOff s2"))
        #expect(late.worstGap?.cause.who == ["s1", "s3"])
    }

    @Test("a leader that resumes in the first line of its excerpt is not reported as reelected")
    func wakes() throws {
        let incident = try cut("vault", to: [-5...30, 25...54, 50...90])
        #expect(incident.outline.count { $0 == "leads s3" } == 1)
    }

    @Test("a member that is down at the end of one excerpt may be back in the next")
    func mayBeBack() throws {
        let incident = try cut("nomad", to: [0...20, 17...37, 34...60])
        #expect(incident.gaps.last?.cause.kind == .unanswered)
    }

    @Test("a follower's excerpt does not end a leader's tenure that is known to continue")
    func tenureContinues() throws {
        let incident = try cut("etcd-cuts-prevote", to: [29...40, 0...18, 0...18])
        #expect(try #require(incident.worstGap).secondsWithoutWrites(until: incident.end) < 5)
    }

    @Test("a log that does not name its writer belongs to the member with the file's name")
    func nameless() throws {
        let incident = try cut("nomad", to: [0...60, 0...60, 17...37])
        #expect(incident.members.map(\.name) == ["s1", "s2", "s3"])
    }

    @Test("the leaderless time between two excerpts is only an upper bound")
    func between() throws {
        let incident = try told(
            consul("00:00.0", enters("leader", "c1")),
            consul("00:30.0", "failed to contact quorum of nodes, stepping down"),
            consul("50:00.0", enters("candidate", "c2")), consul("50:00.1", enters("leader", "c2")))
        #expect(incident.gaps.map(\.isUpperBound) == [true])
    }

    @Test("a heartbeat timeout in the first line dates the outage before that line")
    func missed() throws {
        let incident = try told(
            consul("00:30.0", "heartbeat timeout reached, starting election: last-leader=c2:8300"),
            consul("00:30.0", enters("candidate", "c1.example")),
            consul("00:30.0", "pre-voting for self: term=3 id=78d1-025a-ef23"),
            consul("00:30.0", "pre-vote granted: from=78d1-025a-ef23 term=3 tally=1"))
        #expect(try #require(incident.worstGap).seconds(until: incident.end) >= 5)
        #expect(incident.members.map(\.name) == ["c1", "c2"])
        #expect(incident.members.allSatisfy { $0.span(at: incident.end - 1)?.state != .leads })
    }

    @Test("a follower that says it has no leader does not end the gap")
    func denial() throws {
        let incident = try told(
            consul("00:00.0", "failed to contact quorum of nodes, stepping down"),
            consul("00:06.0", enters("candidate", "c1")),
            consul("00:07.0", enters("follower", "c1")),
            consul("00:07.5", #"error="No cluster leader""#))
        #expect(incident.gaps.map(\.end) == [nil])
    }

    @Test("a stall just before a higher term is the cause, and the link is not")
    func stall() throws {
        let incident = try told(
            etcd("00:00.0", "\(one) became leader at term 2"),
            etcd(
                "00:10.0", "leader failed to send out heartbeat on time",
                #""exceeded-duration":"1s""#),
            etcd(
                "00:11.0",
                "\(one) [term: 2] received a MsgAppResp message with higher term from \(two)"))
        #expect(incident.gaps.map(\.cause.kind) == [.stoodStill])
    }

    @Test(
        "a failed probe is classified by its error",
        arguments: [
            ("dial tcp 10.0.0.2:2380: i/o timeout", [Kind.unreachable]),
            ("dial tcp: lookup b on 10.0.0.1:53: read: connection refused", [.unreachable]),
            ("dial tcp 10.0.0.2:2380: connect: connection refused", [.gone]),
            ("tls: use of closed connection", []),
        ])
    func probe(error: String, kinds: [Kind]) throws {
        let fields = #""remote-peer-id":"\#(two)","error":"\#(error)""#
        #expect(
            try told(etcd("00:00.0", "prober detected unhealthy status", fields)).events.map(\.kind)
                == kinds)
    }

    @Test("connections that close after an election are not its cause")
    func leaves() throws {
        let three = "c3c3c3c3c3c3c3c3"
        func gaps(closedAt time: String) throws -> [Kind] {
            let peer = #""local-member-id":"\#(one)","remote-peer-id":"\#(two)","error":"EOF""#
            let lines = [
                etcd("00:04.300", "raft.node: \(one) lost leader \(two) at term 3"),
                etcd("00:04.301", "raft.node: \(one) elected leader \(three) at term 3"),
                etcd(time, "lost TCP streaming connection with remote peer", peer),
            ]
            let incident = try #require(SavedLogs(lines: lines.sorted()).incidents.first)
            #expect(incident.events.contains { $0.kind == .leaves } == incident.gaps.isEmpty)
            return incident.gaps.map(\.cause.kind)
        }
        #expect(try gaps(closedAt: "00:04.400") == [])
        #expect(try gaps(closedAt: "00:03.100") == [.gone])
        #expect(try gaps(closedAt: "00:09.000") == [.unknown])
    }

    @Test("a leader that learns of its successor is reported as replaced")
    func replaced() throws {
        let higher = "\(one) [term: 2] received a MsgHeartbeat message with higher term from \(two)"
        let incident = try told(
            etcd("00:00.0", "\(one) became leader at term 2"), etcd("00:11.0", higher),
            etcd("00:11.0", "raft.node: \(one) changed leader from \(one) to \(two) at term 3"))
        #expect(incident.gaps.map(\.cause.kind) == [.replaced])
        #expect(incident.beginsWithElection)
    }

    @Test("a failed election shows the error of each request")
    func errors() throws {
        let failure = #"failed to make requestVote RPC: target="{Voter c2 c2:8300}" error="#
        let incident = try told(
            consul("00:00.0", enters("candidate", "c1")),
            consul("00:00.1", failure + "lookup c2: no such host"))
        #expect(incident.gaps.flatMap(\.cause.clues).map(\.kind) == [.candidate, .unresolved])
    }

    @Test("a bad certificate may belong to a client")
    func caller() throws {
        let incident = try told(
            etcd("00:00.0", "rejected connection", #""error":"tls: bad certificate""#))
        #expect(incident.problems.map(\.kind) == [.rejectsCaller])
    }

    @Test(
        "the journal shows how k3s exited, and other programs' lines are ignored",
        arguments: [
            ("systemd[1]: Stopping Lightweight Kubernetes...", [Kind.stopped]),
            ("k3s[7]: F0501 10:00:09.5 7 server.go:1] leaderelection lost", [.failed]),
            (#"k3s[7]: level=fatal msg="no token""#, [.failed]),
            ("k3s[7]: inotify_add_watch /a: no space left on device", []),
            (#"backup[8]: {"level":"fatal","msg":"no bucket"}"#, []),
        ])
    func journal(line: String, kinds: [Kind]) throws {
        let incident = try told(
            "May 01 10:00:00 db-1 k3s[7]: " + etcd("00:00.0", "\(one) became leader at term 2"),
            "May 01 10:00:09 db-1 " + line)
        #expect(incident.events.map(\.kind) == [.leads] + kinds)
    }

    @Test("the time may be the last field of a long line")
    func lateStamp() throws {
        let pod = String(repeating: "x", count: 300)
        let line =
            #"{"message":"\#(one) became leader at term 2","#
            + #""pod":"\#(pod)","timestamp":"2026-05-01T10:00:00.5Z"}"#
        #expect(try told(line).leaderCount == 1)
    }

    @Test("a silent leader is the cause even if it returns just after the election")
    func lateReturn() throws {
        let three = "c3c3c3c3c3c3c3c3"
        let higher = "\(one) [term: 2] received a MsgApp message with higher term from \(two)"
        let cast = "[logterm: 2, index: 6, vote: 0] cast MsgVote for \(two)"
        func causes(_ more: String...) throws -> [Kind] {
            let lines = [
                etcd("00:00.001", "\(one) became leader at term 2"),
                etcd("00:09.446", "\(two) became candidate at term 3"),
                etcd("00:09.446", "raft.node: \(two) lost leader \(one) at term 3"),
                etcd("00:09.447", "\(three) \(cast)"),
                etcd("00:09.447", "raft.node: \(three) lost leader \(one) at term 3"),
                etcd("00:09.448", "\(two) became leader at term 3"),
                etcd("00:09.532", higher),
            ]
            return try #require(SavedLogs(lines: (lines + more).sorted()).incidents.first).gaps.map(
                \.cause.kind)
        }
        #expect(try causes() == [.unreachable])
        // Only a handover makes a leader vote for its successor.
        let vote = "\(one) \(cast)"
        #expect(try !causes(etcd("00:09.533", vote)).contains(.unreachable))
    }

    @Test(
        "an election is not moved to the next second, in which an isolated member learns of it",
        arguments: 640_073...640_077)
    func consecutiveSeconds(microseconds: Int) throws {
        func raft(_ second: Int, _ message: String) -> String {
            "raft2026/12/30 23:07:\(second) INFO: \(message)"
        }
        let isolated = [
            raft(12, "\(one) became leader at term 11"),
            raft(27, "\(one) stepped down to follower since quorum is not active"),
            raft(27, "\(one) became follower at term 11"),
            raft(29, "raft.node: \(one) elected leader \(two) at term 13"),
            "2026-12-30 23:07:29.\(microseconds) I | rafthttp: peer \(two) became active",
        ]
        let elected = [
            raft(12, "raft.node: \(two) elected leader \(one) at term 11"),
            raft(28, "\(two) became candidate at term 13"),
            raft(28, "\(two) became leader at term 13"),
        ]
        var logs = SavedLogs(lines: isolated)
        logs.files.append(("elected.log", elected))
        let events = try #require(logs.incidents.first).events
        #expect(events.map(\.kind) == [.leads, .cutOff, .stepsDown, .leads, .isReached])
    }
}
