import RaftStore
import TerminalUI

/// The ready loop as a strip of joined boxes, four rows high, with arrows from box to box.
struct LoopStrip: View {
    let loop: LoopViewModel

    /// The least widths of the boxes, each of which begins on the border of the previous one.
    private var leastWidths: [Int] {
        loop.format.usesLabNames ? [8, 10, 15, 11, 20, 9] : [9, 7, 14, 12, 9, 8]
    }

    var leastWidth: Int { leastWidths.reduce(1, +) }

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        guard rect.height >= 4, rect.width >= leastWidth else { return }
        let spare = min(rect.width - 1, 102) - leastWidth
        var widths = leastWidths
        for index in 2...4 { widths[index] += max(0, spare / 3) }
        var x = rect.x + (spare < 0 ? 0 : 1)
        var boxes: [(part: LoopPhase, box: Rect)] = []
        for (part, width) in zip(LoopPhase.strip, widths) {
            boxes.append((part, Rect(x: x, y: rect.y, width: width + 1, height: 4)))
            x += width
        }
        for (_, box) in boxes { buffer.box(box, style: .border) }
        for (part, box) in boxes { render(part, in: box, on: &buffer) }
        for (_, box) in boxes.dropFirst() {
            buffer.put(buffer.glyphs.arrow, x: box.x, y: box.y + 1, style: .border)
        }
    }

    private func render(_ part: LoopPhase, in rect: Rect, on buffer: inout ScreenBuffer) {
        let state = loop.state(of: part)
        let isNow = state == .running
        // Ready has no box of its own: the box before it counts what was stepped for it.
        let name = loop.name(of: part == .step && loop.format.usesLabNames ? .ready : part)
        let inside = rect.inset(columns: 1, rows: 1)
        buffer.put(
            isNow ? loop.format.current(name) : name, at: Point(x: inside.x, y: rect.y),
            style: isNow ? .titleFocus : .title, modifiers: isNow ? .bold : [],
            maxWidth: inside.width)
        // The arrow is drawn on the border, so leave the column next to it blank.
        let room = inside.dropFirst(columns: 1)
        let style = self.style(of: part, state)
        buffer.write(fitting: loop.contents(of: part), style, in: room.row(0))
        if let elapsed = loop.elapsed(of: part), !loop.node.lacksRoom {
            let words = room.width >= 12 ? loop.l10n : nil
            TaskGauge(elapsed, words).render(in: room.row(1), on: &buffer)
        } else {
            let word = loop.word(part, buffer.glyphs)
            buffer.write(word, loop.node.lacksRoom && isNow ? .noticeError : style, in: room.row(1))
        }
    }

    private func style(of part: LoopPhase, _ state: LoopViewModel.State) -> StyleRole {
        switch state {
        case .running: .text
        case .waiting:
            part == .queue || part == .send && !loop.ready.messages.isEmpty
                ? .messageDelayed : .textDim
        case .idle, .done: .textDim
        }
    }
}

/// Every part of the loop with what it holds and what it is for, two rows each.
struct LoopList: View {
    let loop: LoopViewModel

    /// The rows that it takes.
    static let height = LoopPhase.allCases.count * 2 + 1

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let forms = loop.blocker ?? loop.waiting
        let text = TextMetrics.fitting(forms, columns: rect.width - 1, glyphs: buffer.glyphs)
        buffer.write(
            text, loop.blocker == nil ? .titleFocus : .noticeError, .bold,
            in: rect.row(0).dropFirst(columns: 1))
        let parts = LoopPhase.allCases
        let step = rect.height >= parts.count * 3 + 1 ? 3 : 2
        for (index, part) in parts.enumerated() {
            render(part, in: rect.dropFirst(rows: 1 + index * step), on: &buffer)
        }
    }

    /// One part: its name and what it holds, below them what it is for.
    private func render(_ part: LoopPhase, in rect: Rect, on buffer: inout ScreenBuffer) {
        let isNow = loop.state(of: part) == .running
        let name = loop.format.usesLabNames ? loop.name(of: part) : loop.format.name(part)
        var pen = TableRowWriter(rect.row(0))
        pen.put(isNow ? "\(buffer.glyphs.now)" : "", 1, .cursor, on: &buffer)
        pen.put(
            isNow ? loop.format.current(name) : name, loop.format.usesLabNames ? 20 : 9,
            isNow ? .titleFocus : .title, isNow ? .bold : [], on: &buffer)
        let gauge = gauge(of: part)
        let room = pen.take(pen.remaining - (gauge == nil ? 0 : 20))
        buffer.write(contents(of: part, columns: room.width - 1, buffer.glyphs), .text, in: room)
        gauge?.render(in: pen.take(19), on: &buffer)
        let isInMemory = part == .apply && !loop.peer.isDurable
        let purpose = isInMemory ? loop.l10n.say("loop.inMemory") : loop.format.purpose(part)
        buffer.write(purpose, .textDim, in: rect.row(1).dropFirst(columns: 10))
    }

    /// The progress bar of a part; nil if it takes no time or is stalled for lack of disk space.
    private func gauge(of part: LoopPhase) -> TaskGauge? {
        guard !loop.node.lacksRoom, let elapsed = loop.elapsed(of: part) else { return nil }
        return TaskGauge(elapsed, loop.l10n)
    }

    /// What the part holds, and the state as a word where it has one.
    private func contents(of part: LoopPhase, columns: Int, _ glyphs: Glyphs) -> String {
        let word = loop.word(part, glyphs)
        let forms = loop.contents(of: part).map { form in
            word.isEmpty ? form : form.isEmpty ? word : "\(form)  (\(word))"
        }
        return TextMetrics.fitting(forms, columns: columns, glyphs: glyphs)
    }
}
