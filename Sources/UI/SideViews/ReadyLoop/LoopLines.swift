import Localization
import Narrators
import RaftSim
import TerminalUI

/// The lines around a Ready: the queue, the log's indexes, the proposals and the background work.
struct LoopLines: Localizing {
    struct Line {
        var label: String?
        /// From the longest to the shortest.
        var forms: [String]
        var style = StyleRole.text
        var progress: TaskProgress?
        var importance: Importance
    }

    /// Decides which lines a short pane keeps.
    enum Importance: Comparable {
        case remark, context, pending, backgroundWork, problem
        /// A page is about it.
        case subject
    }

    let loop: LoopViewModel
    let events: Window<Event>
    var subjects: Set<PageFocus.Part> = []

    /// Thousands of items can be waiting, and no line has room for more than these.
    private static let mostItems = 8

    var l10n: Localizer { loop.l10n }
    private var format: LoopFormatter { loop.format }

    var all: [Line] {
        let named: [Line?] = [
            line(queue, .queue), line(log, .stabled), line(proposals, .proposals),
        ]
        return ([unread] + named + [writes, regionWorker, deletionWorker, remark]).compactMap(
            { $0 })
    }

    private func line(_ line: Line?, _ part: PageFocus.Part) -> Line? {
        var line: Line? = line
        if subjects.contains(part) { line?.importance = .subject }
        return line
    }

    /// At most `count` lines, in their usual order.
    func mostImportant(_ count: Int) -> [Line] {
        var lines = all
        while lines.count > count {
            let lowest = lines.map { $0.importance }.min()
            guard let index = lines.lastIndex(where: { $0.importance == lowest }) else { break }
            lines.remove(at: index)
        }
        return lines
    }

    private var unread: Line? {
        guard loop.unreadCount > 0 else { return nil }
        return Line(
            label: say("loop.unread"), forms: forms("rows.waiting", count: loop.unreadCount),
            style: .messageDelayed, importance: .pending)
    }

    private var queue: Line? {
        let label = format.name(LoopPhase.queue)
        let queue = loop.peer.queue
        guard queue.isEmpty else {
            let items = queue.prefix(Self.mostItems).map(format.inbound)
            let listed = l10n.shortenedLists(items, of: queue.count).map {
                say("loop.queue.waits", count: queue.count, "all" => $0)
            }
            return Line(label: label, forms: listed, style: .messageDelayed, importance: .pending)
        }
        guard loop.unreadCount == 0 else { return nil }
        let text =
            takenCount.map { forms("loop.queue.emptied", count: $0) } ?? forms("loop.queue.empty")
        return Line(label: label, forms: text, style: .textDim, importance: .context)
    }

    /// How many inputs left the queue between the previous round and this one; nil if none did.
    private var takenCount: Int? {
        guard loop.phase != .idle else { return nil }
        for event in events.reversed() where event.node == loop.node.id {
            if case .store(.stepped(let count)) = event.kind {
                // Otherwise they caused no work, and a later input has started this round.
                return count == loop.batches.stepped ? count : nil
            }
            if case .loop(.advanced) = event.kind { return nil }
            if case .order(.restarted) = event.kind { return nil }
        }
        return nil
    }

    private var log: Line {
        let log = loop.peer.raft.log
        let stable: LogIndex = format.usesLabNames ? loop.peer.stabled : log.stable
        var text = forms(
            format.usesLabNames ? "loop.labIndexes" : "loop.indexes",
            "applied" => log.applied, "committed" => log.committed, "stable" => stable,
            "last" => log.entries.lastIndex)
        if format.usesLabNames, subjects.contains(.stabled) {
            text = [say("loop.labStabled", "stable" => stable)]
        }
        return Line(
            label: l10n.name(say("loop.log"), lab: "RaftLog"), forms: text, importance: .context)
    }

    private var proposals: Line {
        let label = say("loop.proposals")
        let waiting = loop.peer.proposals.waiting
        guard !waiting.isEmpty else {
            return Line(
                label: label, forms: forms("loop.noProposals"), style: .textDim,
                importance: .context)
        }
        let positions = waiting.prefix(Self.mostItems).map { $0.position }
        let items = positions.map { say("loop.proposal", "index" => $0.index, "term" => $0.term) }
        let listed = l10n.shortenedLists(items, of: waiting.count).map {
            say("loop.waitingProposals", count: waiting.count, "all" => $0)
        }
        return Line(label: label, forms: listed, importance: .pending)
    }

    /// The asynchronous writes, oldest first, with the progress of the oldest.
    private var writes: Line? {
        let writes = loop.peer.writes
        guard !writes.isEmpty else { return nil }
        let items = writes.prefix(Self.mostItems).map(format.write)
        return Line(
            label: say("loop.writes"), forms: l10n.shortenedLists(items, of: writes.count),
            progress: progress(of: loop.node.write), importance: .backgroundWork)
    }

    private var regionWorker: Line? {
        if let position = loop.peer.awaitedLoad {
            return Line(
                label: format.name(LoopPhase.region),
                forms: [say("loop.task.takesOver", "position" => position)],
                importance: .backgroundWork)
        }
        let worker = loop.peer.regionWorker
        guard let task = format.task(worker) else { return nil }
        return Line(
            label: format.name(LoopPhase.region), forms: [task],
            progress: worker.current == nil ? nil : progress(of: loop.node.regionTask),
            importance: .backgroundWork)
    }

    private var deletionWorker: Line? {
        let worker = loop.peer.logGC
        guard let task = format.task(worker) else { return nil }
        return Line(
            label: format.name(LoopPhase.logGC), forms: [task],
            progress: worker.current == nil ? nil : progress(of: loop.node.deletion),
            importance: .backgroundWork)
    }

    private func progress(of span: TaskSpan) -> TaskProgress? {
        loop.progress(from: span.start, to: span.end)
    }

    /// What the diagram can't show.
    private var remark: Line? {
        if let blocker = loop.blocker {
            return Line(forms: blocker, style: .noticeError, importance: .problem)
        }
        if loop.sendsBeforeSync {
            return Line(forms: loop.waiting, style: .invariantBroken, importance: .problem)
        }
        let hidesRounds = loop.isIdle && loop.isInstant
        let isAtomic = !loop.peer.raft.bugs.contains(.dataAndAppliedIndexInTwoBatches)
        guard hidesRounds || loop.phase == .apply && isAtomic else { return nil }
        return Line(forms: loop.waiting, style: .textDim, importance: .remark)
    }
}
