import Debugger
import Narrators
import RaftSim
import TestSupport
import Testing
import Visualizer

@testable import RaftTrials

@Suite("State space search")
struct ExplorerTests {
    private func explored(
        _ lines: String, until asked: String, crew: ParallelExecutor = .serial,
        _ change: (inout SearchBounds) -> Void = { _ in }
    ) throws -> Explorer {
        var bounds = SearchBounds()
        change(&bounds)
        let world = try #require(try runCommands(lines).history?.world)
        var explorer = Explorer(
            from: world, until: try Condition(asked: asked[...]), within: bounds)
        while explorer.answer == nil { explorer.advance(with: crew) }
        return explorer
    }

    @Test(
        "an answer is a shortest path, and replays as ordinary commands",
        arguments: [
            ("cluster nodes=3", "n2.role == leader", 3), ("cluster nodes=3", "two leaders", 6),
            ("cluster nodes=3 prevote=on loss=50% duplicate=50%", "leader", 5),
            ("cluster nodes=3 pace=manual;break double-vote", "violation", 3),
            ("cluster nodes=3;campaign n1", "n1.term == 0 and n1.alive == yes", 2),
            ("cluster nodes=3 latency=0;campaign n1", "leader == n1", 3),
            ("cluster nodes=3", "sent MsgVote and quiet", 3),
            ("cluster nodes=3 checkquorum=on;campaign n1;run 90ms", "leader == n2", 4),
            ("cluster nodes=3 checkquorum=on;campaign n1;run 90ms", "n1.role == follower", 2),
        ])
    func shortest(lines: String, asked: String, steps: Int) throws {
        let explorer = try explored(lines, until: asked)
        guard case .yes(let way) = explorer.answer else { return #expect(Bool(false), "no way") }
        #expect(way.steps.count == steps)
        let told = try CounterexampleNarrator(Localizer()).commands(
            of: way, to: explorer.condition, from: runCommands(lines))
        #expect(told.contains(.narration(.expect(explorer.condition))))
        _ = try runCommands(lines + told.map { "\n\($0)" }.joined())
        #expect(way.isShortest)
        #expect(try explored(lines, until: asked) { $0.depth = steps - 1 }.answer == .no)
    }

    @Test("a path that does not reach the condition is rejected")
    func wrongPath() throws {
        let way = Explorer.Path(preparation: [], steps: [[.campaign(.node(NodeID(1)))]])
        let runner = try runCommands("cluster nodes=3")
        #expect(throws: SessionRunner.Failure.self) {
            try CounterexampleNarrator(Localizer()).commands(of: way, to: .leader, from: runner)
        }
    }

    @Test("the search respects each bound", .slow)
    func bounds() throws {
        let two = "cluster nodes=2"
        #expect(try explored(two, until: "n1.term == 3").answer == .no)
        #expect(try explored(two, until: "n1.alive == no and n2.alive == no").answer == .no)
        #expect(try explored(two, until: "value x == 1 on n1").answer == .no)
        #expect(try explored(two, until: "value x == 1 on n1") { $0.proposals = 1 }.answer != .no)
        let open = try explored("cluster nodes=3", until: "violation") { $0.states = 1_000 }
        #expect(open.answer == .open && open.states < 2_000)
    }

    @Test(
        "a path beyond the default depth is a yes, but not one beyond a depth that was set",
        .extended)
    func deeper() throws {
        let answers = try [nil, SearchBounds().depth].map { depth in
            try explored("cluster nodes=3", until: "value x == 2 on all") { bounds in
                (bounds.timeouts, bounds.crashes, bounds.proposals) = (1, 0, 2)
                if let depth { bounds.depth = depth }
            }.answer
        }
        guard case .yes(let path) = answers[0] else { return #expect(Bool(false), "no path") }
        #expect(path.steps.count > SearchBounds().depth && answers[1] == .no)
    }

    @Test(
        "an inconclusive answer suggests bounds that still allow an election",
        arguments: [(1, ["crashes=0", "states=500"]), (0, ["states=500"])])
    func advice(crashes: Int, expected: [String]) throws {
        let explorer = try explored("cluster nodes=3", until: "violation") {
            ($0.timeouts, $0.crashes, $0.states) = (1, crashes, 50)
        }
        let world = try #require(try runCommands("cluster nodes=3").history?.world)
        let remarks = SearchFormatter(Localizer()).remarks(on: explorer, in: world) {
            "\($0)=\($1)"
        }
        #expect(remarks.compactMap { $0.firstMatch(of: /\w+=\d+/).map { "\($0.0)" } } == expected)
    }

    @Test("a random finding is marked, replays, and does not depend on the threads", .extended)
    func randomFinding() throws {
        let lines = "cluster nodes=5"
        let explorers = try [.serial, Self.backwards].map { crew in
            try explored(lines, until: "committed 1 and leader == n5", crew: crew) {
                $0.states = 1_000
            }
        }
        guard case .yes(let way) = explorers[0].answer else {
            return #expect(Bool(false), "no way")
        }
        #expect(explorers[0].answer == explorers[1].answer)
        #expect(
            SearchFormatter(Localizer()).answer(of: explorers[0])
                == "yes, in 9 steps (not necessarily the shortest)")
        let told = try CounterexampleNarrator(Localizer()).commands(
            of: way, to: explorers[0].condition, from: runCommands(lines))
        _ = try runCommands(lines + told.map { "\n\($0)" }.joined())
    }

    @Test("an inconclusive answer says what would help", arguments: [3, 5])
    func advice(nodes: Int) throws {
        let lines = "cluster nodes=\(nodes)"
        let world = try #require(try runCommands(lines).history?.world)
        let explorer = try explored(lines, until: "violation") { $0.states = 100 }
        let text = SearchFormatter(Localizer()).remarks(on: explorer, in: world) { "\($0)=\($1)" }
            .joined()
        #expect(text.contains("three nodes") == (nodes > 3))
        #expect(text.contains("crashes=0") && text.contains("press W"))
    }

    private static let backwards = ParallelExecutor(size: 7) { jobs, work in
        (0..<jobs).reversed().forEach(work)
    }

    @Test("the result does not depend on the seed or on the number and order of threads")
    func sameEverywhere() throws {
        let one = try explored("cluster nodes=3 seed=1", until: "two leaders")
        let other = try explored(
            "cluster nodes=3 seed=2", until: "two leaders", crew: Self.backwards)
        #expect(one.answer == other.answer && one.states == other.states)
    }
}
