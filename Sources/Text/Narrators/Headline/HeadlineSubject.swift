import RaftSim

/// What the headline is about. A reader of a single picture can't tell how old its news is.
package enum HeadlineSubject: Sendable {
    case thisStep, earlierStep
    /// There is no news, so it describes the cluster.
    case state

    package init(of world: Simulation, _ events: Window<Event>, at subject: StopSubject?) {
        // A violation stops the cluster, and an observed one has only the news of its last step.
        guard subject?.news == nil, let access = world.access, !world.verdict.isStopped else {
            self = .thisStep
            return
        }
        guard let news = HeadlineEvent.lastStop(in: events, world, access)?.event else {
            self = .state
            return
        }
        // The headline of a transfer counts the chunks that have arrived by now.
        if case .snapshot(let progress, _) = StageClaim(news, in: world), progress.isOnItsWay {
            self = .thisStep
            return
        }
        // The phases of the ready loop that follow at the same instant belong to the news.
        let hasMovedOn: Bool = events.reversed().prefix { $0.number > news.number }.contains {
            $0.time != news.time || $0.step != news.step && $0.level ?? .phases < .phases
        }
        self = hasMovedOn ? .earlierStep : .thisStep
    }
}
