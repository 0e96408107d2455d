import Debugger
import Localization
import Narrators
import Panes
import RaftSim
import TerminalUI
import UIState

/// The bottom of the stack: keys trigger their actions, and the mouse acts on the panes.
struct PanesMode: Mode {
    let layer = ModeLayer.panes

    func handle(_ typed: Key, in state: ScreenState) -> [Effect]? {
        let keyMap = state.preferences.keyMap
        let key = keyMap.boundForm(of: typed)
        if keyMap.startsPair(key) { return [.open(KeyChord(first: key))] }
        if let turn = pageTurn(for: key, in: state) { return [.trigger(turn)] }
        // Some remotes turn pages with the tick key. An experiment needs it for ticks.
        let ticks = state.isExperimenting && keyMap.action(of: key) == .tick
        guard let action = keyMap.action(of: key, isPresenting: state.isPresenting && !ticks) else {
            return [.show(.unboundKey(named: key.name, state.l10n))]
        }
        return [.trigger(action)]
    }

    /// The tour's page keys, and the arrows that many remotes send. The arrows keep their usual
    /// meaning once the user has moved the cursor with other keys.
    private func pageTurn(for key: Key, in state: ScreenState) -> Action? {
        let keyMap: KeyMap = state.preferences.keyMap
        let isTour: Bool = state.lessonState.shownTour != nil
        switch keyMap.action(of: key) {
        case .pageDown where isTour || state.lessonState.hasLeftTour: return .nextStop
        case .pageUp where isTour: return .previousStop
        case .left, .right:
            let hasCursor: Bool =
                state.selectedCampaign != nil
                || state.selection.focus == .log && !state.selection.isLogLookedAt
            guard isTour || state.isOnScript, !hasCursor else { return nil }
            return key == .right ? .nextStop : key == .left ? .previousStop : nil
        default: return nil
        }
    }

    /// A paste that no other mode wants goes into a new prompt, so it never triggers key bindings.
    func handle(paste text: String, in state: ScreenState) -> [Effect]? {
        [.closeOverlays, .setPlaying(false), .open(Prompt(.command)), .resend(.paste(text))]
    }

    func handle(mouse event: MouseEvent, in state: ScreenState) -> [Effect]? {
        let view = RootView(state)
        let target: PointerTarget? = view.target(at: event.point)
        switch event.kind {
        case .click, .doubleClick: return click(on: target, in: view)
        case .rightClick: return ShortMenu.open(for: target, at: event.point, in: state)
        case .grab:
            // A finger is wider than the timeline is high.
            guard let timeline = view.timeline, timeline.isNear(event.point) else { return [] }
            return click(on: timeline.scale.moment(at: event.point.x, in: state.history), in: view)
        case .drag: return []
        case .wheelUp, .wheelDown:
            let rows: Int = event.scrolledRows ?? 0
            if case .cluster(.entry) = target {
                var selection = state.selection
                selection.scrollLog(by: rows, in: state.world)
                return [.setSelection(selection)]
            }
            // The wheel scrolls the pane under the pointer; the focus stays where it is.
            return state.layout?.slot(at: event.point).map { [.scroll($0.pane, by: rows)] }
        }
    }

    private func click(on target: PointerTarget?, in view: RootView) -> [Effect] {
        switch target {
        case .moment: [.click(target)] + (view.timeline.map { [.open(TimeDrag($0.scale))] } ?? [])
        // It would arrive before the user could act on it.
        case .cluster(.message): [.pause, .click(target)]
        default: [.click(target)]
        }
    }

    // MARK: Hints

    func hints(in state: ScreenState) -> Hints? {
        // This saves an export the work in each of its frames.
        guard state.preferences.showsKeys else { return nil }
        if let actions = state.tourHints { return .actions(actions) }
        // On a lesson's page, the script has chosen the view, and the page keys matter most.
        let hasOwnView: Bool = state.wayOut != nil && !state.isOnScript
        let canGoBack: Bool = hasOwnView || state.stepBeforeAnswer != nil || state.canLeaveLesson
        let back: [Action] = canGoBack ? [.back] : []
        if state.isChoosing, !state.isOnScript { return .actions(choosingActions(in: state)) }
        let targeted: [Action] = ActionList.edits(in: state) + (hasOwnView ? aimed(in: state) : [])
        if !targeted.isEmpty {
            return .actions(
                back + targeted + [.playOrPause, .stepForward, .stepBack, .help, .quit])
        }
        if state.isPresenting, !state.isExperimenting {
            return .actions(back + pageActions(in: state))
        }
        return .usual(last: lastActions(in: state, back: back))
    }

    /// The keys of the manual pace. None of them plays or steps, because nothing would happen.
    private func choosingActions(in state: ScreenState) -> [Action] {
        let starting: [Action] = state.world.leaders.isEmpty ? [.campaign] : [.beat, .propose]
        var aimed: [Action] = starting
        if state.hasChosenNode {
            aimed = [.campaign, .fault, .back] + starting
        } else if state.messageInFocus != nil {
            aimed = [.deliver, .fault, .duplicate]
        }
        let way: [Action] = state.world.verdict.isStopped ? [.overrule] : []
        return way + aimed + [.why, .stepBack, .menu] + starting + [.back, .help, .quit]
    }

    /// The keys for a selected message or link, which have other meanings then.
    private func aimed(in state: ScreenState) -> [Action] {
        if state.selection.isAmongLinks { return [.menu, .nextView, .fault] }
        guard state.messageInFocus != nil else { return [] }
        return state.isAmongMessages ? [.fault, .deliver, .menu] : [.menu, .deliver, .fault]
    }

    private func pageActions(in state: ScreenState) -> [Action] {
        let turning: [Action] =
            [.nextStop] + (state.isAtLessonEnd ? [.lessons] : []) + [.previousStop, .playOrPause]
        // An exercise is solved by acting on the cluster, and a reader takes over a page to do so.
        let isForActing: Bool = state.hasGoals || state.preferences.host.hasButtons
        let acting: [Action] = isForActing ? [.fault, .partition, .propose] : []
        guard state.focusedPage == nil else { return turning + acting + [.help] }
        return turning + acting + [
            .resetScene, .reveal, .present, .stepForward, .stepBack, .help, .quit,
        ]
    }

    /// The way out of a violation, an experiment or a view comes first, and then the repairs.
    private func lastActions(in state: ScreenState, back: [Action]) -> [Action] {
        var actions: [Action] = [.overrule]
        if state.world.stoppingFinding != nil { actions += [.source, .rebuild] }
        if state.lacksChoice { actions.append(.deliver) }
        if state.isExperimenting { actions.append(.nextStop) }
        if state.selection.focus != .nodes { actions += back }
        actions += state.isAmongMessages ? [.healAll] : [.healAll, .undo]
        if state.lessonState.hasLeftTour { actions.append(.nextStop) }
        if state.playback.jumps.leaves(state.history.current) { actions.append(.visitedBack) }
        if state.selection.focus == .messages { actions.append(.nextView) }
        return (actions + back).uniqued().filter { $0.disabledReason(in: state) == nil }
    }
}

extension MouseEvent {
    /// By how many rows the wheel scrolls down; nil for anything else.
    var scrolledRows: Int? {
        switch kind {
        case .wheelUp: -1
        case .wheelDown: 1
        case .click, .doubleClick, .rightClick, .grab, .drag: nil
        }
    }
}

extension Notice {
    static func unboundKey(named name: String, _ l10n: Localizer) -> Notice {
        Notice(l10n.say("notice.noSuchKey", "key" => name, "help" => l10n.key(.help)))
    }
}
