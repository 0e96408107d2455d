import Localization
import Narrators
import RaftSim

/// Where an action goes if it is moved by one event, as a step shows them.
///
/// Actions keep their order. One that moves later takes those that it catches up with along, and
/// one that directly follows another can't move earlier.
package struct ActionShift: Sendable {
    package enum Direction: Sendable { case earlier, later }

    package let direction: Direction
    /// The event that the action passes.
    package let event: Event
    /// The action's new place: after this many moves of its branch, if it and all later actions are
    /// left out.
    package let moves: Int

    /// An event that is more than this many of the shortest election timeouts away doesn't count.
    private static let patience = 10

    /// - Parameters:
    ///   - move: the action's first move on the current branch.
    ///   - target: the events that count.
    /// - Throws: if there is no event to pass.
    package init(
        ofActionAt move: Int, _ direction: Direction, past target: StepTarget, in history: History,
        _ commands: CommandRunner
    ) throws(Notice) {
        self.direction = direction
        var without: History = history
        without.forkTrial(afterMove: move - 1)
        // Both directions list the stops from here, so that they find the same ones.
        let previous: Int? = history.actionMoves.last { $0 < move }
        switch direction {
        case .earlier:
            let stops = StopList(of: without, after: previous ?? 0, until: .start, to: target).stops
            guard let passed = stops.last else {
                throw .error(Self.reasonAgainstEarlier(after: previous, in: history, commands.l10n))
            }
            event = passed.event
            moves = stops.dropLast().last?.end.moves ?? previous ?? 0
        case .later:
            let ahead: History = Self.running(without, commands.forTrial())
            let stops = StopList(of: ahead, after: previous ?? 0, until: .start, to: target).stops
            guard let passed = stops.first(where: { $0.start.moves >= move }) else {
                throw .error(commands.l10n.say("whatIf.noLaterEvent"))
            }
            event = passed.event
            moves = passed.end.moves
        }
    }

    private static func reasonAgainstEarlier(
        after previous: Int?, in history: History, _ l10n: Localizer
    ) -> String {
        guard let previous else { return l10n.say("whatIf.noEarlierEvent") }
        return l10n.say("whatIf.followsAction", "line" => history.quote([previous], l10n))
    }

    /// What the cluster does by itself from the end of a branch.
    private static func running(_ history: History, _ commands: CommandRunner) -> History {
        let options: Options = history.world.options
        let end: VirtualTime = history.world.now + options.tick * (options.election * patience)
        var session = SessionRunner(history: history)
        while commands.extend(&session, until: end), commands.proceeds {}
        return session.history ?? history
    }
}
