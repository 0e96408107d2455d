import Localization
import Narrators
import RaftSim
import TerminalUI

/// A matrix of who reaches whom; beside it the partitions, the links' faults, and counts of what
/// became of the messages sent.
struct NetworkView: View {
    let context: SideContext

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let (matrix, lines, areas) = layout(in: rect, buffer.glyphs)
        matrix.render(in: areas.matrix, on: &buffer)
        render(lines, in: areas.words, on: &buffer)
    }

    private func layout(in rect: Rect, _ glyphs: Glyphs) -> (
        ReachabilityMatrix, [StyledLine], (matrix: Rect, words: Rect)
    ) {
        let viewModel = NetworkViewModel(context.world)
        let matrix = ReachabilityMatrix(
            viewModel: viewModel, l10n: context.l10n, selected: context.selectedNode,
            offset: context.offset, paneWidth: rect.width)
        let summary = NetworkSummary(viewModel: viewModel, world: context.world, l10n: context.l10n)
        let areas = parts(of: matrix, in: rect)
        return (matrix, summary.lines(columns: areas.words.width, glyphs), areas)
    }

    /// Matrix and words side by side; where both do not fit, the words follow below.
    private func parts(of matrix: ReachabilityMatrix, in rect: Rect) -> (matrix: Rect, words: Rect)
    {
        let width = matrix.width
        let room = rect.width - width - (rect.width >= 60 ? 3 : 1)
        if room >= 16 { return (rect.prefix(columns: width), rect.suffix(columns: room)) }
        let rows = min(matrix.height, max(3, rect.height * 2 / 3))
        return (rect.prefix(rows: rows), rect.dropFirst(rows: rows))
    }

    /// How far the pane can be scrolled; the matrix and the text scroll together.
    func lastOffset(in rect: Rect) -> Int {
        let (matrix, lines, areas) = layout(in: rect, context.glyphs)
        return max(
            0, lines.count - areas.words.height, matrix.height - areas.matrix.height,
            (matrix.width - areas.matrix.width + matrix.cell - 1) / matrix.cell)
    }

    private func render(_ lines: [StyledLine], in rect: Rect, on buffer: inout ScreenBuffer) {
        let first = min(context.offset, max(0, lines.count - rect.height))
        buffer.write(lines.dropFirst(first), in: rect)
        let hidden = lines.count - first - rect.height
        guard hidden > 0 else { return }
        let more = " \(buffer.glyphs.moreBelow) " + context.l10n.say("screen.more", count: hidden)
        let x = rect.maxX - TextMetrics.width(more, glyphs: buffer.glyphs)
        buffer.put(more, at: Point(x: x, y: rect.maxY - 1), style: .textDim)
    }
}

/// The matrix: senders are rows, receivers columns.
struct ReachabilityMatrix {
    let viewModel: NetworkViewModel
    let l10n: Localizer
    let selected: NodeID?
    /// The scroll offset, applied to both rows and columns if the matrix does not fit.
    let offset: Int
    let paneWidth: Int

    private var label: Int { viewModel.nodes.count > 9 ? 5 : 4 }

    /// Two-digit node numbers are written vertically above their columns.
    private var titleRows: Int { viewModel.nodes.count > 9 ? 2 : 1 }

    var height: Int { viewModel.nodes.count + titleRows }

    /// The width of a cell: as wide as fits, so that a small cluster is not tiny in a wide pane.
    var cell: Int {
        if viewModel.nodes.count <= 9 { return paneWidth >= 60 ? 4 : 2 }
        return label + 2 * viewModel.nodes.count <= paneWidth ? 2 : 1
    }

    var width: Int { label + cell * viewModel.nodes.count }

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let columns = window(max(0, (rect.width - label) / cell))
        let rows = window(max(0, rect.height - titleRows))
        for (index, node) in columns.enumerated() {
            let x = rect.x + label + index * cell + max(0, cell - 2)
            let number = Int(node.rawValue)
            let digits = titleRows == 1 ? [l10n.digit(of: node)] : [number / 10, number % 10]
            for (row, digit) in digits.prefix(rect.height).enumerated()
            where row > 0 || digit > 0 {
                buffer.put(
                    "\(digit)", at: Point(x: x, y: rect.y + row), style: .textDim,
                    modifiers: node == selected ? .bold : [], maxWidth: 1)
            }
        }
        for (index, from) in rows.enumerated() {
            let row = rect.row(index + titleRows)
            buffer.put(
                " \(l10n.name(from))", at: row.origin, style: .text, modifiers: .bold,
                maxWidth: label)
            for (column, to) in columns.enumerated() {
                let passage = viewModel.linkState(from: from, to: to)
                let x = row.x + label + column * cell + max(0, cell - 2)
                buffer.put(passage.symbol(buffer.glyphs), x: x, y: row.y, style: passage.style)
            }
            if from == selected { buffer.overlay(row, style: .selection) }
        }
    }

    private func window(_ room: Int) -> ArraySlice<NodeID> {
        let first = min(offset, max(0, viewModel.nodes.count - room))
        return viewModel.nodes.dropFirst(first).prefix(room)
    }
}

extension NetworkViewModel.LinkState {
    func symbol(_ glyphs: Glyphs) -> Character {
        switch self {
        case .own: glyphs.missing
        case .open: glyphs.check
        case .faulty: "~"
        case .cut: glyphs.times
        case .down: "X"
        case .frozen: glyphs.paused
        }
    }

    var style: StyleRole {
        switch self {
        case .own: .textDim
        case .open: .linkUp
        case .faulty: .messageDelayed
        case .cut: .linkCut
        case .down: .roleDown
        case .frozen: .rolePaused
        }
    }
}

/// The words beside the matrix.
struct NetworkSummary {
    let viewModel: NetworkViewModel
    @Shared var world: Simulation
    let l10n: Localizer

    func lines(columns: Int, _ glyphs: Glyphs) -> [StyledLine] {
        var lines: [StyledLine] = []
        func add(_ text: String, _ style: StyleRole) {
            lines += TextMetrics.wrap(l10n.typeset(text), columns: columns, glyphs: glyphs).map {
                StyledLine($0, style)
            }
        }
        add(
            LinkFormatter(l10n).partitions(viewModel.groups),
            viewModel.groups.count > 1 ? .linkCut : .linkUp)
        for cut in viewModel.oneWayCuts {
            add(l10n.say("network.toIsCutNot", "from" => cut.from, "to" => cut.to), .linkCut)
        }
        add(LinkFormatter(l10n).defaults(world.options), .text)
        for own in viewModel.ownFaults { add(LinkFormatter(l10n).faults(own), .messageDelayed) }
        lines += counters(columns: columns)
        for state in NetworkViewModel.LinkState.allCases where state != .own {
            var line = StyledLine("\(state.symbol(glyphs)) ", state.style)
            line.append(state.meaning(l10n), .textDim)
            lines.append(line)
        }
        return lines
    }

    /// A table of messages sent, delivered, lost and still in flight; the totals come first.
    private func counters(columns: Int) -> [StyledLine] {
        let network = world.network
        let isWide = columns >= 60
        let name = isWide ? 20 : max(4, min(6, columns - 18))
        let number = isWide ? 10 : min(7, (columns - name) / 3)
        func row(_ title: String, _ numbers: [String], _ style: StyleRole) -> StyledLine {
            let cells = numbers.prefix(isWide ? 4 : 3)
                .map { TextMetrics.pad($0, columns: number, alignment: .right) }
            return StyledLine(TextMetrics.pad(title, columns: name) + cells.joined(), style)
        }
        let titles = [
            l10n.say("network.sent"), l10n.say(isWide ? "network.delivered" : "network.got"),
            l10n.say("network.lost"), l10n.say("network.flying"),
        ]
        var lines = [row("", titles, .textDim)]
        let total = [
            network.sentCount, network.deliveredCount, network.lostCount, network.inFlightCount,
        ]
        lines.append(row(l10n.say("network.all"), total.map(String.init), .text))
        let formatter = MessageFormatter(l10n)
        for traffic in viewModel.traffic {
            let numbers = [traffic.sent, traffic.delivered, traffic.lost, traffic.flying]
            let title = isWide ? formatter.name(traffic.kind) : formatter.shortName(traffic.kind)
            lines.append(row(title, numbers.map(String.init), .textDim))
        }
        return lines
    }
}

extension NetworkView: SidePane {
    var note: String {
        say("network.inFlight", "inFlightCount" => context.world.network.inFlightCount)
    }
    var spoken: [String] { LinearNetworkPresenter(context).links() }
}
