import Narrators
import RaftSim

/// Something that the user or a script put into a branch: an action, caption, mark or question.
package struct PastEntry: Hashable, Sendable {
    /// The moves of an action, or of all the actions in one row. For narration, the move before it.
    let moves: ClosedRange<Int>
    var narrated: Narrated?

    var move: Int { moves.lowerBound }
}

/// An action of a branch, as script lines.
struct PastAction: Equatable {
    /// As it was given, such as `crash leader`.
    let line: String
    /// As it was carried out, such as `crash n1`.
    let resolved: String
    /// Nil for attached code, whose actions follow the previous step at once.
    var time: VirtualTime?

    /// The command's keyword.
    var name: Substring { resolved.prefix { $0 != " " } }

    /// `resolved` as a command; nil if only attached code has that command.
    var command: Command? { (try? SessionParser().parseLine(resolved))?.command }
}

extension History {
    /// The action that begins with a move of the current branch, if one does.
    func action(atMove move: Int) -> PastAction? {
        guard move > 0, move <= tipMoves else { return nil }
        let step = branch.steps(atMove: move)
        if step == branch.steps(atMove: move - 1) {
            let entry = journal[move - step - 1]
            let line = branch.intents[move - step - 1] ?? "\(entry.input)"
            let resolved = line.hasPrefix("set ") ? line : "\(entry.input)"
            return PastAction(line: line, resolved: resolved, time: entry.time)
        }
        let parts = branch.attachedParts(ofStep: step)
        guard case .action(let command) = parts.first else { return nil }
        for case .intent(let line) in parts { return PastAction(line: line, resolved: command) }
        return PastAction(line: command, resolved: command)
    }

    /// The actions of one row, as a sentence names them.
    func quote(_ moves: [Int], _ l10n: Localizer) -> String {
        let line = l10n.quoted(action(atMove: moves[0])?.resolved ?? "")
        return l10n.say(
            "why.check.action", count: moves.count, ["line": line, "more": moves.count - 1])
    }

    /// An entry for each action, but only one for three or more proposals in a row.
    /// - Parameter splitAfter: the moves that narration follows.
    func actionRows(splitAfter: Set<Int>) -> [PastEntry] {
        func proposes(_ move: Int) -> Bool {
            let step = branch.steps(atMove: move)
            if step > branch.steps(atMove: move - 1) {
                return action(atMove: move)?.name == "propose"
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
            .sorted { ($0.place.moves, $0.order) < ($1.place.moves, $1.order) }
    }
}

extension Model {
    /// The captions, marks and questions up to the cursor and, if asked, the actions, in order.
    func pastEntries(withActions: Bool = true) -> [PastEntry] {
        let notes = runner.narrationHere.filter { $0.narration.removableText != nil }.map {
            PastEntry(moves: $0.place.moves...$0.place.moves, narrated: $0)
        }
        let actions = withActions ? history.actionRows(splitAfter: Set(notes.map(\.move))) : []
        return (actions + notes).filter { $0.move <= history.moves }.sorted {
            ($0.move, $0.narrated?.order ?? -1) < ($1.move, $1.narrated?.order ?? -1)
        }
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
            ?? pastEntries(withActions: false).last { $0.narrated?.narration.isCaption == true }
    }

    /// An entry as the prompt shows it.
    func text(of entry: PastEntry) -> String {
        if case .ask(let question, let answer)? = entry.narrated?.narration {
            return "\(question) answer \(answer)"
        }
        return entry.narrated?.narration.removableText
            ?? l10n.withDisplayNames(history.action(atMove: entry.move)?.line.withoutDefaults ?? "")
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
    private var proposals: [(key: Substring, value: Substring)] {
        history.actionMoves.filter { $0 <= history.moves }.suffix(200).reversed().compactMap {
            let line = history.action(atMove: $0)?.line.prefix(80) ?? ""
            let words = line.replacing(" put ", with: " ").split { $0 == " " || $0 == "=" }
            return words.count > 3 && words[0] == "propose" ? (words[2], words[3]) : nil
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

extension Localizer {
    /// A command, short enough for a sentence.
    func quoted(_ line: String) -> String {
        String(withDisplayNames(line.withoutDefaults).prefix(60))
    }
}
