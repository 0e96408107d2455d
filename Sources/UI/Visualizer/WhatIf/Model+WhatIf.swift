import Narrators
import RaftSim

/// Selects, removes, edits and inserts the entries of the past.
extension Model {
    /// Makes History list only the entries, and selects the first of those that fit.
    mutating func listEntries() {
        pause()
        selection.focus = .history
        selection.isZoomed = selection.isZoomed || inside(of: .history)?.height ?? 0 < 8
        let hasLater =
            history.actionMoves.contains { $0 > history.moves }
            || runner.narrationHere.contains {
                $0.narration.isCaption && $0.place.moves > history.moves
            }
        if hasLater { showNotice(l10n.say("whatIf.moreLater", ["key": l10n.key(.goTip)])) }
        guard let first = pastEntries().suffix(inside(of: .history)?.height ?? 1).first else {
            if !hasLater { showError(l10n.say("whatIf.nothingYet")) }
            return
        }
        select(first)
        selection.listsEntries = true
    }

    mutating func select(_ entry: PastEntry) {
        let rows = visibleRows
        let next = rows.partitioningIndex { moves(ofRow: $0).lowerBound > entry.move }
        selectedRow = rows.isEmpty ? nil : rows[max(0, next - 1)]
        selection.entry = entry
    }

    /// Selects the next entry that has the search text, and wraps around at the ends.
    /// - Returns: false if there is none.
    mutating func findEntry(forward: Bool) -> Bool {
        var entries = pastEntries(withActions: selection.listsEntries)
        if !forward { entries.reverse() }
        let next = selection.entry.flatMap(entries.firstIndex).map { $0 + 1 } ?? 0
        let found = (entries[next...] + entries[..<next]).first {
            label(of: $0).lowercased().containsSubstring(input.search.lowercased())
        }
        guard let found else { return false }
        selection.focus = .history
        select(found)
        return true
    }

    /// Goes to the next or the previous caption.
    /// - Returns: false if the branch has no captions.
    mutating func turnPage(forward: Bool) -> Bool {
        let places = runner.narrationHere.filter(\.narration.isCaption).map(\.place.moves)
        let here = history.moves
        if let moves = forward
            ? places.first(where: { $0 > here }) : places.last(where: { $0 < here })
        {
            jump(toMove: moves)
        } else if !places.isEmpty {
            showNotice(l10n.say(forward ? "whatIf.lastCaption" : "whatIf.firstCaption"))
        }
        return !places.isEmpty
    }

    /// The move after which an action is inserted: that of the selected row, or the cursor's.
    var insertionMove: Int {
        selection.entry?.moves.upperBound ?? selectedRow.map { moves(ofRow: $0).upperBound }
            ?? history.moves
    }

    /// Replaces an entry with what was typed.
    /// - Parameters:
    ///   - entry: nil inserts an action.
    ///   - text: nil removes the entry.
    mutating func change(_ entry: PastEntry?, to text: String?) {
        pause()
        do throws(Notice) {
            if let item = entry?.narrated { return try reword(item, as: text) }
            try startWhatIf(entry, text.map { l10n.withNodeIDs($0.trimmed) })
        } catch {
            showNotice(error)
            if let text { input.prompt = Prompt(.edit(entry), text: text) }
        }
    }

    private mutating func reword(_ item: Narrated, as text: String?) throws(Notice) {
        let new: Narration? =
            switch item.narration {
            case .say: text.map(Narration.say)
            case .mark: text.map(Narration.mark)
            default: text.flatMap { Narration(question: $0.split(separator: " ")[...]) }
            }
        guard text == nil || new?.removableText?.trimmed.isEmpty == false else {
            throw .error(l10n.say(new == nil ? "whatIf.needsAnswer" : "whatIf.needsText"))
        }
        do { try runner.replace(item, with: new) } catch {
            throw .error(ErrorFormatter(l10n).message(error))
        }
        let edited = runner.narration.first { $0.order == item.order }
        lessonState.replace(item, with: edited)
        if selection.entry != nil { selection.entry?.narrated = edited }
        if edited == nil { selection.entry = nil }
        showNotice(
            new == item.narration
                ? l10n.say("whatIf.confirmed")
                : l10n.say(new == nil ? "whatIf.removed" : "whatIf.edited"),
            of: "\(new ?? item.narration)")
    }

    private mutating func startWhatIf(_ entry: PastEntry?, _ line: String?) throws(Notice) {
        let word = line?.split(separator: " ").first.map(String.init) ?? ""
        let isNarration = (try? SessionParser().parseLine(line ?? ""))?.command.isNarration == true
        let others = [
            "", "cluster", "rebuild", "run", "step", "stop", "branch", "switch", "rename", "prune",
            "say", "ask", "mark",
        ]
        if line != nil, others.contains(word) || word.hasPrefix("@") || isNarration {
            throw .error(l10n.say("whatIf.noAction"))
        }
        let old = entry.flatMap { history.action(atMove: $0.move) }
        let isAtCursor = entry == nil && selectedRow == nil && selection.entry == nil
        let first = entry?.move ?? insertionMove + 1
        // A row may stand for several proposals. All of them are removed, but only one is edited.
        let end = entry.map { line == nil ? $0.moves.upperBound + 1 : first + 1 } ?? first
        var line = line
        // The editor hides the `keep=0` of a key's crash.
        if case .crash(_, 0, _) = old?.command,
            case .crash(let node, nil, let isTorn) = (try? SessionParser().parseLine(line ?? ""))?
                .command
        {
            line = "\(Command.crash(node, keep: 0, isTorn: isTorn))"
        }
        // The copy continues the recording, so no line may be waiting in both.
        recording.keep(player.takeRecord(isFinal: false))
        let whatIf = try EditedReplay(
            replacing: first..<end, with: line, at: isAtCursor ? world.now : old?.time, in: runner,
            commands)
        searches.start(whatIf)
        advanceSearch()
    }

    /// Continues on the new branch, and compares it with the original.
    mutating func adopt(_ whatIf: EditedReplay) {
        let (original, options) = (history.place, world.options)
        var edit = whatIf.intent.edit
        runner = whatIf.session
        let unchecked = runner.narrationHere.count(where: \.isUnchecked)
        if unchecked > 0 {
            edit.notes.insert(
                l10n.say(
                    "whatIf.uncheckedNote", count: unchecked,
                    ["list": l10n.key(.whatIf), "edit": l10n.key(.edit)]), at: 0)
        }
        _ = selection.stepOut()
        why.forgetPath()
        playback.jumps.leave(original)
        player.halt(l10n)
        applyOptions(changedFrom: options)
        synchronize()
        updateForecast()
        clearNotice()
        compare(history.current, original.branch, madeBy: edit)
    }

    /// Runs the line of a key or a menu item. If the user meant the leader rather than a particular
    /// node, the recording says `leader`.
    mutating func performAimed(_ text: String) {
        var words = text.split(separator: " ", maxSplits: 2).map(String.init)
        let echo = text.withoutDefaults
        let isForLeader = ["propose", "transfer", "change"].contains(words[0])
        let isByRole = selectedNode == nil || selection.isLeaderChosen
        guard words.count > 1, words[1] == world.leader?.description, isForLeader || isByRole else {
            return perform(text, echo: echo)
        }
        words[1] = "\(NodeReference.leader)"
        perform(words.joined(separator: " "), echo: echo)
    }
}

extension String {
    /// A command as a sentence quotes it. A key's crash always loses the unsynced writes, so it
    /// need not say so.
    package var withoutDefaults: String {
        hasPrefix("crash ") ? replacing(" keep=0", with: "") : self
    }
}
