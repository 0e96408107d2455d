import ArgumentParser
import Foundation
import LogChecker
import Narrators
import TestSupport
import Testing

@testable import LogReports
@testable import raftarium

@Suite("The right cause, or none, for real clusters")
struct RealClusterTests {
    static func paths(_ folder: String) -> [String] {
        (1...4).map { "\(IncidentReportTests.root)\(folder)/s\($0).log.gz" }
            .filter(FileManager.default.fileExists)
    }

    private func report(_ folder: String) throws -> IncidentReport {
        try IncidentReportTests.report(Self.paths(folder))
    }

    private func report(format name: String) throws -> IncidentReport {
        try IncidentReportTests.report([IncidentReportTests.root + "formats/\(name).log"])
    }

    private func read(text: String) -> (real: IncidentLogs, report: () -> IncidentReport) {
        var rest = Array(text.utf8)[...]
        var lines = LogLineSplitter {
            defer { rest = rest.dropFirst(1 << 16) }
            return Array(rest.prefix(1 << 16))
        }
        let real = IncidentLogs([])
        var reader = LogReader()
        reader.lineFilter = real.parseLine
        reader.read(&lines)
        reader.finish()
        return (real, { real.report(checked: RunReport.worst(of: reader.reports)) })
    }

    private func etcd(_ lines: (time: String, message: String)...) -> String {
        lines.map { "2026-05-01 10:00:\($0.time) I | \($0.message)\n" }.joined()
    }

    private let one = "a1a1a1a1a1a1a1a1"
    private let two = "b2b2b2b2b2b2b2b2"

    // MARK: Members and causes

    @Test(
        "servers on one host, and a replaced server, count once",
        arguments: [("nomad-m3", 3), ("consul-m10", 3), ("consul-life", 4), ("nomad-wipe", 3)])
    func members(folder: String, count: Int) throws {
        let members = try report(folder).incidents[0].members
        #expect(members.map(\.name) == (1...count).map { "s\($0)" })
    }

    @Test("a frozen leader is not taken for a killed one, and its followers are not blamed")
    func frozenLeader() throws {
        func causes(_ folder: String) throws -> [String] {
            try report(folder).incidents[0].gaps.map { "\($0.cause.kind) \($0.cause.who[0])" }
        }
        #expect(
            try causes("nomad-m3") == [
                "stoodStill s2", "killed s2", "stoodStill s1", "killed s1", "killed s2",
                "stoodStill s1", "killed s1", "killed s2",
            ])
        #expect(try causes("consul-life").prefix(2) == ["killed s3", "stoodStill s2"])
        #expect(try causes("consul-m10") == Array(repeating: "majorityAway s1", count: 3))
    }

    @Test(
        "an unknown time of death gives a lower bound",
        arguments: [("nomad-life", 11.88), ("consul-life", 15.34)])
    func undated(folder: String, measured: Double) throws {
        let incident = try report(folder).incidents[0]
        let gap = try #require(incident.gaps.last)
        #expect(incident.gaps.count(where: \.isLowerBound) == 1)
        #expect(gap.secondsWithoutWrites(until: incident.end) <= measured)
        #expect(IncidentNarrator(incident, l10n: Localizer()).sentence(gap).contains("at least"))
    }

    @Test("expired certificates are the answer, not the restart that revealed them")
    func certificates() throws {
        let old = """
            2016/07/14 11:10:49 [INFO] raft: Node at 10.0.0.3:8300 [Candidate] \
            entering Candidate state
            2016/07/14 11:10:49 [ERR] raft: Failed to make RequestVote RPC to 10.0.0.1:8300: \
            remote error: bad certificate
            2016/07/14 11:10:50 [ERR] consul.rpc: x509: certificate has expired or is not yet valid

            """
        for report in [try report("nomad-cert"), read(text: old).report()] {
            let text = IncidentReportTests.text(report)
            #expect(text.prefix { $0 != "\n" }.contains("a certificate has expired"))
            #expect(!text.contains("stopped processes") && !text.contains("In addition"))
        }
    }

    @Test("a slow fsync is the answer when a candidate gets no votes")
    func slowDisk() {
        let text = etcd(
            ("00.0", "raft: \(one) became candidate at term 3"),
            (
                "00.0",
                "raft: \(one) [logterm: 2, index: 9] sent MsgVote request to \(two) at term 3"
            ),
            ("10.5", "wal: sync duration of 10.2s, expected less than 1s"),
            ("11.9", "raft: \(one) became candidate at term 4"))
        let answer = IncidentReportTests.text(read(text: text).report())
        #expect(answer.prefix { $0 != "\n" }.contains("waited 10.2 s for its disk"))
    }

    @Test("a recovery with peers.json ends the outage")
    func peersFile() throws {
        let incident = try report("nomad-peers").incidents[0]
        #expect(incident.gaps.map(\.cause.who) == [["s2", "s3"]] && incident.gaps[0].end != nil)
        #expect(
            incident.events.suffix(5).map(\.kind) == [
                .recovered, .removed, .removed, .back, .leads,
            ])
    }

    @Test("a sealed Vault is called sealed")
    func sealed() throws {
        let report = try report("vault-sealed")
        let causes = report.incidents[0].gaps.map(\.cause)
        #expect(causes.map(\.kind) == [.majorityAway, .sealed])
        #expect(IncidentReportTests.text(report).contains("s2 and s3 were sealed"))
    }

    @Test(
        "lines from each system's source code are parsed and raise no violation",
        arguments: [
            ("etcd36-nospace", "quotaIsReached"),
            ("etcd-corrupt-alarm", "corrupted"), ("hashicorp-nonvoter", "hasNoVote"),
            ("dragonboat-prevote-loop", "unanswered"), ("dragonboat-higher-term", "unheard"),
        ])
    func formats(name: String, cause: String) throws {
        let report = try report(format: name)
        #expect(
            IncidentNarrator(report.incidents[0], l10n: Localizer()).worst?.cause.kind.rawValue
                == cause)
        #expect(report.checked?.cause == nil)
    }

    @Test("a raft-rs pre-vote is not a vote, and a second vote is still detected")
    func tikv() throws {
        #expect(
            try report(format: "tikv-healthy-failover").checked?.verdict == RunReport.Verdict.none)
        let text = try String(
            contentsOfFile: IncidentReportTests.root + "formats/tikv-healthy-failover.log",
            encoding: .utf8)
        let votes = text.replacing("=MsgRequestPreVote]", with: "=MsgRequestVote]")
        #expect(read(text: votes).report().isBroken)
    }

    @Test("a Unix timestamp is not read as a member ID")
    func unixTime() {
        let line = "2026/05/01 10:00:00 1777629600123 node 2 became leader at term 2\n"
        #expect(!read(text: line).real.hasRead)
    }

    @Test(
        "other systems get no advice in etcd's terms",
        arguments: sample(1, of: ["consul-life", "nomad-m3", "vault-sealed"]))
    func vocabulary(folder: String) throws {
        let incident = try report(folder).incidents[0]
        for var cause in incident.gaps.map(\.cause) {
            for kind in [cause.kind, .stopped, .returns, .raisedTerm, .unheard, .flapping] {
                cause.kind = kind
                let advice =
                    IncidentNarrator(incident, l10n: Localizer()).advice(on: cause)?.text ?? ""
                #expect(!advice.contains(/etcd|PreVote|CheckQuorum|learner|election timeout/))
            }
        }
    }

    // MARK: Restores

    @Test(
        "a restore is reported, and the runs before and after it are checked separately",
        arguments: ["etcd34-restore", "etcd36-restore", "nomad-wipe"])
    func restore(folder: String) throws {
        let report = try report(folder)
        #expect(report.clusterReports.map(\.verdict) == [.none, .none] && !report.isBroken)
        #expect(report.incidents[0].gaps.map(\.cause.kind) == [.killed, .refounded, .killed])
        #expect(
            IncidentReportTests.text(report)
                .contains("restored from a backup or bootstrapped again"))
    }

    @Test("two leaders in a term after a restore, or a single lost disk, are still violations")
    func brokenLife() {
        func start(_ id: String, _ time: String) -> String {
            etcd(
                (time, "etcdserver: restarting member \(id) in cluster c0 at commit index 3"),
                (time, "raft: \(id) became follower at term 1"))
        }
        let before = etcd(
            ("00.0", "raft: \(one) became leader at term 5"),
            ("00.1", "raft: \(two) became follower at term 5"))
        let wins = etcd(("20.0", "raft: \(two) became leader at term 2"))
        let restored = before + start(one, "10.0") + start(two, "10.1") + wins
        #expect(!read(text: restored).report().isBroken)
        let second = etcd(("20.1", "raft: \(one) became leader at term 2"))
        #expect(read(text: restored + second).report().checked?.cause?.violation.rule == .oneLeader)
        let running = etcd(("21.0", "raft: \(one) became follower at term 6"))
        let alone = read(text: before + start(two, "10.1") + wins + running).report()
        #expect(alone.clusterReports.isEmpty && alone.isBroken)
    }

    // MARK: JSON formats

    @Test(
        "indentation, key order, arrays and line endings in JSON do not change the incident",
        arguments: sample(1, of: ["indented", "sorted", "array", "indented array", "returns"]))
    func json(form: String) throws {
        let text = try IncidentReportTests.paths("etcd-life-json", [2, 3]).map {
            try String(contentsOfFile: $0, encoding: .utf8)
        }.joined()
        let lines = text.split(separator: "\n").filter { $0.hasPrefix("{") }
        let records = try lines.map { try JSONSerialization.jsonObject(with: Data($0.utf8)) }
        var options: JSONSerialization.WritingOptions = [.sortedKeys, .withoutEscapingSlashes]
        if form.contains("indented") { options.insert(.prettyPrinted) }
        let parts = try (form.contains("array") ? [records] : records).map {
            String(
                decoding: try JSONSerialization.data(withJSONObject: $0, options: options),
                as: UTF8.self)
        }
        func story(_ text: String) -> [String] {
            read(text: text).report().incidents[0].events.map { "\($0.kind) \($0.who) \($0.time)" }
        }
        let plain = story(lines.joined(separator: "\n"))
        #expect(plain.count > 10)
        #expect(story(parts.joined(separator: form == "returns" ? "\r" : "\n")) == plain)
    }

    @Test("records inside another JSON object are refused")
    func wrapped() throws {
        let records = [one, two].map {
            #"{"ts":"2026-05-01T10:00:00.5Z","msg":"\#($0) became leader at term 2"}"#
        }
        let real = read(text: #"{"entries":[\#(records.joined(separator: ","))]}"#).real
        expectRefusal("several log records") {
            try ExplainCommand.parse(["-"]).rejectUnreadable(real)
        }
    }

    @Test("the Go snippets use nothing that came after Go 1.15")
    func snippets() {
        for snippet in [LoggingSnippet.go, .tinykv] {
            #expect(!snippet.text.contains(/\.Swap\(|UnixMilli|UnixMicro|\bany\b|\b(min|max)\(/))
        }
    }
}
