import Narrators
import RaftSim
import Scenes
import TerminalUI

extension LogAxis.Needs {
    /// What the axis must show for some nodes of a scene. A log that a snapshot has just replaced
    /// keeps its columns, so that the axis holds still from the first chunk to the last stage.
    init(of nodes: [SceneNode], in scene: Scene) {
        var logs = nodes.map(\.log)
        var ends: [LogIndex] = []
        var cardStarts: [LogIndex] = []
        for node in nodes {
            let attempt = node.incomingSnapshot?.attempt
            if let index = attempt?.position?.index { ends.append(index) }
            if let former = attempt?.formerState, attempt?.hasReplacedLog == true {
                logs.append(NodeLog(former: former))
                cardStarts.append(former.lastIndex ?? 0)
            } else if attempt != nil || node.needsSnapshot {
                cardStarts.append(node.log.last)
            }
        }
        self.init(
            logs: logs, snapshots: ends, focus: scene.entriesOfInterest.selected,
            reserved: scene.reservation.lastIndex, cardStart: cardStarts.max(),
            prefersCells: scene.entriesOfInterest.includesAll,
            prefersCommands: scene.reservation.isCompact)
        commandWidth = { [logs, format = CommandFormatter(scene.l10n)] index in
            guard let log = logs.first(where: { $0.knownRange?.contains(index) == true }) else {
                return 0
            }
            return log.status.log.map { TextMetrics.width(format.cell($0[index])) } ?? 0
        }
    }
}
