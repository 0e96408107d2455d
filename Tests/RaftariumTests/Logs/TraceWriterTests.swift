import LogChecker
import RaftSim
import RaftTrials
import ContentLibrary
import TestSupport
import Testing

@testable import raftarium

/// Feeds the output of `run --trace` to `explain`, which is not told about injected bugs.
@Suite("The trace of a run")
struct TraceWriterTests {
    @Test(
        "a healthy run has no violation, and an injected bug is detected",
        arguments: [
            ("seed=7\nrun until leader\npropose leader put x 1\nrun 1s\ncrash leader\nrun 2s", nil),
            ("seed=4\nbreak double-vote\ntimers align\nrun 1s", .voteOncePerTerm),
            ("seed=4\nbreak half-quorum\npartition n1 n2 | n3 n4 n5\nrun 2s", .majority),
        ] as [(String, Rule?)])
    func explained(text: String, rule: Rule?) throws {
        let report = try TracedRun.report(on: "raftarium 1\ncluster nodes=5 \(text)\n")
        #expect(report.cause?.violation.rule == rule)
    }

    @Test(
        "a run with many faults has no violation",
        arguments: sample(1, of: [16, 31, 59, 79, 119] as [UInt64]))
    func noFalseAlarm(seed: UInt64) throws {
        let report = try TracedRun.report(on: FuzzCase(seed: seed).run().script)
        #expect(report.verdict == .none, "\(String(describing: report.cause))")
    }

    @Test(
        "no rule set is accused", .slow, arguments: sample(1, of: [RuleSet.paper, .tinykv, .etcd]))
    func ruleSets(rules: RuleSet) throws {
        // Under the paper's rules, a follower rejects heartbeats while it waits for a snapshot.
        let report = try TracedRun.report(on: FuzzCase(seed: 3, rules: rules).run().script)
        #expect(report.verdict == .none, "\(String(describing: report.cause))")
    }

    /// Kinds of lines that a log may lack.
    enum Gap: String, CaseIterable {
        case starts, candidates, messages, arrivals, replies

        func holds(_ line: String) -> Bool {
            let words = line.split(separator: " ").prefix(4)
            return switch self {
            case .starts: words.contains("BOOT") || words.contains("KILL")
            case .candidates: words.contains("role=C") || words.contains("role=P")
            case .messages: words.contains("SEND") || words.contains("RECV")
            case .arrivals: words.contains("RECV")
            case .replies: words.contains("AER") || words.contains("RVR")
            }
        }
    }

    @Test(
        "a trace that lacks one kind of line has no violation", .extended,
        arguments: [1, 12, 16, 23] as [UInt64])
    func incomplete(seed: UInt64) throws {
        let session = FuzzCase(seed: seed).run().script
        for gap in Gap.allCases {
            let report = try TracedRun.report(on: session) { !gap.holds($0) }
            #expect(
                report.verdict != .broken, "without \(gap): \(String(describing: report.cause))")
        }
    }

    @Test(
        "a trace with membership changes and no RECV lines has no violation",
        arguments: sample(1, of: [6437, 7222, 7294] as [UInt64]))
    func incompleteMembers(seed: UInt64) throws {
        let session = FuzzCase(seed: seed, nodes: nil, members: true).run().script
        let report = try TracedRun.report(on: session) { !Gap.arrivals.holds($0) }
        #expect(report.verdict != .broken, "\(String(describing: report.cause))")
    }

    @Test(
        "membership changes are not violations",
        arguments: ["leader-leaves", "learner-promoted", "destroyed-peer"])
    func members(name: String) throws {
        let scenario = try #require(ScenarioLibrary.named(name))
        let report = try TracedRun.report(on: scenario.text)
        #expect(report.verdict == .none, "\(String(describing: report.cause))")
    }
}
