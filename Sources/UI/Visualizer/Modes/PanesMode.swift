import Debugger
import Localization
import Narrators
import RaftSim
import TerminalUI

/// The bottom of the stack: keys trigger their actions, and the mouse acts on the panes.
struct PanesMode: Mode {
    let layer = ModeLayer.panes

    func handle(_ typed: Key, in model: Model) -> [Effect]? {
        let keyMap = model.preferences.keyMap
        let key = keyMap.boundForm(of: typed)
        if keyMap.startsPair(key) { return [.open(KeyChord(first: key))] }
        if let turn = pageTurn(for: key, in: model) { return [.trigger(turn)] }
        // Some remotes turn pages with the tick key. An experiment needs it for ticks.
        let ticks = model.isExperimenting && keyMap.action(of: key) == .tick
        guard let action = keyMap.action(of: key, isPresenting: model.isPresenting && !ticks) else {
            return [.show(.unboundKey(named: key.name, model.l10n))]
        }
        return [.trigger(action)]
    }

    /// The tour's page keys, and the arrows that many remotes send. The arrows keep their usual
    /// meaning once the user has moved the cursor with other keys.
    private func pageTurn(for key: Key, in model: Model) -> Action? {
        let keyMap: KeyMap = model.preferences.keyMap
        let isTour: Bool = model.lessonState.shownTour != nil
        switch keyMap.action(of: key) {
        case .pageDown where isTour || model.lessonState.hasLeftTour: return .nextStop
        case .pageUp where isTour: return .previousStop
        case .left, .right:
            let hasCursor: Bool =
                model.selectedCampaign != nil
                || model.selection.focus == .log && !model.selection.isLogLookedAt
            guard isTour || model.isOnScript, !hasCursor else { return nil }
            return key == .right ? .nextStop : key == .left ? .previousStop : nil
        default: return nil
        }
    }

    /// A paste that no other mode wants goes into a new prompt, so it never triggers key bindings.
    func handle(paste text: String, in model: Model) -> [Effect]? {
        [.closeOverlays, .setPlaying(false), .open(Prompt(.command)), .resend(.paste(text))]
    }

    func handle(mouse event: MouseEvent, in model: Model) -> [Effect]? {
        let target = RootView(model).target(at: event.point)
        if event.kind == .rightClick { return openMenu(for: target, in: model) }
        let pane = model.layout?.slot(at: event.point)?.pane
        guard let rows = event.scrolledRows else {
            // A click on a wire also opens the message; in the Messages pane, it only selects.
            guard pane == .nodes, case .cluster(.message(let number)) = target else {
                return [.click(target)]
            }
            return [.click(target), .pause] + Inspector(model: model).open(message: number)
        }
        if case .cluster(.entry) = target {
            var selection = model.selection
            selection.scrollLog(by: rows, in: model.world)
            return [.setSelection(selection)]
        }
        // The wheel scrolls the pane under the pointer; the focus stays where it is.
        return pane.map { [.scroll($0, by: rows)] }
    }

    /// Selects the node or the message under the pointer, and opens its menu.
    private func openMenu(for target: PointerTarget?, in model: Model) -> [Effect] {
        guard case .cluster(let subject)? = target else { return [] }
        var chosen: Model = model
        switch subject {
        case .message(let number):
            guard model.world.network.flight(number) != nil else {
                return [
                    .show(.error(model.l10n.say("disabled.messageIsGone", "message" => number)))
                ]
            }
            chosen.selection.show(side: .messages)
            chosen.selection.message = number
        case .node(let node), .entry(let node, _), .ballot(let node, _):
            chosen.selectedNode = node
            if chosen.messageInFocus != nil { chosen.selection.show(side: nil) }
        }
        return [.setSelection(chosen.selection), .open(MenuOverlay(sparingPictureIn: model))]
    }

    // MARK: Hints

    func hints(in model: Model) -> Hints? {
        // This saves an export the work in each of its frames.
        guard model.preferences.showsKeys else { return nil }
        if let actions = model.tourHints { return .actions(actions) }
        // On a lesson's page, the script has chosen the view, and the page keys matter most.
        let hasOwnView: Bool = model.wayOut != nil && !model.isOnScript
        let canGoBack: Bool = hasOwnView || model.stepBeforeAnswer != nil || model.canLeaveLesson
        let back: [Action] = canGoBack ? [.back] : []
        if model.isChoosing, !model.isOnScript { return .actions(choosingActions(in: model)) }
        let targeted: [Action] = ActionList.edits(in: model) + (hasOwnView ? aimed(in: model) : [])
        if !targeted.isEmpty {
            return .actions(
                back + targeted + [.playOrPause, .stepForward, .stepBack, .help, .quit])
        }
        if model.isPresenting, !model.isExperimenting {
            return .actions(back + pageActions(in: model))
        }
        return .usual(last: lastActions(in: model, back: back))
    }

    /// The keys of the manual pace. None of them plays or steps, because nothing would happen.
    private func choosingActions(in model: Model) -> [Action] {
        let starting: [Action] = model.world.leaders.isEmpty ? [.campaign] : [.beat, .propose]
        var aimed: [Action] = starting
        if model.hasChosenNode {
            aimed = [.campaign, .fault, .back] + starting
        } else if model.messageInFocus != nil {
            aimed = [.deliver, .fault, .duplicate]
        }
        let way: [Action] = model.world.verdict.isStopped ? [.overrule] : []
        return way + aimed + [.why, .stepBack, .menu] + starting + [.back, .help, .quit]
    }

    /// The keys for a selected message or link, which have other meanings then.
    private func aimed(in model: Model) -> [Action] {
        if model.selection.isAmongLinks { return [.menu, .nextView, .fault] }
        guard model.messageInFocus != nil else { return [] }
        return model.isAmongMessages ? [.fault, .deliver, .menu] : [.menu, .deliver, .fault]
    }

    private func pageActions(in model: Model) -> [Action] {
        let turning: [Action] =
            [.nextStop] + (model.isAtLessonEnd ? [.lessons] : []) + [.previousStop, .playOrPause]
        guard model.focusedPage == nil else { return turning + [.help] }
        return turning + [.resetScene, .reveal, .present, .stepForward, .stepBack, .help, .quit]
    }

    /// The way out of a violation, an experiment or a view comes first, and then the repairs.
    private func lastActions(in model: Model, back: [Action]) -> [Action] {
        var actions: [Action] = [.overrule]
        if model.world.stoppingFinding != nil { actions += [.source, .rebuild] }
        if model.lacksChoice { actions.append(.deliver) }
        if model.isExperimenting { actions.append(.nextStop) }
        if model.selection.focus != .nodes { actions += back }
        actions += model.isAmongMessages ? [.healAll] : [.healAll, .undo]
        if model.lessonState.hasLeftTour { actions.append(.nextStop) }
        if model.playback.jumps.leaves(model.history.current) { actions.append(.visitedBack) }
        if model.selection.focus == .messages { actions.append(.nextView) }
        return (actions + back).uniqued().filter { $0.disabledReason(in: model) == nil }
    }
}

extension MouseEvent {
    /// By how many rows the wheel scrolls down; nil for a click.
    var scrolledRows: Int? {
        switch kind {
        case .wheelUp: -1
        case .wheelDown: 1
        case .click, .rightClick: nil
        }
    }
}

extension Notice {
    static func unboundKey(named name: String, _ l10n: Localizer) -> Notice {
        Notice(l10n.say("notice.noSuchKey", "key" => name, "help" => l10n.key(.help)))
    }
}

extension Model {
    /// What escape undoes in the view, in a word or two; nil if the view is the usual one.
    var wayOut: String? {
        var inner: Selection = selection
        if !hasChosenNode, inner.stepOut() { return l10n.say("status.close") }
        if !filter.isEmpty || !input.search.isEmpty { return l10n.say("status.clear") }
        return selectedNode.map { l10n.say("status.deselect", "node" => $0) }
    }
}
