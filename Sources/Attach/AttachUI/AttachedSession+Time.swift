import AttachCore
import Narrators
import RaftSim
import Visualizer

/// Moving forward: through the steps that a branch already has, and then through new ones.
extension AttachedSession {
    package func run(until condition: Condition, in model: inout Model) {
        model.perform("\(Command.runUntil(condition, within: Command.patience))")
    }

    package func endOfForecast(in world: Simulation, _ l10n: Localizer) -> String? {
        l10n.say("live.future")
    }

    package func step(
        to level: Detail, at node: NodeID?, stopsAtStages: Bool, in model: inout Model
    ) {
        // Heartbeats alone are not worth recording, so try it on a copy.
        var trial = model.runner
        let stepCount = driver.stepCount
        var first = model.history.events.endIndex
        let end =
            max(model.world.now, model.history.branch.tip.time) + patience
            * (model.world.leader == nil ? 2 : 1)
        while runner.move(&trial), let history = trial.history {
            let events = history.events[max(first, history.events.startIndex)...]
            first = history.events.endIndex
            let leader = history.world.leader
            if events.contains(where: { $0.endsStep(at: level, of: node, leader: leader) }) {
                model.drive { $0 = trial }
                announce(in: &model)
                return
            }
            if history.world.now > end { break }
        }
        driver.discardSteps(after: stepCount)
        guard !announce(in: &model) else { return }
        let l10n = model.l10n
        let keys = (l10n.key(.propose), l10n.key(.fault), l10n.key(.playOrPause))
        model.showNotice(
            model.world.leader == nil
                ? l10n.say(
                    "live.nothingHappens", ["ticks": AttachedCluster.patience, "play": keys.2])
                : l10n.say(
                    "notice.onlyHeartbeats", ["propose": keys.0, "crash": keys.1, "play": keys.2]))
    }

    /// How long a cluster with a leader is watched for something to happen.
    private var patience: Duration {
        .milliseconds(driver.greeting.tick * AttachedCluster.patience / 2)
    }
}

extension Event {
    /// Whether a step at this level of detail ends here. As in a simulation, the story includes the
    /// leader's commits.
    fileprivate func endsStep(at level: Detail, of wanted: NodeID?, leader: NodeID?) -> Bool {
        if kind.finding != nil { return true }
        guard wanted == nil || node == wanted else { return false }
        if case .observed(.committed) = kind, node == leader { return true }
        return milestone?.isStory == true || kind.level ?? .phases <= level
    }
}
