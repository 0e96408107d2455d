import Narrators
import RaftSim
import TerminalUI

/// A box with the fields of a Ready, and a line from each field to the call that consumes it.
///
///     ┌ Ready ─────────────────────────┐    HandleRaftReady
///     │ HardState         unchanged    │─┐
///     │ Entries           8: z=3       │─┼► SaveReadyState ███░░░░ 12.0ms
///     │ Snapshot          none         │─┘  into raftdb
///     │ Messages          4 MsgAppend  │─── Send           waits for disk
///     │ CommittedEntries  none         │─── apply          nothing to do
///     └────────────────────────────────┘    Advance        waits
struct ReadyDiagram: View {
    let ready: ReadyViewModel
    /// The field that no call consumes; nil leaves out its row.
    let softState: ReadyViewModel.Field?
    /// The values that a page is about.
    let subjects: Set<PageFocus.Part>
    /// Whether the calls stand below the box, for a narrow figure.
    var isStacked = false

    /// Five fields and two borders.
    static let leastHeight = 7
    /// Leaves the values enough room for a range of indexes or a count of messages.
    static let leastWidth = 68
    /// A wider box would separate its values from their calls.
    private static let widestBox = 64
    private static let linkWidth = 4
    private static let callWidth = 30

    private var boxHeight: Int { Self.leastHeight + (softState == nil ? 0 : 1) }

    var height: Int { boxHeight + (isStacked ? 1 + ready.calls.count : 0) }

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let beside: Int = isStacked ? 1 : Self.linkWidth + Self.callWidth
        let boxWidth = min(Self.widestBox, rect.width - beside)
        let inside = PaneFrame(ready.title, isBoxed: true)
            .render(in: rect.prefix(columns: boxWidth).prefix(rows: boxHeight), on: &buffer)
        let calls = ready.calls
        let unconsumed = softState.map { [$0] } ?? []
        render(
            unconsumed + calls.flatMap { $0.fields }, in: inside.dropFirst(columns: 1), on: &buffer)

        guard !isStacked else {
            return renderStackedCalls(in: rect.dropFirst(rows: boxHeight), on: &buffer)
        }
        var rest = rect.dropFirst(columns: boxWidth)
        buffer.write(ready.heading, .title, in: rest.dropFirst(columns: Self.linkWidth))
        if subjects.contains(.hasReady) { buffer.spotlight(rest.row(0)) }
        rest = rest.dropFirst(rows: 1 + unconsumed.count)
        for call in calls {
            let middle = call.fields.count / 2
            renderLinks(to: call, in: rest, on: &buffer)
            let text = rest.dropFirst(columns: Self.linkWidth)
            render(call, in: text.row(middle), on: &buffer)
            if !call.destination.isEmpty {
                buffer.write(fitting: call.destination, .text, in: text.row(middle + 1))
            }
            rest = rest.dropFirst(rows: call.fields.count)
        }
    }

    private func renderStackedCalls(in rect: Rect, on buffer: inout ScreenBuffer) {
        buffer.write(ready.heading, .title, in: rect)
        if subjects.contains(.hasReady) { buffer.spotlight(rect.row(0)) }
        for (row, call) in zip(1..., ready.calls) {
            buffer.write(
                call.isCurrent ? "\(buffer.glyphs.now)" : "", .borderFocus, in: rect.row(row))
            render(call, in: rect.row(row).dropFirst(columns: 2), on: &buffer)
        }
    }

    private func render(_ call: ReadyViewModel.Call, in row: Rect, on buffer: inout ScreenBuffer) {
        CallView(call: call, nameWidth: ready.callNameWidth, l10n: ready.l10n).render(
            in: row, on: &buffer)
        guard call.part.map(subjects.contains) == true else { return }
        buffer.spotlight(row.prefix(columns: TextMetrics.width(call.name)))
    }

    private func render(
        _ fields: [ReadyViewModel.Field], in rect: Rect, on buffer: inout ScreenBuffer
    ) {
        let nameWidth = fields.map { TextMetrics.width($0.name) }.max() ?? 0
        for (row, field) in fields.enumerated() {
            let style: StyleRole = field.isEmpty ? .textDim : .text
            var pen = TableRowWriter(rect.row(row))
            pen.put(field.name, nameWidth + 2, style, on: &buffer)
            buffer.write(fitting: field.forms, style, in: pen.take(pen.remaining))
            if field.part.map(subjects.contains) == true { buffer.spotlight(rect.row(row)) }
        }
    }

    /// Joins a call's fields in one line, which ends in an arrowhead while the call runs.
    private func renderLinks(
        to call: ReadyViewModel.Call, in rect: Rect, on buffer: inout ScreenBuffer
    ) {
        let glyphs = buffer.glyphs
        let joints = call.fields.count > 1 ? glyphs.mergeJoints : [glyphs.wire]
        let style: StyleRole = call.isCurrent ? .borderFocus : .border
        for (row, joint) in zip(call.fields.indices, joints) {
            buffer.write("\(glyphs.wire)\(joint)", style, in: rect.row(row))
        }
        guard call.isCurrent || !call.fields.isEmpty else { return }
        let end = call.isCurrent ? glyphs.now : glyphs.wire
        buffer.put(end, x: rect.x + 2, y: rect.y + call.fields.count / 2, style: style)
    }
}

/// The folded form of `ReadyDiagram`: a row for each call, with the fields that it consumes.
struct ReadyCallList: View {
    let ready: ReadyViewModel

    private static let statusWidth = 16

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let nameWidth = ready.callNameWidth
        for (row, call) in ready.calls.enumerated() {
            var pen = TableRowWriter(rect.row(row))
            pen.put(call.isCurrent ? "\(buffer.glyphs.now)" : "", 2, .borderFocus, on: &buffer)
            CallView(call: call, nameWidth: nameWidth, l10n: ready.l10n)
                .render(in: pen.take(nameWidth + Self.statusWidth), on: &buffer)
            pen.skip(1)
            let fields = call.fields.filter { !$0.isEmpty }
            let long = fields.map { "\($0.name): \($0.forms.first ?? "")" }
            let short = fields.map { "\($0.name): \($0.forms.last ?? "")" }
            let bare = fields.compactMap { $0.forms.last }
            let forms = [long, short, bare].map { $0.joined(separator: "; ") }
            buffer.write(fitting: forms, .text, in: pen.take(pen.remaining))
        }
    }
}

/// A call's name, followed by its progress or its status.
private struct CallView: View {
    let call: ReadyViewModel.Call
    let nameWidth: Int
    let l10n: Localizer

    private static let widestGauge = 20
    /// A narrower gauge has no room for the remaining time.
    private static let gaugeWithTime = 12

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        var pen = TableRowWriter(rect)
        let width = max(nameWidth, TextMetrics.width(call.name)) + 1
        if call.isCurrent {
            pen.put(call.name, width, .titleFocus, .bold, on: &buffer)
        } else {
            pen.put(call.name, width, call.status == .unneeded ? .textDim : .text, on: &buffer)
        }
        if let progress = call.progress {
            let area = pen.take(min(Self.widestGauge, pen.remaining - 1))
            return TaskGauge(progress, area.width >= Self.gaugeWithTime ? l10n : nil)
                .render(in: area, on: &buffer)
        }
        let mark = call.status.isDone ? "\(buffer.glyphs.check) " : ""
        let forms = call.status.forms(l10n).map { mark + $0 }
        buffer.write(fitting: forms, style, in: pen.take(pen.remaining))
    }

    private var style: StyleRole {
        switch call.status {
        case .running, .inBackground: .text
        case .waitsForWrite: .messageDelayed
        case .blocked, .frozen: .noticeError
        case .tooEarly: .invariantBroken
        case .unneeded, .waits, .done, .doneWithoutSync: .textDim
        }
    }
}
