import Debugger
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Narrators
@testable import NodeTable
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("A contested election is told by its votes")
struct ContestedElectionTests {
    @Test(
        "each stop has one subject, and each deciding vote has a stop", .slow,
        arguments: RuleSet.allCases)
    func property(under rules: RuleSet) throws {
        for seed in requestedSeeds("STEP_RUNS") ?? sample(1, of: 1...20) {
            for (nodes, candidates) in [(3, 1), (3, 2), (3, 3), (5, 1), (5, 2), (5, 3)] {
                let start =
                    "cluster nodes=\(nodes) seed=\(seed) rules=\(rules.rawValue) "
                    + "ordered=on\nrun 1s"
                var user = try Stepper(start)
                let followers = user.model.world.states.filter { $0.role == .follower }.map(\.id)
                if candidates > followers.count {
                    user = try Stepper(start.replacing("run 1s", with: "timers align"))
                } else {
                    if seed.isMultiple(of: 2) { user.model.perform("crash leader") }
                    for id in followers.prefix(candidates) { user.model.perform("campaign \(id)") }
                }
                try check(&user, "\(start), \(candidates) candidates")
            }
        }
    }

    @Test("a campaign for a term that another node has already won is told to its end")
    func lateCandidate() throws {
        var user = try Stepper(
            "cluster nodes=5 seed=3\nisolate n1\ncampaign n3\nrun 40ms\ncrash n3\nheal\ncampaign n1"
        )
        let headlines = user.stops(limit: 2, reading: \.headline)
        #expect(headlines.first?.contains("refuses to vote for n1") == true, "\(headlines)")
        #expect(headlines.last == "n1 can no longer win term 1")
    }

    @Test("after a split vote, History shows that each candidate's timer was reset")
    func timersAfterSplitVote() throws {
        var user = try Stepper("cluster nodes=3 seed=7 ordered=on\ntimers align")
        user.model.size = Size(width: 120, height: 40)
        #expect(user.stops(limit: 2, reading: \.headline).last == "Nobody wins term 1")
        #expect(user.model.world.isNextTimeoutUncertain)
        let first = user.model.history.events.endIndex
        _ = user.step()
        let text = screen(of: user.model).text
        let events = user.model.history.events[first...]
        let defeats = events.filter { $0.news.topic == .cannotWin }
        #expect(defeats.count == 3 && text.ranges(of: "resets its timer").count == 3, "\(text)")
        let resets = events.filter {
            if case .fact(.election(.timerReset)) = $0.kind { true } else { false }
        }
        #expect(Set(defeats.map(\.step)).isSubset(of: resets.map(\.step)))
    }

    private func check(_ user: inout Stepper, _ story: Comment) throws {
        let first = user.model.history.events.endIndex
        var headlines: [String] = []
        while headlines.count < 100, user.step() {
            let subject = try #require(user.model.player.subject, story)
            checkViews(of: user, about: subject, story)
            #expect(user.headline != headlines.last, story)
            headlines.append(user.headline)
        }
        #expect(user.isCalledIdle, story)
        let told = headlines.map { $0.replacing(" steps down, and", with: "") }.filter {
            $0.contains(" votes for ")
        }
        let events = Array(user.model.history.events[first...])
        let deciding = decidingVotes(in: events, majority: user.model.world.clusterQuorum.needed)
        #expect(told.filter(deciding.contains) == deciding, story)
        // A leader that steps down is news, even if its vote decides nothing.
        let others = headlines.filter { $0.contains(" votes for ") && !deciding.contains($0) }
        #expect(others.allSatisfy { $0.contains("steps down") }, story)
    }

    private func checkViews(of user: Stepper, about subject: StopSubject, _ story: Comment) {
        let model = user.model
        #expect(
            model.state.explainedRowNumber.map { WhyViewModel($0, in: model.state).subject }
                == subject.event,
            story)
        let expected: (headline: String, row: String)
        let node = subject.event.node
        switch subject.news?.kind {
        case nil: return
        case .fact(.election(.voteGranted(_, _, _, let candidate, _))):
            expected = ("\(node) votes for \(candidate)", "\(node) votes for \(candidate)")
        case .fact(.election(.voteRefused(_, _, _, let candidate, _, _, _))):
            expected = ("\(candidate)", "\(node) refuses to vote for \(candidate)")
        case .fact(.election(.voteCounted(let voter, _, _, _, _, _))):
            expected = ("\(node) counts \(voter)'s vote", "s  \(voter) ")
        case .fact(.election(.roleChanged(let change))) where change.to == .leader:
            expected = ("\(node) leads term \(change.term)", "\(node) wins")
            let voters = model.l10n.names(countedVotes(in: model))
            #expect(model.headline.more == "it won with the votes of \(voters)", story)
        case .termLost(let term, _): expected = ("Nobody wins term \(term)", "can win term \(term)")
        default: expected = ("\(node)", "s  \(node) ")
        }
        #expect(user.headline.contains(expected.headline), story)
        #expect(user.markedRow.contains(expected.row), story)
        guard let campaign = subject.campaign, let layout = model.state.layout else { return }
        let columns = NodeTableView(model.state, layout)?.campaigns.map(\.id) ?? []
        #expect(columns.contains(campaign), story)
    }

    private func countedVotes(in model: Model) -> NodeSet {
        for event in model.history.events.reversed() where event.node == model.world.leader {
            if case .fact(.election(.voteCounted(_, _, _, let grants, _, _))) = event.kind {
                return grants
            }
        }
        return []
    }

    /// The grants of each term up to the one that completes a majority, if no message is lost.
    private func decidingVotes(in events: [Event], majority: Int) -> [String] {
        var votes: [Term: [NodeID: Int]] = [:]
        var deciding: [String] = []
        for event in events {
            guard
                case .fact(.election(.voteGranted(_, _, let term, let candidate, false))) = event
                    .kind,
                votes[term, default: [:]].values.allSatisfy({ $0 < majority })
            else { continue }
            votes[term, default: [:]][candidate, default: 1] += 1
            deciding.append("\(event.node) votes for \(candidate) in term \(term)")
        }
        return deciding
    }

    @Test("a vote is in flight at its stop, and the key bar says how to drop it")
    func voteInFlight() throws {
        var user = try Stepper("cluster nodes=3 seed=7\ncrash n3")
        user.stops(limit: 2) { _ in }
        user.model.handle(.right)
        #expect(screen(of: user.model).text.contains("a drop or delay m3"))
        #expect(user.model.state.menu.contains { "\($0)".contains("drop m3") })
    }

    @Test("a log that is behind is told once per campaign")
    func staleLog() throws {
        var user = try Stepper(
            "cluster nodes=5 seed=7\ncrash n5\ncampaign n1\nrun 50ms\ncrash n1\n"
                + "run 10ms\nrestart n5\ncampaign n5\ncampaign n5"
        )
        user.stops(limit: 4) { _ in }
        let refusals = user.model.history.events.filter {
            if case .fact(.election(.voteRefused(_, _, 2, _, _, .logBehind, _))) = $0.kind {
                true
            } else {
                false
            }
        }
        #expect(refusals.map(\.isMinor) == [false, true, true])
    }

    @Test("Why says that a vote's copy doesn't count")
    func duplicate() throws {
        var user = try Stepper(
            "cluster nodes=5 seed=7\ncrash n3\ncrash n4\ncrash n5\nrun until sent MsgVoteResp\n"
                + "duplicate m5\ndeliver m5\ndeliver m6")
        press("dw", on: &user.model)
        #expect(screen(of: user.model).text.contains("a voter counts only once"))
    }
}
