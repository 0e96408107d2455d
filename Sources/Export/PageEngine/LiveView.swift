/// Describes a live cluster to the page.
struct LiveView {
    let cluster: LiveCluster
    let l10n: Localizer

    /// How far back `writeHeadlines` replays. The page lists only the latest headlines anyway.
    private static let maxReplayedMoves = 5_000

    func write(to json: inout JSONText) {
        guard let history = cluster.runner.history else { return }
        let world = history.world
        json.field("time", world.now)
        json.field("step", history.stepCount)
        json.field("moves", history.moves)
        json.node("leader", world.currentLeader ?? NodeID.none)
        let longestTimeout = world.options.tick * (2 * world.options.election)
        json.field("longestTimeout", VirtualTime.start + longestTimeout)
        json.object("quorum") { json in
            json.field("count", world.clusterQuorum.voters.count)
            json.field("needed", world.clusterQuorum.needed)
            json.field("spare", world.clusterQuorum.spare)
        }
        var writer = DiagramWriter()
        var viewpoint = DiagramWriter.viewpoint
        viewpoint.subject = StopSubject(in: history)
        let scene = Scene(history, viewpoint, l10n, .unicode)
        json.object("scene") { writer.write(scene, of: world, to: &$0) }

        writeHeadline(of: history, at: viewpoint.subject, to: &json)
        if let commentary = cluster.commentary {
            let told: Headline = CommentaryFormatter(l10n).headline(commentary, in: history) {
                HeadlineFormatter(l10n).headline(of: world, history.events, at: viewpoint.subject)
            }
            json.field("commentary", TextMetrics.escaped(told.text))
            json.field("commentaryMore", TextMetrics.escaped(told.more))
        }
        json.array("forbidden", of: cluster.runner.forbidden) { $0.value($1) }
        json.array("goals", of: cluster.goals) { json, goal in
            json.object { json in
                json.field("text", TextMetrics.escaped(goal.condition.description))
                json.field("isReached", goal.isReached)
                if let foul = goal.foul {
                    let reason = l10n.reason(foul)
                    json.field("rejection", l10n.say("exercise.rejected", ["reason": reason]))
                }
                if let deadline = goal.deadline { json.field("deadline", deadline) }
            }
        }
    }

    /// Writes the headlines of the main events that a command such as `run 1s` has passed.
    func writeHeadlines(since moves: Int, to json: inout JSONText) {
        guard var history = cluster.runner.history else { return }
        let end = history.moves
        history.go(toMove: max(moves, end - Self.maxReplayedMoves))
        var pacer = Pacer(at: history)
        json.array("headlines") { json in
            while history.moves < end, history.stepForward() {
                guard pacer.follow(history) else { continue }
                json.object { writeHeadline(of: history, at: nil, to: &$0) }
            }
        }
    }

    private func writeHeadline(
        of history: History, at subject: StopSubject?, to json: inout JSONText
    ) {
        let headline = HeadlineFormatter(l10n).headline(
            of: history.world, history.events, at: subject)
        json.field("headline", TextMetrics.escaped(headline.text))
        json.field("more", TextMetrics.escaped(headline.more))
        json.field("isBroken", headline.isViolation)
    }

}
