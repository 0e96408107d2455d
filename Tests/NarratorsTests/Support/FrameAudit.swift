import RaftSim
import TerminalUI

@testable import Controls
@testable import Narrators
@testable import NodeTable
@testable import Panes
@testable import PictureParts
@testable import UIState
@testable import Visualizer

/// Steps through a run with the keys, and reads from each frame whether it shows its history row.
struct FrameAudit {
    private(set) var wrong: [String] = []
    /// The kinds of events that were looked for.
    private(set) var seen: Set<String> = []
    private var model: Model

    init(_ commands: [Command]) {
        var runner = SessionRunner(limits: nil)
        for command in commands { _ = runner.run(SessionLine(command)) }
        model = Model(runner: runner, otherwise: ClusterSetup())
        model.handle(.resize(Size(width: 200, height: 60)))
        model.state.pin(.rows)
    }

    mutating func run() {
        model.update(.goStart)
        for _ in 0..<60 where !model.history.isAtTip {
            let (forecast, first) = (model.playback.forecast, model.state.story.rows.endIndex)
            model.update(.stepForward)
            let rows = model.state.story.rows[first...].filter {
                $0.level == .story && $0.time == model.history.events.last?.time
            }
            var events = rows.map { model.state.story.events[$0.headline] }
            // A vote's stop comes after the vote, when the reply is sent.
            let subject = model.player.subject?.news
            if let subject, subject.milestone == .voteGranted { events.append(subject) }
            if let forecast, let next = forecast.rows.first,
                case let promised = forecast.events[next.headline],
                model.history.events.event(numbered: promised.number) != promised
                    || promised.milestone != nil && promised != subject
                        && promised.time != model.history.events.last?.time
            {
                wrong.append("\(promised) is next, but it ends at step \(model.world.steps)")
            }
            if let event = events.last { check(event) }
        }
        for _ in 0..<10 {
            guard let row = model.state.story.lastRow(at: .story) else { return }
            let current = model.player.key(ofRow: row)
            model.player.halt(model.l10n)
            model.update(.storyBack)
            if model.state.story.lastRow(at: .story).flatMap(model.player.key) == current {
                wrong.append("a step back stays at the same row")
            }
        }
    }

    private mutating func check(_ event: Event) {
        let (kind, node, text): (String, NodeID, String)
        switch event.kind {
        case .store(.truncated(let index)), .order(.compacted(let index)):
            (kind, node, text) = ("compaction", event.node, index == 1 ? "1" : "1–\(index)")
        case .transfer(.transferStarted(_, let to, _, _)), .network(.sent(_, .snapshot, let to)):
            guard !model.world.network[event.node, to].isCut else { return }
            (kind, node, text) = ("snapshot", to, "snapshot")
        case .fact(.election(.roleChanged(let change))):
            let role = change.to == .leader ? "LEADER" : change.to == .candidate ? "candidate" : ""
            (kind, node, text) = ("role", event.node, role.isEmpty ? "term \(change.term)" : role)
        case .fact(.election(.voteGranted(_, _, _, let candidate, false))):
            (kind, node, text) = ("vote", event.node, "voted \(candidate)")
        case .fact(.leader(.commitAdvanced(_, let to, _, _))):
            (kind, node, text) = ("commit", event.node, " \(commitWord) \(to.index) ")
        case .fact(.follower(.conflictTruncated)):
            (kind, node, text) = ("deletion", event.node, " deleted ")
        case .order(.crashed): (kind, node, text) = ("crash", event.node, "crashed")
        default: return
        }
        seen.insert(kind)
        let band = band(of: node)
        if !band.contains(text) { wrong.append("\(event): no \"\(text)\" in \(band)") }
    }

    private var commitWord: String { model.l10n.indexNames.commit }

    /// The text of a node's lines, with single blanks between the words.
    private func band(of node: NodeID) -> String {
        guard let layout = model.state.layout,
            let rows = NodeTableView(model.state, layout)?.layout.band(of: node)?.rows
        else { return "" }
        var buffer = ScreenBuffer(size: model.size)
        RootView(model).render(in: buffer.bounds, on: &buffer)
        let rect = Rect(x: 0, y: rows.lowerBound, width: model.size.width, height: rows.count)
        return buffer.text(in: rect).split(whereSeparator: \.isWhitespace).joined(separator: " ")
            + " "
    }
}
