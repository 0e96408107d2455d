import Testing

@testable import LogChecker
@testable import LogEvents

/// Logs that lack lines, or that were assembled differently than the docs describe.
@Suite("Incomplete logs")
struct IncompleteLogTests {
    private func report(_ text: String) throws -> RunReport {
        try #require(SmallRun.reports(of: text + "\n").first)
    }

    @Test(
        "commitIndex may reset in an unlogged restart",
        arguments: ["", "150 KILL S1\n"])
    func silentStart(kill: String) throws {
        let report = try report(
            """
            100 STAT S1 role=C term=1 vote=1 log=..0 commit=0 applied=0
            102 STAT S2 role=F term=1 vote=1 log=..0 commit=0 applied=0
            104 STAT S1 role=L term=1 vote=1 log=..0 commit=0 applied=0
            112 STAT S2 role=F term=1 vote=1 log=1:1..1 commit=0 applied=0
            114 STAT S1 role=L term=1 vote=1 log=1:1..1 commit=1 applied=1
            \(kill)200 STAT S1 role=F term=1 vote=1 log=1:1..1 commit=0 applied=0
            """)
        #expect(report.verdict == .none && report.unlogged.first == .starts)
    }

    @Test("a vote that is lost in an unlogged restart is still detected")
    func lostVote() throws {
        let report = try report(
            """
            100 STAT S1 role=C term=1 vote=1 log=..0 commit=0 applied=0
            102 STAT S2 role=F term=1 vote=1 log=..0 commit=0 applied=0
            104 STAT S1 role=L term=1 vote=1 log=1:1..1 commit=0 applied=0
            112 STAT S2 role=F term=1 vote=1 log=1:1..1 commit=0 applied=0
            114 STAT S1 role=L term=1 vote=1 log=1:1..1 commit=1 applied=1
            116 STAT S2 role=F term=1 vote=1 log=1:1..1 commit=1 applied=1
            200 STAT S2 role=F term=1 vote=- log=1:1..1 commit=0 applied=0
            """)
        #expect(report.cause?.violation.rule == .restartKeepsHardState)
    }

    @Test("a second run appended to the first is not mistaken for lost persistent state")
    func appended() {
        let run = """
            0 BOOT S1
            0 BOOT S2
            0 STAT S1 role=F term=0 vote=- log=..0 commit=0 applied=0
            0 STAT S2 role=F term=0 vote=- log=..0 commit=0 applied=0
            150 STAT S1 role=C term=1 vote=1 log=..0 commit=0 applied=0
            152 STAT S2 role=F term=1 vote=1 log=..0 commit=0 applied=0

            """
        let reports = SmallRun.reports(of: run + run)
        #expect(reports.map(\.verdict) == [.none, .none])
    }

    @Test("if no candidates are logged, a leader may have been reelected")
    func noCandidates() throws {
        let text = """
            102 STAT S2 role=F term=1 vote=1 log=..0 commit=0 applied=0
            104 STAT S1 role=L term=1 vote=1 log=..0 commit=0 applied=0
            302 STAT S2 role=F term=2 vote=1 log=..0 commit=0 applied=0
            304 STAT S1 role=L term=2 vote=1 log=..0 commit=0 applied=0
            """
        let report = try report("0 BOOT S1\n0 BOOT S2\n0 BOOT S3\n" + text)
        #expect(report.verdict == .none && report.unlogged.contains(.candidates))
    }

    @Test("a leader at the start of the log is assumed to have been elected earlier")
    func cutFront() throws {
        let report = try report(
            """
            3446 STAT S0 role=F term=8 vote=0 log=1:1..67 commit=64 applied=64
            3449 STAT S3 role=L term=8 vote=3 log=1:1..67 commit=67 applied=67
            """)
        #expect(report.verdict == .none)
    }

    @Test("an unknown field is reported, and commas between fields are ignored")
    func parts() throws {
        let misspelt = try report("100 STAT S2 role=F trem=1 vote=1 log=..0 commit=0 applied=0")
        #expect(
            misspelt.unknownField == UnknownStateField(name: "trem", line: 1, missing: ["term"]))
        #expect(misspelt.unlogged.first == .terms)
        let commas = try report(
            """
            100 STAT S2 role=F, term=1, vote=1, log=..0
            120 STAT S2 role=F, term=1, vote=3, log=..0
            """)
        #expect(commas.cause?.violation.rule == .voteOncePerTerm)
    }

    @Test("a vote that was missing before the restart was not lost by it")
    func neverNoted() throws {
        let report = try report(
            """
            275 RECV S2>S3 RVR id=4 term=1 ok=1
            317 STAT S2 role=F term=1 vote=- log=..0 commit=0 applied=0
            517 BOOT S2
            517 STAT S2 role=F term=1 vote=- log=..0 commit=0 applied=0
            """)
        #expect(report.cause?.violation.rule == .voteOncePerTerm)
    }

    @Test("a follower that commits an entry its leader does not have is a violation")
    func unlikeLeader() {
        expectBroken(
            """
            300 STAT S0 role=C term=1 vote=0 log=..0 commit=0 applied=0
            301 STAT S1 role=F term=1 vote=0 log=..0 commit=0 applied=0
            302 STAT S0 role=L term=1 vote=0 log=1:1..1 commit=0 applied=0
            600 STAT S1 role=C term=2 vote=1 log=..0 commit=0 applied=0
            601 STAT S2 role=F term=2 vote=1 log=..0 commit=0 applied=0
            602 STAT S1 role=L term=2 vote=1 log=1:2..1 commit=0 applied=0
            603 STAT S2 role=F term=2 vote=1 log=1:2..1 commit=0 applied=0
            604 STAT S1 role=L term=2 vote=1 log=1:2..1 commit=1 applied=1
            605 STAT S0 role=F term=2 vote=- log=1:1..1 commit=1 applied=0
            """, 9, "S0", .commitUpToLastNew)
    }

    @Test("a decreasing commitIndex is only suspicious if restarts are not logged")
    func fallingCommit() throws {
        let lines = [3, 1, 3].enumerated().map {
            "\($0.offset) STAT S2 role=F term=1 vote=1 log=1:1..3 commit=\($0.element)\n"
        }.joined()
        let report = try report(lines)
        #expect(report.verdict == .suspicious && report.cause?.violation.rule == .commitGrows)
        #expect(try self.report("0 BOOT S2\n" + lines).verdict == .broken)
    }

    @Test("output of a killed instance is not attributed to the next one")
    func afterKill() throws {
        let report = try report(
            """
            5000 STAT S1 role=L term=3 vote=1 log=1:1,4:3..5 commit=5 applied=5
            5100 KILL S1
            5110 STAT S1 role=L term=3 vote=1 log=1:1,4:3..6 commit=5 applied=5
            5210 SEND S1>S2 AE id=4 term=3 prev=5/3 n=1 commit=5
            5300 BOOT S1
            5300 STAT S1 role=F term=3 vote=1 log=1:1,4:3..5 commit=0 applied=0
            """)
        #expect(report.verdict == .none)
    }

    // MARK: One file per server

    private func lines(_ text: String) -> LogLineSplitter {
        var rest = Array(text.utf8)
        return LogLineSplitter {
            defer { rest = [] }
            return rest
        }
    }

    private var twoServers: [LogLineSplitter] {
        [
            lines("1 BOOT S1\n4 STAT S1 role=C term=1 vote=1\n8 STAT S1 role=L term=1 vote=1\n"),
            lines("2 BOOT S2\n\n6 STAT S2 role=F term=1 vote=1\nnoise\n"),
        ]
    }

    @Test("the logs of one cluster's servers are merged by timestamp")
    func together() throws {
        var logs = twoServers
        var merged = try #require(ServerLogMerger(&logs))
        var told: [String] = []
        while let line = merged.next() {
            told.append("\(line.number) \(String(decoding: line.bytes.prefix(7), as: UTF8.self))")
        }
        #expect(
            told == [
                "1 1 BOOT ", "2 2 BOOT ", "3 ", "4 4 STAT ", "5 6 STAT ", "6 noise", "7 8 STAT ",
            ])
    }

    @Test("a merged line maps back to its file and line number")
    func places() throws {
        var logs = twoServers
        var merged = try #require(ServerLogMerger(&logs))
        let places = merged.origins(of: [2, 5, 7])
        #expect(places.mapValues(\.file) == [2: 1, 5: 1, 7: 0])
        #expect(places.mapValues(\.line) == [2: 1, 5: 3, 7: 3])
    }

    @Test("logs that cannot be merged stay separate and lose no lines")
    func apart() {
        let first = "1 BOOT S1\n2 BOOT S2\n"
        for second in [first, "3 STAT S1 role=F\n", "STAT S3 role=F\n", "only words\n"] {
            var logs = [lines(first), lines(second)]
            #expect(ServerLogMerger(&logs) == nil)
            var count = 0
            while logs[0].next() != nil { count += 1 }
            #expect(count == 2)
        }
    }
}
