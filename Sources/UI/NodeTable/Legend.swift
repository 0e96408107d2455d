import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The rows below the table that explain the marks on the screen. If they are too few, the labels
/// get shorter, and then the least important marks are left to the help.
package struct Legend: View {
    package enum Contents {
        /// What is on the screen now, with the longest labels that fit, or else with the shortest.
        case drawn(DrawnMarks, isBrief: Bool)
        /// For a moving picture, marks that hold still, the most important first.
        case fixed([LegendSymbol])
    }

    let contents: Contents
    let scene: Scene
    let hasTints: Bool
    let hasBareTerms: Bool

    private struct Item {
        let symbol: LegendSymbol
        let sample: [StyledLine.Span]
        /// The longest first.
        var labels: [String]
        /// False if it also stands for messages that only look the same.
        var hasOneSymbol = true

        var sampleText: String { sample.map(\.text).joined() }

        func label(_ brevity: Int) -> String { labels[min(brevity, labels.count - 1)] }
    }

    /// These are labeled where they are drawn, or need no explanation.
    private static let obvious: Set<LegendSymbol> = [.message, .timer, .noLeader]
    /// These stay on the screen for long. They are written first, so that others don't push them.
    private static let lasting: [LegendSymbol] = [
        .term, .committed, .applied, .underlinedApplied, .compacted, .folded, .stored,
    ]
    /// A symbol has up to three labels.
    private static let greatestBrevity = 2

    package func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        guard !rect.isEmpty else { return }
        let items: [Item] = items
        var whole: [StyledLine]?
        if case .drawn(_, isBrief: false) = contents {
            for brevity in 0..<Self.greatestBrevity where whole == nil {
                whole = lines(of: items, brevity, in: rect.size)
            }
        }
        let lines: [StyledLine] = whole ?? briefest(of: items, in: rect.size)
        guard case .fixed = contents else { return buffer.write(lines, in: rect) }
        // A ballot's tally may take the upper row, so the commonest marks are in the last.
        buffer.write(lines.reversed(), in: rect)
    }

    /// Each item that still fits beside the more important ones, with its shortest label.
    private func briefest(of items: [Item], in size: Size) -> [StyledLine] {
        if let all = lines(of: items, Self.greatestBrevity, in: size) { return all }
        var kept: [Item] = []
        for item in items
        where rows(of: inOrder(kept + [item]), Self.greatestBrevity, in: size) != nil {
            kept.append(item)
        }
        return lines(of: kept, Self.greatestBrevity, in: size) ?? []
    }

    /// The most important first.
    private var items: [Item] {
        switch contents {
        case .drawn(let marks, _): items(for: marks)
        case .fixed(let symbols): symbols.filter { !Self.obvious.contains($0) }.map(fixedItem)
        }
    }

    /// Its sample is from the first term, and a message has its name in the cluster's wording.
    private func fixedItem(_ symbol: LegendSymbol) -> Item {
        var item: Item = item(symbol, term: 1)
        if scene.l10n.wording != .paper, let kind = symbol.messageKind {
            item.labels = [scene.l10n.name(kind)]
        }
        return item
    }

    private func items(for marks: DrawnMarks) -> [Item] {
        let symbols = marks.symbols.subtracting(Self.obvious)
        let messages = messageItems(for: marks)
        return LegendSymbol.allCases.flatMap { symbol in
            let drawn: [Item] = messages.filter { $0.symbol == symbol }
            guard drawn.isEmpty, symbols.contains(symbol) else { return drawn }
            return [item(symbol, term: scene.exampleTerm(of: symbol))]
        }
    }

    private func item(_ symbol: LegendSymbol, term: Term) -> Item {
        let sample = symbol.sample(
            term: term, scene.l10n, scene.glyphs, hasTints: hasTints,
            isBare: hasBareTerms)
        let meanings = symbol.meanings(scene.l10n)
        let labels = Array(meanings.suffix(max(1, meanings.count - 1)))
        var item = Item(symbol: symbol, sample: sample, labels: labels)
        // Of a watched cluster, disks and data are unknown. The middle label mentions neither.
        if !scene.appearance.hasDetailedLegend { item.labels = [item.label(1)] }
        return item
    }

    /// One item for each kind of message. Kinds that look alike share one.
    private func messageItems(for marks: DrawnMarks) -> [Item] {
        var items: [Item] = []
        var named: [DrawnMarks.Message] = []
        for message in marks.messages
        where !named.contains(where: { $0.name == message.name && $0.hasHead == message.hasHead }) {
            named.append(message)
            let item = Item(symbol: message.symbol, sample: message.sample, labels: [message.name])
            if let alike = items.firstIndex(where: { $0.sampleText == item.sampleText }) {
                if items[alike].symbol != item.symbol { items[alike].hasOneSymbol = false }
                let names = items[alike].labels[0].split(separator: "/").map(String.init)
                items[alike].labels = [(names + [message.name]).uniqued().joined(separator: "/")]
            } else {
                items.append(item)
            }
        }
        return items.map(abbreviated)
    }

    /// Adds a label without the RPC's name, where a reader can do without it.
    private func abbreviated(_ item: Item) -> Item {
        var brief: Item = item
        if item.symbol == .appendReply, scene.l10n.wording == .paper {
            brief.labels += [item.labels[0], scene.l10n.say("wire.reply")]
        } else if item.symbol == .noEntries, item.labels[0].contains("/"), item.hasOneSymbol {
            brief.labels = item.symbol.meanings(scene.l10n).suffix(1)
        }
        return brief
    }

    private func inOrder(_ items: [Item]) -> [Item] {
        Self.lasting.compactMap { symbol in items.first { $0.symbol == symbol } }
            + items.filter { !Self.lasting.contains($0.symbol) }
    }

    /// For each item, the first row that has room for it; nil if one finds none.
    private func rows(of items: [Item], _ brevity: Int, in size: Size) -> [Int]? {
        var rows: [Int] = []
        // The first item of a row needs only one of the two blanks before it.
        var free = Array(repeating: size.width + 1, count: size.height)
        for item in items {
            let text = "  \(item.sampleText) \(item.label(brevity))"
            let width: Int = TextMetrics.width(text, glyphs: scene.glyphs)
            guard let row = free.firstIndex(where: { $0 >= width }) else { return nil }
            rows.append(row)
            free[row] -= width
        }
        return rows
    }

    private func lines(of items: [Item], _ brevity: Int, in size: Size) -> [StyledLine]? {
        let ordered: [Item] = inOrder(items)
        guard let rows = rows(of: ordered, brevity, in: size) else { return nil }
        var lines = Array(repeating: StyledLine(), count: size.height)
        for (item, row) in zip(ordered, rows) {
            let gap = StyledLine.Span(lines[row].spans.isEmpty ? " " : "  ")
            lines[row].spans +=
                [gap] + item.sample + [StyledLine.Span(" " + item.label(brevity), .textDim)]
        }
        return lines
    }
}

extension LegendSymbol {
    fileprivate var messageKind: MessageKind? {
        switch self {
        case .appendEntries: .append
        case .appendReply: .appendResponse
        case .requestVote: .vote
        case .voteReply: .voteResponse
        case .installSnapshot: .snapshot
        default: nil
        }
    }
}
