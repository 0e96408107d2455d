import Narrators
import RaftSim
import TerminalUI

/// Routes each action to the part that performs it.
extension Model {
    /// Performs an action, or says why it can do nothing now.
    package mutating func trigger(_ action: Action) {
        defer { input.chosenNode = action.selectedNode }
        if source?.perform(action, in: &self) == true { return }
        if let reason = action.disabledReason(in: self) {
            let name: String = ActionFormatter(l10n).hint(action, ofMessages: isAmongMessages)
            return showError("\(name): \(reason)")
        }
        update(action)
    }

    /// Performs an action on the node that the user chose for it.
    mutating func trigger(_ action: Action, at node: NodeID) {
        (selectedNode, input.chosenNode) = (node, node)
        trigger(action)
    }

    /// Performs an action without checking whether it is enabled.
    package mutating func update(_ action: Action) {
        if action.lacksNode(in: self) { return open(Prompt(.node(action))) }
        noteTourKey(action)
        dispatch(action)
        synchronize()
        updateForecast()
    }

    /// Gives an action to the mode that claims it, or else to the part that performs it.
    mutating func dispatch(_ action: Action) {
        if offerToModes({ mode, model in mode.handle(action: action, in: model) }) { return }
        if let overlay = action.overlay { return open(overlay.init(in: self)) }
        switch action.row.group {
        case .time: performTimeAction(action)
        case .cluster: performClusterAction(action)
        case .looking: performViewAction(action)
        case .program: performProgramAction(action)
        case .travel: performTravelAction(action)
        case .presenting: performPresentationAction(action)
        }
    }

    mutating func perform(_ item: MenuItem) {
        switch item.effect {
        case .action(let action): update(action)
        case .command(let command): performAimed(command)
        case .commands(let commands):
            let start = player.checkpoint
            for command in commands { perform(command) }
            player.joinSteps(since: start)
        case .draft(let text, let suggestion):
            open(Prompt(.command, text: text, suggestion: suggestion))
        }
    }

    mutating func click(_ target: PointerTarget?) {
        input.chosenNode = nil
        switch target {
        case .action(let action): return trigger(action)
        case nil: return
        case .pane(let pane), .tab(let pane): selection.focus(on: pane, in: world)
        case .moment(let moves, let time):
            jump(toMove: moves, clock: time)
            showPosition()
        case .node(let node): (selectedNode, input.chosenNode) = (node, node)
        case .entry(let node, let index):
            selection.focus = .log
            selectedNode = node
            selection.logCursor = index
        case .ballot(let node, let campaign):
            selectedNode = node
            selection.select(campaign: campaign)
        case .message(let number):
            selection.focus = .messages
            selection.message = number
        case .row(let row):
            selection.focus = .history
            selectedRow = row
        case .pastEntry(let entry):
            selection.focus = .history
            select(entry)
        }
    }

    private mutating func performTimeAction(_ action: Action) {
        let detail = playback.detail
        switch action {
        case .playOrPause:
            guard playback.isPlaying else { return play() }
            pause()
            player.halt(l10n)
        case .slower, .faster:
            let change = action == .slower ? -1 : 1
            showNotice(playback.changeSpeed(by: change, from: divisor, l10n))
        case .stepForward: step { $0.stepForward(to: StepTarget(detail)) }
        case .stepBack: step { $0.stepBack(to: StepTarget(detail)) }
        case .storyForward:
            if let condition = runner.stopCondition {
                return backend.run(until: condition, in: &self)
            }
            step { $0.stepForward(to: .rows(.story)) }
        case .storyBack:
            if let condition = runner.stopCondition { return goBack(to: condition) }
            step { $0.stepBack(to: .rows(.story)) }
        case .overrule: perform(Command.goOn)
        case .nodeForward: step { $0.stepForward(to: .rows(detail, of: $0.target)) }
        case .nodeBack: step { $0.stepBack(to: .rows(detail, of: $0.target)) }
        case .tick:
            step { $0.perform(Command.step(count: 1, .tick)) }
            if !input.hasError, lessonState.tour == nil {
                showNotice(player.nextTimeoutNotice(l10n))
            }
        case .tickBack: step { $0.player.tickBack($0.l10n) }
        case .goStart: jump(toMove: 0, clock: .start)
        case .goTip: jump(toMove: history.tipMoves)
        case .detail:
            player.cycleDetail()
            selectedRow = nil
            showNotice(l10n.say("notice.detail", ["detail": playback.detail.name(l10n)]))
        default: break
        }
    }

    private mutating func performTravelAction(_ action: Action) {
        switch action {
        case .previousMark: if let mark = player.previousMark { jump(to: mark) }
        case .nextMark: if let mark = player.nextMark { jump(to: mark) }
        case .setMark: open(Prompt(.mark))
        case .goToMark: open(Prompt(.goToMark))
        case .visitedBack, .visitedForward: revisit(forward: action == .visitedForward)
        case .reveal: playback.isForecastShown.toggle()
        case .nameBranch:
            open(Prompt(.rename(history.branch.name), suggestion: history.branch.name))
        case .whatIf: listEntries()
        case .remove: if let entry = selectedEntry { change(entry, to: nil) }
        case .edit, .insert:
            pause()
            let entry = action == .edit ? entryToEdit : nil
            open(Prompt(.edit(entry), text: entry.map(text) ?? ""))
        default: break
        }
    }

    private mutating func performClusterAction(_ action: Action) {
        switch action {
        case .propose:
            guard let node = proposalTarget else { return }
            open(Prompt(.propose(node), suggestion: nextProposal))
        case .proposeTen: if let node = proposalTarget { proposeTen(at: node) }
        case .partition: open(Prompt(.partition([])))
        case .members:
            let change = world.suggestedChange(for: selectedNode)
            let isReady = selectedNode != nil || world.configuration.isJoint
            open(
                Prompt(
                    .command, text: "change leader " + (isReady ? "\(change) " : "")))
        case .alignTimers:
            let origin = history.moves
            player.deliverMessagesThatResetTimers()
            perform(.timers(.align))
            player.extendLastStep(backTo: origin)
        case .addNode:
            let new = world.nextNode
            if let new { perform(.add(new)) }
            if let new, world.node(new) != nil { selectedNode = new }
        default:
            if let command = action.command(in: self) { performAimed(command) }
        }
    }

    /// Proposes ten values large enough to fill snapshot chunks. One step back undoes all of them.
    private mutating func proposeTen(at node: NodeID) {
        let (keys, start) = (nextBatchKeys, player.checkpoint)
        // An attached store takes only short values.
        let value: ProposedValue =
            world.attachedStore == nil ? .filler(size: 1_024) : .bytes(Array("1".utf8))
        for key in keys {
            let put: ProposedOperation = .put(key: Array(key.utf8), value: value)
            performAimed(.propose(.node(node), .operation(put)))
        }
        player.joinSteps(since: start)
        if input.notice?.isError == false {
            let size: Int = value.bytes.count
            var text: String = l10n.say(
                "notice.proposedTen",
                ["node": node, "first": keys[0], "last": keys[9], "size": l10n.size(size)])
            let isSomeoneAway: Bool =
                world.partitionGroups.count > 1 || world.nodes.contains { !$0.isUp }
            if isSomeoneAway, !world.isObserved, lessonState.tour == nil, world.options.gcLimit > 0
            {
                text += ". " + l10n.say("notice.howToSnapshot", ["limit": world.options.gcLimit])
            }
            showNotice(text)
        }
    }

    private mutating func performProgramAction(_ action: Action) {
        switch action {
        case .command: open(Prompt(.command))
        case .rebuild: perform("rebuild")
        case .back: stepOut()
        case .hints:
            preferences.showsHints.toggle()
            guard !preferences.showsHints else { return }
            showNotice(l10n.say("notice.hintsOff", ["key": l10n.key(.hints)]))
        case .mouse:
            // While mouse capture is off, the terminal can select text.
            preferences.usesMouse?.toggle()
            showNotice(
                preferences.usesMouse == true
                    ? l10n.say("notice.mouseOn") : l10n.say("notice.mouseOff"))
        case .suspend: wantsSuspend = true
        case .quit: hasQuit = true
        default: break
        }
    }

    /// Backs out one level, innermost first.
    private mutating func stepOut() {
        if stepOutOfCause() || returnFromAnswer() || selection.stepOut() { return }
        if !filter.isEmpty {
            filter = HistoryFilter()
        } else if !input.search.isEmpty {
            input.search = ""
        } else if selectedNode != nil {
            selectedNode = nil
        } else {
            let endsTour: Bool = lessonState.tour != nil
            if endsTour { endTour() }
            if canLeaveLesson { leaveLesson() }
            if endsTour { showNotice(l10n.say("tour.theTourIsOver")) }
        }
    }

    // MARK: The view

    private mutating func performViewAction(_ action: Action) {
        if let node = action.selectedNode {
            selectedNode = node
            return
        }
        switch action {
        case .nextPane, .previousPane:
            let panes = layout?.reachable ?? PaneName.allCases
            selection.moveFocus(by: action == .nextPane ? 1 : -1, among: panes, in: world)
        case .nextView, .previousView:
            let isHidden = layout?.rect(of: .messages) == nil
            selection.cycleSide(by: action == .nextView ? 1 : -1, isHidden: isHidden, in: world)
        case .zoom: selection.isZoomed.toggle()
        case .up, .down, .pageUp, .pageDown, .halfPageUp, .halfPageDown:
            let turnsPages = [.pageUp, .pageDown].contains(action) && pageKeysTurnPages
            if turnsPages, turnPage(forward: action == .pageDown) { return }
            if let rows = rowsMoved(by: action) { moveSelection(in: selection.focus, by: rows) }
        case .left, .right: moveInLog(by: action == .left ? -1 : 1)
        case .logStart: selection.toggleLogStart(in: world)
        case .selectLeader: (selectedNode, selection.isLeaderChosen) = (world.leader, true)
        case .filter:
            // The trailing space lets the user type another word right away.
            open(
                Prompt(
                    .filter, text: filter.isEmpty ? "" : filter.text(l10n) + " "))
        case .copy: copyFocusedPane()
        case .why: followCause()
        case .whyNot: whyNot()
        case .inspect: apply(Inspector(model: self).openSelection())
        case .inspectMessage:
            pause()
            guard let message = nextMessageToInspect else { return }
            apply(Inspector(model: self).open(message: message))
        case .search: open(Prompt(.search))
        case .searchNext: findNext(forward: true)
        case .searchPrevious: findNext(forward: false)
        default: break
        }
    }

    private mutating func moveInLog(by change: Int) {
        let before: Selection = selection
        selection.moveInLog(by: change, in: world)
        guard selection == before, selection.focus != .log else { return }
        showNotice(
            l10n.say(
                "notice.nothingToScroll",
                ["forward": l10n.key(.stepForward), "back": l10n.key(.stepBack)]))
    }

    /// The number of rows in one page of the focused pane.
    private var page: Int {
        max(1, (inside(of: selection.focus)?.height ?? 10) - 2)
    }

    /// How many rows down an action moves in the focused pane; nil if it is not such a move.
    func rowsMoved(by action: Action) -> Int? {
        switch action {
        case .up: -1
        case .down: 1
        case .pageUp: -page
        case .pageDown: page
        case .halfPageUp: -max(1, page / 2)
        case .halfPageDown: max(1, page / 2)
        default: nil
        }
    }

    mutating func moveSelection(in pane: PaneName, by change: Int) {
        switch pane {
        case .nodes, .log: selection.moveNode(by: change, in: world)
        case .messages: selection.side.pane(in: world).move(&self, by: change)
        case .history where abs(change) == 1: moveLine(by: change)
        case .history, .why, .time: moveRow(by: change)
        case .snapshots:
            selection.snapshotsOffset = scrolled(
                selection.snapshotsOffset, by: change, of: .snapshots, in: .snapshots)
        case .invariants: break
        }
    }

    /// Selects the neighboring line of History, which may be an entry between two rows.
    private mutating func moveLine(by change: Int) {
        switch HistoryLine.neighbor(in: self, by: change) {
        case .entry(let entry):
            select(entry)
            // Without the focus, History has no lines for entries.
            if selection.focus != .history { selection.entry = nil }
        case .row(let row): selectedRow = row
        case nil: selectedRow = nil
        }
    }

    /// Selects another row. Moving past the newest one goes back to following the newest.
    private mutating func moveRow(by change: Int) {
        let rows = visibleRows
        guard !rows.isEmpty else { return }
        let next = (selectedRow.flatMap(rows.offset) ?? rows.count) + change
        selectedRow = next >= rows.count ? nil : rows[max(0, next)]
    }

    mutating func scrollSide(by change: Int) {
        selection.sideOffset = scrolled(
            selection.sideOffset, by: change, of: selection.side, in: .messages)
    }

    /// A view's new scroll offset, limited to what its pane's current size allows.
    private func scrolled(_ offset: Int, by change: Int, of view: SideView, in pane: PaneName)
        -> Int
    {
        let last =
            inside(of: pane).map { view.pane(in: world).init(model: self).lastOffset(in: $0) } ?? 0
        return min(max(0, min(offset, last) + change), last)
    }

    /// The area inside a pane's frame; nil if the pane is not on the screen.
    func inside(of pane: PaneName) -> Rect? {
        layout.flatMap { layout in layout.slots.first { $0.pane == pane }.map(layout.inside) }
    }

    /// Copies the text of the focused pane to the clipboard.
    private mutating func copyFocusedPane() {
        guard let rect = inside(of: selection.focus == .log ? .nodes : selection.focus) else {
            return
        }
        var buffer = ScreenBuffer(size: size, glyphs: glyphs)
        RootView(self).render(in: buffer.bounds, on: &buffer)
        let text = buffer.text(in: rect)
        input.clipboard = text
        let title = selection.focus.title(side: selection.side, l10n)
        let lines = text.split(separator: "\n").count
        showNotice(l10n.say("screen.linesCopiedWhereThe", ["title": title, "lines": lines]))
    }

    /// Selects a history row, raising the level of detail or clearing the filter if either hides
    /// it.
    mutating func select(row: Int) {
        selectedRow = row
        playback.detail = max(playback.detail, story.rows[row].level)
        if !filter.isEmpty, !filter.shows(story.rows[row], of: story.events, l10n) {
            filter = HistoryFilter()
        }
    }

    /// Shows only some rows of the history; an empty line shows all.
    mutating func filter(by line: String) {
        filter = HistoryFilter(line, among: world.nodes.map(\.id))
        selectedRow = nil
    }

    /// Selects the next or previous history row that contains the search text.
    private mutating func findNext(forward: Bool) {
        scanWholeBranch()
        let rows = visibleRows
        let here = selectedRow ?? story.rows.endIndex
        let needle = input.search.lowercased()
        let ordered = forward ? rows.filter { $0 > here } : rows.filter { $0 < here }.reversed()
        for row in ordered
        where headline(of: story.rows[row]).lowercased().containsSubstring(needle) {
            selectedRow = row
            selection.focus = .history
            return
        }
        guard let entry = nextMatch(among: pastEntries(withActions: false), forward: forward) else {
            return showNotice(noMatch(forward: forward))
        }
        selection.focus = .history
        select(entry)
    }

    func noMatch(forward: Bool) -> Notice {
        .error(
            l10n.say(
                forward ? "notice.noLaterRowSays" : "notice.noEarlierRowSays",
                ["search": input.search]))
    }
}
