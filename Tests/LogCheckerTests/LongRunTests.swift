import Testing

@testable import LogChecker

/// However long a run is, a violation is found, or the verdict says that it is unfinished.
struct LongRunTests {
    private func lines(_ numbers: ClosedRange<Int>, _ line: (Int) -> String) -> String {
        numbers.map { line($0) + "\n" }.joined()
    }

    @Test("a second leader is found thousands of terms later")
    func oldTerm() {
        let first = lines(1...4_200) { "1 STAT S0 role=L term=\($0)" }
        let report = SmallRun.reports(of: first + "2 STAT S1 role=L term=1\n")[0]
        #expect(report.cause?.violation.rule == .oneLeader)
    }

    @Test("a double vote is found when the second candidate's log comes much later")
    func oldVote() {
        let first = lines(1...40) { "a1 received MsgVoteResp from c3 at term \($0)" }
        let report = SmallRun.reports(of: first + "b2 received MsgVoteResp from c3 at term 1\n")[0]
        #expect(report.cause?.violation.rule == .voteOncePerTerm)
    }

    @Test("a reply is checked after many calls that were never answered")
    func manyOpenCalls() {
        let unanswered = lines(1...2_100) { "1 CALL S0 id=\($0)" }
        let retry = [1, 2].map {
            "2 CALL S0 id=900\($0) cmd=a\n2 TELL S0 id=900\($0) ok=1 value=\($0)\n"
        }
        #expect(SmallRun(unanswered + retry.joined()).report.verdict == .broken)
        #expect(SmallRun(unanswered).report.verdict == RunReport.Verdict.none)
        let late = SmallRun(unanswered + "2 TELL S0 id=1 ok=1").report
        #expect(late.verdict == .unfinished)
        #expect(late.exceededLimit?.kind == .oldCall)
    }

    @Test("a reply to a forgotten request leaves the check unfinished")
    func oldRequest() {
        let requests = lines(1...70) { "1 RECV S1>S0 AE id=\($0) term=0" }
        let recent = SmallRun(requests + "2 SEND S0>S1 AER id=70 term=0").report
        #expect(recent.exceededLimit == nil)
        let old = SmallRun(requests + "2 SEND S0>S1 AER id=1 term=0").report
        #expect(old.exceededLimit?.kind == .oldRequest)
    }

    @Test("a line past a limit leaves the check unfinished, and hides no later violation")
    func unreadLines() {
        let long = "1 STAT S0 role=F term=0 note=" + String(repeating: "x", count: 70_000)
        let cases: [(String, ExceededLimit.Kind)] = [
            (long, .longLine), ("1 STAT S1000 role=L term=1", .serverNumber),
        ]
        for (line, kind) in cases {
            let report = SmallRun(line).report
            #expect(report.verdict == .unfinished)
            #expect(report.exceededLimit == ExceededLimit(kind, line: SmallRun.firstLines + 1))
            let leaders = "\n2 STAT S1 role=L term=1\n3 STAT S2 role=L term=1"
            #expect(SmallRun(line + leaders).report.verdict == .broken)
        }
    }

    @Test("each Raft group knows only its own servers, so its cost doesn't grow with the others")
    func groups() {
        let log = lines(1...50) {
            "[INFO] [\"became leader at term 6\"] [raft_id=\(5_000 + $0)] [region_id=\($0)]"
        }
        let reports = SmallRun.reports(of: log)
        #expect(reports.map(\.names.count) == Array(repeating: 1, count: 50))
    }
}
