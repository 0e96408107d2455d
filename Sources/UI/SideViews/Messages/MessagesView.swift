import Localization
import Narrators
import RaftSim
import TerminalUI

/// The messages in flight as arrows that move with virtual time, and what was lost lately.
package struct MessagesView: View {
    package let context: SideContext

    package init(context: SideContext) { self.context = context }

    package func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        if isChoosing { return renderChoice(in: rect, on: &buffer) }
        let list = MessageList(context.history)
        let columns = MessageColumns(width: rect.width, context.world, l10n)
        let (body, footers) = parts(of: rect)
        if body.y > rect.y { columns.renderTitles(l10n, in: rect.row(0), on: &buffer) }
        renderFooters(in: footers, on: &buffer)
        let ranges = visibleRanges(of: list, in: body.height)
        let fates = context.predictedLosses
        for (row, index) in ranges.flying.enumerated() {
            guard let flight = context.world.network.flight(list.numbers[index]) else { continue }
            let message = MessageRow(flight, in: context.world, fate: fates[flight.number], l10n)
            render(message, isNew: isNew(flight), columns, in: body.row(row), on: &buffer)
        }
        // Lost messages sit at the bottom of the pane, however many are in flight above them.
        let floor = body.height - ranges.lost.count
        let hasHeading: Bool = floor > ranges.flying.count + 1 && !ranges.lost.isEmpty
        if hasHeading {
            let text = "  " + say("network.lostLately")
            buffer.put(text, at: body.row(floor - 1).origin, style: .textDim, maxWidth: rect.width)
        }
        if list.numbers.isEmpty {
            let isHeading: Bool = !hasHeading && !ranges.lost.isEmpty
            let text = "  " + say(isHeading ? "network.onlyLost" : "network.nothingIsInFlight")
            buffer.put(text, at: body.origin, style: .textDim, maxWidth: rect.width)
        }
        for (row, index) in ranges.lost.enumerated() {
            let message = MessageRow(list.losses[index], l10n)
            render(message, isNew: false, columns, in: body.row(floor + row), on: &buffer)
        }
    }

    private var isChoosing: Bool { context.world.pace == .manual }

    /// Lists the messages that wait for the user.
    private func renderChoice(in rect: Rect, on buffer: inout ScreenBuffer) {
        let (list, world) = (MessageList(context.history), context.world)
        guard list.count > 0 else {
            return buffer.write("  " + say("waiting.none"), .textDim, in: rect.row(0))
        }
        if parts(of: rect).body.y > rect.y {
            buffer.write("  " + say("waiting.question"), .text, .bold, in: rect.row(0))
        }
        for (index, y) in shown(in: rect) {
            guard let flight = world.network.flight(list.number(at: index)) else { continue }
            let isSelected: Bool = flight.number == context.selectedMessage
            WaitingRow(flight: flight, world: world, isSelected: isSelected, l10n: l10n)
                .render(in: rect.row(y - rect.y), on: &buffer)
        }
    }

    /// The rows that fit. Lost messages get those that the messages in flight leave, and both
    /// parts scroll to keep the selection visible.
    private func visibleRanges(of list: MessageList, in height: Int) -> (
        flying: Range<Int>, lost: Range<Int>
    ) {
        let selected = list.rowIndex(of: context.selectedMessage)
        let flights = list.numbers.count
        let lost = list.losses.count
        let isLostSelected: Bool = selected ?? -1 >= flights
        let below = min(lost, max(height - max(flights, 1), isLostSelected ? 1 : 0))
        let above = max(0, height - below)
        return (
            window(of: flights, rows: above, around: selected),
            window(of: lost, rows: below, around: selected.map { $0 - flights })
        )
    }

    private func window(of count: Int, rows: Int, around selected: Int?) -> Range<Int> {
        guard count > rows else { return 0..<count }
        let middle = selected.map { (0..<count).contains($0) ? $0 : 0 } ?? 0
        let first = min(max(0, middle - rows / 2), count - rows)
        return first..<first + rows
    }

    /// Splits the pane into the message rows and, if there is room, the totals below them.
    private func parts(of rect: Rect) -> (body: Rect, footers: Rect) {
        let hasTitles = rect.height >= 5
        let body = rect.dropFirst(rows: hasTitles ? 1 : 0)
        guard !isChoosing, context.chrome.hasRemarks else { return (body, body.suffix(rows: 0)) }
        let footers = rect.height >= 9 ? 2 : rect.height >= 6 ? 1 : 0
        return (body.dropLast(rows: footers), body.suffix(rows: footers))
    }

    /// The rows of the list and where each is drawn.
    private func shown(in rect: Rect) -> [(index: Int, y: Int)] {
        let list = MessageList(context.history)
        let body = parts(of: rect).body
        let ranges = visibleRanges(of: list, in: body.height)
        let floor = body.height - ranges.lost.count
        return ranges.flying.enumerated().map { ($1, body.y + $0) }
            + ranges.lost.enumerated().map { (list.numbers.count + $1, body.y + floor + $0) }
    }

    /// The message at a point.
    package func message(at point: Point, in rect: Rect) -> Int? {
        let row = shown(in: rect).first { $0.y == point.y }
        return row.map { MessageList(context.history).number(at: $0.index) }
    }

    /// The screen position of the selected message.
    package func cursor(in rect: Rect) -> Point? {
        let selected = MessageList(context.history).rowIndex(of: context.selectedMessage)
        let row = shown(in: rect).first { $0.index == selected }
        return row.map { Point(x: rect.x, y: $0.y) }
    }

    private func render(
        _ row: MessageRow, isNew: Bool, _ columns: MessageColumns, in rect: Rect,
        on buffer: inout ScreenBuffer
    ) {
        let isSelected = row.number == context.selectedMessage
        columns.render(row, isSelected: isSelected, isNew: isNew, in: rect, on: &buffer)
        if isSelected { buffer.overlay(rect, style: .selection) }
    }

    /// Whether the last step sent the message; heartbeats count only at the detail level `phases`.
    private func isNew(_ flight: Flight) -> Bool {
        guard context.changes?.isNew(message: flight.number) == true else { return false }
        return !flight.message.isHeartbeat || context.detail == .phases
    }

    /// Draws the totals sent, delivered and lost and, if there is room, the partitions above them.
    private func renderFooters(in rect: Rect, on buffer: inout ScreenBuffer) {
        guard rect.height > 0 else { return }
        let network = context.world.network
        let totals = say(
            "network.sentDeliveredLost",
            "sentCount" => network.sentCount, "deliveredCount" => network.deliveredCount,
            "lostCount" => network.lostCount)
        buffer.write("  " + totals, .textDim, in: rect.row(rect.height - 1))
        guard rect.height > 1, !SideView.network.lacksData(in: context.world) else { return }
        let groups = NetworkViewModel.groups(of: context.world.nodes.map { $0.id }, in: network)
        let text = "  " + LinkFormatter(l10n).partitions(groups)
        buffer.write(text, groups.count > 1 ? .linkCut : .textDim, in: rect.row(0))
    }

    /// The note in the Messages pane's title: the selected message's position in the list, or the
    /// number of messages in flight.
    package var note: String {
        if let selected = context.selectedMessage {
            let list = MessageList(context.history)
            if let index = list.rowIndex(of: selected) { return "\(index + 1)/\(list.count)" }
        }
        let count = context.world.network.inFlightCount
        return context.l10n.say("network.inFlight", "inFlightCount" => count)
    }
}

/// The column layout of the Messages pane. It depends on the pane's width and the world's size, so
/// that nothing moves while numbers change.
struct MessageColumns {
    private let id: Int
    private let link: Int
    private let kind: Int
    private let payload: Int
    private let path: Int
    private let isWide: Bool

    /// The width of the time to arrival, including the mark before it.
    private static let eta = 6

    init(width: Int, _ world: Simulation, _ l10n: Localizer) {
        let node = world.nodes.count > 9 ? 3 : 2
        link = 2 * node + 2
        let number = max(5, String(world.network.sentCount).count + 2)
        let names = MessageKind.allCases.map { l10n.name($0).count }.max() ?? 0
        let left = width - 1 - link - MessageColumns.eta
        isWide = left - number >= names + 1 + 24 + 8
        if isWide {
            id = number
            kind = names + 1
            payload = min(44, max(24, (left - id - kind) * 3 / 5))
            path = left - id - kind - payload
        } else {
            let shortNames = MessageKind.allCases.map { l10n.shortName($0).count }.max() ?? 0
            kind = min(shortNames + 1, max(5, left - 4))
            let hasNumber = left - kind - number >= 5
            id = hasNumber ? number : 0
            let rest = max(0, left - id - kind)
            payload = rest < 13 ? max(0, rest - 5) : min(24, 8 + (rest - 13) / 2)
            path = max(0, rest - payload)
        }
    }

    func renderTitles(_ l10n: Localizer, in rect: Rect, on buffer: inout ScreenBuffer) {
        var pen = TableRowWriter(rect)
        pen.skip(1)
        if id > 0 { pen.right(l10n.say("network.id") + " ", id, .textDim, on: &buffer) }
        pen.put(l10n.say("network.link"), link, .textDim, on: &buffer)
        pen.put(l10n.say("network.kind"), kind, .textDim, on: &buffer)
        pen.put(l10n.say("network.carries"), payload, .textDim, on: &buffer)
        pen.put(l10n.say("network.way"), path, .textDim, on: &buffer)
        pen.right(l10n.say("network.eta"), MessageColumns.eta, .textDim, on: &buffer)
    }

    func render(
        _ row: MessageRow, isSelected: Bool, isNew: Bool, in rect: Rect,
        on buffer: inout ScreenBuffer
    ) {
        let glyphs = buffer.glyphs
        var pen = TableRowWriter(rect)
        pen.put(
            isSelected ? "\(glyphs.now)" : isNew ? "+" : "", 1, .cursor, .bold, on: &buffer)
        if id > 0 { pen.right("m\(row.number) ", id, .textDim, on: &buffer) }
        pen.put(
            row.link(glyphs), link, row.style, .bold, on: &buffer, isChanged: isNew)
        pen.put(isWide ? row.name : row.shortName, kind, row.style, on: &buffer)
        renderPayload(row, in: pen.take(payload), on: &buffer)
        row.path.render(in: pen.take(path), on: &buffer)
        pen.put(isWide ? "" : row.mark, 1, .messageDelayed, .bold, on: &buffer)
        let style: StyleRole = row.style == .messageLost ? row.style : .textDim
        pen.right(row.eta, MessageColumns.eta - 1, style, on: &buffer)
    }

    private func renderPayload(_ row: MessageRow, in rect: Rect, on buffer: inout ScreenBuffer) {
        guard isWide, !row.remark.isEmpty else {
            let forms = isWide ? [row.payload] : row.shortPayloads
            return buffer.write(fitting: forms, row.style, in: rect.dropLast(columns: 1))
        }
        let remark = ", \(row.remark)"
        let room = max(0, rect.width - 1 - TextMetrics.width(remark, glyphs: buffer.glyphs))
        let text = TextMetrics.truncated(row.payload, columns: room, glyphs: buffer.glyphs)
        var line = StyledLine(text, row.style)
        line.append(remark, .messageDelayed)
        line.render(in: rect.dropLast(columns: 1), on: &buffer)
    }
}

extension MessagesView: SidePane {
    package var spoken: [String] { LinearNetworkPresenter(context).messages() }
    package func move(by change: Int) -> SideMove {
        let list = MessageList(context.history)
        guard list.count > 0 else { return .message(context.selectedMessage) }
        let index = list.rowIndex(of: context.selectedMessage)
        let next = index.map { $0 + change } ?? (change > 0 ? 0 : list.count - 1)
        return .message(list.number(at: min(max(next, 0), list.count - 1)))
    }
}
