import RaftSim
import Narrators

/// A guided tour of the program in which the user presses the real keys. Each step names a key, and
/// the tour moves on once that key was pressed and the step's goal is reached.
///
/// A script defines it: each `say` is a step, with its key in brackets, and the `goal` after
/// it is that step's goal. A step without a key is watched while the clock runs. The steps before
/// the second `mark` are the first minute. A `focus` applies to the next `say`. Commands are not
/// run, but the table keeps room for a `partition`, and for the entries that a `focus` names.
package struct Tour: Sendable {
    struct Step: Hashable, Sendable {
        let text: String
        /// The actions of the keys in the sentence. The step waits for the first.
        let actions: [Action]
        let isInFirstMinute: Bool
        let focus: PageFocus?
        var goal: Condition?

        var action: Action? { actions.first }
    }

    let steps: [Step]
    /// The cluster that the tour starts with.
    let cluster: ClusterPlan
    private(set) var extent: LessonExtent?
    /// The nodes when the previous step began, and when this one did.
    private var states: (previous: StepChanges?, current: StepChanges?)
    private(set) var stepIndex = 0
    private(set) var isKeyPressed = false
    /// Whether it started by itself, on the program's first run.
    var isAutomatic = false

    /// - Returns: nil if the text has no `cluster` line or no `say` line.
    package init?(_ session: Session) {
        var steps: [Step] = []
        var cluster: ClusterPlan?
        var marks = 0
        var sides: [NodeSetReference]?
        var focus: PageFocus?
        for line in session.lines {
            switch line.command {
            case .cluster(let plan): cluster = plan
            case .partition(let named): sides = named
            case .narration(.mark): marks += 1
            case .narration(.look(.focus(let next))): focus = next
            case .narration(.say(let text)):
                steps.append(
                    Step(
                        text: text, actions: Tour.actions(in: text), isInFirstMinute: marks < 2,
                        focus: focus.take()))
            case .narration(.goal(let condition, _)):
                if !steps.isEmpty { steps[steps.count - 1].goal = condition }
            default: break
            }
        }
        guard let cluster, !steps.isEmpty else { return nil }
        self.steps = steps
        self.cluster = cluster
        let fields = Set(steps.flatMap { $0.focus?.fields ?? [] })
        guard !fields.isEmpty else { return }
        let world = History(setup: cluster.setup(defaultSeed: ClusterSetup.defaultSeed)).world
        let last = steps.compactMap { $0.focus?.entries?.upperBound }.max() ?? 0
        extent = LessonExtent(fields: fields, longestLog: last, groups: sides?.map(world.resolve))
    }

    /// The actions of the keys in brackets, such as `[x]`, according to `Action.table`.
    static func actions(in text: String) -> [Action] {
        var found: [Action] = []
        _ = replacingKeys(text) { action in
            found.append(action)
            return ""
        }
        return found
    }

    /// Replaces each key in a sentence, brackets included, with what `name` returns for its action.
    static func replacingKeys(_ text: String, _ name: (Action) -> String) -> String {
        text.split(separator: "[", omittingEmptySubsequences: false).enumerated().map {
            index, part in
            guard index > 0, let end = part.firstIndex(of: "]"),
                let row = Action.table.first(where: {
                    !$0.isForPresenting && $0.keyNames.contains(String(part[..<end]))
                })
            else { return index > 0 ? "[\(part)" : String(part) }
            return "\(name(row.action))\(part[end...].dropFirst())"
        }.joined()
    }

    var step: Step { steps[stepIndex] }
    var page: FocusedPage? { step.focus.map { FocusedPage(focus: $0, before: states.previous) } }
    var isAtEnd: Bool { stepIndex == steps.count - 1 }

    /// Notes that the key of an action was pressed.
    mutating func note(_ action: Action) {
        if action == step.action { isKeyPressed = true }
    }

    /// Whether the current step is done.
    func isDone(_ holds: (Condition) -> Bool) -> Bool {
        (step.action == nil || isKeyPressed) && step.goal.map(holds) ?? true
    }

    mutating func advance(from nodes: StepChanges) {
        guard !isAtEnd else { return }
        states = (states.current, nodes)
        stepIndex += 1
        isKeyPressed = false
    }

    /// Whether an action ends a tour that started by itself. In its first minute, everything
    /// does except the step's key, looking around, pausing and changing the speed.
    /// - Parameter action: nil for a typed command.
    func isDismissed(by action: Action?) -> Bool {
        guard isAutomatic, step.isInFirstMinute else { return false }
        guard let action else { return true }
        return !(step.actions + [.playOrPause, .slower, .faster]).contains(action)
            && ![.looking, .program].contains(action.row.group)
    }

    /// The step's sentence, below its headline if that is asked for.
    func captions(hasTitle: Bool, _ l10n: Localizer) -> [CaptionView.Piece] {
        let text = Tour.replacingKeys(step.text) { "[\(l10n.key($0))]" }
        guard hasTitle, let title = step.focus?.headline else { return [.init(.narration, text)] }
        return [.init(.title, title), .init(.narration, text)]
    }
}
