import AttachCore
import Narrators
import RaftSim
import Visualizer

/// Moving forward: through the steps that a branch already has, and then through new ones.
extension AttachedSession {
    /// The most steps that one `step` command takes.
    private static let stepLimit = 10_000

    package func step(to level: Detail, at node: NodeID?, in model: inout Model) {
        // Heartbeats alone are not worth recording, so try it on a copy.
        var trial = model.runner
        let stepCount = driver.stepCount
        var first = model.history.events.endIndex
        let end =
            max(model.world.now, model.history.branch.tip.time) + patience
            * (model.world.leader == nil ? 2 : 1)
        while move(&trial), let history = trial.history {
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

    func step(count: Int, in model: inout Model) {
        travel(in: &model) { runner in
            for _ in 0..<min(count, AttachedSession.stepLimit) {
                guard move(&runner), runner.history?.world.stoppingFinding == nil else { return }
            }
        }
    }

    func run(until time: VirtualTime, in model: inout Model) {
        guard time <= model.history.branch.tip.time + Command.patience else {
            return model.showError(model.l10n.say("notice.tooFar", ["span": Command.patience]))
        }
        travel(in: &model) { runner in
            while move(&runner, until: time) {
                guard runner.history?.world.stoppingFinding == nil else { return }
            }
            if failure == nil { runner.history?.advance(to: time) }
        }
    }

    func run(until condition: Condition, within limit: Duration, in model: inout Model) {
        if let refusal = model.world.refusal(toAwait: condition) {
            return model.showError(ErrorFormatter(model.l10n).message(refusal))
        }
        let span = driver.span(ofWait: limit)
        let (end, sent) = (model.world.now + span, model.world.network.sentByKind)
        travel(in: &model) { runner in
            while !runner.holds(condition, since: sent), runner.history?.world.now ?? end < end {
                guard move(&runner), runner.history?.world.stoppingFinding == nil else { return }
            }
        }
        guard model.input.notice == nil else { return }
        if model.runner.holds(condition, since: sent) {
            model.showNotice(model.l10n.say("notice.stopped", ["condition": condition]))
        } else {
            model.showError(
                model.l10n.say("notice.notWithin", ["condition": condition, "span": span]))
        }
    }

    /// How long a cluster with a leader is watched for something to happen.
    private var patience: Duration {
        .milliseconds(driver.greeting.tick * AttachedCluster.patience / 2)
    }

    private func travel(in model: inout Model, _ body: (inout SessionRunner) -> Void) {
        if model.history.isAtTip, let reason = stopReason(in: model) {
            return model.showError(reason)
        }
        model.pause()
        model.drive(body)
        announce(in: &model)
    }

    /// Makes the next move of the branch, or extends the branch.
    /// - Returns: false if nothing happens by `end`.
    private func move(_ runner: inout SessionRunner, until end: VirtualTime? = nil) -> Bool {
        guard runner.history?.isAtTip == false else { return advance(&runner, until: end) }
        if let end, let next = runner.history?.nextStepTime(), next > end { return false }
        return runner.history?.stepForward() == true
    }
}

extension Event {
    /// Whether a step at this level of detail ends here. As in a simulation, the story includes the
    /// leader's commits.
    fileprivate func endsStep(at level: Detail, of wanted: NodeID?, leader: NodeID?) -> Bool {
        if kind.finding != nil { return true }
        guard wanted == nil || node == wanted else { return false }
        if case .observed(.committed) = kind, node == leader { return true }
        return kind.level ?? .phases <= level
    }
}
