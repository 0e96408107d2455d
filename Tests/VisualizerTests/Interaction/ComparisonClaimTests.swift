import Narrators
import RaftSim
import TestSupport
import Testing

@testable import Controls
@testable import Debugger
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("What a comparison claims")
struct ComparisonClaimTests {
    /// Runs a script without what-if, and looks at the nodes after each move, not at events.
    private struct Witness {
        var history: History
        var wins: Set<RunSummary.Decision> = []
        var grants: Set<RunSummary.Decision> = []
        var holders: [String: Set<NodeID>] = [:]
        var committed: Set<String> = []
        /// How many snapshots each node has installed.
        var installs: [NodeID: Int] = [:]
        /// The commitIndex of each running node after the previous move.
        private var commits: [NodeID: LogIndex] = [:]

        init(_ setup: ClusterSetup, _ lines: [String], until end: VirtualTime) throws {
            var runner = SessionRunner(history: History(setup: setup))
            for line in lines { _ = runner.run(try #require(try SessionParser().parseLine(line))) }
            history = try #require(runner.history)
            history.advance(to: end)
            history.go(toMove: 0)
            while !history.isAtTip, history.stepForward() { look() }
        }

        mutating func look() {
            for node in history.world.nodes.map(NodeState.init) {
                // A node compacts only what it has committed, so only a snapshot gets it further.
                if let commit = commits[node.id], node.knownLog.base.index > commit {
                    installs[node.id, default: 0] += 1
                }
                commits[node.id] = history.world.node(node.id)?.isUp == true ? node.commit : nil
                let term = node.term ?? 0
                if node.role == .leader { wins.insert(.wins(node.id, term)) }
                grants.insert(.votes(node.id, for: node.vote ?? NodeID.none, term, isGranted: true))
                for entry in node.knownLog.entries(from: node.knownLog.firstIndex) {
                    guard
                        case .put(let key, _) = KeyValueCommand(payload: entry.payload)?.operations
                            .first
                    else { continue }
                    let name = String(decoding: key, as: UTF8.self) + "=1"
                    holders[name, default: []].insert(node.id)
                    if entry.index <= node.commit ?? 0 { committed.insert(name) }
                }
            }
        }
    }

    private func script(nodes: Int, _ random: inout Random) -> [String] {
        func pick<Item>(_ items: [Item]) -> Item { items[random.next(below: items.count)] }
        return ["run until leader", "run 30ms"]
            + (0..<10).flatMap { number in
                let node = "n\(pick(Array(1...nodes)))"
                let action = pick([
                    "crash \(node)", "restart \(node)", "partition leader | followers", "heal",
                    "heal",
                    "campaign \(node)", "isolate \(node)", "propose \(node) put k\(number) 1",
                    "propose leader put k\(number) 1", "propose leader put k\(number) 1",
                    "client c\(number + 1) put k\(number) 1",
                ])
                return [action, "run \(pick([1, 7, 40, 300]))ms"]
            }
    }

    @Test("tidy takes a partition with an empty side", arguments: ["leader | n1", "leader"])
    func emptySide(sides: String) throws {
        let script = "raftarium 1\ncluster nodes=3\npartition \(sides)\nrun 300ms"
        #expect(try Walkthrough(script: script).tidied() != nil)
    }

    @Test(
        "each claim holds in an independent replay, and tidy takes the recording",
        arguments: RuleSet.allCases,
        requestedSeeds("COMPARISON_SEEDS") ?? Array(1...tiered(fast: 2, extended: 200)))
    func claims(rules: RuleSet, seed: Int) throws {
        var random = Random(seed: UInt64(seed))
        let setup = ClusterSetup(
            nodeCount: 3 + seed % 3, seed: UInt64(seed), options: Options(rules: rules))
        let script = script(nodes: setup.nodeCount, &random)
        try compare(script, setup) { actions in random.next(below: actions.count) }
    }

    @Test(
        "the claims also hold after a node has fallen behind a compaction", .slow,
        arguments: RuleSet.allCases,
        requestedSeeds("COMPARISON_SEEDS") ?? Array(1...tiered(fast: 2, extended: 200)))
    func claimsWithSnapshots(rules: RuleSet, seed: Int) throws {
        var random = Random(seed: UInt64(seed))
        let setup = ClusterSetup(nodeCount: 3, seed: UInt64(seed), options: Options(rules: rules))
        // What-if repeats actions at their times, so the script must not wait for a condition.
        let script = Self.fallingBehind + script(nodes: 3, &random).dropFirst()
        let sides = try compare(script, setup) { actions in random.next(below: actions.count) }
        let firstBase = Simulation(setup).states[0].log?.base
        #expect(sides.other.end.states.contains { $0.log?.base != firstBase })
    }

    @Test("a snapshot that both branches send is not said to be needed on only one")
    func interruptedSnapshot() throws {
        let setup = ClusterSetup(nodeCount: 3, seed: 1, options: Options(rules: .paper))
        let script =
            Self.fallingBehind
            + ["run until transfers == 1", "cut n1 -> n3", "run 40ms", "crash n3", "run 20ms"]
        let sides = try compare(script, setup) { $0.firstIndex(of: "cut n1 -> n3") }
        let sentence = OutcomeFormatter(sides, sides.one.commands.l10n).sentences[1]
        #expect(sentence == "But n3 installs a snapshot only on \(sides.one.name).")
    }

    /// n3 restarts after the others have compacted the entries that it lacks.
    private static let fallingBehind: [String] =
        ["set gc-limit=4 latency=5ms", "campaign n1", "run 60ms", "crash n3"]
        + (1...6).map { "propose n1 put early\($0) 1" } + ["run 200ms", "restart n3"]

    /// Removes one action from a script, and checks the comparison against independent runs.
    /// - Parameter choose: gets the actions that ran, and returns the index of one.
    @discardableResult
    private func compare(
        _ script: [String], _ setup: ClusterSetup, removing choose: ([String]) -> Int?
    ) throws -> ComparisonViewModel {
        var model = Model(setup: setup)
        model.runner.beginRecord()
        var (lines, actions): ([String], [(line: Int, move: Int)]) = ([], [])
        for line in script {
            let count = model.history.journal.count
            _ = model.state.commands.run(model.state.parse(line), in: &model.runner)
            let isAction = model.history.journal.count > count
            if isAction { actions.append((lines.count, model.history.moves)) }
            if isAction || line.hasPrefix("run") { lines.append(line) }
        }
        let chosen: Int? = choose(actions.map { lines[$0.line] })
        let removed = actions[try #require(chosen)]
        model.change(PastEntry(moves: removed.move...removed.move), to: nil)
        while model.state.isSearching { model.advanceSearch() }
        let sides = try #require(model.modes.overlay?.unwrapped(as: ComparisonOverlay.self)).sides
        var edited = lines
        edited.remove(at: removed.line)
        let witnesses = try [edited, lines].map { try Witness(setup, $0, until: sides.time) }
        let start = try Witness(setup, Array(lines[..<removed.line]), until: .start)
        for side in [0, 1] { check(side, of: sides, witnesses[side], since: start) }
        let differing = witnesses[0].committed.symmetricDifference(witnesses[1].committed)
        #expect(differing.isSubset(of: sides.claims.writes))
        let sentences = OutcomeFormatter(sides, model.l10n).sentences
        if !differing.isEmpty || witnesses[0].wins != witnesses[1].wins {
            #expect(!sentences[0].contains("the same"))
        }
        for (sentence, witness) in zip(sentences, witnesses) {
            for name in differing where sentence.contains("\(name) is committed") {
                #expect(witness.committed.contains(name))
            }
        }
        model.hasQuit = true
        let recording = try Session(script: model.takeRecord().joined(separator: "\n"))
        #expect(try Walkthrough(recording).tidied() != nil)
        return sides
    }

    private func check(
        _ side: Int, of sides: ComparisonViewModel, _ witness: Witness, since start: Witness
    ) {
        let (run, outcome) = (sides.runs[side], side == 0 ? sides.claims.one : sides.claims.other)
        let world = witness.history.world
        #expect(run.end.digest == world.digest && outcome.leader == world.currentLeader)
        #expect(Set(outcome.wins) == witness.wins.subtracting(start.wins))
        let receivers = witness.installs.filter { $0.value > start.installs[$0.key] ?? 0 }.keys
        #expect(Set(run.summary.snapshotReceivers) == Set(receivers))
        if let vote = sides.claims.votes.dropFirst(side).first,
            case .votes(let voter, let node, let term, let isGranted) = vote.decision
        {
            #expect(
                witness.grants.contains(.votes(voter, for: node, term, isGranted: true))
                    == isGranted)
        }
        var later = witness
        later.history.advance(to: world.now + run.patience)
        later.look()
        if run.isSettled {
            #expect(
                later.history.world.leader == world.leader && later.committed == witness.committed)
        } else {
            #expect(world.now >= run.tip + run.patience)
        }
        for name in sides.claims.writes {
            let fate = outcome.fate(of: name)
            #expect((fate == .committed(times: 1)) == witness.committed.contains(name))
            #expect((fate == .absent) == (witness.holders[name] == nil))
            guard fate == .lost || fate == .uncommitted else { continue }
            let holders = run.summary.writes.filter { $0.name == name }.flatMap(\.arrivals.keys)
            #expect(Set(holders) == witness.holders[name])
            if fate == .lost { #expect(!later.committed.contains(name)) }
        }
    }
}
