import Localization
import RaftSim

/// Formats quorum sizes and vote counts, also in joint consensus.
package struct QuorumFormatter: Localizing {
    /// What a tally counts.
    package enum Unit {
        case votes, preVotes, acknowledgments
    }

    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// How many voters must agree: one number, or one for each half of a joint configuration.
    package func needed(_ quorum: Quorum) -> String {
        guard let old = quorum.outgoing else { return "\(quorum.needed)" }
        let new = quorum.incoming
        return say(
            "members.needed",
            "new" => new.needed, "voters" => l10n.list(new.voters), "old" => old.needed,
            "outgoing" => l10n.list(old.voters))
    }

    /// What follows "has": "1 of 5 votes and needs 2 more".
    package func tally(_ unit: Unit, from nodes: NodeSet, of quorum: Quorum) -> String {
        let share: String = share(unit, from: nodes, of: quorum)
        return switch Shortfall(of: nodes, in: quorum) {
        case nil: share
        case .plain(let missing): say("quorum.lacks", "share" => share, "missing" => missing)
        case .old(let old): say("quorum.lacksOld", "share" => share, "old" => old)
        case .new(let new): say("quorum.lacksNew", "share" => share, "new" => new)
        case .both(let old, let new):
            say("quorum.lacksBoth", "share" => share, "old" => old, "new" => new)
        }
    }

    /// "1 of 5 votes", or "votes from 1 of 5 old and 2 of 3 new voters" in joint consensus.
    func share(_ unit: Unit, from nodes: NodeSet, of quorum: Quorum) -> String {
        let new: NodeSet = quorum.incoming.voters
        let has: Int = new.intersection(nodes).count
        guard let old = quorum.outgoing?.voters else {
            return switch unit {
            case .votes: say("quorum.votes", count: new.count, "has" => has)
            case .preVotes: say("quorum.preVotes", count: new.count, "has" => has)
            case .acknowledgments: say("quorum.acknowledgments", count: new.count, "has" => has)
            }
        }
        let voters: String = say(
            "quorum.jointVoters",
            "old" => old.intersection(nodes).count, "oldVoters" => old.count, "new" => has,
            "newVoters" => new.count)
        return switch unit {
        case .votes: say("quorum.jointVotes", "voters" => voters)
        case .preVotes: say("quorum.jointPreVotes", "voters" => voters)
        case .acknowledgments: say("quorum.jointAcknowledgments", "voters" => voters)
        }
    }

    /// Says how many voters are needed, in the singular or plural.
    func areNeeded(_ quorum: Quorum) -> String {
        // A joint quorum is always plural.
        let count = quorum.outgoing == nil ? quorum.needed : 2
        return say("why.areNeeded", count: count, "quorum" => needed(quorum))
    }

    /// The votes that win an election, such as "3 votes".
    func votesNeeded(_ quorum: Quorum) -> String {
        quorum.outgoing == nil
            ? say("why.votesNeeded", count: quorum.needed, "quorum" => quorum.needed)
            : say("why.votesOfBothHalves", "quorum" => needed(quorum))
    }
}
