import Narrators
import RaftSim
import Scenes
import TerminalUI

/// A few words in a node's row.
struct DiagramLabel {
    enum Kind: String { case plain, strong, data, client, snapshot, chunks }

    let text: String
    var style = StyleRole.text
    var kind = Kind.plain
    /// How much of a snapshot the node has. Such a label is drawn as a progress bar.
    var percent: Int?

    func write(to json: inout JSONText) {
        json.label("text", text)
        json.color(style)
        if kind != .plain { json.field("kind", kind.rawValue) }
        if let percent { json.field("percent", percent) }
    }
}

/// Words what a scene shows of each node, for a web page's diagram and for its printed tables.
struct DiagramLabeler: Localizing {
    let l10n: Localizer
    private let isFocused: Bool
    /// Nil if the scene shows no data, because finding the telling keys takes time.
    private let dataFormatter: DataFormatter?
    /// Most nodes have the same data, which is formatted once.
    private var dataTexts: [(data: NodeData, text: String)] = []

    init(_ scene: Scene) {
        l10n = scene.l10n
        isFocused = scene.isFocused
        let hasData: Bool = scene.nodes.contains { $0.data != nil || !$0.sentSnapshots.isEmpty }
        dataFormatter = hasData ? scene.dataFormatter : nil
        guard let dataFormatter else { return }
        for data in scene.nodes.compactMap(\.data) where text(of: data) == nil {
            dataTexts.append((data, say("data.labeled", ["data": dataFormatter.phrase(data.map)])))
        }
    }

    func term(of node: SceneNode) -> String {
        say("page.term", ["term": node.values[.term]?.text(l10n) ?? ""])
    }

    /// What is beside a node's name, after its role and term.
    func fields(of node: SceneNode) -> [DiagramLabel] {
        var labels: [DiagramLabel] = []
        // The fields of TinyKV's RaftLog and Progress are never translated.
        let isLab: Bool = l10n.wording == .tinykv
        if let commit = node.values[.commit], let applied = node.values[.applied] {
            let commitName: String = isLab ? "committed" : say("grid.title.commit")
            let appliedName: String = isLab ? "applied" : say("grid.title.applied")
            labels.append(DiagramLabel(text: "\(commitName) \(commit.text(l10n))"))
            labels.append(DiagramLabel(text: "\(appliedName) \(applied.text(l10n))"))
        }
        if let progress = node.progress {
            let text: String = say(
                isLab ? "focus.labProgress" : "focus.progress",
                ["match": progress.indexes.match, "next": progress.indexes.next])
            labels.append(DiagramLabel(text: text, style: .term(progress.term)))
            if let owner = progress.owner {
                labels.append(
                    DiagramLabel(text: say("grid.keptAt", ["leader": owner]), style: .textDim))
            }
        }
        if node.values[.vote] == .node(NodeID.none) {
            labels.append(DiagramLabel(text: say("grid.noVote"), style: .textDim))
        } else if let vote = node.values[.vote] {
            labels.append(DiagramLabel(text: say("grid.voted", ["node": vote.text(l10n)])))
        }
        // Elsewhere the ring is enough, and digits would only flicker.
        if isFocused, let timer = node.timer { labels.append(label(of: timer)) }
        return labels
    }

    /// What is below a node's log.
    func notes(on node: SceneNode) -> [DiagramLabel] {
        var labels: [DiagramLabel] = []
        func add(_ text: String?, _ style: StyleRole, _ kind: DiagramLabel.Kind) {
            if let text { labels.append(DiagramLabel(text: text, style: style, kind: kind)) }
        }
        if node.status.lastIndex == nil { add(l10n.unknown, .textDim, .plain) }
        if let dropped = node.dropped {
            let entries: String = l10n.entries(dropped.indices)
            add(say("rows.deletedEntries", ["entries": entries]), .noticeError, .strong)
        } else if let check = node.check {
            add(check.locatedAnswer.first, check.style, .strong)
        }
        add(node.snapshotContents.first, .text, .strong)
        for remark in node.remarks { add(remark.first, .text, .strong) }
        if let data = node.data {
            add(text(of: data), node.hasLeadersData ? .textDim : .text, .data)
        }
        if let note = node.note { add(note.forms.first, note.style, .plain) }
        if let range = node.undeletedEntries {
            add(say("grid.undeleted", ["range": range.text(.unicode)]), .noticeWarning, .snapshot)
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

    private func label(of timer: SceneTimer) -> DiagramLabel {
        let milliseconds: Microseconds = (timer.left.microseconds + 999) / 1000
        let left: String =
            l10n.wording == .tinykv
            ? say("grid.ticksLeft", count: timer.ticksLeft) : "\(milliseconds) ms"
        let text = say(timer.isElection ? "page.timeoutIn" : "grid.heartbeatIn", ["left": left])
        return DiagramLabel(text: text, kind: timer.isFirst ? .strong : .plain)
    }

    private func labels(ofIncoming snapshot: SnapshotProgress) -> [DiagramLabel] {
        let (received, count) = (snapshot.receivedChunks, snapshot.chunks.count)
        let isWhole: Bool = snapshot.attempt.hasReplacedLog
        var labels = [
            DiagramLabel(
                text: SnapshotFormatter(snapshot, l10n).labels[0],
                style: snapshot.isInterrupted ? .linkCut : .text, kind: .snapshot,
                percent: isWhole ? 100 : 100 * received / max(1, count))
        ]
        if count > 0, snapshot.isOnItsWay {
            let text: String = say("export.chunks", ["received": received, "chunks": count])
            labels.append(DiagramLabel(text: text, kind: .chunks))
        } else if snapshot.attempt.stage == .installed {
            labels.append(
                DiagramLabel(text: say("data.notLoaded"), style: .noticeWarning, kind: .snapshot))
        }
        return labels
    }

    /// Several receivers share a snapshot.
    private func labels(ofSent attempts: [SnapshotProgress]) -> [DiagramLabel] {
        guard let newest = attempts.last else { return [] }
        let stage: SnapshotAttempt.Stage = newest.attempt.stage
        guard stage > .generating else {
            return [DiagramLabel(text: say("export.generating"), kind: .snapshot)]
        }
        let receivers = attempts.filter { $0.attempt.stage == stage }.map(\.attempt.receiver)
        let name: String = say(
            "snapshot.label.addressed",
            ["name": SnapshotFormatter(newest, l10n).name, "nodes": l10n.list(NodeSet(receivers))])
        let contents: String? = newest.attempt.data.flatMap { dataFormatter?.forms($0).first }
        return [DiagramLabel(text: name + (contents.map { ": \($0)" } ?? ""), kind: .strong)]
    }
}
