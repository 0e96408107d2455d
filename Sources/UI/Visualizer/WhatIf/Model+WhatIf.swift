import Debugger
import Localization
import Narrators
import RaftSim

/// Selects, removes, edits and inserts the entries of the past.
extension Model {
    /// Makes History list only the entries, and selects the visited caption or else the latest.
    mutating func listEntries() {
        pause()
        selection.focus = .history
        let entries: [PastEntry] = pastEntries()
        guard let latest = entries.last ?? allEntries().first else {
            return showError(l10n.say("whatIf.nothingYet"))
        }
        let visited: PastEntry? = visitedPage?.captions.last.flatMap { caption in
            entries.last { $0.narrated?.order == caption.order }
        }
        // An author may want to correct the latest caption, but a lesson's reader wants an action.
        let action: PastEntry? = entries.last { $0.narrated == nil }
        select(visited ?? (lessonState.script == nil ? latest : action ?? latest))
        open(ActionList())
    }

    /// Keeps a moved action selected, so that the next key can move it further.
    private mutating func listEntries(selectingActionAfter move: Int) {
        listEntries()
        let moved: PastEntry? = allEntries().first { $0.narrated == nil && $0.move > move }
        if let moved { select(moved) }
    }

    mutating func select(_ entry: PastEntry) {
        let rows = visibleRows
        let next = rows.partitioningIndex { moves(ofRow: $0).lowerBound > entry.move }
        selectedRow = rows.isEmpty ? nil : rows[max(0, next - 1)]
        selection.entry = entry
    }

    /// The next entry that has the search text. The search wraps around at the ends.
    func nextMatch(among all: [PastEntry], forward: Bool) -> PastEntry? {
        let entries: [PastEntry] = forward ? all : all.reversed()
        let next = selection.entry.flatMap(entries.firstIndex).map { $0 + 1 } ?? 0
        return (entries[next...] + entries[..<next]).first {
            label(of: $0).lowercased().containsSubstring(input.search.lowercased())
        }
    }

    /// The move after which an action is inserted: that of the selected row, or the cursor's.
    var insertionMove: Int {
        selection.entry?.moves.upperBound ?? selectedRow.map { moves(ofRow: $0).upperBound }
            ?? history.moves
    }

    /// Opens the inspector on the selection or, for a caption, turns to its page.
    mutating func inspectSelection() {
        if let selectedCaption { return turn(to: selectedCaption) }
        apply(Inspector(model: self).openSelection())
    }

    /// Opens the prompt that edits an entry or, for nil, inserts an action.
    mutating func askForChange(of entry: PastEntry?) {
        pause()
        // Accepting the text confirms the caption, so its scene has to be on the screen.
        if let caption = entry?.narrated, caption.isUnchecked, caption == selectedCaption {
            turn(to: caption)
        }
        open(Prompt(.edit(entry), text: entry.map(text) ?? ""))
    }

    /// Replaces an entry with what was typed.
    /// - Parameters:
    ///   - entry: nil inserts an action.
    ///   - text: nil removes the entry.
    mutating func change(_ entry: PastEntry?, to text: String?) {
        pause()
        do throws(Notice) {
            if let item = entry?.narrated { return try reword(item, as: text) }
            try startWhatIf(entry, text.map { l10n.nodeNames.resolving($0.trimmed) })
        } catch {
            showNotice(error)
            if let text { open(Prompt(.edit(entry), text: text)) }
        }
    }

    /// Reads the line that the user typed as a new action, or in place of an old one.
    private func command(typed line: String, replacing old: PastAction?) throws(Notice)
        -> ParsedLine
    {
        let isBareCommand: Bool = ["put ", "get ", "delete "].contains(where: line.hasPrefix)
        let command = parse(isBareCommand && !world.isObserved ? "propose leader \(line)" : line)
        let hasOwnMoment = line.hasPrefix("@")
        let isCaption = Narration(unquoted: line) != nil
        guard !line.isEmpty, !hasOwnMoment, !isCaption, command.isInsertable else {
            throw .error(l10n.say("whatIf.noAction"))
        }
        // The editor hides the `keep=0` of a key's crash.
        if case .crash(_, keep: 0, _) = old?.resolved.script,
            case .crash(let node, keep: nil, let isTorn) = command.script
        {
            return ParsedLine(.crash(node, keep: 0, isTorn: isTorn))
        }
        return command
    }

    private mutating func startWhatIf(_ entry: PastEntry?, _ line: String?) throws(Notice) {
        let old = entry.flatMap { history.action(atMove: $0.move) }
        var new: ParsedLine?
        if let line { new = try command(typed: line, replacing: old) }
        let isAtCursor = entry == nil && selectedRow == nil && selection.entry == nil
        let first = entry?.move ?? insertionMove + 1
        // A row may stand for several proposals. All of them are removed, but only one is edited.
        let end = entry.map { line == nil ? $0.moves.upperBound + 1 : first + 1 } ?? first
        // The copy continues the recording, so no line may be waiting in both.
        recording.keep(player.takeRecord(isFinal: false))
        let whatIf = try EditedReplay(
            replacing: first..<end, with: new, at: isAtCursor ? world.now : old?.time, in: runner,
            commands)
        start(whatIf)
    }

    /// Moves an action by one event, and replays the rest.
    mutating func move(_ entry: PastEntry, _ direction: ActionShift.Direction) {
        pause()
        do throws(Notice) {
            let shift = try ActionShift(
                ofActionAt: entry.move, direction, past: StepTarget(playback.detail), in: history,
                commands)
            recording.keep(player.takeRecord(isFinal: false))
            start(try EditedReplay(moving: entry.moves, by: shift, in: runner, commands))
        } catch {
            showNotice(error)
        }
    }

    private mutating func start(_ edit: EditedReplay) {
        var whatIf: EditedReplay = edit
        whatIf.purpose = isOwnWalkthrough ? .revision : .experiment
        searches.start(whatIf)
        advanceSearch()
    }

    /// Whether an edit revises the user's walkthrough. In an opened script, it is an experiment.
    private var isOwnWalkthrough: Bool {
        lessonState.script == nil && runner.narrationHere.contains { $0.narration.isCaption }
    }

    /// Continues on the new branch. After an experiment, compares it with the original.
    mutating func adopt(_ whatIf: EditedReplay) {
        let (original, options) = (history.exactPlace, world.options)
        let isRevision: Bool = whatIf.purpose == .revision
        var edit = whatIf.intent.edit
        // A chain of causes may have raised the level of detail.
        while stepOutOfCause() {}
        if let origin = why.origin(in: history) { playback.detail = origin.detail }
        runner = whatIf.session
        let review = CaptionReview(of: self, after: whatIf)
        for (old, new) in review.changes {
            // This fails only if the recording is full, which the next action reports.
            try? runner.replace(old, with: new)
        }
        lessonState.visitedPage = nil
        let unchecked = runner.narrationHere.count { $0.isUnchecked }
        if unchecked > 0, !isRevision {
            edit.notes.insert(
                l10n.say(
                    "whatIf.uncheckedNote", count: unchecked,
                    "list" => l10n.key(.whatIf), "edit" => l10n.key(.edit)), at: 0)
        }
        _ = selection.stepOut()
        why.forgetPath()
        playback.jumps.leave(original)
        player.halt(l10n)
        applyOptions(changedFrom: options)
        synchronize()
        updateForecast()
        clearNotice()
        if isRevision {
            if let shift = edit.shift { listEntries(selectingActionAfter: shift.moves) }
            return showNotice(ofRevision: edit, review.firstChange, unchecked: unchecked)
        }
        apply(
            ComparisonOverlay.compare(
                history.current, original.place.branch, madeBy: edit, in: self))
    }

    private func describe(_ shift: ActionShift) -> String {
        let event: String = EventNarrator(l10n).sentence(shift.event)
        return l10n.say(
            shift.direction == .earlier ? "whatIf.movedBefore" : "whatIf.movedAfter",
            "event" => event)
    }

    private mutating func showNotice(ofRevision edit: BranchEdit, _ change: String?, unchecked: Int)
    {
        var parts: [String] = [edit.shift.map(describe), change].compactMap { $0 }
        if let request = edit.request.flatMap(world.requests.record),
            world.entry(of: request) == nil
        {
            parts.append(l10n.say("whatIf.notAppended"))
        }
        parts += [
            unchecked == 0
                ? l10n.say("whatIf.noneUnchecked")
                : l10n.say("whatIf.uncheckedCount", count: unchecked, "list" => l10n.key(.whatIf))
        ]
        if !edit.notes.isEmpty {
            parts.append(l10n.say("whatIf.seeNotes", count: edit.notes.count))
        }
        showNotice(parts.joined(separator: "; "))
    }
}
