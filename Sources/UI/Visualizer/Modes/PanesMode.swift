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
        // Some remotes turn pages with the tick key. An experiment needs it for ticks.
        let ticks = model.isExperimenting && keyMap.action(of: key) == .tick
        guard let action = keyMap.action(of: key, isPresenting: model.isPresenting && !ticks) else {
            return [.show(.unboundKey(named: key.name, model.l10n))]
        }
        return [.trigger(action)]
    }

    /// A paste that no other mode wants goes into a new prompt, so it never triggers key bindings.
    func handle(paste text: String, in model: Model) -> [Effect]? {
        [.closeOverlays, .setPlaying(false), .open(Prompt(.command)), .resend(.paste(text))]
    }

    func handle(mouse event: MouseEvent, in model: Model) -> [Effect]? {
        let target = RootView(model).target(at: event.point)
        let pane = model.layout?.slot(at: event.point)?.pane
        guard let rows = event.scrolledRows else {
            // A click on a wire also opens the message; in the Messages pane, it only selects.
            guard pane == .nodes, case .message(let number) = target else {
                return [.click(target)]
            }
            return [.click(target), .pause] + Inspector(model: model).open(message: number)
        }
        if case .entry = target {
            var selection = model.selection
            selection.scrollLog(by: rows, in: model.world)
            return [.setSelection(selection)]
        }
        // The wheel scrolls the pane under the pointer; the focus stays where it is.
        return pane.map { [.scroll($0, by: rows)] }
    }

    // MARK: Hints

    func hints(in model: Model) -> Hints? {
        // This saves an export the work in each of its frames.
        guard model.preferences.showsKeys else { return nil }
        if let tour = model.lessonState.tour { return .actions(tour.hintedActions) }
        var actions: [Action] = ActionList.edits(in: model)
        if model.stepBeforeAnswer != nil || model.canLeaveLesson { actions.append(.back) }
        if model.world.stoppingFinding != nil { actions += [.source, .rebuild] }
        if model.isAtLessonEnd { actions += [.nextStop, .lessons] }
        actions += usualActions(in: model)
        let canUndo = model.playback.jumps.undoes(on: model.history.current)
        return .actions(actions.uniqued().filter { $0 != .visitedBack || canUndo })
    }

    private func usualActions(in model: Model) -> [Action] {
        let browsing: [Action] = [.search, .filter, .zoom, .nextPane]
        if model.isExperimenting {
            let first: [Action] = [
                .nextStop, .overrule, .visitedBack, .playOrPause, .stepForward, .tick,
            ]
            return first + everydayActions(in: model) + browsing
        }
        if model.isPresenting {
            guard model.focusedPage == nil else { return [.nextStop, .previousStop, .help] }
            let first: [Action] = [.nextStop, .previousStop, .resetScene, .reveal, .present]
            return first + everydayActions(in: model)
        }
        // Without a leader a proposal goes nowhere, so its hint makes room for the what-if key.
        let prefersWhatIf =
            model.world.currentLeader == nil && Action.whatIf.disabledReason(in: model) == nil
        return everydayActions(in: model).filter { $0 != .propose || !prefersWhatIf } + browsing
    }

    /// While there is a fault, the key that repairs it comes before the keys that cause more.
    private func everydayActions(in model: Model) -> [Action] {
        let canRestart = !model.isAmongMessages && Action.undo.disabledReason(in: model) == nil
        let repairs: [Action] =
            (model.world.partitionGroups.count > 1 ? [.healAll] : []) + (canRestart ? [.undo] : [])
        let rest: [Action] = [
            .visitedBack, .help, .quit, .whatIf, .fault, .partition, .inspect, .inspectMessage,
            .undo, .detail, .isolate, .campaign, .why, .menu, .command,
        ]
        return [.overrule, .playOrPause, .stepForward, .stepBack, .propose]
            + (repairs.isEmpty || model.isAmongMessages ? [.fault] : repairs) + rest
    }
}

extension Tour {
    /// The keys that the current step asks for, and those that lead out of the tour.
    var hintedActions: [Action] {
        let own: [Action] = step.actions.isEmpty ? [.playOrPause] : step.actions
        return (own + [.back, .help, .quit]).uniqued()
    }
}

extension MouseEvent {
    /// By how many rows the wheel scrolls down; nil for a click.
    var scrolledRows: Int? {
        switch kind {
        case .wheelUp: -1
        case .wheelDown: 1
        case .click: nil
        }
    }
}

extension Notice {
    static func unboundKey(named name: String, _ l10n: Localizer) -> Notice {
        Notice(l10n.say("notice.noSuchKey", ["key": name, "help": l10n.key(.help)]))
    }
}
