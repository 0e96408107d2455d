import Debugger
import Narrators
import RaftSim

/// A guided tour of the program in which the user presses the real keys.
///
/// A script defines it, and `tour.raft` says how. Each page has a claim about the cluster, which is
/// shown only while its condition holds, and the commands that the user is asked to give.
package struct Tour: Sendable {
    package struct Step: Sendable {
        package let title: String?
        package let picture: PictureKind
        package var claim: String?
        package var condition: Condition?
        /// What to press, with the keys in brackets.
        var instruction = ""
        /// Explains what appears while the page's commands run.
        package var note: String?
        package var commands: [Command] = []
        /// What turns the page; nil if the first key does.
        package var goal: Condition?

        package init(
            title: String?, picture: PictureKind, claim: String? = nil, condition: Condition? = nil,
            instruction: String = "", note: String? = nil, commands: [Command] = [],
            goal: Condition? = nil
        ) {
            self.title = title
            self.picture = picture
            self.claim = claim
            self.condition = condition
            self.instruction = instruction
            self.note = note
            self.commands = commands
            self.goal = goal
        }

        package var actions: [Action] { Tour.actions(in: instruction) }

        /// The action that alone turns the page; nil if that takes commands or time.
        package var onlyAction: Action? { commands.isEmpty && goal == nil ? actions.first : nil }
    }

    /// Where the user is, compared with what the page asks for.
    package enum Progress {
        case asked
        /// The page's commands were given, and only time has to pass.
        case waiting
        case done, strayed
    }

    package let steps: [Step]
    /// The cluster that the tour starts with.
    package let cluster: ClusterPlan
    package private(set) var stepIndex = 0
    /// Whether the user is doing something else. The tour then only says how to return.
    package var isLeft = false
    private var isKeyPressed = false
    /// Where the page began, and the number of inputs before that.
    private var start = (place: Place(branch: 0, moves: 0), inputs: 0)
    private var startTime = VirtualTime.start
    /// The narration lines, and the inputs of the whole branch, when the page began.
    private var written = (narration: 0, inputs: 0)
    /// What the page's commands do: their inputs, and the sides of the network afterward.
    private var expected: (inputs: [Input], groups: [NodeSet]) = ([], [])

    /// A page that is ignored for this long has been left. Playing it takes about half a minute.
    private static let patience = Duration.milliseconds(1_000)

    /// - Returns: nil if the text has no `cluster` line or no page.
    package init?(_ session: Session) {
        var steps: [Step] = []
        var cluster: ClusterPlan?
        var picture = PictureKind.rows
        for line in session.lines {
            let last: Int = steps.count - 1
            switch line.command {
            case .cluster(let plan): cluster = plan
            case .narration(.look(.picture(let chosen))): picture = chosen
            case .narration(.look(.focus(let focus))):
                steps.append(Step(title: focus.headline, picture: picture))
            case _ where steps.isEmpty: break
            case .narration(.say(let text)) where Tour.actions(in: text).isEmpty:
                if steps[last].instruction.isEmpty {
                    steps[last].claim = text
                } else {
                    steps[last].note = text
                }
            case .narration(.say(let text)): steps[last].instruction = text
            case .narration(.expect(let condition)): steps[last].condition = condition
            case .narration, .branch: break
            case .runUntil(let goal, _): steps[last].goal = goal
            default: steps[last].commands.append(line.command)
            }
        }
        guard let cluster, !steps.isEmpty else { return nil }
        self.steps = steps
        self.cluster = cluster
    }

    /// The actions of the keys in brackets, such as `[x]`, according to `Action.table`.
    package static func actions(in text: String) -> [Action] {
        var found: [Action] = []
        _ = replacingKeys(text) { action in
            found.append(action)
            return ""
        }
        return found
    }

    /// Replaces each key in a sentence, brackets included, with what `name` returns for its action.
    package static func replacingKeys(_ text: String, _ name: (Action) -> String) -> String {
        let parts: [Substring] = text.split(separator: "[", omittingEmptySubsequences: false)
        return zip(parts, parts.dropFirst()).reduce(String(parts[0])) { result, pair in
            let (before, part) = pair
            // As in `log[0]`.
            let isSubscript: Bool = before.last?.isLetter == true
            guard !isSubscript, let end = part.firstIndex(of: "]"),
                let row = Action.table.first(where: {
                    !$0.isForPresenting && $0.keyNames.contains(String(part[..<end]))
                })
            else { return "\(result)[\(part)" }
            return "\(result)\(name(row.action))\(part[end...].dropFirst())"
        }
    }

    package var step: Step { steps[stepIndex] }

    package var isAtEnd: Bool { stepIndex == steps.count - 1 }

    /// Notes that the key of an action was pressed.
    package mutating func note(_ action: Action) {
        if action == step.actions.first { isKeyPressed = true }
    }

    /// Begins a page at the cursor.
    package mutating func begin(step index: Int, in player: Player) {
        let history: History = player.history
        (stepIndex, isKeyPressed, isLeft) = (index, false, false)
        startTime = history.world.now
        written = (player.runner.narration.count, history.journal.count)
        start = (history.place, history.moves - history.stepCount)
        var copy: History = history
        copy.forkTrial(afterMove: history.moves)
        var trial = SessionRunner(history: copy)
        for command in step.commands {
            // Which node has crashed depends on the user's timing.
            var command: Command = command
            if case .restart = command, let down = history.world.nodes.first(where: { !$0.isUp }) {
                command = .restart(.node(down.id))
            }
            _ = trial.run(SessionLine(command))
        }
        guard let after = trial.history else { return }
        expected = (
            after.journal.dropFirst(start.inputs).map { $0.input }, after.world.partitionGroups
        )
    }

    package func progress(of player: Player) -> Progress {
        let history: History = player.history
        // The user's own caption needs the rows of the page.
        let hasCaption: Bool = player.runner.narration.dropFirst(written.narration).contains {
            $0.narration.isCaption
        }
        if hasCaption { return .strayed }
        let isIgnored: Bool = history.world.now >= startTime + Tour.patience
        guard !isAtEnd else {
            let hasActed: Bool =
                history.current != start.place.branch || history.journal.count > written.inputs
            return hasActed || isIgnored ? .strayed : .asked
        }
        // If time has passed on the page, it takes more than one step to undo the last action.
        let goesBack: Bool = step.onlyAction == .stepBack
        if goesBack, isKeyPressed, holds(steps[stepIndex + 1].condition, player) { return .done }
        guard history.moves >= start.place.moves, history.isPast(start.place, of: history.branch)
        else { return .strayed }
        let given: [Input] = history.journal[start.inputs..<(history.moves - history.stepCount)]
            .map { $0.input }
        let isExpected: Bool = expected.inputs.starts(with: given) { wanted, input in
            // Several keys make the same partition.
            guard case .links = wanted, case .links = input else { return wanted == input }
            return history.world.partitionGroups == expected.groups
        }
        guard isExpected else { return .strayed }
        let isGiven: Bool = given.count == expected.inputs.count
        guard isGiven, step.goal != nil || !step.commands.isEmpty || isKeyPressed && !goesBack
        else {
            return holds(step.condition, player) && !isIgnored ? .asked : .strayed
        }
        guard holds(step.goal, player) else { return .waiting }
        return holds(steps[stepIndex + 1].condition, player) ? .done : .strayed
    }

    /// Whether anything has happened since the page began.
    func hasMovedOn(in history: History) -> Bool { history.place != start.place }

    package func holds(_ condition: Condition?, _ player: Player) -> Bool {
        condition.map(player.holds) ?? true
    }
}
