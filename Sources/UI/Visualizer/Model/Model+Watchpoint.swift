import Debugger
import Narrators
import RaftSim

/// Shows where the stop condition has come true.
extension Model {
    /// The stop that the headline tells; nil once the cluster has moved.
    var watchpointStop: ConditionStop? {
        guard let found = playback.watchpointStop, found.place == history.exactPlace,
            !playback.isPlaying, !world.verdict.isStopped
        else { return nil }
        return found.stop
    }

    /// Makes a stop at the cursor the headline, and selects its message or node.
    /// - Parameter span: how long it has taken to get there, if that is worth saying.
    mutating func show(_ stop: ConditionStop, after span: String? = nil) {
        playback.watchpointStop = (history.exactPlace, stop)
        if let number = stop.message, history.lists(message: number) {
            selection.show(side: .messages)
            selection.message = number
        } else if let node = stop.node {
            selectedNode = node
        }
        // A client's reply on the way has its notice now, and not in place of this one.
        synchronize()
        var notice: Notice = StopFormatter(l10n).notice(stop, after: span)
        // A caption or a violation can take the headline's place.
        notice.isEcho = !lessonState.hasCaptions && !world.verdict.isStopped
        showNotice(notice)
    }

    /// Watches the stop condition during an action that takes the place of a step.
    func watch(during command: Command?) -> ConditionWatch? {
        guard let condition = runner.stopCondition, let command, !world.isObserved else {
            return nil
        }
        let isStep: Bool = world.pace == .manual ? command.kind.isAction : command.name == "deliver"
        return isStep ? ConditionWatch(condition, in: world) : nil
    }
}
