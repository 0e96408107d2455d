import Narrators
import RaftSim

/// One row in a chain of causes: what made it happen, and where `w` goes from there.
struct WhyLink {
    /// The event that the row is about.
    let subject: Event
    /// Its trigger, except that `event` is the next one in the chain.
    private(set) var cause: WhyCause
    private(set) var reason: ReasonExplainer.Reason?
    /// The moves of the action at which the chain ends.
    private(set) var action: ClosedRange<Int>?
    /// The reason and the result of the check; nil if there is only the trigger.
    private(set) var explanation: String?
    /// Says who did it, in case no other event did.
    let author: String

    /// The commands for attached code that only let the cluster run.
    private static let waits: Set<Substring> = [
        "step", "tick", "run", "elect", "settle", "idle", "recover", "stabilize", "first",
    ]

    init(_ index: Int, in model: Model) {
        let (history, l10n) = (model.history, model.l10n)
        let around = model.why.context(ofRow: index, in: model.player)
        let step = index == model.selectedRow ? model.chainStep : nil
        // A step of attached code is explained as a whole, whichever event led to it.
        let row =
            model.world.source.isAttached ? around.row : model.why.explainedRow(index, in: around)
        subject = around.events[row.headline]
        cause = history.causeFinder(around: around).cause(of: row, in: around.events)
        // Finding a reason replays the past, and while playing there is no time for that.
        if !model.playback.isPlaying || model.selectedRow != nil {
            reason =
                step?.reason
                ?? ReasonExplainer(history, l10n).reason(for: subject, leadingTo: step?.previous)
        }
        if let reason { cause.event = reason.event }
        if step?.check != nil { cause.event = nil }
        if cause.event == nil { action = Self.action(in: model.moves(ofRow: index), history) }
        let isScripted = action.map {
            model.lessonState.scriptExtent?.contains(move: $0.lowerBound, in: history) == true
        }
        author = WhyExplainer(l10n).author(
            of: around.events[row.events.lowerBound].kind,
            isScripted.map { $0 ? .script : .person } ?? .nobody)
        if case .otherFault(let fault, _)? = step?.check?.verdict { cause.event = fault.event }
        let parts = [reason?.text(l10n), step?.check?.sentence(author: author, in: history, l10n)]
            .compactMap(
                \.self)
        if !parts.isEmpty { explanation = parts.joined(separator: " ") }
    }

    /// Whether the chain ends at a random loss or a late message, which may be due to a fault.
    /// With attached code it may be due to a bug, which no fault should be blamed for.
    func needsFault(in world: Simulation) -> Bool {
        reason != nil && cause.event == nil && action == nil && world.access != nil
    }

    private static func action(in moves: ClosedRange<Int>, _ history: History) -> ClosedRange<Int>?
    {
        guard let command = history.command(ofStep: history.branch.steps(atMove: moves.lowerBound))
        else { return history.action(atMove: moves.lowerBound) == nil ? nil : moves }
        let first = history.branch.moves(atStep: command.step, inputs: 0)
        let isWait = waits.contains(command.text.prefix { $0 != " " })
        return isWait || history.action(atMove: first) == nil ? nil : first...first
    }
}
