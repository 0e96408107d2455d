import Debugger
import Localization
import Narrators
import RaftSim

extension Model {
    /// Starts a what-if in which a loser's requests reach the voters just before its rivals' do.
    mutating func retryRace(lostBy node: NodeID) {
        guard let races = LostElection(of: node, in: history)?.races,
            let first = races.map({ $0.race.first }).min(by: { $0.number < $1.number }),
            let move = history.event(numbered: first.number)?.moves
        else { return }
        guard state.takesCommands else {
            return state.showError(l10n.say(world.source.phrases.cannotEdit))
        }
        let deliveries: [Command] = races.map { .message($0.race.message, .deliver) }
        if let reason = deliveries[0].forbiddenReason(in: state) { return state.showError(reason) }
        state.recording.keep(player.takeRecord(isFinal: false))
        do throws(Notice) {
            var whatIf = try EditedReplay(
                replacing: move..<move, with: ParsedLine(deliveries[0]), at: first.time, in: runner,
                state.commands)
            for delivery in deliveries.dropFirst() { whatIf.insert(ParsedLine(delivery)) }
            whatIf.omit(deliveries)
            if world.pace == .auto {
                // The original may end before the votes can have been written and counted.
                let reply: Duration = world.options.disk.high * 2 + world.options.latency.high
                whatIf.last(until: first.time + reply)
            }
            let voters = NodeSet(races.map { $0.voter })
            whatIf.intent.edit.notes.append(
                l10n.say(
                    "defeat.tried", count: voters.count,
                    "node" => node, "voters" => l10n.series(voters)))
            if world.pace == .manual {
                whatIf.intent.edit.notes.append(l10n.say("defeat.triedByHand"))
            }
            state.searches.start(whatIf)
            advanceSearch()
        } catch {
            state.showNotice(error)
        }
    }
}
