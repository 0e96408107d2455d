import Controls
import Debugger
import Localization
import Narrators
import RaftSim

/// Selects, removes, edits and inserts the entries of the past.
extension Model {
    /// Makes History list only the entries, and selects the visited caption or else the latest.
    mutating func listEntries() {
        state.pause()
        selection.focus = .history
        let entries: [PastEntry] = state.pastEntries()
        guard let latest = entries.last ?? state.allEntries().first else {
            return state.showError(l10n.say("whatIf.nothingYet"))
        }
        let visited: PastEntry? = state.visitedPage?.captions.last.flatMap { caption in
            entries.last { $0.narrated?.order == caption.order }
        }
        // An author may want to correct the latest caption, but a lesson's reader wants an action.
        let action: PastEntry? = entries.last { $0.narrated == nil }
        select(visited ?? (lessonState.script == nil ? latest : action ?? latest))
        state.isActionListOpen = true
    }

    /// Keeps a moved action selected, so that the next key can move it further.
    private mutating func listEntries(selectingActionAfter move: Int) {
        listEntries()
        let moved: PastEntry? = state.allEntries().first { $0.narrated == nil && $0.move > move }
        if let moved { select(moved) }
    }

    package mutating func select(_ entry: PastEntry) {
        let rows = state.visibleRows
        let next = rows.partitioningIndex { state.moves(ofRow: $0).lowerBound > entry.move }
        state.selectedRow = rows.isEmpty ? nil : rows[max(0, next - 1)]
        selection.entry = entry
    }

    /// Opens the inspector on the selection or, for a caption, turns to its page.
    mutating func inspectSelection() {
        if let selectedCaption = state.selectedCaption { return turn(to: selectedCaption) }
        apply(Inspector(state: state).openSelection())
    }

    /// Opens the prompt that edits an entry or, for nil, inserts an action.
    mutating func askForChange(of entry: PastEntry?) {
        state.pause()
        // Accepting the text confirms the caption, so its scene has to be on the screen.
        if let caption = entry?.narrated, caption.isUnchecked, caption == state.selectedCaption {
            turn(to: caption)
        }
        open(Prompt(.edit(entry), text: entry.map(state.text) ?? ""))
    }

    /// Replaces an entry with what was typed.
    /// - Parameters:
    ///   - entry: nil inserts an action.
    ///   - text: nil removes the entry.
    package mutating func change(_ entry: PastEntry?, to text: String?) {
        state.pause()
        do throws(Notice) {
            if let item = entry?.narrated { return try reword(item, as: text) }
            try startWhatIf(entry, text.map { l10n.nodeNames.resolving($0.trimmed) })
        } catch {
            state.showNotice(error)
            if let text { open(Prompt(.edit(entry), text: text)) }
        }
    }

    /// Reads the line that the user typed as a new action, or in place of an old one.
    private func command(typed line: String, replacing old: PastAction?) throws(Notice)
        -> ParsedLine
    {
        let isBareCommand: Bool = ["put ", "get ", "delete "].contains(where: line.hasPrefix)
        let command = state.parse(
            isBareCommand && !world.isObserved ? "propose leader \(line)" : line)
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
        let isAtCursor = entry == nil && state.selectedRow == nil && selection.entry == nil
        let first = entry?.move ?? state.insertionMove + 1
        // A row may stand for several proposals. All of them are removed, but only one is edited.
        let end = entry.map { line == nil ? $0.moves.upperBound + 1 : first + 1 } ?? first
        // The copy continues the recording, so no line may be waiting in both.
        state.recording.keep(player.takeRecord(isFinal: false))
        let whatIf = try EditedReplay(
            replacing: first..<end, with: new, at: isAtCursor ? world.now : old?.time, in: runner,
            state.commands)
        start(whatIf)
    }

    /// Moves an action by one event, and replays the rest.
    package mutating func move(_ entry: PastEntry, _ direction: ActionShift.Direction) {
        state.pause()
        do throws(Notice) {
            let shift = try ActionShift(
                ofActionAt: entry.move, direction, past: StepTarget(playback.detail), in: history,
                state.commands)
            state.recording.keep(player.takeRecord(isFinal: false))
            start(try EditedReplay(moving: entry.moves, by: shift, in: runner, state.commands))
        } catch {
            state.showNotice(error)
        }
    }

    private mutating func start(_ edit: EditedReplay) {
        var whatIf: EditedReplay = edit
        whatIf.purpose = isOwnWalkthrough ? .revision : .experiment
        state.searches.start(whatIf)
        advanceSearch()
    }

    /// Whether an edit revises the user's walkthrough. In an opened script, it is an experiment.
    private var isOwnWalkthrough: Bool {
        lessonState.script == nil && runner.narrationHere.contains { $0.narration.isCaption }
    }

    /// Continues on the new branch. After an experiment, compares it with the original.
    package mutating func adopt(_ whatIf: EditedReplay) {
        let (original, options) = (history.exactPlace, world.options)
        let isRevision: Bool = whatIf.purpose == .revision
        var edit = whatIf.intent.edit
        // A chain of causes may have raised the level of detail.
        while state.stepOutOfCause() {}
        if let origin = state.why.origin(in: history) { playback.detail = origin.detail }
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
        state.why.forgetPath()
        playback.jumps.leave(original)
        player.halt(l10n)
        state.applyOptions(changedFrom: options)
        synchronize()
        updateForecast()
        state.clearNotice()
        if isRevision {
            if let shift = edit.shift { listEntries(selectingActionAfter: shift.moves) }
            return announce(revision: edit, review.firstChange, unchecked: unchecked)
        }
        apply(
            ComparisonOverlay.compare(
                history.current, original.place.branch, madeBy: edit, in: state))
    }

    private func describe(_ shift: ActionShift) -> String {
        let event: String = EventNarrator(l10n).sentence(shift.event)
        return l10n.say(
            shift.direction == .earlier ? "whatIf.movedBefore" : "whatIf.movedAfter",
            "event" => event)
    }

    private mutating func announce(revision edit: BranchEdit, _ change: String?, unchecked: Int) {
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
        state.showNotice(parts.joined(separator: "; "))
    }
}
