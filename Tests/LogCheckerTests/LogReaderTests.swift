import RaftCore
import Testing

@testable import LogChecker

@Suite("Reading real-world log formats")
struct LogReaderTests {
    /// Two leaders in one term, in three log formats.
    static let twoLeaders = [
        """
        000300 VOTE S1 starts election for T1
        000301 LEAD S1 becomes leader at T1
        000305 LEAD S2 becomes leader at T1
        """,
        """
        n1 | raft2026/01/01 10:00:00 INFO: 8e9e05c52164694d became leader at term 2
        n2 | raft2026/01/01 09:59:59 INFO: 91bc3c398fb3c146 became candidate at term 2
        n2 | raft2026/01/01 09:59:59 INFO: 91bc3c398fb3c146 became leader at term 2
        """,
        """
        [INFO]  raft: entering candidate state: node="Node at 127.0.0.1:8301 [Candidate]" term=3
        [INFO]  raft: entering leader state: leader="Node at 127.0.0.1:8301 [Leader]"
        [INFO]  raft: entering leader state: leader="Node at 127.0.0.1:8302 [Leader]" term=3
        """,
    ]

    @Test(
        "line prefixes identify a term's leader, but an old role in a new term is ignored")
    func labels() {
        func verdict(_ lines: String...) -> RunReport.Verdict? {
            SmallRun.reports(of: lines.joined(separator: "\n") + "\n").first?.verdict
        }
        let first = [
            "10:00:00.1 (server 0, term 1, candidate) nobody leads, I try",
            "10:00:00.2 (server 0, term 1, LEADER) got enough",
        ]
        let second = "10:00:00.3 (server 1, term 1, candidate) nobody leads, I try"
        #expect(
            verdict(first[0], first[1], second, "10:00:00.4 (server 1, term 1, LEADER) got enough")
                == .suspicious)
        // The server learns of another leader's term, and logs it before it steps down.
        #expect(
            verdict(
                first[0], first[1], "10:00:00.5 (server 1, term 2, candidate) I try",
                "10:00:00.6 (server 1, term 2, LEADER) got enough",
                "10:00:00.7 (server 0, term 2, LEADER) stepping down") == RunReport.Verdict.none)
    }

    @Test("free text and the logs of etcd and hashicorp/raft are parsed", arguments: twoLeaders)
    func prose(text: String) {
        let report = SmallRun.reports(of: text + "\n")[0]
        #expect(report.cause?.violation.rule == .oneLeader)
        #expect(report.cause?.line == 3)
    }

    @Test("ANSI colors, CRLF and the read size do not affect the result")
    func encodings() {
        let text = LogReaderTests.twoLeaders[0] + "\n"
        let coloured = text.replacing("VOTE", with: "\u{1B}[31mVOTE\u{1B}[0m")
        for bytes in [Array(text.replacing("\n", with: "\r\n").utf8), Array(coloured.utf8)] {
            for size in [1, 7, 4096] {
                let report = SmallRun.reports(of: bytes, size: size)[0]
                #expect(report.cause?.line == 3)
            }
        }
    }

    @Test(
        "one line that names a server, a role and a term is enough, in any wording",
        arguments: [
            ("[0] is becoming the leader at term #2", "[2] is becoming the leader at term #2"),
            ("server 0 became Leader, term=2", "server 2 became Leader, term=2"),
            ("{Node 0} wins and is now leader in term 2", "{Node 2} is now leader in term 2"),
            (
                "raft.go:288: [info] 1 become leader in term 2",
                "raft.go:288: [info] 3 become leader in term 2"
            ),
            (
                "a0c1d2e3f4051627 became leader at term 2",
                "b1d2e3f405162738 became leader at term 2"
            ),
        ])
    func anyWording(first: String, second: String) {
        let healthy = SmallRun.reports(of: "\(first)\n\(first)\n")[0]
        #expect(healthy.verdict == .none && healthy.highestTerm == 2)
        let report = SmallRun.reports(of: "\(first)\n\(second)\n")[0]
        #expect(report.cause?.violation.rule == .oneLeader && report.cause?.line == 2)
    }

    @Test(
        "two votes in one term are detected in any wording",
        arguments: [
            ("1 vote for 2 in term 3", "1 vote for 0 in term 3"),
            ("[1] granted its vote to 2 (term 3)", "[1] granted its vote to 0 (term 3)"),
            ("[2] got a vote from 1 in term 3", "[0] got a vote from 1 in term 3"),
        ])
    func anyVote(first: String, second: String) {
        let report = SmallRun.reports(of: "\(first)\n\(second)\n")[0]
        #expect(report.cause?.violation.rule == .voteOncePerTerm)
    }

    @Test(
        "negations, requests and hypotheticals produce no events",
        arguments: [
            "[0] S1 is not leader in term 2", "[0] asks for votes in term 2",
            "[0] will become leader in term 2 if it wins", "leader of term 2",
            "2f changed leader from a0c1d2e3f4051627 to b1d2e3f405162738 at term 2",
        ])
    func noClaim(line: String) {
        let leader = "[1] became leader in term 2\n[3] voted for [1] in term 2\n"
        let report = SmallRun.reports(of: "\(leader)\(line)\n")[0]
        #expect(report.verdict == .none && report.eventCount == 2)
    }

    @Test("each Raft group in a log is a separate run")
    func groups() {
        let reports = SmallRun.reports(
            of: """
                I261222 15:00:00.1 120 raft.go:84 [n1,s1,r7/1:/Table/4] 1 became leader at term 6
                I261222 15:00:00.2 121 raft.go:84 [n2,s2,r9/2:/Table/7] 2 became leader at term 6

                """)
        #expect(reports.map(\.verdict) == [.none, .none])
        #expect(Set(reports.map(\.name)) == ["range 7", "range 9"])
    }

    @Test("go test -json output is unwrapped into one run per test")
    func testOutput() {
        let reports = SmallRun.reports(
            of: #"""
                {"Action":"output","Test":"TestA","Output":"=== RUN   TestA\n"}
                {"Action":"output","Test":"TestA","Output":"250 STAT S0 role=L term=1 log=1:1..1\n"}
                {"Action":"output","Test":"TestB","Output":"300 STAT S0 role=F term=0 log=..0\n"}
                {"Action":"output","Test":"TestA","Output":"260 STAT S0 role=L term=1 log=1:1..2\n"}

                """#)
        #expect(reports.map(\.verdict) == [.none, .none])
        #expect(Set(reports.map(\.name)) == ["TestA", "TestB"])
    }

    @Test("a user-defined pattern gives a line its meaning")
    func userPattern() throws {
        let wording = try UserLinePattern("leader=<{server}> rules epoch {term}")
        var lines = LogLineSplitter.of("12 <a> rules epoch 3\n13 <b> rules epoch 3\n")
        var reader = LogReader(wordings: [wording])
        reader.read(&lines)
        reader.finish()
        #expect(reader.reports.first?.cause?.violation.rule == .oneLeader)
        #expect(throws: UserLinePattern.Problem.self) { try UserLinePattern("king=<{server}>") }
        #expect(throws: UserLinePattern.Problem.self) {
            try UserLinePattern("leader=<{server}> rules")
        }
        #expect(throws: UserLinePattern.Problem.self) {
            try UserLinePattern("leader={server}{term}")
        }
    }

    @Test("unrecognized lines are counted by shape")
    func shapes() {
        var lines = LogLineSplitter.of(
            "1 king of 5: 12\n2 king of 6: 7\n3 leader 4 rules epoch 8\n")
        var reader = LogReader()
        reader.read(&lines)
        #expect(reader.shapes.isMostlyUnread && reader.shapes.frequent.first?.count == 2)
        #expect(reader.shapes.suggestion?.hasPrefix("leader=") == true)
    }

    @Test("each test in a log is a separate run, and its failure is reported")
    func tester() {
        let reports = SmallRun.reports(
            of: """
                === RUN   TestBasicAgree3B
                Test (3B): basic agreement ...
                  ... Passed --   0.8  3   16    5062    3
                --- PASS: TestBasicAgree3B (0.80s)
                === RUN   TestFailNoAgree3B
                --- FAIL: TestFailNoAgree3B (3.00s)
                    test_test.go:241: 2 committed but no majority
                === RUN   TestBackup3B
                panic: runtime error: index out of range [6] with length 2
                6.5840/raft.(*Raft).AppendEntries(0xc000002000, 0xc0000641e0)

                """)
        #expect(reports.map(\.name) == ["TestBasicAgree3B", "TestFailNoAgree3B", "TestBackup3B"])
        #expect(reports.map(\.verdict) == [.none, .broken, .suspicious])
        #expect(reports[1].cause?.violation.rule == .commitByMajority)
        #expect(reports[2].cause?.violation.rule == .previousEntryMatches)
    }
}
