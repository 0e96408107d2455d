import AttachCore
import Narrators
import RaftSim
import Visualizer

/// Moving forward: through the steps that a branch already has, and then through new ones.
extension AttachedSession {
    package func run(until condition: Condition, in model: inout Model) {
        // `run until` would not move while one side of an `or` still holds from the last stop.
        let now = ConditionBaseline(for: condition, in: model.world)
        let open: [Condition] = condition.alternatives.filter { !model.world.holds($0, since: now) }
        let awaited: Condition = open.count > 1 ? .or(open) : open.first ?? condition
        model.perform(.runUntil(awaited, within: Command.patience))
    }

    package func endOfForecast(in world: Simulation, _ l10n: Localizer) -> String? {
        l10n.say("live.future")
    }

    package func step(to target: StepTarget, in model: inout Model) {
        // Heartbeats alone are not worth recording, so look for the stop on a copy.
        var trial = model.runner
        let stepCount = driver.stepCount
        do throws(NoStop) {
            let (stop, isOvershot) = try findStop(target, from: model.history, in: &trial)
            if isOvershot {
                driver.discardSteps(after: stepCount)
                trial = model.runner
                while trial.history?.moves ?? .max < stop.moves, runner.move(&trial) {}
            }
            model.drive { $0 = trial }
            announce(in: &model)
        } catch {
            driver.discardSteps(after: stepCount)
            if !announce(in: &model) { model.state.showNotice(error) }
        }
    }

    /// Runs the code until the next stop is certain.
    /// - Returns: the stop, and whether that took more commands than reaching it does.
    private func findStop(_ target: StepTarget, from start: History, in trial: inout SessionRunner)
        throws(NoStop) -> (stop: StepStop, isOvershot: Bool)
    {
        var finder = StopFinder(target, in: start.world, after: start.moves)
        let span = patience * (start.world.leader == nil ? 2 : 1)
        let end = max(start.world.now, start.branch.tip.time) + span
        var hasChange = false
        while runner.move(&trial), let history = trial.history {
            let before = finder.moves
            for move in before..<history.moves {
                let events: [Event] = history.events(ofMove: move + 1)
                finder.read(events)
                hasChange = hasChange || events.contains(where: \.changesNode)
            }
            if let stop = finder.stops.first { return (stop, stop.moves <= before) }
            if history.world.now > end {
                if let stop = finder.undecided { return (stop, true) }
                // Nothing is known about the code's timers, so it is never called idle.
                throw hasChange ? .onlyDetails : .unchanged(for: span)
            }
        }
        if let stop = finder.undecided, !runner.hasFailed { return (stop, true) }
        throw .nothingLeft
    }

    /// How long a cluster with a leader is watched for something to happen.
    private var patience: Duration {
        .milliseconds(driver.greeting.tick * AttachedCluster.patience / 2)
    }
}
