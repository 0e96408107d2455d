import Debugger
import Localization
import Narrators
import RaftSim
import TerminalUI

/// Repeats a session on a new model with the default keys, and says which it has pressed.
struct Student {
    private enum Press {
        case key(Character)
        case enter, escape
        /// A line at the prompt, with its colon.
        case line(String)

        var keys: [Key] {
            switch self {
            case .key(let character): [.character(character)]
            case .enter: [.enter]
            case .escape: [.escape]
            case .line(let text): [.character(":"), .paste(String(text.dropFirst())), .enter]
            }
        }

        var markup: String {
            if case .line(let text) = self { return "`\(text)`" }
            return "`\(keys[0].name)`"
        }
    }

    private let original: History
    private var model: Model

    /// Beyond this many presses of `s`, a time is quicker to type.
    private static let mostSteps = 8
    private static let keyedActions: [Action] = [
        .proposeTen, .propose, .fault, .undo, .healAll, .campaign, .isolate, .freeze, .thaw, .beat,
    ]

    init(repeating history: History, _ catalog: MessageCatalog) {
        original = history
        model = Model(size: Size(width: 120, height: 40))
        model.state.setCatalog(catalog)
        model.preferences.newClusterOptions = .ofTerminalSession
        model.playback.isPlaying = false
    }

    var moves: Int { model.history.moves }
    var headline: String { model.state.shownHeadline(model.l10n).text }

    var hasSameDigest: Bool {
        var end: History = original
        end.go(to: original.exactTip)
        return model.world.digest == end.world.digest
    }

    /// - Returns: the line that it has typed.
    mutating func startCluster() -> String {
        var plan = ClusterPlan(original.world.setup)
        // The newest engine needs no name today, but the next release may have another.
        plan.options.engine = plan.options.actualEngine
        let typed: Options = Options.ofTerminalSession.ofNewCluster(under: plan.options.rules)
        let differing = OptionRow.table.filter { $0.text(in: typed) != $0.text(in: plan.options) }
        // The student's settings may choose other rules.
        plan.namedDefaults = Set(differing.map { $0.name } + ["rules"])
        let line = ":cluster \(plan.written)"
        model = pressing([.line(line)])
        return line
    }

    /// - Parameter toAct: whether the row's headline will be an action's, and not this stop's.
    /// - Returns: how it has gone there; empty if it was there already.
    mutating func go(toMove move: Int, at time: VirtualTime, toAct: Bool) throws(Handout.Failure)
        -> String
    {
        func isThere(_ model: Model) -> Bool {
            model.history.moves == move && model.world.now == time
        }
        if isThere(model) { return "" }
        let step = Press.key(key(of: .stepForward))
        var walker: Student = self
        for count in 1...Self.mostSteps where walker.moves < move {
            walker.model = walker.pressing([step])
            guard isThere(walker.model) else { continue }
            self = walker
            let way: String = model.l10n.say("handout.steps", count: count, "key" => step.markup)
            return toAct
                ? model.l10n.say("handout.until", "way" => way, "headline" => headline) : way
        }
        let jump = Press.line(":t \(time - .start)")
        // A time alone would take all steps of that instant.
        let steps = Press.line(":step \(max(1, move - moves))")
        for presses in [[jump], [steps], [steps, jump]] {
            let trial: Model = pressing(presses)
            guard isThere(trial) else { continue }
            model = trial
            return Self.markup(presses)
        }
        throw .diverges(at: time)
    }

    /// Repeats the next action, by key if one does exactly that.
    /// - Returns: what it has pressed.
    mutating func act() throws(Handout.Failure) -> String {
        let done: Int = model.history.journal.count
        for presses in original.action(atMove: moves + 1).map(ways) ?? [] {
            let trial: Model = pressing(presses)
            let new = trial.history.journal.dropFirst(done)
            guard !new.isEmpty, original.journal.dropFirst(done).starts(with: new) else { continue }
            model = trial
            return Self.markup(presses)
        }
        throw .diverges(at: model.world.now)
    }

    /// The presses that may repeat an action, the simplest first.
    private func ways(of action: PastAction) -> [[Press]] {
        let lines: [String] = [action.resolved.briefDescription, action.resolved.description]
        // A backtick would end the code span that shows the line.
        let typed: [[Press]] = lines.filter { !$0.contains("`") }.map { [.line(":" + $0)] }
        guard let command = action.resolved.script else { return typed }
        if case .partition = command {
            let sides: [Substring] = lines[0].split(separator: "|")
            let first: [Press] = digits(in: sides[0]).map(Press.key)
            return [[.key(key(of: .partition))] + first + [.enter]] + typed
        }
        let selections: [[Press]] = [[]] + digits(in: lines[0][...]).prefix(1).map { [.key($0)] }
        var ways: [[Press]] = []
        for selection in selections {
            let selected: Model = pressing(selection)
            for keyed in Self.keyedActions
            where keyed.intent(in: selected.state).command?.name == command.name {
                var presses: [Press] = selection
                presses.append(.key(key(of: keyed)))
                if keyed == .propose { presses.append(.enter) }
                if !selection.isEmpty { presses.append(.escape) }
                ways.append(presses)
            }
        }
        return ways + typed
    }

    /// The keys that select the nodes which a line names.
    private func digits(in line: Substring) -> [Character] {
        line.split(separator: " ").filter { $0.count == 2 && $0.first == "n" }.compactMap {
            $0.last
        }
    }

    private func key(of action: Action) -> Character { model.l10n.key(action).first ?? " " }

    private func pressing(_ presses: [Press]) -> Model {
        var trial: Model = model
        for key in presses.flatMap({ $0.keys }) { trial.handle(key) }
        return trial
    }

    private static func markup(_ presses: [Press]) -> String {
        presses.map { $0.markup }.joined(separator: " ")
    }
}
