import RaftSim
import RaftTrials
import Testing

@testable import Controls
@testable import Debugger
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("A search never gives a wrong or unexplained no")
struct SearchSoundnessTests {
    /// n2 and n3 have entry 2 and their replies are in flight, but n1 can no longer reach them.
    private static let almostCommitted =
        "campaign n1;run 30ms;propose n1 put x 1;run 6ms;cut n1 -> n2;cut n1 -> n3"

    private func search(_ lines: String, for asked: String, proposals: Int = 0) throws -> (
        answer: Explorer.Answer?, gaps: [SearchLimitation]
    ) {
        var bounds = SearchBounds()
        (bounds.depth, bounds.timeouts, bounds.crashes, bounds.proposals) = (2, 0, 0, proposals)
        let world = try #require(try runCommands(lines).history?.world)
        var explorer = Explorer(
            from: world, until: try Condition(asked: asked[...]), within: bounds)
        while explorer.answer == nil { explorer.advance(with: .serial) }
        return (explorer.answer, SearchLimitation.all(in: world, of: explorer))
    }

    @Test("an entry is committed as soon as its leader commits it, even if all nodes then crash")
    func committed() throws {
        let start = "cluster nodes=3 latency=5ms disk=0;" + Self.almostCommitted
        guard case .yes(let way) = try search(start, for: "committed 2").answer else {
            return #expect(Bool(false), "one reply commits the entry")
        }
        #expect(way.steps.count == 1)
        _ = try runCommands(
            start + ";expect not committed 2;run until committed 2"
                + ";expect n1.commit == 2 and n2.commit == 1 and n3.commit == 1"
                + ";crash n1;wipe n1;crash n2;crash n3;expect committed 2 and not committed 3")
    }

    @Test("a recording of an older engine keeps its meaning of committed, and the answer says so")
    func olderEngine() throws {
        let start = "cluster nodes=3 latency=5ms disk=0 engine=8;" + Self.almostCommitted
        let (answer, gaps) = try search(start, for: "committed 2")
        #expect(answer == .no && gaps.contains(.oldCommitted))
    }

    @Test(
        "each limitation of the search is listed only where it could matter",
        arguments: [
            ("disk=0 gc-limit=1", "leader", .noCompaction),
            ("disk=0", "n1.truncated > 0", .noCompaction), ("disk=1ms", "leader", .instantWrites),
            ("disk=0;disk n2 latency=1ms", "leader", .instantWrites),
            ("disk=0 duplicate=1%", "leader", .noDuplicates),
            ("disk=0;link n1 n2 corrupt=1%", "leader", .noDuplicates),
            ("disk=0 checkquorum=on reads=lease", "leader", .noLeases),
            ("disk=0 start=5/5 voters=n1,n2", "leader", .noResending),
            ("disk=0;break double-vote", "violation", .noTimedChecks),
            ("disk=0;cut n1 -> n2", "leader", .staysCut),
            ("disk=0;freeze n1", "leader", .staysFrozen),
        ] as [(String, String, SearchLimitation)])
    func gaps(setup: String, asked: String, gap: SearchLimitation) throws {
        let (answer, gaps) = try search("cluster nodes=3 " + setup, for: asked, proposals: 1)
        #expect(answer == .no && gaps == [gap, .noOperations])
    }

    @Test("a negative answer about a new entry says that nothing was proposed")
    func proposals() throws {
        let gaps = try search("cluster nodes=3 disk=0", for: "committed 9").gaps
        #expect(gaps == [.noProposals, .noOperations])
    }

    @Test("every limitation has a message", arguments: SearchLimitation.allCases)
    func sentences(gap: SearchLimitation) {
        #expect(
            Model(setup: ClusterSetup()).l10n.say(.member(gap.rawValue, of: "explore")).last == "."
        )
    }

    private func model(after lines: String...) -> Model {
        var model = Model(setup: ClusterSetup(nodeCount: 3))
        for line in lines {
            model.acceptCommand(line)
            while model.state.isSearching { model.advanceSearch() }
        }
        return model
    }

    @Test(
        "an exercise gets an answer, but no branch made of forbidden commands",
        arguments: ["campaign", "deliver", "set", "branch"])
    func exercise(forbidden: String) {
        let model = model(after: "forbid \(forbidden)", "can leader == n3")
        guard let page = model.modes.page else {
            return #expect(Bool(false), "no page: \(model.input.notice?.text ?? "")")
        }
        #expect(page.lines[0].hasPrefix("yes") && page.lines[1].contains(forbidden))
        #expect(model.history.branches.count == 1 && model.runner.forbidden == [forbidden])
    }

    @Test("a path that the exercise allows becomes a branch, and the exercise keeps its rules")
    func allowed() {
        let model = model(after: "forbid crash", "can leader == n3")
        #expect(model.history.branches.count == 2 && model.runner.forbidden == ["crash"])
    }

    @Test(
        "a question in plain words gets the condition that it means",
        arguments: [
            ("n3 win", "leader == n3"), ("n2 become the leader", "leader == n2"),
            ("N1 be elected?", "leader == n1"), ("entry 4 be committed", "committed 4"),
            ("n1 step down", "n1.role != leader"), ("split brain happen", "leaders >= 2"),
        ])
    func guesses(question: String, condition: String) {
        let notice = model(after: "can \(question)").input.notice
        #expect(notice?.isError == true && notice?.text.contains(condition) == true)
    }

    @Test(
        "a negation or a mistyped condition gets no guess",
        arguments: ["n3 not win", "n3.rol == leader", "n1 beat n2"])
    func noGuess(question: String) { #expect(Condition(guessing: question[...]) == nil) }
}
