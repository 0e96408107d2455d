import Foundation
import LogChecker
import RaftSim
import ContentLibrary
import TerminalUI
import TestSupport
import Testing
import Visualizer

@testable import IncidentUI
@testable import LogReports
@testable import raftarium

@Suite("The report and the screen of an incident")
struct IncidentReportTests {
    static let root: String = Repository.url("Tests/IncidentsTests/Logs").path + "/"

    static func paths(_ folder: String, _ order: [Int] = [1, 2, 3, 4]) -> [String] {
        order.map { "\(root)\(folder)/s\($0).log" }
    }

    static func report(_ paths: [String], isAnonymous: Bool = false) throws -> IncidentReport {
        let real = IncidentLogs(paths, isAnonymous: isAnonymous)
        var (logs, reader) = (LogFiles(paths), LogReader())
        reader.lineFilter = real.parseLine
        try logs.read(into: &reader)
        return real.report(checked: RunReport.worst(of: reader.reports))
    }

    static func text(_ report: IncidentReport) -> String {
        IncidentText.text(of: report.blocks(isWhole: true), columns: 400)
    }

    static func shown(_ screen: IncidentScreen, _ width: Int = 80, _ height: Int = 24) -> String {
        var buffer = ScreenBuffer(size: Size(width: width, height: height))
        IncidentView(screen: screen).render(in: buffer.bounds, on: &buffer)
        return buffer.text
    }

    @Test(
        "every order of the files gives the same report, and no alarm",
        arguments: sample(1, of: ["etcd-life", "etcd-life-json"]))
    func orders(folder: String) throws {
        var orders: [[Int]] = [[]]
        for _ in 1...4 {
            orders = orders.flatMap { order in
                (1...4).filter { !order.contains($0) }.map { order + [$0] }
            }
        }
        let texts = Set(
            try sample(2, of: orders).map { Self.text(try Self.report(Self.paths(folder, $0))) })
        let text = try #require(texts.first)
        #expect(texts.count == 1)
        #expect(text.hasPrefix("No writes for ") && text.contains("s3 and s4 were unavailable"))
        #expect(text.contains("the longest of 3"))
        #expect(text.contains(" in total. Writes were unavailable for "))
        #expect(text.contains("No violations") && !text.contains("slow disk"))
        #expect(text.contains("\"failed to send out heartbeat on time\", 2 times"))
    }

    @Test("a log with its newest line first is noticed", arguments: ["etcd-life", "vault"])
    func reversed(folder: String) throws {
        let text = try String(contentsOfFile: Self.paths(folder)[0], encoding: .utf8)
        let lines = text.split(separator: "\n")
        let real = IncidentLogs(["a", "b"])
        for (name, lines) in [("a", lines), ("b", lines.reversed())] {
            for (place, line) in lines.enumerated() {
                _ = real.parseLine(ArraySlice(line.utf8), number: place + 1, file: name)
            }
        }
        #expect(real.parser.reversedFiles == ["b"])
    }

    @Test("a wiped disk is reported as a violation")
    func broken() throws {
        let report = try Self.report(Self.paths("etcd-3.3", [1, 2, 3]))
        #expect(Self.text(report).hasPrefix("A Raft rule is broken"))
        #expect(Self.text(report).contains("s2 came back under its old ID"))
        #expect(report.json.hasPrefix(#"{"verdict":"broken""#))
    }

    @Test("an anonymous report has no name, id or address", arguments: ["etcd-trouble", "nomad"])
    func anonymous(folder: String) throws {
        let report = try Self.report(Self.paths(folder, [1, 2, 3]), isAnonymous: true)
        for text in [Self.text(report), report.json, IncidentPage.html(of: report, tableWidth: 88)]
        {
            #expect(text.contains("m2") && text.contains("log2"))
            #expect(text.firstMatch(of: /s[1-4]|127[.]0|[a-f][0-9a-f]{7}|Logs\//)?.output == nil)
        }
    }

    @Test("help finds each message of a real system by each of its wordings")
    func help() {
        for entry in HelpText.ofSystems {
            for phrase in entry.phrases where phrase.count > 20 {
                #expect(
                    HelpCommand.index.answers(to: phrase).first?.entry.name == entry.name,
                    "\(phrase)")
            }
        }
    }

    @Test("the bracket keys move between incidents, and enter opens the selected event")
    func keys() throws {
        var screen = IncidentScreen(try Self.report(Self.paths("etcd-life-json")))
        #expect(Self.shown(screen).contains("3 of 3"))
        _ = screen.handle(.character("["))
        #expect(Self.shown(screen).contains("s3, the leader, stalled for 4.1 s"))
        _ = screen.handle(.character("["))
        _ = screen.handle(.down)
        #expect(Self.shown(screen).contains("s2 LEADER") && Self.shown(screen).contains("s3 down"))
        guard case .open(let model) = screen.handle(.enter) else { throw CancellationError() }
        #expect(model.world.nodes.map(\.isUp) == [true, true, false])
        #expect(model.world.leader == NodeID(2))
        _ = screen.handle(.character("]"))
        for (width, height) in [(1, 1), (20, 5), (40, 12), (250, 70)] {
            #expect(Self.shown(screen, width, height).contains("2 of 3") || width < 40)
        }
    }

    @Test("the screen follows logs that grow")
    func following() throws {
        let folder = try TemporaryFolder()
        let whole = try Self.paths("etcd-life-json").map {
            try Data(contentsOf: URL(fileURLWithPath: $0))
        }
        let files = (1...4).map { folder.url.appendingPathComponent("s\($0).log") }
        for (file, data) in zip(files, whole) { try data.prefix(5_000).write(to: file) }
        let logs = try #require(try FollowedLogs(files.map(\.path), isAnonymous: false))
        var screen = IncidentScreen(logs.report, isLive: true)
        #expect(screen.marks.isEmpty && logs.poll() == nil)
        for (file, data) in zip(files, whole) {
            let handle = try FileHandle(forWritingTo: file)
            try handle.seekToEnd()
            try handle.write(contentsOf: data.dropFirst(5_000))
        }
        screen.update(try #require(logs.poll()))
        #expect(screen.marks.count == 3 && screen.event?.kind == .stopped)
    }
}
