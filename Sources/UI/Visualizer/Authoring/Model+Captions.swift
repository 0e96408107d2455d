import Debugger
import Localization
import Narrators
import RaftSim

/// Adds, edits and removes captions, marks and questions, so that each change can be undone.
extension Model {
    /// Whether the cluster that waits while a lesson is open has captions by the user.
    package var hasCaptionsBehindLesson: Bool {
        suspended.first?.state.hasUserCaptions == true
    }

    /// Runs a typed script line. Unlike in a file, a caption needs no quotes and records what is on
    /// the screen, and a bare `unsay` refers only to the narration at the cursor.
    mutating func performTyped(_ typed: ParsedLine) {
        // A caption needs no quotes at the prompt. With them, it has to be within a line's limits.
        let parsed =
            Narration(unquoted: typed.description).map { state.parse($0.description) } ?? typed
        let text = parsed.description
        guard var line = parsed.scriptLine, case .narration(let narration) = line.command else {
            return perform(parsed)
        }
        if let node = narration.focus?.absentNode(among: world.nodes.count) {
            return state.showNotice(
                l10n.say("disabled.thereIsNo", "node" => node), of: text, isError: true)
        }
        if case .unsay(let quoted) = narration, line.moment == nil, !runner.isLastRemovablePending {
            return unsay(quoted)
        }
        if narration.isCaption, line.moment == nil, line.view == nil {
            alignFocus()
            line.view = ShownView(of: self)
        }
        let count: Int = runner.narration.count
        perform(ParsedLine(line), echo: l10n.nodeNames.displaying(text))
        guard runner.narration.count > count, narration.removableText != nil || narration.isTitle
        else { return }
        lessonState.visitedPage = nil
        playback.jumps.noteChange(from: nil, to: runner.narration[count])
    }

    /// Makes a new page's focus the one on the screen. A focus is for one page, so a second caption
    /// under it needs the line again.
    private mutating func alignFocus() {
        let last: Narrated? = runner.narrationHere.last {
            ($0.narration.isCaption || $0.narration.focus != nil)
                && !history.exactPlace.isBefore($0.exactPlace)
        }
        if let focus = last?.narration.focus, last?.place.moves == history.moves {
            if state.focusedPage?.focus != focus { look(at: .focus(focus)) }
            if last?.later == history.exactPlace.later { return }
        }
        if let shownFocus = state.shownFocus {
            _ = runOrShowError(.narration(.look(.focus(shownFocus))))
        }
    }

    /// `:move [WORDS]`: moves a caption to the present moment, where it gets the present view.
    mutating func moveCaption(containing words: [String]) -> Bool {
        do throws(Notice) {
            let old: Narrated = try state.captionToMove(containing: words.joined(separator: " "))
            try moveHere(old)
            let heading: Narrated? = state.mark(before: history.exactPlace)
            var notice: String = l10n.say("whatIf.moved")
            if let name = heading?.narration.removableText,
                heading != state.mark(before: old.exactPlace)
            {
                notice = l10n.say("whatIf.movedUnder", "heading" => name)
            }
            state.showNotice(notice, of: "\(old.narration)")
        } catch {
            state.showNotice(error)
        }
        return true
    }

    /// The caption takes the focus on the screen. If there is none, it keeps its own.
    private mutating func moveHere(_ old: Narrated) throws(Notice) {
        let ownFocus: PageFocus? = state.page(with: old)?.focus
        let focus: PageFocus? = state.shownFocus ?? ownFocus
        try replace(old, with: nil)
        if let focus, focus != ownFocus || old.exactPlace != history.exactPlace {
            _ = runOrShowError(.narration(.look(.focus(focus))))
        }
        alignFocus()
        var line = SessionLine(.narration(old.narration))
        line.view = ShownView(of: self)
        if let failure = runner.run(line).failure {
            revert(nil, to: old)
            throw .error(ErrorFormatter(l10n).message(failure))
        }
        let new: Narrated? = runner.narration.last
        playback.jumps.noteChange(from: old, to: new)
        state.visitPage(with: new)
    }

    private mutating func unsay(_ quoted: String?) {
        if quoted == nil,
            let shown = runner.narration.first(where: {
                $0.order == state.visitedPage?.captions.last?.order
            })
        {
            return takeBack(shown)
        }
        guard let item = runner.lastRemovable(quoted) else {
            // A caption outside the cursor's past is removed only if `unsay` quotes it.
            if quoted == nil { return state.showError(l10n.say("notice.nothingToTakeBack")) }
            if let later = runner.narrationHere.last(where: { $0.narration.removableText == quoted }
            ) {
                return takeBack(later)
            }
            return perform(.narration(.unsay(quoted)))
        }
        if quoted != nil || item.place.moves == history.moves { return takeBack(item) }
        let line = Narration.unsay(item.narration.removableText).description
        state.showError(
            l10n.say(
                "notice.notSaidHere",
                "kind" => item.narration.name, "step" => item.step, "line" => line))
    }

    /// Removes a line and puts it in the command history, to be edited and added at its old step.
    private mutating func takeBack(_ item: Narrated) {
        do { try replace(item, with: nil) } catch { return state.showNotice(error) }
        playback.jumps.noteChange(from: item, to: nil)
        let isHere: Bool =
            item.place.moves == history.moves && item.later == history.exactPlace.later
        let line = SessionLine(repeating: item.saying(item.narration), on: history.branch)
        input.commandHistory.append(isHere ? item.narration.description : line.description)
        let result = l10n.say("notice.takenBack", "prompt" => l10n.key(.command))
        state.showNotice(result, of: "\(item.narration)")
    }

    /// - Parameter text: nil removes the line.
    mutating func reword(_ item: Narrated, as text: String?) throws(Notice) {
        let new: Narration? =
            switch item.narration {
            case .say: text.map(Narration.say)
            case .mark: text.map(Narration.mark)
            default: text.flatMap { Narration(question: $0) }
            }
        guard text == nil || new?.removableText?.trimmed.isEmpty == false else {
            throw .error(l10n.say(new == nil ? "whatIf.needsAnswer" : "whatIf.needsText"))
        }
        let edited: Narrated? = new.map(item.saying)
        let takesFocus: Bool = state.hasNewFocus(for: item)
        try replace(item, with: edited)
        playback.jumps.noteChange(from: item, to: edited)
        if takesFocus, let edited { try moveHere(edited) }
        state.showNotice(
            new == item.narration
                ? l10n.say("whatIf.confirmed")
                : l10n.say(new == nil ? "whatIf.removed" : "whatIf.edited"),
            of: "\(new ?? item.narration)")
    }

    /// Undoes or redoes a change.
    mutating func revert(_ line: Narrated?, to other: Narrated?) {
        guard let named = other ?? line else { return }
        // A recording has no way to take a title back.
        if named.narration.isTitle { return state.showNotice(l10n.say("notice.titleStays")) }
        do { try replace(line, with: other) } catch { return state.showNotice(error) }
        state.showNotice(
            l10n.say(other == nil ? "whatIf.removed" : "whatIf.restored"), of: "\(named.narration)")
    }

    private mutating func replace(_ old: Narrated?, with new: Narrated?) throws(Notice) {
        do { try runner.replace(old, with: new) } catch {
            throw .error(ErrorFormatter(l10n).message(error))
        }
        let visited: Narrated? = state.visitedPage?.captions.last
        lessonState.followEdit(in: runner.narration)
        state.visitPage(with: visited)
        guard let old, selection.entry?.narrated?.order == old.order else { return }
        if let new { selection.entry?.narrated = new } else { selection.entry = nil }
    }
}

extension Narration {
    fileprivate var isTitle: Bool { if case .title = self { true } else { false } }
}
