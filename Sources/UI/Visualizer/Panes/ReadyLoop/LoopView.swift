import RaftSim
import Narrators
import TerminalUI

/// The ready loop of the selected node and the workers beside it, each with what it does now.
struct LoopView: View {
    @Shared var model: Model

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let world = model.world
        guard let node = world.node(model.target) else { return }
        guard node.isUp else {
            return ParagraphView(
                model.l10n.say("loop.down", ["node": node.id]), .roleDown
            ).render(in: rect, on: &buffer)
        }
        guard let loop = LoopViewModel(node, in: world, model.l10n) else { return }
        if rect.width < LoopStrip(loop: loop).leastWidth || rect.height < 6 {
            return LoopRows(loop: loop).render(in: rect, on: &buffer)
        }
        guard rect.height >= LoopList.height else {
            LoopStrip(loop: loop).render(in: rect.prefix(rows: 4), on: &buffer)
            let rows = LoopRows(loop: loop)
            return rows.renderBelowStrip(in: rect.dropFirst(rows: 4), on: &buffer)
        }
        var rest = rect
        if rect.height >= LoopList.height + 5 {
            LoopStrip(loop: loop).render(in: rect.prefix(rows: 4), on: &buffer)
            rest = rect.dropFirst(rows: 5)
        }
        LoopList(loop: loop).render(in: rest, on: &buffer)
    }
}

/// The loop as text rows: the queue, the phases on one line, what is in progress, what is waiting,
/// and the workers.
struct LoopRows {
    let loop: LoopViewModel

    private enum Row { case queue, phases, doing, waiting, workers, sizes, calls }

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let rows: [Row] =
            switch rect.height {
            case ..<1: []
            case 1: [.doing]
            case 2: [.phases, .doing]
            case 3: [.phases, .doing, .waiting]
            case 4: [.queue, .phases, .doing, .waiting]
            case 5: [.queue, .phases, .doing, .waiting, .workers]
            default: [.queue, .phases, .doing, .waiting, .workers] + calls + [.sizes]
            }
        render(rows, in: rect, on: &buffer)
    }

    /// Draws the rows with the details that the strip's boxes leave out.
    func renderBelowStrip(in rect: Rect, on buffer: inout ScreenBuffer) {
        render([.waiting, .workers] + calls + [.queue, .sizes], in: rect, on: &buffer)
    }

    /// The row with the lab's functions that are called within a phase.
    private var calls: [Row] { loop.format.usesLabNames ? [.calls] : [] }

    private func render(_ rows: [Row], in rect: Rect, on buffer: inout ScreenBuffer) {
        for (index, row) in rows.enumerated() where index < rect.height {
            let line = rect.row(index).dropFirst(columns: 1)
            switch row {
            case .queue: renderQueue(in: line, on: &buffer)
            case .phases: renderPhases(in: line, on: &buffer)
            case .doing: renderDoing(in: line, on: &buffer)
            case .waiting: renderWaiting(in: line, on: &buffer)
            case .workers: renderWorkers(in: line, on: &buffer)
            case .sizes: buffer.write(fitting: loop.sizes, .textDim, in: line)
            case .calls: buffer.write(fitting: loop.l10n.forms("loop.labCalls"), .textDim, in: line)
            }
        }
    }

    private func renderQueue(in rect: Rect, on buffer: inout ScreenBuffer) {
        let contents = loop.contents(of: .queue)
        let isWaiting = loop.state(of: .queue) == .waiting
        var line = StyledLine(loop.l10n.say("loop.queueTitle") + " ", .textDim)
        line.append(contents[0], isWaiting ? .messageDelayed : .textDim)
        line.render(in: rect, on: &buffer)
    }

    /// The phases in order, with the current one in capitals.
    private func renderPhases(in rect: Rect, on buffer: inout ScreenBuffer) {
        let phases: [ReadyPhase] =
            loop.ready.snapshot != nil && loop.phase != .idle
            ? [.install, .persist, .send, .apply, .advance]
            : [.persist, .send, .apply, .advance]
        var line = StyledLine()
        if phases.count == 4 {
            let step = loop.name(of: loop.format.usesLabNames ? .ready : .step)
            line.append("\(step)\(buffer.glyphs.arrow)", .textDim)
        }
        for (index, phase) in phases.enumerated() {
            if index > 0 { line.append("\(buffer.glyphs.arrow)", .textDim) }
            let name = phase == .apply ? loop.name(of: .apply) : loop.format.name(phase)
            if phase == loop.phase {
                line.append(loop.format.current(name), .titleFocus, .bold)
            } else {
                line.append(name, .textDim)
            }
        }
        line.render(in: rect, on: &buffer)
    }

    private func renderDoing(in rect: Rect, on buffer: inout ScreenBuffer) {
        let part: LoopPhase = loop.phase == .apply ? .apply : .persist
        let elapsed = loop.isIdle ? nil : loop.elapsed(of: part)
        let gauge = rect.width < 60 ? 13 : 25
        let room = rect.dropLast(columns: elapsed == nil ? 0 : gauge + 1)
        buffer.write(fitting: loop.doing, loop.isIdle ? .textDim : .text, in: room)
        if let elapsed {
            TaskGauge(elapsed, loop.node.lacksRoom ? nil : loop.l10n).render(
                in: rect.suffix(columns: gauge), on: &buffer)
        }
    }

    private func renderWaiting(in rect: Rect, on buffer: inout ScreenBuffer) {
        if let obstacle = loop.blocker {
            return buffer.write(fitting: obstacle, .noticeError, in: rect)
        }
        let isUrgent = loop.state(of: .send) == .waiting && !loop.ready.messages.isEmpty
        let isBroken =
            loop.hasSentBeforeDisk || loop.phase == .send && loop.peer.raft.isWriting
        let style: StyleRole = isBroken ? .invariantBroken : isUrgent ? .messageDelayed : .text
        buffer.write(fitting: loop.waiting, loop.isIdle ? .textDim : style, in: rect)
    }

    /// Both workers side by side; in a narrow pane, a worker that is busy alone gets the whole row.
    private func renderWorkers(in rect: Rect, on buffer: inout ScreenBuffer) {
        let parts: [LoopPhase] = [.logGC, .region]
        let busy = parts.filter { loop.state(of: $0) == .running }
        let shown = rect.width < 60 && !busy.isEmpty ? busy : parts
        let areas = rect.columns(shown.map { _ in 1 }, gap: 1)
        for (part, area) in zip(shown, areas) {
            renderWorker(part, in: area, on: &buffer)
        }
    }

    private func renderWorker(_ part: LoopPhase, in rect: Rect, on buffer: inout ScreenBuffer) {
        let l10n = loop.l10n
        let elapsed = loop.elapsed(of: part)
        var pen = TableRowWriter(rect)
        let name = loop.name(of: part)
        let text = "\(name) \(loop.contents(of: part)[0])"
        let gauge = elapsed == nil ? 0 : rect.width >= 28 ? 13 : 5
        pen.put(
            text, rect.width - gauge - (gauge > 0 ? 1 : 0), elapsed == nil ? .textDim : .text,
            on: &buffer)
        guard let elapsed else { return }
        pen.skip(1)
        TaskGauge(elapsed, gauge > 5 ? l10n : nil).render(in: pen.take(gauge), on: &buffer)
    }
}

/// A progress bar followed by the remaining time.
struct TaskGauge: View {
    let elapsed: TaskProgress
    /// Formats the time; if nil, only the bar is drawn.
    let l10n: Localizer?

    init(_ elapsed: TaskProgress, _ l10n: Localizer?) {
        self.elapsed = elapsed
        self.l10n = l10n
    }

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let time = l10n.map { $0.milliseconds(elapsed.left) }
        let width = time == nil ? 0 : 7
        ProgressBar(part: elapsed.elapsed, of: elapsed.total, style: .progressDone).render(
            in: rect.dropLast(columns: width), on: &buffer)
        guard let time else { return }
        let text = TextMetrics.pad(time, columns: width, alignment: .right, glyphs: buffer.glyphs)
        buffer.write(text, .textDim, in: rect.suffix(columns: width))
    }
}

/// Wrapped text.
struct ParagraphView: View {
    let text: String
    let style: StyleRole

    init(_ text: String, _ style: StyleRole = .text) {
        self.text = text
        self.style = style
    }

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let inside = rect.inset(columns: 1)
        let lines = TextMetrics.wrap(text, columns: inside.width, glyphs: buffer.glyphs)
        for (index, line) in lines.prefix(inside.height).enumerated() {
            // If the text is cut off, the last visible row ends in an ellipsis.
            let isCut = index == inside.height - 1 && lines.count > inside.height
            let shown = isCut ? "\(line)\(buffer.glyphs.ellipsis)" : line
            buffer.write(shown, style, in: inside.row(index))
        }
    }
}

extension LoopView: SidePane {
    static func note(_ model: Model) -> String { model.l10n.name(model.target) }
    static func move(_ model: inout Model, by change: Int) {
        model.selection.moveNode(by: change, in: model.world)
    }

    static func spoken(_ model: Model) -> [String] {
        LinearNodePresenter(model).readyLoop(of: model.target)
    }
}
