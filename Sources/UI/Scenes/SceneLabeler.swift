import Localization
import Narrators
import RaftSim
import TerminalUI

/// A few words in a node's row.
package struct SceneLabel {
    package enum Kind: String { case plain, strong, data, client, snapshot, chunks }

    package let text: String
    package var style = StyleRole.text
    package var kind = Kind.plain
    /// How much of a snapshot the node has. Such a label is drawn as a progress bar.
    package var percent: Int?

}

/// Words what a scene shows of each node, for web pages and for a figure's alt text.
package struct SceneLabeler: Localizing {
    package let l10n: Localizer
    private let isFocused: Bool
    /// Nil if the scene shows no data, because finding the telling keys takes time.
    private let dataFormatter: DataFormatter?
    /// Most nodes have the same data, which is formatted once.
    private var dataTexts: [(data: NodeData, text: String)] = []

    package init(_ scene: Scene) {
        l10n = scene.l10n
        isFocused = scene.isFocused
        let hasData: Bool = scene.nodes.contains { $0.data != nil || !$0.sentSnapshots.isEmpty }
        dataFormatter = hasData ? scene.dataFormatter : nil
        guard let dataFormatter else { return }
        for data in scene.nodes.compactMap({ $0.data }) where text(of: data) == nil {
            dataTexts.append((data, say("data.labeled", "data" => dataFormatter.phrase(data.map))))
        }
    }

    /// For a step of a web page's player, which can't afford a whole scene.
    package init(_ l10n: Localizer) {
        self.l10n = l10n
        isFocused = false
        dataFormatter = nil
    }

    package func term(of node: SceneNode) -> String {
        say("page.term", "term" => node.values[.term]?.text(l10n) ?? "")
    }

    /// What is beside a node's name, after its role and term.
    package func fields(of node: SceneNode) -> [SceneLabel] {
        var labels: [SceneLabel] = []
        // The fields of TinyKV's RaftLog and Progress are never translated.
        let isLab: Bool = l10n.wording == .tinykv
        if let commit = node.values[.commit], let applied = node.values[.applied] {
            let commitName: String = isLab ? "committed" : say("grid.title.commit")
            let appliedName: String = isLab ? "applied" : say("grid.title.applied")
            labels.append(SceneLabel(text: "\(commitName) \(commit.text(l10n))"))
            labels.append(SceneLabel(text: "\(appliedName) \(applied.text(l10n))"))
        }
        if let evidence = node.evidence.first {
            labels.append(SceneLabel(text: evidence, style: .logConflict))
        } else if let progress = node.progress {
            let text: String = say(
                isLab ? "focus.labProgress" : "focus.progress",
                "match" => progress.indexes.match, "next" => progress.indexes.next)
            labels.append(SceneLabel(text: text, style: .term(progress.term)))
            if let owner = progress.owner {
                labels.append(
                    SceneLabel(text: say("grid.keptAt", "leader" => owner), style: .textDim))
            }
        }
        if node.values[.vote] == .node(NodeID.none) {
            labels.append(SceneLabel(text: say("grid.noVote"), style: .textDim))
        } else if let vote = node.values[.vote] {
            labels.append(SceneLabel(text: say("grid.voted", "node" => vote.text(l10n))))
        }
        // Elsewhere the ring is enough, and digits would only flicker.
        if isFocused, let timer = node.timer { labels.append(label(of: timer)) }
        return labels
    }

    /// What is below a node's log.
    package func notes(on node: SceneNode) -> [SceneLabel] {
        var labels: [SceneLabel] = []
        func add(_ text: String?, _ style: StyleRole, _ kind: SceneLabel.Kind) {
            if let text { labels.append(SceneLabel(text: text, style: style, kind: kind)) }
        }
        if node.status.lastIndex == nil { add(l10n.unknown, .textDim, .plain) }
        if let dropped = node.dropped {
            let entries: String = l10n.entries(dropped.indices)
            add(say("rows.deletedEntries", "entries" => entries), .noticeError, .strong)
        } else if let check = node.check {
            add(check.locatedAnswer.first, check.style, .strong)
        }
        add(node.snapshotContents.first, .text, .strong)
        for remark in node.remarks { add(remark.first, .text, .strong) }
        add(node.fieldsInFlight.first, .text, .strong)
        if let data = node.data {
            add(text(of: data), node.hasLeadersData ? .textDim : .text, .data)
        }
        if let note = node.note { add(note.forms.first, note.style, .plain) }
        if let range = node.undeletedEntries {
            add(say("grid.undeleted", "range" => range.text(.unicode)), .noticeWarning, .snapshot)
        }
        if let request = node.request {
            add(UserRequestFormatter(request, l10n).labels.first, .text, .client)
        }
        if let snapshot = node.incomingSnapshot {
            labels += self.labels(ofIncoming: snapshot)
        } else if node.needsSnapshot {
            add(say("snapshot.label.needed"), .noticeWarning, .snapshot)
        }
        return labels + self.labels(ofSent: node.sentSnapshots)
    }

    private func text(of data: NodeData) -> String? {
        dataTexts.first { $0.data.hasSamePairs(as: data) }?.text
    }

    private func label(of timer: SceneTimer) -> SceneLabel {
        guard !timer.isManual else {
            let left: String = say("manual.timerLeft", "left" => timer.text(l10n))
            return SceneLabel(text: timer.isWaiting ? say("manual.waits") : left, kind: .plain)
        }
        let text = say(
            timer.isElection ? "page.timeoutIn" : "grid.heartbeatIn", "left" => timer.text(l10n))
        return SceneLabel(text: text, kind: timer.isFirst ? .strong : .plain)
    }

    package func labels(ofIncoming snapshot: SnapshotProgress) -> [SceneLabel] {
        let (received, count) = (snapshot.receivedChunks, snapshot.chunks.count)
        let isWhole: Bool = snapshot.attempt.hasReplacedLog
        var labels = [
            SceneLabel(
                text: SnapshotFormatter(snapshot, l10n).labels[0],
                style: snapshot.isInterrupted ? .linkCut : .text, kind: .snapshot,
                percent: isWhole ? 100 : 100 * received / max(1, count))
        ]
        if count > 0, snapshot.isOnItsWay {
            let text: String = say("export.chunks", "received" => received, "chunks" => count)
            labels.append(SceneLabel(text: text, kind: .chunks))
        } else if snapshot.attempt.stage == .installed {
            labels.append(
                SceneLabel(text: say("data.notLoaded"), style: .noticeWarning, kind: .snapshot))
        }
        return labels
    }

    /// Several receivers share a snapshot.
    private func labels(ofSent attempts: [SnapshotProgress]) -> [SceneLabel] {
        guard let newest = attempts.last else { return [] }
        let stage: SnapshotAttempt.Stage = newest.attempt.stage
        guard stage > .generating else {
            return [SceneLabel(text: say("export.generating"), kind: .snapshot)]
        }
        let receivers = attempts.filter { $0.attempt.stage == stage }.map { $0.attempt.receiver }
        let name: String = say(
            "snapshot.label.addressed",
            "name" => SnapshotFormatter(newest, l10n).name, "nodes" => l10n.list(NodeSet(receivers))
        )
        let contents: String? = newest.attempt.data.flatMap { dataFormatter?.forms($0).first }
        return [SceneLabel(text: name + (contents.map { ": \($0)" } ?? ""), kind: .strong)]
    }
}
