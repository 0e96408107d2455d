import Localization
import Narrators
import RaftSim
import TerminalUI

/// A node's role in words. It says more than the role only if that matters.
package struct RoleLabel {
    /// The longest form first.
    package let forms: [String]
    package let style: StyleRole
    /// The text for a screen reader, which cannot convey capitals or boxes.
    package let spoken: String

    /// Whether it believes that it leads, although a later term has had a leader.
    package private(set) var isStale = false

    /// For a frozen node, the forms of the role alone; empty for any other node.
    package private(set) var frozenRole: [String] = []

    package var text: String { forms[0] }

    package init(_ node: Node, in cluster: ClusterOverview, _ l10n: Localizer) {
        let status = cluster.status(of: node.id)
        guard !cluster.world.isBlocked(node.id) else {
            self.init([l10n.say("rows.blocked")], .rolePaused)
            return
        }
        guard node.isUp else {
            self.init([l10n.say("rows.crashed")], .roleDown)
            return
        }
        guard let role = status.role else {
            self.init([l10n.unknown, "?"], .textDim)
            return
        }
        if node.isFrozen {
            let name =
                cluster.world.isDeposed(node.id)
                ? l10n.lowercased(l10n.say("rows.oldLeader")) : l10n.name(role)
            let both = l10n.say("grid.frozen", "role" => name)
            self.init([both, l10n.say("nodes.frozen")], .rolePaused)
            frozenRole = [name]
            if role == .leader {
                let isDeposed: Bool = cluster.world.isDeposed(node.id)
                frozenRole = isDeposed ? l10n.forms("rows.oldLeader") : l10n.forms("rows.leader")
            }
            if role == .preCandidate { frozenRole = l10n.forms("rows.asksFirst") }
            return
        }
        switch role {
        case .leader where cluster.world.isDeposed(node.id):
            let forms = l10n.forms("rows.oldLeader")
            self.init(forms, .roleLeader, spoken: l10n.lowercased(forms[0]))
            isStale = true
        case .leader:
            self.init([l10n.say("rows.leader")], .roleLeader, spoken: l10n.say("linear.leader"))
        case .candidate, .preCandidate:
            let name = l10n.say(role == .preCandidate ? "rows.asksFirst" : "rows.candidate")
            let style: StyleRole = role == .preCandidate ? .rolePreCandidate : .roleCandidate
            guard let votes = cluster.world.votes(for: node.id)?.granted else {
                self.init([name], style)
                return
            }
            let quorum = cluster.world.quorum(of: node.id)
            let format = QuorumFormatter(l10n)
            let unit: QuorumFormatter.Unit = role == .preCandidate ? .preVotes : .votes
            let tally = format.tally(unit, from: votes, of: quorum)
            let spoken = l10n.say("rows.roleTally", "role" => name, "tally" => tally)
            self.init([name], style, spoken: spoken)
        case .follower:
            let (forms, style) = RoleLabel.follower(status, in: cluster, l10n)
            self.init(forms, style)
        }
    }

    private init(_ forms: [String], _ style: StyleRole, spoken: String? = nil) {
        (self.forms, self.style, self.spoken) = (forms, style, spoken ?? forms[0])
    }

    private static func follower(
        _ status: NodeState, in cluster: ClusterOverview, _ l10n: Localizer
    ) -> ([String], StyleRole) {
        let (id, members) = (status.id, cluster.members)
        guard !status.isSimulated || members.members.contains(id) else {
            let isNew =
                status.lastIndex == 0 && !cluster.world.setup.configuration.members.contains(id)
            let text = l10n.say(isNew ? "rows.newcomer" : "rows.removed")
            return ([text], .textDim)
        }
        if members.learners.contains(id), !members.outgoing.contains(id) {
            return ([l10n.say("rows.learner")], .roleLearner)
        }
        if members.isJoint, !members.voters.contains(id) {
            return (l10n.forms("rows.leaving"), .text)
        }
        if members.isJoint, !members.outgoing.contains(id) {
            return (l10n.forms("rows.joining"), .text)
        }
        // Name its leader only if that may not be the current one.
        let follower = l10n.say("rows.follower")
        guard cluster.hasOtherLeader, let leader = status.leader, leader != .none else {
            return ([follower], .text)
        }
        return ([l10n.say("rows.follows", "leader" => leader), follower], .text)
    }
}

extension Scene {
    /// While an election runs, the color of the candidate that a node has voted for.
    package func styleOfCandidate(backedBy node: SceneNode) -> StyleRole? {
        guard let chosen = nodes.first(where: { $0.id == node.status.vote }),
            chosen.status.role == .candidate, chosen.status.term == node.status.term
        else { return nil }
        return roleFill(of: chosen)?.style
    }

    /// Whether a node has granted its vote, but can't reply before that is on its disk.
    package func isSavingVote(_ node: SceneNode) -> Bool {
        guard !isMoving, let candidate = node.status.vote, candidate != .none,
            let ballot = cluster.world.campaigns.latest(of: candidate)?[node.id]
        else { return false }
        return node.status.isUp && ballot.answer == .yes && ballot.reply == nil
    }

    /// The color of a node's election timer if a page points out that it will expire first.
    package func styleOfFirstTimer(at node: SceneNode) -> StyleRole? {
        let isAboutTimers: Bool = isFocused && ballots == nil && !viewpoint.hasOpenQuestion
        guard isAboutTimers, node.timer?.isFirst == true else { return nil }
        if let own = roleFill(of: node) { return own.style }
        return nodes.contains { $0.leadsOrCampaigns } ? nil : .roleCandidate
    }

    /// The color and the fill of a leader or candidate; nil for any other node.
    package func roleFill(of node: SceneNode) -> (style: StyleRole, fill: Modifiers)? {
        switch node.role.style {
        case .roleLeader: return (.roleLeader, node.role.isStale ? .deep : .bright)
        // A pre-candidate has not entered the new term yet.
        case .rolePreCandidate: return (.rolePreCandidate, .deep)
        case .roleCandidate:
            let own: Campaign? = cluster.world.campaigns.latest(of: node.id)
            guard let own, own.outcome == .running else { return (.roleCandidate, .bright) }
            return (own.style, .bright)
        default: return nil
        }
    }
}
