import Narrators
import RaftSim

/// One row in a chain of causes: what made it happen, and where `w` goes from there.
package struct WhyLink {
    /// The event that the row is about.
    package let subject: Event
    package let row: EventRow
    /// Its trigger, except that `event` is the next one in the chain.
    package private(set) var cause: WhyCause
    package private(set) var reason: ReasonExplainer.Reason?
    /// The moves of the action at which the chain ends.
    package private(set) var action: ClosedRange<Int>?
    /// The reason and the result of the check; nil if there is only the trigger.
    package private(set) var explanation: String?
    /// Says who did it, in case no other event did.
    package let author: String

    package init(_ explained: ExplainedRow) {
        let history = explained.player.history
        let l10n = explained.l10n
        let around = explained.around
        let step = explained.step
        // A step of attached code is explained as a whole, whichever event led to it.
        var row = around.row
        if !history.world.source.isAttached {
            row = row.focused(onEventNumbered: explained.focusedEvent, in: around.events)
        } else if let previous = step?.previous,
            around.events[row.headline].isIncidental(to: previous)
        {
            let append = row.events.first {
                if case .fact(.follower(.appendAccepted)) = around.events[$0].kind {
                    true
                } else {
                    false
                }
            }
            row.headline = append ?? row.events.lowerBound
        }
        self.row = row
        let finder = CauseFinder {
            around.events.event(numbered: $0) ?? history.event(numbered: $0)?.event
        }
        subject = around.events[row.headline]
        cause = finder.cause(of: row, in: around.events)
        if explained.findsReason {
            reason =
                step?.reason
                ?? ReasonExplainer(history, l10n).reason(for: subject, leadingTo: step?.previous)
        }
        if let reason { cause.event = reason.event }
        if step?.check != nil { cause.event = nil }
        if cause.event == nil { action = Self.action(in: explained.moves, history) }
        let script = explained.script
        author =
            switch (around.events[row.events.lowerBound].kind, action?.lowerBound) {
            case (.termLost(_, let tally), _):
                l10n.say(tally.isSplit ? "why.lost.split" : "why.lost.tooFew")
            case (.client, nil): l10n.say("why.aClientDidThis")
            case (.network(.duplicated), nil): l10n.say("why.theNetworkDidThis")
            case (_, let move?) where script?.contains(move: move, in: history) == true:
                l10n.say("why.theScriptDidThis")
            default: l10n.say("why.youDidThis")
            }
        if case .otherFault(let fault)? = step?.check?.verdict { cause.event = fault.event }
        let verdict = step?.check?.sentence(author: author, in: history, l10n)
        let parts = [reason?.text(l10n), verdict].compactMap { $0 }
        if !parts.isEmpty { explanation = parts.joined(separator: " ") }
    }

    /// Whether the chain ends at a late message or the like, which may be due to a fault.
    /// With attached code it may be due to a bug, which no fault should be blamed for.
    func needsFault(in world: Simulation) -> Bool {
        reason != nil && cause.event == nil && action == nil && world.access != nil
    }

    private static func action(in moves: ClosedRange<Int>, _ history: History) -> ClosedRange<Int>?
    {
        guard let command = history.command(ofStep: history.branch.steps(atMove: moves.lowerBound))
        else { return history.action(atMove: moves.lowerBound) == nil ? nil : moves }
        let first = history.branch.moves(atStep: command.step, inputs: 0)
        // A command that only lets the cluster run causes nothing.
        guard let action = history.action(atMove: first), action.resolved.kind != .time else {
            return nil
        }
        return first...first
    }
}

extension Event {
    /// Whether it only shares a step with the cause of an event on another node. A follower replies
    /// whether or not it learns of a commit, and a snapshot concerns only its receiver.
    fileprivate func isIncidental(to effect: Event) -> Bool {
        guard effect.node != node else { return false }
        if case .fact(.follower(.commitLearned)) = kind { return true }
        return kind.snapshotReceiver ?? effect.node != effect.node
    }
}
