import Localization
import Narrators
import RaftSim

/// Something that the user or a script put into a branch: an action, caption, mark or question.
package struct PastEntry: Hashable, Sendable {
    /// The moves of an action, or of all the actions in one row. For narration, the move before it.
    package let moves: ClosedRange<Int>
    package var narrated: Narrated?

    package init(moves: ClosedRange<Int>, narrated: Narrated? = nil) {
        self.moves = moves
        self.narrated = narrated
    }

    package var move: Int { moves.lowerBound }
}

/// An action of a branch.
package struct PastAction: Equatable {
    /// As it was given, such as `crash leader`.
    package let given: ParsedLine
    /// As it was run, such as `crash n1`.
    package let resolved: ParsedLine
    /// Nil for attached code, whose actions follow the previous step at once.
    package var time: VirtualTime?
}

extension History {
    /// The action that begins with a move of the current branch, if one does.
    package func action(atMove move: Int) -> PastAction? {
        guard move > 0, move <= tipMoves else { return nil }
        let step = branch.steps(atMove: move)
        let isInput = step == branch.steps(atMove: move - 1)
        return isInput ? action(ofInput: move - step - 1) : attachedAction(ofStep: step)
    }

    private func action(ofInput offset: Int) -> PastAction {
        let entry = journal[offset]
        let intent = branch.intents[offset].map { ParsedLine(parsing: $0, isAttached: false) }
        let resolved: ParsedLine
        if case .setOptions = entry.input {
            // The input has all options. Only the intent says which of them were set.
            resolved = intent ?? ParsedLine(parsing: entry.input.description, isAttached: false)
        } else {
            resolved = ParsedLine(Command(entry.input))
        }
        return PastAction(given: intent ?? resolved, resolved: resolved, time: entry.time)
    }

    private func attachedAction(ofStep step: Int) -> PastAction? {
        let parts = branch.attachedParts(ofStep: step)
        guard case .action(let text, _) = parts.first else { return nil }
        let resolved = ParsedLine(parsing: text, isAttached: true)
        for case .intent(let line) in parts {
            let given = ParsedLine(parsing: line, isAttached: true)
            return PastAction(given: given, resolved: resolved)
        }
        return PastAction(given: resolved, resolved: resolved)
    }

    /// The actions of one row, as a sentence names them.
    package func quote(_ moves: [Int], _ l10n: Localizer) -> String {
        let line = action(atMove: moves[0]).map { l10n.quoted($0.resolved) } ?? ""
        return l10n.say(
            "why.check.action", count: moves.count, "line" => line, "more" => moves.count - 1)
    }

    /// An entry for each action, but only one for three or more proposals in a row.
    /// - Parameter splitAfter: the moves that narration follows.
    package func actionRows(splitAfter: Set<Int>) -> [PastEntry] {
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
    package var actionMoves: [Int] {
        let inputs: [Int] = journal.enumerated().map { $1.step + $0 + 1 }
        return (inputs + branch.actionSteps.map { branch.moves(atStep: $0, inputs: 0) }).sorted()
    }
}

extension Branch {
    /// The number of actions since the fork, on simulated or attached nodes.
    package var ownActions: Int { ownInputs + actionSteps.count { $0 > forkStep } }
}

extension SessionRunner {
    /// The narration on the current branch, in order.
    package var narrationHere: [Narrated] {
        guard let history else { return [] }
        return narration.filter { history.isPast($0.place, of: history.branch) }
            .sorted { ($0.place.moves, $0.later, $0.order) < ($1.place.moves, $1.later, $1.order) }
    }
}
