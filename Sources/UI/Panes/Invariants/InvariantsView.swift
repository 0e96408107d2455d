import Localization
import Narrators
import RaftSim
import TerminalUI
import UIState

/// The Invariants pane: what must hold after every step, whether it does, and totals so far.
struct InvariantsView: View, StateLocalizing {
    @Shared var state: ScreenState

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let world = state.world
        if let findings = InvariantFormatter(l10n).findings(of: world) {
            let style: StyleRole = world.missteps.isEmpty ? .textDim : .invariantBroken
            return ParagraphView(findings.joined(separator: " "), style).render(
                in: rect, on: &buffer)
        }
        let glyphs = buffer.glyphs
        let broken = world.violations.map { $0.invariant }
        // Violated invariants come first, so that they are visible however few rows there are.
        let all = Invariant.allCases
        let ordered = all.filter(broken.contains) + all.filter { !broken.contains($0) }
        let rows = ordered.map { invariant in
            let isBroken = broken.contains(invariant)
            var line = StyledLine(
                isBroken ? " \(glyphs.cross) " : " \(glyphs.check) ",
                isBroken ? .invariantBroken : .invariantOK, .bold)
            line.append(
                TextMetrics.pad(l10n.name(invariant), columns: 25, glyphs: glyphs),
                isBroken ? .invariantBroken : .text)
            line.append(InvariantFormatter(l10n).meaning(of: invariant), .textDim)
            return line
        }
        let totals = InvariantFormatter(l10n).totals(of: world)
        let room = rect.height - totals.count
        let shown = rows.prefix(max(0, min(rows.count, room)))
        buffer.write(shown, in: rect)
        let footer = rect.dropFirst(rows: max(shown.count, room))
        buffer.write(totals.map { StyledLine(" \($0)", .textDim) }, in: footer)
    }
}

/// Describes the invariants and the cluster's fault tolerance.
package struct InvariantFormatter: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// What an invariant says, in a few words.
    package func meaning(of invariant: Invariant) -> String {
        switch invariant {
        case .electionSafety: say("screen.atMostOneLeader")
        case .voteOnce: say("screen.oneVoteATerm")
        case .monotonic: say("screen.nothingThatGrowsGoes")
        case .ordered: say("screen.inThisOrderOn")
        case .appendOnly: say("screen.noLeaderRewritesNothing")
        case .logMatching: say("screen.sameIndexAndTerm")
        case .logTerms: say("screen.termsGrowAlongA")
        case .stateMachineSafety: say("screen.noIndexAppliedIn")
        case .leaderCompleteness: say("screen.leadersHoldWhatWas")
        case .matchIsDurable: say("screen.whatALeaderCounts")
        case .electableIsComplete: say("screen.whoeverCouldWinHolds")
        case .appliedWithData: say("screen.indexAndDataChange")
        case .logIsWhole: say("screen.noGapOnAny")
        case .recoverable: say("screen.everyDiskCanBe")
        case .answeredOnce: say("screen.eachRequestHasOne")
        case .acknowledgedIsCommitted: say("screen.successMeansCommitted")
        case .readIsFresh: say("screen.readsSeeWhatWas")
        case .clientHistory: say("screen.aClientReadsIts")
        case .electedByMajority: say("screen.votesOfAMajority")
        case .committedByMajority: say("screen.committedOnDisks")
        case .preVoteChangesNothing: say("screen.preVoteChangesNothing")
        case .leaderIsHeard: say("screen.leaderIsHeard")
        case .windowIsKept: say("screen.windowIsKept")
        case .snapshotIsChosen: say("screen.snapshotIsChosen")
        case .sendingHasEffect: say("screen.sendingHasEffect")
        case .workGoesOn: say("screen.workGoesOn")
        case .linearizable: say("screen.oneOrderExplains")
        case .membersFollowLog: say("screen.membersFollowLog")
        case .oneChange: say("screen.oneChange")
        case .onlyVotersLead: say("screen.onlyVotersLead")
        case .transferIsCaughtUp: say("screen.transferIsCaughtUp")
        case .readIndexIsFresh: say("screen.readIndexIsFresh")
        case .leavingHasReason: say("screen.leavingHasReason")
        }
    }

    /// Says whether any node could reach a quorum, given the current links and crashes.
    private func reach(in world: Simulation) -> String {
        guard let node = world.bestConnectedVoter else {
            return say("screen.reachNobody")
        }
        let quorum = world.quorum(of: node)
        let reach = world.reachable(from: node).intersection(quorum.voters).count
        let (voters, needed) = (quorum.voters.count, QuorumFormatter(l10n).needed(quorum))
        return say(
            world.reachesMajority(node) ? "screen.reachQuorum" : "screen.reachTooFew",
            "node" => node, "reach" => reach, "voters" => voters, "quorum" => needed)
    }

    func totals(of world: Simulation) -> [String] {
        let network = world.network
        let voters = world.clusterQuorum.voters
        let quorum = QuorumFormatter(l10n).needed(world.clusterQuorum)
        let spare = world.clusterQuorum.spare
        let down = world.nodes.count { !$0.isUp && voters.contains($0.id) }
        let terms = world.states.compactMap { $0.term }.max() ?? 0
        return [
            say(
                "screen.faultBudgetOfCrashes", "down" => down, "spare" => spare,
                "quorum" => quorum),
            reach(in: world),
            say(
                "screen.messagesSentDeliveredLost",
                "sentCount" => network.sentCount, "deliveredCount" => network.deliveredCount,
                "lostCount" => network.lostCount),
            say(
                "screen.electionsTermsVotesAsked", count: Int(terms),
                "vote" => network.sentByKind[.vote], "append" => network.sentByKind[.append]),
        ]
    }

    /// The violations found so far, each with its line number in the log.
    /// - Returns: nil for a simulation, which has a state for each invariant instead.
    package func findings(of world: Simulation) -> [String]? {
        guard world.isObserved else { return nil }
        let found = world.missteps.map {
            $0.line == 0 ? $0.says : say("explain.inLine", "says" => $0.says, "line" => $0.line)
        }
        return found.isEmpty ? [say("seen.noRuleBroken")] : found
    }

    /// The verdict in a few words; nil if nothing has been found.
    package func label(_ verdict: ClusterVerdict) -> String? {
        switch verdict {
        case .clear: nil
        case .violated(let found): say("status.violated", "invariant" => l10n.name(found.invariant))
        case .overruled(let found):
            say("status.overruled", "invariant" => l10n.name(found.invariant))
        case .suspicious: say("seen.suspicious")
        case .found(let finding, _):
            say(finding.violatedRule == nil ? "live.failed" : "seen.ruleBroken")
        }
    }
}
