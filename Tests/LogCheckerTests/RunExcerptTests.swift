import TestSupport
import Testing

@testable import LogChecker

@Suite("The excerpt of a log that the UI shows")
struct RunExcerptTests {
    static func window(of text: String) throws -> RunWindow {
        var rest = Array(text.utf8)[...]
        var lines = LogLineSplitter {
            defer { rest = rest.dropFirst(1 << 16) }
            return Array(rest.prefix(1 << 16))
        }
        var reader = LogReader(keepsRun: true)
        reader.read(&lines)
        reader.finish()
        return try #require(reader.window)
    }

    /// One of each kind of line.
    static let everyKind = [
        "0 CLUSTER n=3", "0 BOOT S0",
        "1 STAT S0 role=F term=4 vote=S2 log=10:4,12:5..14 snap=9/4 commit=12 applied=12",
        "2 STAT S1 role=C term=5 vote=S1 log=..0 commit=0 applied=0",
        "3 SEND S1>S0 RV id=7 term=5 last=0/0", "4 RECV S1>S0 RV id=7 term=5 last=0/0",
        "5 SEND S0>S1 RVR id=7 term=5 ok=0", "6 SEND S2>S0 AE id=8 term=5 prev=14/5 n=2 commit=12",
        "7 SEND S0>S2 AER id=8 term=5 ok=1 match=16", "8 START S2 index=16 term=5 cmd=77c1",
        "9 APPLY S0 index=13 term=5 cmd=8a3f", "10 SNAP S0 index=12 term=5", "11 KILL S0",
        "12 what the lab says beside",
    ]

    @Test("lines of every kind are written as they were read")
    func sameLines() throws {
        let window = try Self.window(of: Self.everyKind.joined(separator: "\n") + "\n")
        #expect(
            window.lines.map { "\($0.observed.time / 1_000) \($0.observed.text)" } == Self.everyKind
        )
        #expect(window.lines.map(\.number) == Array(1...Self.everyKind.count))
        #expect(window.servers == ["S0", "S1", "S2"])
    }

    @Test("the time unit comes from the log, and is guessed only if the log gives none")
    func unit() throws {
        let run = """
            0 BOOT S1
            0 STAT S1 role=F term=0 vote=- log=..0 commit=0 applied=0
            1 STAT S1 role=C term=1 vote=1 log=..0 commit=0 applied=0
            894 STAT S1 role=L term=1 vote=1 log=..0 commit=0 applied=0

            """
        let guessed = try #require(try Self.window(of: run).lines.last)
        #expect(guessed.observed.time == 894_000_000, "nobody waits one millisecond")
        for (unit, time) in [("ms", 894_000), ("s", 894_000_000), ("us", 894)] {
            let window = try Self.window(of: "0 CLUSTER unit=\(unit)\n" + run)
            #expect(window.lines.last?.observed.time == Int64(time), "\(unit)")
        }
    }

    @Test(
        "a long log is cut to the lines around the first violation, plus the earlier state",
        .extended)
    func longLog() throws {
        let quiet = { (index: Int) in
            "\(index) STAT S1 role=F term=\(index) vote=- log=..0 commit=0 applied=0\n"
        }
        let first = "0 STAT S0 role=L term=1 vote=0 log=1:1..3 commit=3 applied=3\n"
        let broken = "70001 STAT S1 role=F term=5 vote=- log=..0 commit=0 applied=0\n"
        let text =
            first + (1...70_000).map(quiet).joined() + broken
            + (70_002...90_000).map(quiet).joined()
        let window = try Self.window(of: text)
        #expect(window.report.cause?.violation.rule == .termGrows)
        #expect(window.omitsStart && window.omitsEnd)
        #expect(window.lines.count <= RunExcerpt.before + RunExcerpt.after + 2)
        // The silent leader is still known.
        #expect(window.lines[0].observed.text.contains("STAT S0 role=L term=1"))
        let cause = try #require(window.report.cause)
        let place = try #require(window.index(of: cause))
        #expect(window.lines[place].number == 70_002)
        let part = window.publicPart(before: 10, after: 5)
        #expect((15...18).contains(part.lines.count))
        #expect(part.lines[0].observed.text.contains("STAT S0 role=L term=1"))
    }

    @Test("of several runs, the first with a violation is kept")
    func severalRuns() throws {
        let healthy = "0 TEST TestA\n0 STAT S0 role=F term=3 vote=- log=..0 commit=0 applied=0\n"
        let broken =
            "0 TEST TestB\n" + healthy.split(separator: "\n")[1]
            + "\n1 STAT S0 role=F term=2 vote=- log=..0 commit=0 applied=0\n"
        let window = try Self.window(of: healthy + broken + healthy + broken)
        #expect(window.report.name == "TestB")
        #expect(window.lines.map(\.number) == [4, 5])
    }

    @Test(
        "times are shown in milliseconds, whatever their unit",
        arguments: [(300.0, 8_259.0), (0.3, 8.259), (3_000, 82_590), (300_000, 8_259_000)])
    func units(wait: Double, time: Double) {
        var clock = LogClock(LogTimeUnit(shortestWait: wait))
        #expect(clock.time(of: LogLocation(line: 1, time: time)) == 8_259_000)
    }

    @Test("times of day are shifted so that the run starts at 0")
    func timeOfDay() throws {
        let line = Array("n1 | 2026-01-02 23:14:38.25 raft".utf8)[...]
        #expect(TimeOfDay.milliseconds(in: line) == 83_678_250)
        var clock = LogClock(LogTimeUnit(shortestWait: nil))
        #expect(clock.time(of: LogLocation(line: 1, time: 83_678_250)) == 0)
        #expect(clock.time(of: LogLocation(line: 2, time: 83_678_251.5)) == 1_500)
    }
}
