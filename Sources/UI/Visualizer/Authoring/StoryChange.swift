import Localization
import Narrators
import RaftSim

/// How a revision has changed what a caption is about. Any edit shifts times and indexes, and that
/// alone changes no story.
struct StoryChange: Localizing {
    /// The clusters at the caption, before and after the revision.
    let old: Simulation
    let new: Simulation
    let l10n: Localizer

    /// Nil if the same nodes lead, run and reach each other.
    var sentence: String? {
        let oldLeaders = old.leaders
        let newLeaders = new.leaders
        if let gone = oldLeaders.first(where: { !newLeaders.map { $0.id }.contains($0.id) }) {
            return say("revision.noLongerLeads", "node" => gone.id, "term" => gone.term ?? 0)
        }
        if let other = newLeaders.first(where: { !oldLeaders.map { $0.id }.contains($0.id) }) {
            return say("revision.nowLeads", "node" => other.id, "term" => other.term ?? 0)
        }
        if let node = old.runningNodes.subtracting(new.runningNodes).first {
            return say("revision.noLongerRuns", "node" => node)
        }
        if let node = new.runningNodes.subtracting(old.runningNodes).first {
            return say("revision.nowRuns", "node" => node)
        }
        if old.runningNodes.contains(where: { old.reachable(from: $0) != new.reachable(from: $0) })
        {
            return say("revision.otherLinks")
        }
        if old.clusterConfiguration.members != new.clusterConfiguration.members {
            return say("revision.otherMembers")
        }
        return old.verdict.isStopped == new.verdict.isStopped ? nil : say("revision.otherVerdict")
    }
}
