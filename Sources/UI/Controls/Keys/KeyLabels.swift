import Localization
import Narrators
import RaftSim
import TerminalUI
import UIState

/// The words beside the keys of the key bar.
struct KeyLabels: StateLocalizing {
    @Shared var state: ScreenState
    var namesNodes = true

    /// The width of an action's other labels in this cluster, so that its place can stay the same.
    func reservedWidth(for action: Action) -> Int {
        let longest: NodeID = state.world.nodes.last?.id ?? NodeID(1)
        let other: String =
            switch action {
            case .playOrPause: say("status.pause")
            case .propose where namesNodes: say("status.propose", "node" => longest)
            case .fault where namesNodes: say("status.crash", "target" => longest)
            default: ""
            }
        let all: [String] = [other, ActionFormatter(l10n).hint(action)]
        return all.map { TextMetrics.width($0, glyphs: state.glyphs) }.max() ?? 0
    }

    /// What an action would do now, in a word or two.
    func label(for action: Action) -> String {
        switch action {
        case .playOrPause where state.playback.isPlaying: return say("status.pause")
        case .propose, .fault, .undo, .isolate, .deliver: return targetedLabel(for: action)
        // In the ballot grid, the key that elsewhere drops a message crashes a node.
        case .menu where state.selectedCampaign != nil:
            return state.messageInFocus.map { say("status.dropOrDelay", "message" => $0) }
                ?? ActionFormatter(l10n).hint(action)
        case .menu where state.selection.isAmongLinks: return say("status.links")
        case .nextStop where state.lessonState.tour != nil:
            return say(state.lessonState.hasLeftTour ? "status.toTheTour" : "status.skipPage")
        case .back where state.why.path.leads(to: state.selectedRow): return say("why.back")
        case .back where !namesNodes && onlyDeselects: return say("status.clear")
        case .back:
            return state.stepBeforeAnswer.map { say("status.backToStep", "step" => $0) }
                ?? state.wayOut
                ?? say(state.lessonState.tour == nil ? "status.backToCluster" : "status.leaveTour")
        case .picture where state.selection.picture == .ring: return say("ring.toRows")
        // Without its key beside it, "back" could be any way back.
        case .stepBack where state.preferences.host.hasButtons: return say("button.stepBack")
        case .whyNot where state.isAtGivenLogs: return say("logs.whatCanFollow")
        case .nextStop: return nextStop
        case .present: return say("status.endOfPresenting")
        default: return ActionFormatter(l10n).hint(action)
        }
    }

    /// Whether going back has nothing to undo but the choice of a node.
    var onlyDeselects: Bool {
        guard state.selectedNode != nil, state.stepBeforeAnswer == nil else { return false }
        var inner: Selection = state.selection
        return !inner.stepOut()
    }

    /// The label for continuing the script. It is padded to its widest form, so that the keys after
    /// it do not move.
    private var nextStop: String {
        let presentation = state.lessonState.presentation
        let isAnswered = presentation?.question == nil || presentation?.isAnswered == true
        let isUnderWay = presentation?.isPlaying == true
        let meanings: [(applies: Bool, text: String)] = [
            (state.isAtLessonEnd, say("status.nextLesson")),
            (!state.isOnScript, say("status.toTheScript")),
            (!isAnswered, say("status.answer")),
            (isUnderWay, say("status.thereAtOnce")), (true, say("status.goOn")),
        ]
        let widths = meanings.map { TextMetrics.width($0.text, glyphs: state.glyphs) }
        let now = meanings.first { $0.applies }?.text ?? ""
        return TextMetrics.pad(now, columns: widths.max() ?? 0, glyphs: state.glyphs)
    }

    /// What a key would do now, and to which node or message if it has a target.
    private func targetedLabel(for action: Action) -> String {
        func name(_ node: NodeReference) -> String {
            if case .node(let id) = node { l10n.name(id) } else { "\(node)" }
        }
        let intent: KeyIntent = action.intent(in: state)
        if case .chooseMessage = intent { return say("waiting.choose") }
        if case .lacksMessage = intent, action == .fault { return say("status.dropAny") }
        return switch intent.command {
        case .crash where !namesNodes, .restart where !namesNodes, .propose where !namesNodes:
            ActionFormatter(l10n).hint(action)
        case .message(let message, .drop): say("status.drop", "value" => message)
        case .message(let message, .deliver): say("status.deliver", "value" => message)
        case .crash(let node, _, _): say("status.crash", "target" => name(node))
        case .restart(let node): say("status.restart", "restartTarget" => name(node))
        case .rejoin(let node): say("status.join", "target" => name(node))
        case .isolate(let node): say("status.isolate", "target" => name(node))
        case .propose(.node(let node), _, _): say("status.propose", "node" => node)
        default: ActionFormatter(l10n).hint(action)
        }
    }
}
