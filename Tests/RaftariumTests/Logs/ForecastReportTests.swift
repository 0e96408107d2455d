import Forecasts
import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing
import Visualizer

@testable import IncidentUI
@testable import LogReports
@testable import raftarium

@Suite("Would a setting have helped?")
struct ForecastReportTests {
    private func forecast(_ paths: [String], _ options: [String] = []) throws -> ForecastReport {
        try #require(
            try ExplainCommand.parse(options + paths).forecast(
                for: IncidentReportTests.report(paths)))
    }

    private func advice(_ report: ForecastReport) -> String {
        report.table?.parts(width: 80).flatMap(\.advice).joined(separator: "\n") ?? ""
    }

    @Test(
        "all three incidents of a lifecycle log are reconstructed", .extended,
        arguments: ["etcd-life", "etcd-life-json"])
    func life(folder: String) throws {
        let report = try forecast(IncidentReportTests.paths(folder))
        #expect(report.omissions == [] && report.table?.titles.count == 3)
        #expect(advice(report).contains("better with two more voters. The leader is never lost."))
        #expect(advice(report).contains("trade-off with election timeout 5 s"))
        #expect(try forecast(IncidentReportTests.paths(folder, [4, 2, 1, 3])).json == report.json)
    }

    @Test("a few lines of one log are enough, and missing settings are assumed")
    func excerpt() throws {
        let report = try forecast([IncidentReportTests.root + "systems/01-etcd-slow-disk.log"])
        #expect(advice(report).contains("--election-timeout="))
        #expect(report.assumed.contains(.election))
    }

    @Test(
        "other systems get one line instead of a table, even with --try",
        arguments: [
            RealClusterTests.paths("consul-life"), RealClusterTests.paths("consul-m10"),
            [IncidentReportTests.root + "systems/20-cockroach-lost-quorum.log"],
        ])
    func otherSystem(paths: [String]) throws {
        let report = try forecast(paths, ["--try", "election=10s"])
        #expect(report.table == nil && report.similarCommand == nil)
        #expect(report.lines(width: 88).count == 1)
    }

    @Test("an outage that includes a death at an unknown time is not simulated")
    func undated() throws {
        let incident = try IncidentReportTests.report(RealClusterTests.paths("etcd36-life"))
            .incidents[0]
        let hindsight = IncidentModel(incident)
        let time = try #require(hindsight.undated.first)
        #expect(
            IncidentNarrator(incident, l10n: Localizer()).timeOfDay(time, tenths: false)
                == "11:57:48")
        #expect(!hindsight.episodes.contains { $0.logged?.span.contains(time) == true })
    }

    @Test("settings that does not reproduce the incident give no table and no lesson")
    func unlike() throws {
        let report = try forecast(
            IncidentReportTests.paths("etcd-flapping", [1, 2, 3]), ["--cluster", "election=10s"])
        #expect(report.table == nil && report.lesson == nil)
        #expect(report.omissions.first?.contains("does not reproduce the") == true)
        #expect(!report.assumed.contains(.election))
    }

    @Test(
        "PreVote is mentioned for each partition that deposed a leader, even if that is rare",
        .extended)
    func rare() throws {
        let table = try #require(
            try forecast(IncidentReportTests.paths("etcd-cuts", [1, 2, 3])).table)
        for place in 0...1 {
            let row = try #require(table.forecast.rows.first { $0.settings == [.preVote(true)] })
            let isKept = 2 * row.outcomes[place].runsWithLoss <= table.forecast.runs
            let advice = table.advice(on: place)[0]
            #expect(advice.contains("PreVote on") && advice.contains("helps") == isKept)
        }
        for line in table.parts(width: 80).flatMap(\.lines) {
            #expect(line.spans.map(\.text).joined().count <= 80)
        }
    }

    @Test("a leader that returns in the last line of the logs has a finite outage")
    func backAtLast() throws {
        let (old, new) = ("a1a1a1a1a1a1a1a1", "b2b2b2b2b2b2b2b2")
        let real = IncidentLogs([])
        for (number, (time, message)) in [
            ("00.0", "\(old) became leader at term 2"),
            ("11.2", "raft.node: \(new) lost leader \(old) at term 3"),
            ("11.3", "\(new) became leader at term 3"),
            ("11.9", "\(old) [term: 2] received a MsgVote message with higher term from \(new)"),
        ].enumerated() {
            let line = "2026-05-01 10:00:\(time) I | raft: \(message)"
            _ = real.parseLine(ArraySlice(line.utf8), number: number + 1, file: "all.log")
        }
        let episodes = IncidentModel(real.report(checked: nil).incidents[0]).episodes
        #expect(episodes.flatMap(\.outages).map(\.length) == [.milliseconds(2_000)])
    }

    @Test("a leader that is deposed just after a restart belongs to the same episode")
    func restart() throws {
        let paths = IncidentReportTests.paths("etcd-restart", [1, 2, 3])
        let gaps = try IncidentReportTests.report(paths).incidents[0].gaps
        #expect(gaps.map(\.cause.kind) == [.majorityAway, .raisedTerm])
        let forecast = try #require(try forecast(paths).table).forecast
        var episode = forecast.episodes[0]
        let outcome = forecast.rows[0].outcomes[0]
        #expect(forecast.episodes.map(\.logged?.losses) == [2])
        #expect(outcome.losses.count { $0 == 2 } > 3)
        episode.logged?.withoutWrites = 30...30
        #expect(!outcome.reproduces(episode))
    }

    @Test(
        "if a flapping link is not reproduced, the suggested command recommends PreVote", .extended
    )
    func similar() throws {
        let report = try forecast([IncidentReportTests.root + "systems/05-etcd-flapping-link.log"])
        let words = try #require(report.similarCommand).split(separator: " ").dropFirst(2)
        let tried = try TryCommand.parse(words.map(String.init) + ["--runs", "4"]).report()
        #expect(report.table == nil && advice(tried).contains("most runs with PreVote on"))
    }

    @Test(
        "the table follows the selected incident, accepts a setting, and opens as a lesson", .slow)
    func screen() throws {
        let size = Size(width: 120, height: 40)
        var screen = IncidentScreen(
            try IncidentReportTests.report(IncidentReportTests.paths("etcd-life")))
        var pane = SettingsPane(l10n: Localizer())
        func type(_ text: String) -> String {
            for key in text.map(Key.character) + [.enter] { _ = pane.handle(key, in: size) }
            var buffer = ScreenBuffer(size: size)
            pane.render(in: buffer.bounds, on: &buffer)
            return buffer.text
        }
        _ = screen.handle(.character("["))
        pane.follow(screen)
        #expect(type("telection=7").contains("with a unit"))
        #expect(type("s").contains("election timeout 7 s  in no run"))
        screen.panel = pane.panel(in: size)
        #expect(IncidentReportTests.shown(screen, 120, 40).contains("election timeout 7 s"))
        #expect(pane.lesson?.world.nodes.count == 3)
    }
}
