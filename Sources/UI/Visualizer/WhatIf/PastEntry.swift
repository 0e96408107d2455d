import Narrators
import RaftSim

/// Something that the user or a script put into a branch: an action, caption, mark or question.
package struct PastEntry: Hashable, Sendable {
    /// The moves of an action, or of all the actions in one row. For narration, the move before it.
    let moves: ClosedRange<Int>
    var narrated: Narrated?

    var move: Int { moves.lowerBound }
}

/// An action of a branch.
struct PastAction: Equatable {
    /// As it was given, such as `crash leader`.
    let given: ActionCommand
    /// As it was run, such as `crash n1`.
    let resolved: ActionCommand
    /// Nil for attached code, whose actions follow the previous step at once.
    var time: VirtualTime?
}

extension History {
    /// The action that begins with a move of the current branch, if one does.
    func action(atMove move: Int) -> PastAction? {
        guard move > 0, move <= tipMoves else { return nil }
        let step = branch.steps(atMove: move)
        let isInput = step == branch.steps(atMove: move - 1)
        return isInput ? action(ofInput: move - step - 1) : attachedAction(ofStep: step)
    }

    private func action(ofInput offset: Int) -> PastAction {
        let entry = journal[offset]
        let intent = branch.intents[offset].map { ActionCommand(parsing: $0, isAttached: false) }
        let resolved: ActionCommand
        if case .setOptions = entry.input {
            // The input has all options. Only the intent says which of them were set.
            resolved = intent ?? ActionCommand(parsing: entry.input.description, isAttached: false)
        } else {
            resolved = ActionCommand(Command(entry.input))
        }
        return PastAction(given: intent ?? resolved, resolved: resolved, time: entry.time)
    }

    private func attachedAction(ofStep step: Int) -> PastAction? {
        let parts = branch.attachedParts(ofStep: step)
        guard case .action(let text, _) = parts.first else { return nil }
        let resolved = ActionCommand(parsing: text, isAttached: true)
        for case .intent(let line) in parts {
            let given = ActionCommand(parsing: line, isAttached: true)
            return PastAction(given: given, resolved: resolved)
        }
        return PastAction(given: resolved, resolved: resolved)
    }

    /// The actions of one row, as a sentence names them.
    func quote(_ moves: [Int], _ l10n: Localizer) -> String {
        let line = action(atMove: moves[0]).map { l10n.quoted($0.resolved) } ?? ""
        return l10n.say(
            "why.check.action", count: moves.count, ["line": line, "more": moves.count - 1])
    }

    /// An entry for each action, but only one for three or more proposals in a row.
    /// - Parameter splitAfter: the moves that narration follows.
    func actionRows(splitAfter: Set<Int>) -> [PastEntry] {
        func proposes(_ move: Int) -> Bool {
            let step = branch.steps(atMove: move)
            if step > branch.steps(atMove: move - 1) {
                return action(atMove: move)?.resolved.isPropose == true
            }
            return if case .propose = journal[move - step - 1].input { true } else { false }
        }
        var rows: [ClosedRange<Int>] = []
        for move in actionMoves {
            let joins =
                rows.last?.upperBound == move - 1 && !splitAfter.contains(move - 1)
                && proposes(move - 1) && proposes(move)
            rows.append((joins ? rows.removeLast().lowerBound : move)...move)
        }
        return rows.flatMap { $0.count > 2 ? [$0] : $0.map { $0...$0 } }.map {
            PastEntry(moves: $0)
        }
    }

    /// The moves of the current branch that begin an action, in order.
    var actionMoves: [Int] {
        let inputs: [Int] = journal.enumerated().map { $1.step + $0 + 1 }
        return (inputs + branch.actionSteps.map { branch.moves(atStep: $0, inputs: 0) }).sorted()
    }
}

extension Branch {
    /// The number of actions since the fork, on simulated or attached nodes.
    var ownActions: Int { ownInputs + actionSteps.count { $0 > forkStep } }
}

extension SessionRunner {
    /// The narration on the current branch, in order.
    var narrationHere: [Narrated] {
        guard let history else { return [] }
        return narration.filter { history.isPast($0.place, of: history.branch) }
            .sorted { ($0.place.moves, $0.later, $0.order) < ($1.place.moves, $1.later, $1.order) }
    }
}

extension Model {
    /// The captions, marks and questions up to the cursor and, if asked, the actions, in order.
    func pastEntries(withActions: Bool = true) -> [PastEntry] {
        let notes = runner.narrationHere.filter { $0.narration.removableText != nil }.map {
            PastEntry(moves: $0.place.moves...$0.place.moves, narrated: $0)
        }
        let actions = withActions ? history.actionRows(splitAfter: Set(notes.map(\.move))) : []
        // The sort is stable, so narration stays in order after the action of its move.
        return (actions + notes).filter { $0.move <= history.moves }.sorted { $0.move < $1.move }
    }

    /// The entry that is selected in History, or the action that the Why pane explains.
    var selectedEntry: PastEntry? {
        if let entry = selection.entry { return entry }
        guard let row = selection.focus == .why ? explainedRowNumber : selectedRow,
            story.rows.indices.contains(row)
        else { return nil }
        let entry = PastEntry(moves: moves(ofRow: row))
        return history.action(atMove: entry.move) == nil ? nil : entry
    }

    /// The entry that the edit key opens: the selected one, or else the caption on the screen.
    var entryToEdit: PastEntry? {
        selectedEntry
            ?? pastEntries(withActions: false).last { entry in
                guard let line = entry.narrated, line.narration.isCaption else { return false }
                if let visitedPage { return visitedPage.captions.last?.order == line.order }
                return !history.exactPlace.isBefore(line.exactPlace)
            }
    }

    /// An entry as the prompt shows it.
    func text(of entry: PastEntry) -> String {
        if case .ask(let question, let answer)? = entry.narrated?.narration {
            return "\(question) answer \(answer)"
        }
        return entry.narrated?.narration.removableText
            ?? l10n.withDisplayNames(
                history.action(atMove: entry.move)?.given.briefDescription ?? "")
    }

    /// An entry as a list shows it.
    func label(of entry: PastEntry) -> String {
        let (text, more) = (text(of: entry), entry.moves.count - 1)
        if more > 0 { return l10n.say("whatIf.burst", count: more, ["first": text]) }
        return entry.narrated?.isUnchecked == true
            ? l10n.say("whatIf.unchecked", ["text": text]) : text
    }

    /// Marks the captions that were written for another branch. `export` warns of them instead.
    func markingUnchecked(_ pieces: [CaptionView.Piece]) -> [CaptionView.Piece] {
        guard !preferences.isExport, runner.narration.contains(where: \.isUnchecked) else {
            return pieces
        }
        let passed = runner.narrationHere.filter {
            $0.narration.isCaption && $0.place.moves <= history.moves
        }
        return pieces.map { piece in
            let item = passed.last {
                piece.text.hasPrefix(
                    CaptionView.Piece(.aside, $0.narration.removableText ?? "").text)
            }
            guard item?.isUnchecked == true else { return piece }
            return CaptionView.Piece(piece.kind, l10n.say("whatIf.unchecked", ["text": piece.text]))
        }
    }

    /// The keys and values of the proposals before the cursor, newest first.
    private var proposals: [(key: String, value: String)] {
        history.actionMoves.filter { $0 <= history.moves }.suffix(200).reversed().compactMap {
            history.action(atMove: $0)?.given.proposedPut
        }
    }

    /// The command that `propose` suggests, with the value after the last one on this branch.
    var nextProposal: String {
        let values = proposals.compactMap { $0.key == "x" ? Int32($0.value) : nil }
        return "put x \(Int(values.max() ?? 0) + 1)"
    }

    /// The keys for a batch of ten proposals: `a` to `j`, next time `a2` to `j2`.
    var nextBatchKeys: [String] {
        let numbers = proposals.compactMap {
            $0.key == "j" ? 1 : $0.key.hasPrefix("j") ? Int32($0.key.dropFirst()) : nil
        }
        let suffix = numbers.max().map { "\(Int($0) + 1)" } ?? ""
        return "abcdefghij".map { "\($0)\(suffix)" }
    }
}
