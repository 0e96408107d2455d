import Narrators
import RaftSim
import TerminalUI
import UIState

/// A lane for the clients and one for each node, with messages as arrows between them. It is shown
/// only if it leaves room for the sentences.
struct LadderView {
    /// Who has a lane.
    enum Lane: Hashable {
        case clients
        case node(NodeID)
    }

    let lanes: [Lane]
    let laneWidth: Int
    /// The column at which the lanes begin, counted from the start of a row.
    private let start: Int
    private let l10n: Localizer

    /// The minimum number of columns left for sentences.
    private static let sentenceWidth = 36
    private static let laneWidths = 4...17

    init?(state: ScreenState, start: Int, width: Int) {
        self.start = start
        l10n = state.l10n
        let nodes = state.world.nodes.map { Lane.node($0.id) }
        let room = width - start - LadderView.sentenceWidth
        // The clients' lane is dropped first when space is short.
        for lanes in [[.clients] + nodes, nodes] where !nodes.isEmpty {
            let laneWidth = min(LadderView.laneWidths.upperBound, room / lanes.count)
            let isGenerous = laneWidth >= 8 || lanes == nodes
            guard isGenerous, laneWidth >= LadderView.laneWidths.lowerBound else { continue }
            self.lanes = lanes
            self.laneWidth = laneWidth
            return
        }
        return nil
    }

    var lanesWidth: Int { laneWidth * lanes.count }

    func renderHeader(in rect: Rect, on buffer: inout ScreenBuffer) {
        for lane in lanes {
            let name =
                if case .node(let node) = lane { l10n.name(node) } else { l10n.say("screen.cl") }
            let x = rect.x + start + center(of: lane)
            buffer.put(name, at: Point(x: x, y: rect.y), style: .textDim, maxWidth: laneWidth - 1)
        }
    }

    private func center(of lane: Lane) -> Int {
        (lanes.firstIndex(of: lane) ?? 0) * laneWidth + laneWidth / 2
    }

    func render(_ row: EventRowViewModel, in rect: Rect, on buffer: inout ScreenBuffer) {
        let glyphs = buffer.glyphs
        for lane in lanes {
            buffer.put(glyphs.lane, x: rect.x + center(of: lane), y: rect.y, style: .border)
        }
        if let arrow = row.arrow {
            self.arrow(
                .node(arrow.from), .node(arrow.to), labels(of: arrow), arrow.style,
                arrives: arrow.arrives, in: rect, on: &buffer)
        } else if let call = row.call, lanes.contains(.clients) {
            let ends = [Lane.clients, .node(call.node)]
            self.arrow(
                call.isAnswer ? ends[1] : ends[0], call.isAnswer ? ends[0] : ends[1], [call.label],
                call.isAnswer ? .messageReply : .message, arrives: true, in: rect, on: &buffer)
        }
        if let marker = row.marker {
            // The sentence says what happened, so the lane only shows where.
            buffer.put(
                "\(glyphs.boxFull)", at: Point(x: rect.x + center(of: .node(row.node)), y: rect.y),
                style: marker.style, modifiers: .bold, maxWidth: 1)
        }
    }

    /// The forms of an arrow's label, the longest first.
    private func labels(of arrow: EventRowViewModel.Arrow) -> [String] {
        guard arrow.isReply else { return [arrow.label] }
        return [arrow.label, l10n.say(arrow.style == .messageReplyNo ? "rows.no" : "wire.reply")]
    }

    private func arrow(
        _ from: Lane, _ to: Lane, _ labels: [String], _ style: StyleRole, arrives: Bool,
        in rect: Rect, on buffer: inout ScreenBuffer
    ) {
        let glyphs = buffer.glyphs
        let start = rect.x + center(of: from)
        let end = rect.x + center(of: to)
        guard start != end else { return }
        let step = start < end ? 1 : -1
        for x in stride(from: start + step, to: end, by: step) {
            let isCrossed = (x - rect.x - laneWidth / 2) % laneWidth == 0
            let stroke = !arrives ? glyphs.lostWire : isCrossed ? glyphs.laneCrossed : glyphs.wire
            buffer.put(stroke, x: x, y: rect.y, style: style)
        }
        let head =
            arrives ? (step > 0 ? glyphs.arrowRight : glyphs.arrowLeft) : glyphs.lostEnd
        buffer.put(head, x: end - step, y: rect.y, style: style)
        // Beside its arrow, a label would seem to be about other nodes. The sentence has the name.
        let (left, right) = (min(start, end), max(start, end))
        guard let label = labels.fitting(right - left - 3, glyphs) else { return }
        let width: Int = TextMetrics.width(label, glyphs: glyphs)
        let position: Int = max(left + 2, (left + right - width + 1) / 2)
        buffer.put(label, at: Point(x: position, y: rect.y), style: style, maxWidth: width)
    }
}
