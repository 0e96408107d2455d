import Debugger
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Narrators
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("The headline says what an event means")
struct MeaningTests {
    private static let threeDown = "cluster nodes=5 seed=7\nrun 1s\ncrash n1\ncrash n2\ncrash n3"
    private static let tooFew = "only 2 of 5 voters are running, but a majority is 3"
    private static let minority =
        "cluster nodes=5 seed=7\ncampaign n1\nrun 100ms\npartition n4 n5\nrun 400ms"

    /// The different headlines of some seconds of playing.
    private func headlines(playing script: String, for seconds: Int) throws -> [Headline] {
        var viewer = try Viewer(script)
        var seen: [Headline] = []
        for _ in 0..<seconds * 5 {
            viewer.watch(for: 0.2)
            if seen.last != viewer.model.headline { seen.append(viewer.model.headline) }
        }
        return seen
    }

    @Test("while it plays, the second line holds the obstacle through every term")
    func obstacle() throws {
        let seen: [Headline] = try headlines(playing: Self.threeDown, for: 20)
        #expect(seen.count > 3 && Set(seen.map(\.more)) == [Self.tooFew], "\(seen)")
    }

    @Test(
        "a heal says what the nodes have to settle, before who is behind",
        arguments: [
            ("isolate n1; propose n1 put x 1; campaign n2", "n1 is the stale leader of term 1"),
            (
                "isolate n1; propose n1 put x 1; run 5ms; crash n1; restart n1; campaign n2",
                "n1 has conflicting entries"
            ),
            (
                "isolate n3; propose n1 put x 1; campaign n3",
                "n3 is in a higher term than leader n1"
            ),
            ("isolate n3; propose n1 put x 1", "n3 is still missing entries"),
        ])
    func heal(story: String, point: String) throws {
        let script =
            "cluster nodes=3 timeouts=manual; campaign n1; run 50ms; \(story); run 40ms; heal"
        #expect(try Stepper(script.replacing("; ", with: "\n")).model.headline.more == point)
    }

    @Test("a heal is about the node that it reconnects, and not about one that stays away")
    func partialHeal() throws {
        let script = """
            cluster nodes=5 timeouts=manual; campaign n1; run 50ms; isolate n1; propose n1 put x 1
            campaign n2; run 50ms; isolate n3; propose n2 put x 2; run 50ms; heal n2 n3
            """
        let headline: Headline = try Stepper(script.replacing("; ", with: "\n")).model
            .headline
        #expect(headline.more == "n3 is still missing entries")
    }

    @Test(
        "a campaign has one stop, whatever the user does before its requests leave",
        arguments: ["crash n2", "isolate n3"])
    func interruptedCampaign(action: String) throws {
        var user = try Stepper(
            "cluster nodes=3 seed=7\nrun until n2.term == 1\n\(action)\nrun 50ms")
        user.model.update(.goStart)
        let stops: [String] = user.stops(limit: 3, reading: \.headline)
        #expect(stops.count { $0 == "n2 starts an election for term 1" } == 1, "\(stops)")
    }

    @Test("between stops, a later vote ends the headline about an earlier one")
    func laterVote() throws {
        var user = try Stepper("cluster nodes=5 seed=7 ordered=on")
        while user.model.history.events.count(where: { $0.voteAnswer != nil }) < 4 {
            user.model.perform("step 1 event")
        }
        #expect(user.headline == "n2 is a candidate in term 1")
    }

    @Test("without an obstacle, it is blank until it suggests a first action to an idle user")
    func blank() throws {
        let seen: [Headline] = try headlines(playing: "cluster nodes=3 seed=7", for: 20)
        #expect(seen.count > 3 && Set(seen.dropLast().map(\.more)) == [""], "\(seen)")
        #expect(seen.last?.more == "press p to propose a write, or x to crash a node")
        let later = try headlines(playing: "cluster nodes=3 seed=7\ncampaign n1", for: 20)
        #expect(Set(later.map(\.more)) == [""], "\(later)")
    }

    @Test("when paused, it replaces a routine detail, but not the other side's news")
    func paused() throws {
        var user = try Stepper(Self.threeDown)
        #expect(user.model.headline.more == Self.tooFew)
        let lines: [String] = user.stops(limit: 6) { $0.model.headline.more }
        #expect(Set(lines) == [Self.tooFew], "\(lines)")

        user = try Stepper(Self.minority + "\npropose n1 put x 1")
        #expect(user.model.headline.more.contains("acknowledgments"))
    }

    @Test("the votes of many candidates aren't listed")
    func manyRivals() throws {
        let campaigns: String = (1...4).map { "campaign n\($0)\n" }.joined()
        let model: Model = try Stepper("cluster nodes=9 seed=7\n" + campaigns + "run 3ms").model
        let headline = HeadlineFormatter(model.l10n).headline(
            of: model.world, model.history.events)
        #expect(headline.more == "none of them has a majority yet")
    }

    @Test("a node that has rejected a command is called campaigning only until it gives up")
    func rejectionByCandidate() throws {
        let script: String =
            "cluster nodes=3 seed=7\ncampaign n1\ncampaign n2\ncampaign n3\nrun 11ms\n"
            + "propose n1 put x 1"
        #expect(try Stepper(script).model.headline.more.contains("it is campaigning"))
        let later: Model = try Stepper(script + "\nrun 20ms").model
        #expect(later.world.state(of: NodeID(1)).role == .follower)
        #expect(!later.headline.more.contains("campaigning"))
    }

    @Test("under a headline that tells the state, w says which event it explains")
    func whyOfState() throws {
        var user = try Stepper("cluster nodes=3 seed=7\ncampaign n1\nrun 1s")
        press("w", on: &user.model)
        #expect(screen(of: user.model).text.contains(/Why.*latest event, 0\.0\d+s/))
        user = try Stepper("cluster nodes=3 seed=7")
        press("sw", on: &user.model)
        #expect(!screen(of: user.model).text.contains("latest event"))
    }

    @Test("a term is called split only if the votes would have been enough for one candidate")
    func lostButNotSplit() throws {
        let refused: [Headline] = try headlines(
            playing:
                "cluster nodes=5 seed=30 ordered=on\nrun 1s\ncrash n1\npropose leader put x 1\n"
                + "run 100ms\ncrash leader\nisolate n2\ncampaign n2\nrestart n1\ncampaign n1",
            for: 15)
        #expect(refused.contains { $0.text == "Nobody can win term 2" }, "\(refused)")
        let split: [Headline] = try headlines(
            playing: "cluster nodes=3 seed=7 ordered=on\ntimers align", for: 10)
        #expect(split.contains { $0.text.contains("split") }, "\(split)")
    }

    @Test("Why counts the votes of a lost term, and says how the rivals started")
    func whyLost() throws {
        var user = try Stepper(
            "cluster nodes=7 seed=24 ordered=on\nrun 1s\ncampaign n1\ncampaign n2\ncampaign n3")
        while user.headline != "Nobody wins term 2", user.step() {}
        let why = WhyViewModel(
            try #require(user.model.state.explainedRowNumber), in: user.model.state)
        let votes = "n1 has 3 votes, n2 has 2 votes and n3 has 2 votes; a winner needs 4 of the 7"
        #expect(why.causeSentence.hasPrefix(votes))
        let starts: String = try #require(why.steps.first).text
        #expect(starts.hasSuffix("n1, n2 and n3 were told to campaign at 1.000s."))
    }

    @Test("Why says so if its numbers include votes that the tallies don't show")
    func whyLostWithUncountedVotes() throws {
        var user = try Stepper(
            "cluster nodes=5 seed=3\npartition n1 n2 | n3 n4 n5\n"
                + "campaign n1\ncampaign n3\ncampaign n5")
        while user.headline != "Nobody wins term 1", user.step() {}
        let why = WhyViewModel(
            try #require(user.model.state.explainedRowNumber), in: user.model.state)
        #expect(user.model.world.campaigns.latest(of: NodeID(3))?.votes.granted.count == 1)
        #expect(why.causeSentence.contains("n3 has 2 votes"))
        #expect(why.causeSentence.contains("includes votes that their candidate has not counted"))
    }

    @Test("a stop doesn't announce an election that an earlier one has told")
    func oldElection() throws {
        var user = try Stepper(
            "cluster nodes=5 seed=11 ordered=on\nrun 1s\ncrash n1\ncrash n2\nisolate n3\n"
                + "run until n3.term == 2\nrun 3ms\npropose leader put x 1")
        let stops: [String] = user.stops(limit: 8, reading: \.headline)
        #expect(!stops.contains("n3 starts an election for term 2"), "\(stops)")
        #expect(stops.contains("The write x=1 is not committed yet"), "\(stops)")
    }

    @Test(
        "a proposal is named, and a batch is counted",
        arguments: [
            ("propose n1 put x 1\nrun 0.5ms\npropose n1 get x", "A client sends get x to n1"),
            ("propose n1 put x 1\npropose n1 put y 1", "A client sends 2 commands to n1"),
        ])
    func proposal(commands: String, headline: String) throws {
        let user = try Stepper(
            "cluster nodes=3 seed=7\ncampaign n1\nrun 1s\n" + commands)
        #expect(user.headline == headline)
    }

    @Test("a read is named by its key, paused and playing")
    func read() throws {
        let script = "cluster nodes=3 seed=7\ncampaign n1\nrun 1s\nread n1 color"
        #expect(try Stepper(script).headline.contains("color"))
        let seen: [Headline] = try headlines(playing: script, for: 10)
        #expect(seen.first?.text == "A client sends get color to n1", "\(seen)")
    }

    @Test("a pre-candidate that tries again says so")
    func secondPreVote() throws {
        var user = try Stepper("cluster nodes=3 seed=7 prevote=on\ncrash n1\ncrash n3")
        let stops: [String] = user.stops(limit: 3, reading: \.headline)
        #expect(stops.first == "n2 starts a pre-vote for term 1")
        #expect(stops.last == "n2 starts another pre-vote for term 1", "\(stops)")
    }

    @Test("playback names all nodes that crash together")
    func crashes() throws {
        #expect(try headlines(playing: Self.threeDown, for: 1).first?.text == "n1, n2 and n3 crash")
    }

    @Test("playback tells no vote that the winner does without", arguments: 1...12)
    func lateVote(seed: Int) throws {
        var viewer = try Viewer("cluster nodes=3 seed=\(seed)")
        viewer.watch(for: 30) { $0.world.leader != nil }
        let leader: NodeID = try #require(viewer.model.world.leader)
        let counted: NodeSet = try #require(viewer.model.world.votes(for: leader)).granted
        for sentence in viewer.sentences where sentence.contains("votes for \(leader)") {
            #expect(counted.contains { sentence.hasPrefix("\($0) ") }, "\(sentence)")
        }
    }

    @Test("a lost term's votes aren't counted if one of its candidates has moved on")
    func departedCandidate() throws {
        let start = "cluster nodes=5 seed=7 ordered=on\ncrash n5\nisolate n1\n"
        let split = "partition n1 | n2 n3 | n4\ncampaign n2\ncampaign n4\nrun 30ms"
        func row(after commands: String) throws -> String? {
            let model: Model = try Stepper(start + commands + split).model
            return eventSentences(of: model).first { $0.hasPrefix("nobody can win term 1") }
        }
        let departure = "campaign n1\nrun 5ms\ncampaign n1\nrun 5ms\n"
        #expect(try row(after: departure) == "nobody can win term 1")
        #expect(try row(after: "campaign n1\nrun 5ms\n")?.contains("granted") == true)
    }

    @Test("a later write doesn't report the term and the vote again")
    func hardState() throws {
        // The entry and the news of its commit reach n2 together.
        let script = "cluster nodes=3 seed=7\ncampaign n1\nrun 1s\nisolate n2\npropose n1 put x 1"
        let user = try Stepper(script + "\nrun 50ms\nheal\nrun 90ms")
        let writes: [String] = eventSentences(of: user.model).filter { $0.hasPrefix("n2 persists") }
        #expect(writes.count { $0.contains("its vote") } == 1, "\(writes)")
        #expect(writes.last == "n2 persists entry 2")
    }
}
