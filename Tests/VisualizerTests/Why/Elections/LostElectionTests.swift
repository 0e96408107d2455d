import Narrators
import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import LinearUI
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Why a candidate lost")
struct LostElectionTests {
    private static let race = ":cluster nodes=3 seed=7\n:campaign n1 n2\n:run 14ms\n"

    @Test("w and W name the race with its times, and no log that differs only now", arguments: "wW")
    func namesRace(key: Character) throws {
        let model: Model = modelAfter(keys: Self.race + "2\(key)")
        #expect(model.world.states[0].lastIndex == 1 && model.world.states[1].lastIndex == 0)
        let page = try #require(model.modes.page)
        #expect(page.title == "Why n2 lost term 1")
        #expect(
            page.lines == [
                "n2 got 1 of 3 votes, and needed 2. n1 won term 1. "
                    + "A race for n3's vote decided the election.",
                "n3 voted for n1, whose request arrived at 0.004s. "
                    + "n2's request arrived 1.9ms later, at 0.006s.",
                "Press enter to try the run with n2's requests first.",
                "n1 had voted for itself.",
            ])
    }

    @Test("enter tries the race the other way, and a second w goes to the deciding refusal")
    func followUps() {
        let tried: Model = modelAfter(keys: Self.race + ":run 50ms\n2w\n")
        #expect(tried.history.branches.count == 2 && tried.world.currentLeader == NodeID(2))
        let text: String = screen(of: modelAfter(keys: Self.race + "2ww")).text
        #expect(text.contains("n3 refuses to vote for n2"), "\(text)")
    }

    @Test("a request that was a few microseconds late is not said to be 0.0ms late")
    func closeRace() throws {
        let model: Model = modelAfter(
            keys: ":cluster nodes=4 seed=33 rules=tinykv\n:set timeouts=manual\n:set prevote=on\n"
                + ":campaign n2 n4 n3\n:run 140ms\n:why lost n2\n")
        let lines: [String] = try #require(model.modes.page).lines
        #expect(lines[1].hasSuffix("n2's request was delivered after it."), "\(lines)")
    }

    @Test("in linear mode, enter takes up a page's offer too")
    func linearMode() {
        var app = LinearApp(model: modelAfter(keys: Self.race))
        for line in ["2", "w", "enter"] { _ = app.answer(line) }
        #expect(app.model.history.branches.count == 2)
    }

    @Test("after another action, w explains the latest event, and only `why lost` the defeat")
    func later() {
        let keys: String = Self.race + ":run 50ms\np\n:run 50ms\n2"
        #expect(modelAfter(keys: keys + "w").modes.page == nil)
        #expect(modelAfter(keys: keys + ":why lost n2\n").modes.page?.title == "Why n2 lost term 1")
        #expect(
            modelAfter(keys: keys + ":why lost n1\n").input.notice?.text
                == "n1 has not lost an election recently")
    }

    @Test("a candidate whose log was behind has lost no race, even if it asked second")
    func staleLog() throws {
        let model: Model = modelAfter(
            keys: ":logs 1 1 | 1 | 1 1\n:set latency=5ms\n:campaign n1\n:run 2ms\n"
                + ":campaign n2\n:run 30ms\n:why lost n2\n")
        let page = try #require(model.modes.page)
        #expect(page.offer == nil && page.lines.contains("n3 had already voted for n1."), "\(page)")
        #expect(page.lines.last?.hasPrefix("n1 and n3 also had more up-to-date logs") == true)
    }

    @Test(
        "a cause other than the voters is named, and no race is blamed for it",
        arguments: [
            (":set latency=200ms\n:campaign n1 n2\n:run 450ms\n:why lost n1\n", "too slow"),
            (
                ":disk n2 latency=400ms\n:campaign n2\n:run 700ms\n:why lost n2\n",
                "only after 400ms"
            ),
            (
                ":set latency=100ms\n:campaign n2\n:run 50ms\n:campaign n2\n:why lost n2\n",
                "was told to start another election"
            ),
        ])
    func otherCauses(keys: String, cause: String) throws {
        let page = try #require(modelAfter(keys: ":cluster nodes=3 seed=7\n" + keys).modes.page)
        let text: String = page.lines.joined(separator: " ")
        #expect(text.contains(cause) && page.offer == nil, "\(text)")
        #expect(text.contains("too slow") == (cause == "too slow"), "\(text)")
    }

    @Test("in random elections, the events bear out each reason, and each retry turns the votes")
    func randomElections() throws {
        var seen: Set<String> = []
        for seed in UInt64(1)...40 {
            let model: Model = Self.story(seed)
            for node in model.world.nodes.map(\.id) {
                guard let lost = LostElection(of: node, in: model.history) else { continue }
                let events = Array(model.history.pastEvents(from: 0))
                for (voter, reason) in lost.reasons {
                    seen.insert(String("\(reason)".prefix { $0 != "(" }))
                    #expect(
                        Self.holds(reason, at: voter, lost.campaign, events),
                        "seed \(seed), \(node): \(voter) \(reason)")
                }
                if lost.isDecidedByRace { checkRetry(of: lost, in: model) }
            }
        }
        let expected: Set = ["race", "votedFor", "ownVote", "moreUpToDate", "requestLost"]
        #expect(expected.isSubset(of: seen), "\(seen)")
    }

    private func checkRetry(of lost: LostElection, in original: Model) {
        var model: Model = original
        model.retryRace(lostBy: lost.campaign.candidate)
        let events = model.history.pastEvents(from: model.history.branch.forkMoves)
        for (voter, _) in lost.races {
            let vote = events.last {
                $0.node == voter && $0.voteAnswer?.isVote == true
                    && $0.voteAnswer?.term == lost.campaign.term
            }
            #expect(vote?.voteAnswer?.candidate == lost.campaign.candidate, "\(lost)")
        }
    }

    private static func story(_ seed: UInt64) -> Model {
        var random = Random(seed: seed)
        func node() -> String { "n\(random.next(below: 5) + 1)" }
        let lines: [String] = [
            "cluster nodes=5 seed=\(seed) latency=2ms..20ms", "run 500ms", "isolate \(node())",
            "propose leader put x 1", "run 40ms", "heal", "crash \(node())", "set loss=10%",
            "campaign \(node())", "run \(random.next(below: 12))ms", "campaign \(node())",
            "campaign \(node())", "run \(20 + random.next(below: 60))ms",
        ]
        return modelAfter(keys: lines.map { ":\($0)\n" }.joined())
    }

    private static func holds(
        _ reason: LostElection.Reason, at voter: NodeID, _ campaign: Campaign, _ events: [Event]
    ) -> Bool {
        let own: [Event] = events.filter { $0.node == voter }
        let answers: [VoteAnswer] = own.compactMap(\.voteAnswer).filter { $0.term == campaign.term }
        let answer: VoteAnswer? = answers.first { $0.candidate == campaign.candidate }
        let chosen: NodeID? = answers.first(where: \.isVote)?.candidate
        func wasLost(from: NodeID, to: NodeID, _ why: LossReason) -> Bool {
            events.compactMap(\.lostMessage).contains {
                $0.kind.isAboutVotes && $0.from == from && $0.to == to && $0.reason == why
            }
        }
        switch reason {
        case .race(let race):
            return chosen == race.rival && race.first.node == voter
                && race.first.number < race.second?.number ?? .max
        case .votedFor(let rival): return chosen == rival
        case .ownVote:
            return own.compactMap(\.roleChange).contains {
                $0.to == .candidate && $0.term == campaign.term
            }
        case .moreUpToDate(let theirs, let ours):
            return answer?.refusal == .logBehind && answer?.voterLast == theirs
                && answer?.candidateLast == ours
        case .laterTerm: return own.compactMap(\.roleChange).contains { $0.term > campaign.term }
        case .follows(let leader): return answer?.refusal == .knowsLeader && answer?.rival == leader
        case .requestLost(let why): return wasLost(from: campaign.candidate, to: voter, why)
        case .voteLost(let why): return wasLost(from: voter, to: campaign.candidate, why)
        case .voteUncounted: return chosen == campaign.candidate
        case .unanswered: return !campaign.votes.denied.contains(voter)
        case .leads, .ignored, .refused, .interrupted: return answer?.isVote != true
        }
    }
}
