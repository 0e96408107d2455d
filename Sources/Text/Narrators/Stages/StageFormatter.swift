import Localization
import RaftSim

/// Turns a `StageClaim` into a headline.
package struct StageFormatter: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    func headline(_ claim: StageClaim) -> Headline {
        switch claim {
        case .ending(let request, _, let nodes):
            var headline: Headline = UserRequestFormatter(request, l10n).headline
            if let original = request.original {
                headline.more = say("ending.isDuplicate", "index" => original)
            } else if request.isSuccess, !nodes.isEmpty {
                headline.more = say(
                    "ending.appliedBy", count: nodes.count, "nodes" => l10n.names(nodes))
            }
            return headline
        case .appliedByFollowers(let request, let entry, let nodes):
            if let original = request.original {
                return Headline(
                    text: say(
                        "ending.followersSkip", count: nodes.count,
                        "nodes" => l10n.names(nodes), "index" => entry.index),
                    more: say("ending.isDuplicate", "index" => original))
            }
            let command: String = UserRequestFormatter(request, l10n).subject
            return Headline(
                text: say(
                    "ending.followersApplied", count: nodes.count,
                    "nodes" => l10n.names(nodes), "command" => command),
                more: say("ending.followersApply"))
        case .commitLearned(let request, _, let node, let leader, let kind):
            let command = UserRequestFormatter(request, l10n).subject
            return Headline(
                text: say("ending.learnsOfCommit", "node" => node, "command" => command),
                more: say("ending.carriedCommit", "leader" => leader, "kind" => l10n.name(kind)))
        case .commitSaved(let node, let index):
            return Headline(
                text: say("ending.savedCommit", "node" => node, "index" => index))
        case .announcement(let announcement): return headline(announcement)
        case .repair(let repair): return RepairFormatter(l10n).headline(repair)
        case .compactionProposed(let compaction):
            return Headline(
                text: say(
                    "compaction.proposes", "node" => compaction.node, "index" => compaction.index),
                more: reason(compaction.cause) ?? "")
        case .compactionCommitted(let node, let entry):
            return Headline(
                text: say("compaction.commits", "node" => node, "index" => entry),
                more: say("compaction.whenApplied"))
        case .truncated(let node, let index, let cause, let isOnDisk):
            return Headline(
                text: say(
                    cause == nil ? "compaction.applies" : "compaction.compacts",
                    "node" => node, "index" => index),
                more: cause.flatMap(reason)
                    ?? say(isOnDisk ? "compaction.stillOnDisk" : "compaction.keepsEffect"))
        case .deleted(let node, let index):
            return Headline(
                text: say("compaction.deletes", "node" => node, "index" => index),
                more: say("compaction.keepsEffect"))
        case .snapshot(let progress, let keys):
            return SnapshotFormatter(progress, l10n).headline(DataFormatter(l10n, naming: keys))
        }
    }

    private func headline(_ announcement: Announcement) -> Headline {
        let (node, term) = (announcement.leader, announcement.term)
        let (voters, followers) = (announcement.voters, announcement.followers)
        let text =
            followers.isEmpty
            ? say(
                "headline.announces",
                "node" => node, "term" => term, "kind" => l10n.name(announcement.message))
            : say(
                "headline.isFollowed", count: followers.count,
                "node" => node, "term" => term, "nodes" => l10n.names(followers))
        guard !voters.isEmpty else { return Headline(text: text) }
        // A tick or a pause usually ends here, and not at the victory itself.
        return Headline(
            text: text,
            more: say("headline.more.leads", count: voters.count, "grants" => l10n.names(voters)))
    }

    /// Why a node compacts by itself; nil if it doesn't, or if that is unknown.
    package func reason(_ cause: Compaction.Cause) -> String? {
        guard case .length(let applied, let limit) = cause else { return nil }
        return say(
            l10n.wording == .tinykv ? "compaction.overTinyKVLimit" : "compaction.overLimit",
            "applied" => applied, "limit" => limit)
    }
}
