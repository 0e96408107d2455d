import Foundation
import LogChecker
import Platform
import RaftSim
import TerminalUI
import TestSupport
import Testing
import Visualizer

@testable import raftarium

@Suite("A log that is still being written")
struct GrowingLogTests {
    private static let start = """
        0 BOOT S0
        0 BOOT S1
        300 STAT S0 role=C term=1 vote=0 log=..0 commit=0 applied=0
        301 STAT S1 role=F term=1 vote=0 log=..0 commit=0 applied=0

        """

    private let folder: TemporaryFolder

    init() throws { folder = try TemporaryFolder() }

    @Test("lines and violations are reported as they arrive, until the pipe closes")
    func pipe() throws {
        let path = folder.path("log")
        #expect(mkfifo(path, 0o600) == 0)
        let writer = try #require(FileHandle(forUpdatingAtPath: path))
        try writer.write(contentsOf: Data((Self.start + "302 STAT S0 ro").utf8))
        let log = try #require(try GrowingLog(path))
        #expect(log.isOpen)
        let history = try #require(try log.begin()?.runner.history)
        #expect(history.world.logLine(ofStep: 4)?.text.hasPrefix("STAT S1") == true)
        #expect(Self.lines(log.poll())?.count == 0)

        try writer.write(contentsOf: Data("le=L term=1 vote=0 log=..0 commit=0 applied=0\n".utf8))
        #expect(
            Self.lines(log.poll())?.map { "\($0.number) \($0.text)".prefix(9) } == ["5 STAT S0"])
        try writer.write(contentsOf: Data("400 STAT S1 role=F term=0 vote=- log=..0\n".utf8))
        guard case .lines(let news, let mark) = log.poll() else { return #expect(Bool(false)) }
        #expect(news.count == 2)
        #expect(news[1].text.hasPrefix("BREACH S1 termGrows"))
        #expect(mark?.moment == .step(7))
        try writer.close()
        #expect(Self.lines(log.poll())?.count == 0)
        #expect(log.poll() == nil)
    }

    private static func lines(_ news: WatchedLogUpdate?) -> [ObservedLine]? {
        if case .lines(let lines, _) = news { lines } else { nil }
    }

    @Test("servers may join while the log is being watched, and the UI updates")
    func joining() throws {
        let path = folder.path("log")
        #expect(mkfifo(path, 0o600) == 0)
        let writer = try #require(FileHandle(forUpdatingAtPath: path))
        try writer.write(contentsOf: Data(Self.start.utf8))
        let log = try #require(try GrowingLog(path))
        var app = try Self.watch(log) { frame in
            let lines =
                switch frame {
                case 1: "400 BOOT S2\n400 STAT S2 role=F term=1 vote=- log=..0 commit=0 applied=0"
                case 3: "500 STAT S0 role=L term=1 vote=0 log=1:1..9 commit=9 applied=9"
                default: ""
                }
            try? writer.write(contentsOf: Data((lines + "\n").utf8))
        }
        app.run()
        let world = app.model.world
        #expect(world.setup.names == ["S0", "S1", "S2"])
        #expect(world.nodes.map { NodeState($0).commit } == [9, 0, 0])
        #expect(app.terminal.screen?.text.contains("S2") == true)
        try writer.close()
    }

    /// The app watching a log, with no key presses.
    /// - Parameter frame: Called with the number of frames shown so far.
    private static func watch(
        _ log: GrowingLog, frame: @escaping (Int) -> Void
    ) throws -> App<InMemoryTerminal> {
        var (time, frames) = (Int64(0), 0)
        let model = Model(walkthrough: try #require(try log.begin()))
        return App(
            model: model,
            terminal: InMemoryTerminal(
                size: Size(width: 80, height: 24), keys: Array(repeating: nil, count: 6)),
            clock: {
                time += 100_000
                return time
            },
            arrivals: {
                frames += 1
                frame(frames)
                return log.poll()
            })
    }

    @Test("a file is still followed after it has been idle")
    func file() throws {
        let path = folder.path("log")
        try Data(Self.start.utf8).write(to: URL(fileURLWithPath: path))
        let log = try #require(try GrowingLog(path))
        #expect(log.isOpen)
        _ = try log.begin()
        #expect(Self.lines(log.poll())?.count == 0)
        let writer = try #require(FileHandle(forWritingAtPath: path))
        try writer.seekToEnd()
        try writer.write(contentsOf: Data("302 STAT S0 role=L term=1 vote=0 log=..0\n".utf8))
        #expect(Self.lines(log.poll())?.count == 1)
        try writer.close()
    }

    @Test("a pending finding at the end of a file is resolved once the file is idle")
    func settled() throws {
        let path = folder.path("log")
        let doubtful = "302 STAT S0 role=L term=1 vote=0 log=1:1..1 commit=0 applied=1\n"
        try Data((Self.start + doubtful).utf8).write(to: URL(fileURLWithPath: path))
        let log = try #require(try GrowingLog(path))
        _ = try log.begin()
        #expect(Self.lines(log.poll())?.count == 0)
        var long = [timeval(tv_sec: 1, tv_usec: 0), timeval(tv_sec: 1, tv_usec: 0)]
        #expect(utimes(path, &long) == 0)
        #expect(Self.lines(log.poll())?.map { $0.text.prefix(6) } == ["BREACH"])
    }
}
