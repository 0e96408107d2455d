import Localization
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
        if offerToModes(.action(action)) { return }
        performUnclaimed(action)
    }

    /// The switch has no `default`, so that a new action doesn't compile until it is handled.
    private mutating func performUnclaimed(_ action: Action) {
        switch action {
        case .playOrPause: playOrPause()
        case .slower, .faster: changeSpeed(isFaster: action == .faster)
        case .stepForward, .stepBack: step(forward: action == .stepForward)
        case .nodeForward, .nodeBack: step(forward: action == .nodeForward, at: target)
        case .storyForward, .storyBack: continueStory(forward: action == .storyForward)
        case .tick, .tickBack: tick(forward: action == .tick)
        case .goStart: jump(toMove: 0, clock: .start)
        case .goTip: jump(toMove: history.tipMoves)
        case .detail: cycleDetail()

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
        case .edit, .insert: askForChange(of: action == .edit ? entryToEdit : nil)
        case .moveEarlier: if let entry = selectedEntry { move(entry, .earlier) }
        case .moveLater: if let entry = selectedEntry { move(entry, .later) }

        case .propose:
            if let node = proposalTarget { open(Prompt(.propose(node), suggestion: nextProposal)) }
        case .proposeTen: if let node = proposalTarget { proposeTen(at: node) }
        case .partition: open(Prompt(.partition([])))
        case .members: askForMembershipChange()
        case .alignTimers: alignTimers()
        case .addNode: addNode()
        case .deliver where lacksChoice: startChoosing()
        case .fault, .undo, .deliver, .duplicate, .campaign, .freeze, .thaw, .isolate, .healAll,
            .transfer, .spreadTimers, .overrule, .beat:
            if let command = action.command(in: self) { performAimed(command) }

        case .select1, .select2, .select3, .select4, .select5, .select6, .select7, .select8,
            .select9:
            selectedNode = action.selectedNode
        case .selectLeader: (selectedNode, selection.isLeaderChosen) = (world.leader, true)
        case .nextPane, .previousPane: moveFocus(by: action == .nextPane ? 1 : -1)
        case .nextView, .previousView: cycleSideView(by: action == .nextView ? 1 : -1)
        case .zoom: selection.isZoomed.toggle()
        case .picture: switchPicture()
        case .up, .down, .pageUp, .pageDown, .halfPageUp, .halfPageDown: moveVertically(action)
        case .left, .right: moveInLog(by: action == .left ? -1 : 1)
        case .logStart: selection.toggleLogStart(in: world)
        case .filter: askForFilter()
        case .copy: copyFocusedPane()
        case .why: followCause()
        case .whyNot: whyNot()
        case .inspect: inspectSelection()
        case .inspectMessage: inspectNextMessage()
        case .search: open(Prompt(.search))
        case .searchNext, .searchPrevious: findNext(forward: action == .searchNext)

        case .branchTree: open(BranchTree(in: self))
        case .help: open(HelpOverlay(in: self))
        case .lessons: open(LessonList(in: self))
        case .tour: if lessonState.tour == nil { openTour() } else { goToNextStop() }
        case .menu: open(MenuOverlay(in: self))
        case .theme: open(ThemePicker(in: self))

        case .command: open(Prompt(.command))
        case .rebuild: backend.requestBuild(in: &self)
        case .source, .breakpoint, .editor: _ = source?.perform(action, in: &self)
        case .back: stepOut()
        case .hints: cycleHints()
        case .mouse: toggleMouse()
        case .suspend: requestSuspension()
        case .quit: hasQuit = true

        case .present: togglePresentation()
        case .nextStop: goToNextStop()
        case .previousStop: goToPreviousStop()
        case .resetScene: returnToStop()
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
        case .newCaption: return open(Prompt(.command, text: "say "))
        case nil: return
        case .pane(let pane), .tab(let pane): selection.focus(on: pane, in: world)
        case .view(let view): showNamedView(view)
        case .moment(let moves, let time):
            jump(toMove: moves, clock: time)
            showPosition()
        case .cluster(.node(let node)): (selectedNode, input.chosenNode) = (node, node)
        case .cluster(.entry(let node, let index)):
            selection.focus = .log
            selectedNode = node
            selection.logCursor = index
        case .cluster(.ballot(let node, let campaign)):
            selectedNode = node
            selection.select(campaign: campaign)
        case .cluster(.message(let number)):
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

    mutating func requestSuspension() {
        if let reason = preferences.host.refusal(of: .suspend, l10n) { return showError(reason) }
        wantsSuspend = true
    }

    /// Goes from the brief legend to the full one, then to no hints at all, and back.
    private mutating func cycleHints() {
        if preferences.hasFullLegend {
            preferences.hasFullLegend = false
            preferences.showsHints = false
            showNotice(l10n.say("notice.hintsOff", "key" => l10n.key(.hints)))
        } else if preferences.showsHints {
            preferences.hasFullLegend = true
            showNotice(l10n.say("notice.fullLegend", "key" => l10n.key(.hints)))
        } else {
            preferences.showsHints = true
        }
    }

    /// While mouse capture is off, the terminal can select text.
    private mutating func toggleMouse() {
        preferences.usesMouse?.toggle()
        showNotice(l10n.say(preferences.usesMouse == true ? "notice.mouseOn" : "notice.mouseOff"))
    }

    /// Backs out one level, innermost first.
    private mutating func stepOut() {
        if stepOutOfCause() || returnFromAnswer() { return }
        if hasChosenNode || hasInterruptedChoice { return startChoosing() }
        // This escape was meant to deselect the node, and not to close the list.
        if input.returnedToMessages.take() == history.place, isChoosing { return }
        if selection.stepOut() { return }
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
}
