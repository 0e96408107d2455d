import Localization
import RaftSim

/// What a node has done, in the terms that simulated, attached and logged clusters share. Each deed
/// has one brief sentence, for the headline, playback, comparisons and annotated schedules.
package enum Deed: Hashable, Sendable {
    case preVote(Term)
    case campaign(Term)
    case vote(for: NodeID, Term)
    case victory(Term)
    case stepDown
    case commit(ClosedRange<LogIndex>)
    case crash
    case restart

    /// More nodes than this are counted rather than named.
    static let mostNames = 4

    /// - Parameter term: for a pre-candidate, the term that it asks about.
    init?(taking role: Role, in term: Term) {
        switch role {
        case .follower: return nil
        case .preCandidate: self = .preVote(term)
        case .candidate: self = .campaign(term)
        case .leader: self = .victory(term)
        }
    }

    /// Whether several nodes that do it at one instant share one sentence.
    var canBeShared: Bool {
        switch self {
        case .preVote, .campaign, .crash, .restart: true
        case .vote, .victory, .stepDown, .commit: false
        }
    }

    package func sentence(by nodes: NodeSet, _ l10n: Localizer) -> String {
        let names: String = l10n.names(nodes, most: Self.mostNames)
        let areSeveral: Bool = nodes.count > 1
        return switch self {
        case .preVote where areSeveral: l10n.say("playback.preVote", "nodes" => names)
        case .preVote(let term):
            l10n.say("headline.news.asksFirst", "node" => names, "term" => term)
        case .campaign(let term) where areSeveral:
            l10n.say("playback.campaign", "nodes" => names, "term" => term)
        case .campaign(let term):
            l10n.say("headline.news.campaigns", "node" => names, "term" => term)
        case .vote(let candidate, let term):
            l10n.say("headline.grantsVote", "voter" => names, "node" => candidate, "term" => term)
        case .victory(let term): l10n.say("headline.news.leads", "node" => names, "term" => term)
        case .stepDown: l10n.say("headline.news.stepsDown", "node" => names)
        case .commit(let range):
            l10n.say("headline.news.commits", "node" => names, "entries" => l10n.entries(range))
        case .crash where areSeveral: l10n.say("playback.crash", "nodes" => names)
        case .crash: l10n.say("headline.news.crashed", "node" => names)
        case .restart: l10n.say("playback.restart", count: nodes.count, "nodes" => names)
        }
    }

    /// The second longest form, for a list of several deeds.
    package func clause(by node: NodeID, _ l10n: Localizer) -> String {
        var brief: Localizer = l10n
        brief.brevity = max(1, l10n.brevity)
        return sentence(by: [node], brief)
    }
}

extension Event {
    var deed: Deed? {
        if let change = roleChange {
            let term: Term = change.to == .preCandidate ? change.term + 1 : change.term
            return change.isStepDown ? .stepDown : Deed(taking: change.to, in: term)
        }
        if let answer = voteAnswer, answer.isVote {
            return .vote(for: answer.candidate, answer.term)
        }
        if let entries = commitAdvance?.entries { return .commit(entries) }
        return switch kind {
        case .observed(.became(let role, let term?)): Deed(taking: role, in: term)
        case .observed(.voted(let candidate, let term?)): .vote(for: candidate, term)
        case .order(.crashed): .crash
        case .order(.restarted): .restart
        default: nil
        }
    }
}
