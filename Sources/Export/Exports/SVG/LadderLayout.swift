import Localization
import Narrators
import RaftSim
import TerminalUI

/// The contents of a ladder diagram in order, without coordinates. Vertical positions are counted
/// in half rows from the top.
///
/// Each row has the same content as on the screen (`EventRowViewModel`). The layout adds what a
/// terminal has no room for: where each arrow starts, and the role that colors each lane.
struct LadderLayout {
    /// A row with a time, a sentence and whatever is drawn on the lanes.
    struct Slot {
        let position: Int
        let time: String
        let viewModel: EventRowViewModel
        let isStory: Bool
        /// Its sentence, wrapped.
        let lines: [String]
        /// How many of the last lines report a violation.
        let violationLineCount: Int
    }

    struct Arrow {
        /// Its ends and its color, as on the screen.
        let viewModel: EventRowViewModel.Arrow
        /// The positions at which the message was sent and delivered.
        let start: Int
        let end: Int
        var label: String
        /// The label where room is short. It still tells a refusal from a grant.
        let shortLabel: String
        /// For a reply, its outcome alone, in case its name would cover another label.
        let outcome: String?
        /// Whether there is a marker at the end of the arrow.
        let hasMarker: Bool
        var style: StyleRole
        /// If it stands for several chunks, where the first of them was sent and delivered.
        var band: (start: Int, end: Int)?
    }

    struct Segment {
        let node: NodeID
        let start: Int
        fileprivate(set) var end: Int
        /// nil: the node is down.
        let role: Role?
    }

    /// What the author says about the rows above it.
    struct Caption {
        let position: Int
        let lines: [String]
    }

    /// What the diagram leaves out.
    private(set) var notes: [String] = []
    let nodes: [NodeID]
    let l10n: Localizer
    /// The width of the sentences, in characters.
    let textColumns: Int
    static let wideText = 82
    static let narrowText = 46
    private(set) var slots: [Slot] = []
    private(set) var arrows: [Arrow] = []
    private(set) var segments: [Segment] = []
    private(set) var marks: [(position: Int, name: String)] = []
    private(set) var captions: [Caption] = []
    private let hasCaptions: Bool
    /// The position of the bottom of the diagram.
    private(set) var end = 1

    /// The jumps in the history, with the nodes' roles after each.
    private var jumps: [(event: Int, position: Int, roles: [Role?])] = []
    /// Each event's position: at its own row, or between the neighboring rows.
    private var positions: [Int] = []

    init(
        _ timeline: ScriptOutline, detail: Detail, textColumns: Int = LadderLayout.wideText,
        hasCaptions: Bool = true
    ) {
        self.hasCaptions = hasCaptions
        self.textColumns = textColumns
        nodes = Array(NodeSet(first: timeline.nodeCount))
        l10n = timeline.l10n
        layOut(timeline, detail)
        colorLanes(timeline)
        if detail == .story { notes.append(l10n.say("export.onlyMainEvents")) }
        if timeline.undelivered > 0 {
            notes.append(l10n.say("export.stillInFlight", count: timeline.undelivered))
        }
    }

    /// Assigns a position to every visible row and every mark.
    private mutating func layOut(_ timeline: ScriptOutline, _ detail: Detail) {
        positions = Array(repeating: 1, count: timeline.events.count)
        var items = timeline.items[...]
        var position = 0
        let breaks = Set(
            items.filter { name(of: $0) != nil || !caption(of: $0).isEmpty }.map(\.event))
        let chunks: ChunkRuns? = detail == .phases ? nil : ChunkRuns(timeline, breaks: breaks)
        let rows = LadderRows(timeline, detail: detail)
        for row in timeline.eventList.rows {
            while let item = items.first, item.event <= row.events.lowerBound {
                items.removeFirst()
                position = note(item, after: position)
            }
            // A hidden row is between the last visible row and the next one.
            for index in row.events { positions[index] = position + 1 }
            let run: ChunkRuns.Run? = chunks?.run(of: row)
            // A band needs room between its first chunk and its last, which has the row.
            if let run, row != run.rows.last {
                if row == run.rows.first { position += 1 }
                continue
            }
            guard run != nil || rows.shows(row) else { continue }
            let viewModel = EventRowViewModel(row, of: timeline.events, l10n)
            guard detail == .phases || viewModel.arrow?.isLostHeartbeat != true else { continue }
            var sentence: String = viewModel.sentence
            if let run, run.rows.count > 1, run.fate != .received {
                sentence = l10n.say(
                    "export.lastOf", "sentence" => sentence, "count" => run.rows.count)
            }
            if let apply = rows.unmentionedApply(in: row, timeline.events) {
                sentence = EventNarrator(l10n).sentence(apply) + "\n" + sentence
            }
            let violation: [String] = violationLines(of: row, timeline)
            let lines: [String] = TextMetrics.wrap(sentence, columns: textColumns) + violation
            position += 2
            slots.append(
                Slot(
                    position: position, time: l10n.time(row.time), viewModel: viewModel,
                    isStory: row.level == .story, lines: lines, violationLineCount: violation.count)
            )
            for index in row.events { positions[index] = position }
            connect(viewModel, event: row.events.lowerBound, of: timeline, at: position)
            if let run { widenLastArrow(for: run, timeline) }
            // A row has room for two lines.
            position += max(0, lines.count - 2)
        }
        for item in items { position = note(item, after: position) }
        end = position + 2
    }

    /// The screen reports a violation in its headline, so a row's sentence may leave it out.
    private func violationLines(of row: EventRow, _ timeline: ScriptOutline) -> [String] {
        row.events.filter { $0 != row.headline && timeline.events[$0].kind.isViolation }.flatMap {
            TextMetrics.wrap(
                EventNarrator(l10n).sentence(timeline.events[$0]), columns: textColumns)
        }
    }

    private mutating func widenLastArrow(for run: ChunkRuns.Run, _ timeline: ScriptOutline) {
        guard let index = arrows.indices.last else { return }
        if case .rejected = run.fate { arrows[index].style = .messageReplyNo }
        guard run.rows.count > 1, let first = run.rows.first?.events.lowerBound else { return }
        let start: Int =
            timeline.arrivals[first].map { position(of: $0.departure) } ?? positions[first] - 1
        arrows[index].band = (min(start, arrows[index].start), positions[first])
        arrows[index].label = l10n.say(
            run.fate == .lost ? "export.lostCount" : "export.chunkCount", "count" => run.rows.count)
    }

    /// What is written on the line across the diagram; nil if the item has none.
    private func name(of item: ScriptOutline.Item) -> String? {
        switch item.content {
        case .narration(let line): if case .mark(let mark) = line.narration { mark } else { nil }
        case .jump(let branch): l10n.say("export.fromStep", "branch" => branch, "step" => item.step)
        case .page, .command, .skip: nil
        }
    }

    /// The lines of a page's captions; none for any other item.
    private func caption(of item: ScriptOutline.Item) -> [String] {
        guard hasCaptions, case .page(let page) = item.content else { return [] }
        // Captions are bold, which takes about a sixth more room. An answer repeats its question.
        let columns: Int = textColumns * 5 / 6
        let texts: [String] = ExportCaption.all(of: page, in: l10n.catalog).filter {
            $0.kind != .question
        }.map {
            // A saved failure's caption begins with the sentence of the row above it.
            String($0.text.trimmingPrefix(item.finding ?? "")).trimmed
        }
        return texts.filter { !$0.isEmpty }.flatMap { TextMetrics.wrap($0, columns: columns) }
    }

    private mutating func note(_ item: ScriptOutline.Item, after position: Int) -> Int {
        if case let lines = caption(of: item), !lines.isEmpty {
            captions.append(Caption(position: position + 2, lines: lines))
            return position + 1 + lines.count
        }
        guard let name = name(of: item) else { return position }
        marks.append((position + 2, name))
        if case .jump = item.content { jumps.append((item.event, position + 2, item.roles)) }
        return position + 2
    }

    /// Adds the arrow of a row in which a message arrives or gets lost.
    private mutating func connect(
        _ row: EventRowViewModel, event: Int, of timeline: ScriptOutline, at end: Int
    ) {
        guard let arrow = row.arrow else { return }
        var message: ScriptOutline.SentMessage? = timeline.arrivals[event]
        var start: Int = message.map { min(position(of: $0.departure), end) } ?? end - 1
        if message == nil, jumps.isEmpty,
            let flight = timeline.firstFlights.first(where: { $0.number == arrow.message })
        {
            message = ScriptOutline.SentMessage(flight, .event(0), l10n)
            start = 0
        }
        let isRefusal: Bool = message?.isRefusal == true
        let refusal: String = message?.label?.text ?? l10n.say("export.no", "reply" => arrow.label)
        arrows.append(
            Arrow(
                viewModel: arrow, start: start, end: end, label: message?.contents ?? arrow.label,
                shortLabel: isRefusal ? refusal : arrow.label,
                outcome: message.flatMap(outcome(of:)), hasMarker: row.marker != nil,
                style: isRefusal && arrow.arrives ? .messageReplyNo : arrow.style))
    }

    private func outcome(of message: ScriptOutline.SentMessage) -> String? {
        guard case .message(let kind) = message.kind, kind.isResponse else { return nil }
        if message.isRefusal { return l10n.say("rows.no") }
        return l10n.say(message.label?.kind == .yes ? "rows.yes" : "export.reply")
    }

    private func position(of departure: ScriptOutline.Departure) -> Int {
        switch departure {
        case .event(let index): positions[index]
        case .jump(let number): jumps[number].position
        }
    }

    /// Splits each lane into segments where the node's role changes.
    private mutating func colorLanes(_ timeline: ScriptOutline) {
        var lanes: [[Segment]] = nodes.map { _ in [] }
        func change(_ lane: Int, to role: Role?, at position: Int) {
            if let last = lanes[lane].indices.last {
                guard role != lanes[lane][last].role else { return }
                lanes[lane][last].end = position
            }
            lanes[lane].append(Segment(node: nodes[lane], start: position, end: end, role: role))
        }
        for (lane, role) in timeline.firstRoles.enumerated() { change(lane, to: role, at: 0) }
        var jumps = jumps[...]
        for (index, event) in timeline.events.enumerated() {
            while let jump = jumps.first, jump.event <= index {
                jumps.removeFirst()
                // A node that is added later has no lane until then.
                for lane in lanes.indices where lane < jump.roles.count || !lanes[lane].isEmpty {
                    change(
                        lane, to: lane < jump.roles.count ? jump.roles[lane] : nil,
                        at: jump.position)
                }
            }
            switch event.kind {
            case .fact(.election(.roleChanged(let new))):
                change(event.node.arrayIndex, to: new.to, at: positions[index])
            case .order(.crashed): change(event.node.arrayIndex, to: nil, at: positions[index])
            case .order(.restarted), .cluster(.added):
                change(event.node.arrayIndex, to: .follower, at: positions[index])
            default: break
            }
        }
        segments = lanes.joined().filter { $0.start != $0.end }
    }
}
