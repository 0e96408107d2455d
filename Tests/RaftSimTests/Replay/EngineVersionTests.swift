import TestSupport
import Testing

@testable import RaftSim

@Suite("A recording replays on the engine that made it")
struct EngineVersionTests {
    /// Recordings of raftarium 0.4, whose engine had bugs. Never edit them.
    private static let oldRecordings = ScriptFixture.all(in: "Tests/RaftSimTests/Recordings")

    private static func engine(of text: String) throws -> Engine? {
        try Walkthrough(script: text).runner.history?.world.setup.engine
    }

    @Test("old recordings replay with matching digests", arguments: oldRecordings)
    func replay(_ old: ScriptFixture) throws {
        #expect(try EngineVersionTests.engine(of: old.text) == .first)
    }

    @Test("the old recordings are found")
    func count() { #expect(Self.oldRecordings.count >= 18) }

    @Test("a resumed old recording keeps its engine", arguments: oldRecordings)
    func resume(_ old: ScriptFixture) throws {
        var runner = try Walkthrough(old.session()).runner
        runner.liftLimits()
        runner.beginRecord(isContinued: true)
        for line in ["propose leader put z 9", "run 300ms", "crash n1", "run 50ms", "restart n1"] {
            guard let line = try SessionParser().parseLine(line) else { continue }
            _ = runner.run(line)
        }
        runner.noteProgress(now: true)
        let end = try old.text.hasSuffix("\n") ? "" : "\n"
        let text = try old.text + end + runner.takeRecord().joined(separator: "\n")
        #expect(try EngineVersionTests.engine(of: text) == .first)
    }

    @Test("a recording names its engine")
    func name() throws {
        var runner = SessionRunner(history: History(setup: ClusterSetup(nodeCount: 3, seed: 5)))
        runner.beginRecord()
        runner.history?.advance(to: VirtualTime(microseconds: 300_000))
        runner.noteProgress(now: true)
        let text = runner.takeRecord().joined(separator: "\n")
        #expect(text.hasPrefix("raftarium 2\n"))
        #expect(text.contains(" engine=\(Engine.newest.rawValue) "))
        #expect(try EngineVersionTests.engine(of: text) == .newest)
    }

    @Test(
        "an old script without engine= is a recording if it has digests or timed commands",
        arguments: [
            ("run 1s\nsay \"a\"", Engine.newest),
            ("@3 crash n1", .first), ("@3+1us say \"a\"", .newest),
            ("run 0s\ncheck 0123456789abcdef", .first),
        ])
    func unnamed(lines: String, engine: Engine) throws {
        let text = "raftarium 1\ncluster nodes=3 seed=5\n\(lines)\n"
        let runner = try SessionRunner(ignoringFailuresIn: text)
        #expect(runner.history?.world.setup.engine == engine)
    }

    @Test(
        "only the first format infers an engine, whether it is parsed or streamed",
        arguments: [
            ("rules=tinykv", "run 1s", Engine.tenth), ("rules=tinykv", "@3 say \"a\"", .tenth),
            ("rules=tinykv", "@3 crash n1", .ninth), ("rules=paper", "@3 say \"a\"", .newest),
            ("", "@3 crash n1", .first),
        ], [1, 2])
    func inferred(script: (options: String, line: String, old: Engine), version: Int) throws {
        let lines = ["raftarium \(version)", "cluster nodes=3 \(script.options)", script.line]
        let expected: Engine = version == 1 ? script.old : .newest
        #expect(try EngineVersionTests.engine(of: lines.joined(separator: "\n")) == expected)
        var runner = SessionRunner()
        for line in lines { _ = runner.run(try #require(try SessionParser().parseLine(line))) }
        #expect(runner.history?.world.setup.engine == expected)
    }

    @Test("an old recording with only captions keeps the first engine")
    func onlyCaptions() throws {
        let text = "raftarium 1\n# recorded by raftarium 0.4\ncluster nodes=3\n@9 say \"a\"\n"
        #expect(try EngineVersionTests.engine(of: text) == .first)
    }

    @Test("tidy writes the current format, and names the engine that keeps the course")
    func tidy() throws {
        let text = "raftarium 1\ncluster nodes=3 seed=5 rules=tinykv\nrun 1s\n"
        let tidied = try #require(try Walkthrough(script: text).tidied())
        let start = "raftarium 2\ncluster nodes=3 seed=5 rules=tinykv engine=10\n"
        #expect("\(tidied)".hasPrefix(start))
    }

    @Test("a streamed recording is recognized by its first position")
    func stream() throws {
        let old = try #require(Self.oldRecordings.first { $0.name == "slow-disk" })
        var runner = SessionRunner()
        for line in try old.text.split(separator: "\n") {
            guard let line = try SessionParser().parseLine(String(line)) else { continue }
            #expect(runner.run(line).failure == nil, "\(line)")
        }
        #expect(runner.history?.world.setup.engine == .first)
    }

    @Test("fmt neither adds nor removes engine=")
    func format() throws {
        for line in ["cluster nodes=3", "cluster nodes=3 engine=1", "cluster nodes=3 engine=2"] {
            let text = "raftarium 1\n\(line)\n@2 say \"a\"\n"
            #expect(SessionParser().formatted(Array(text.utf8)) == text)
        }
    }

    @Test("a trimmed old recording names its engine, even if no position remains")
    func trim() throws {
        let text = "raftarium 1\ncluster nodes=3 seed=5\nmark \"a\"\n@9 crash n1\n"
        let part = try Session(script: text).trimmed(from: nil, to: "a")
        #expect("\(part)" == "raftarium 1\ncluster nodes=3 seed=5 engine=1\nmark \"a\"\n")
    }
}

@Suite("Later engines check more invariants")
struct LaterInvariantTests {
    /// Only the third engine's checker notices that a pre-vote raises the term.
    @Test(
        "a recording is checked only against the invariants of its engine",
        arguments: [(Engine.second, false), (.third, true)])
    func since(engine: Engine, isBroken: Bool) throws {
        let text = """
            raftarium 1
            cluster nodes=3 seed=5 engine=\(engine.rawValue) prevote=on
            break pre-vote-raises-term
            campaign n1
            run 100ms
            """
        let runner = try SessionRunner(ignoringFailuresIn: text)
        let world = runner.history?.world
        #expect(world?.setup.engine == engine)
        #expect((world?.violation != nil) == isBroken)
    }
}
