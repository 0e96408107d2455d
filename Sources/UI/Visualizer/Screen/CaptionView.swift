import RaftSim
import TerminalUI

/// The captions: a few lines at a fixed position, in which a script narrates the current step.
package struct CaptionView: View {
    @Shared var model: Model

    /// One piece of caption text.
    package struct Piece: Hashable, Sendable {
        package enum Kind: Hashable, Sendable { case title, narration, question, answer, aside }
        package let kind: Kind
        package let text: String

        package init(_ kind: Kind, _ text: String) {
            self.kind = kind
            self.text = text
        }

        /// The microseconds that it takes to notice and read it.
        package var readingTime: Int {
            let (shortest, noticing, perLetter) = (2_000_000, 800_000, 55_000)
            let count: Int = text.unicodeScalars.count
            // A wide character, as in Chinese, takes about as long as three letters.
            let wide: Int = text.unicodeScalars.count { TextMetrics.width(String($0)) == 2 }
            return max(shortest, noticing + (count + 2 * wide) * perLetter)
        }
    }

    /// The number of rows reserved for captions. It is constant so that the layout does not jump.
    static func rows(_ model: Model, in size: Size) -> Int {
        guard model.lessonState.hasCaptions else { return 0 }
        let isSmall = size.width < 100 || size.height < 30 || model.arrangement == .hall
        if model.lessonState.tour != nil { return TourText.rows(on: size) }
        let rows =
            model.lessonState.presentation != nil || model.lessonState.hasNarratedCaptions
            ? max(isSmall ? 2 : 3, rowsOfLongest(in: model, size)) : 0
        return rows + GoalView.rows(model, in: size)
    }

    /// A long caption may take up to a quarter of the screen.
    private static func rowsOfLongest(in model: Model, _ size: Size) -> Int {
        let columns: Int = max(1, Rect(size).withinMargins.width - 4)
        return min(size.height / 4, model.lessonState.longestCaptions.rows(columns: columns))
    }

    package func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        guard rect.height > 0 else { return }
        buffer.fill(rect, style: .text)
        var body = rect
        if !model.lessonState.goals.isEmpty, model.lessonState.shownTour == nil {
            let rows: Int = GoalView.rows(model, in: model.size)
            GoalView(model: model).render(in: rect.suffix(rows: rows), on: &buffer)
            body = rect.dropLast(rows: rows)
        }
        Self.render(model.captions, in: body, on: &buffer)
    }

    package static func render(_ pieces: [Piece], in rect: Rect, on buffer: inout ScreenBuffer) {
        let rows = rows(
            of: pieces, columns: max(1, rect.width - 4), height: rect.height, buffer.glyphs)
        for (index, row) in rows.enumerated() {
            let (style, modifiers) = appearance(row.piece.kind)
            let line = rect.row(index)
            buffer.put(
                String(buffer.glyphs.captionBar), at: Point(x: line.x + 1, y: line.y),
                style: row.piece.kind == .aside ? .textDim : .eventMark, modifiers: .bold)
            buffer.put(
                row.text, at: Point(x: line.x + 3, y: line.y), style: style, modifiers: modifiers,
                maxWidth: max(0, line.width - 3))
        }
    }

    /// The caption lines. If not all fit, the oldest sentences are dropped, so that the answer, the
    /// question and the latest sentence stay.
    private static func rows(
        of pieces: [Piece], columns: Int, height: Int, _ glyphs: Glyphs
    ) -> [(text: String, piece: Piece)] {
        var blocks = pieces.map {
            TextMetrics.wrap(TextMetrics.unshaped($0.text), columns: columns, glyphs: glyphs)
        }
        var room = height
        let order = pieces.indices.sorted {
            (pieces[$0].kind.rank, -$0) < (pieces[$1].kind.rank, -$1)
        }
        for (number, index) in order.enumerated() {
            let isKept = number == 0 || pieces[index].kind == .question
            if blocks[index].count > room {
                guard isKept, room > 0 else {
                    blocks[index] = []
                    // Drop all older pieces too: they would appear without what follows them.
                    room = 0
                    continue
                }
                let rest = blocks[index][(room - 1)...].joined(separator: " ")
                let last = TextMetrics.truncated(rest, columns: columns, glyphs: glyphs)
                blocks[index] = blocks[index].prefix(room - 1) + [last]
            }
            room -= blocks[index].count
        }
        return zip(blocks, pieces).flatMap { block, piece in block.map { ($0, piece) } }
    }

    private static func appearance(_ kind: Piece.Kind) -> (StyleRole, Modifiers) {
        switch kind {
        case .title: (.title, .bold)
        case .narration: (.text, .bold)
        case .question: (.why, .bold)
        case .answer: (.invariantOK, .bold)
        case .aside: (.textDim, [])
        }
    }

    /// The latest narration up to the cursor; dim once the cursor has moved past it.
    static func pieces(of narration: [Narrated], in history: History, arrow: Character) -> [Piece] {
        let branch = history.branch
        let here = history.exactPlace
        let passed = narration.filter {
            $0.narration.isCaption && !here.isBefore($0.exactPlace)
                && history.isPast($0.place, of: branch)
        }
        guard let last = passed.map({ $0.exactPlace }).max(by: { $0.isBefore($1) }) else {
            return []
        }
        let latest = passed.filter { !$0.exactPlace.isBefore(last) }.sorted { $0.order < $1.order }
        return pieces(of: latest, isHere: !last.isBefore(here), arrow: arrow)
    }

    static func pieces(of captions: [Narrated], isHere: Bool, arrow: Character) -> [Piece] {
        captions.flatMap { item -> [Piece] in
            switch item.narration {
            case .say(let text): return [Piece(isHere ? .narration : .aside, text)]
            case .ask(let text, _) where isHere: return [Piece(.question, text)]
            case .ask(let text, let answer):
                return [Piece(.aside, "\(text) \(arrow) \(answer)")]
            default: return []
            }
        }
    }
}

extension CaptionView.Piece.Kind {
    /// The priority when room is short: the lowest rank is kept first.
    fileprivate var rank: Int {
        switch self {
        case .answer: 0
        case .question: 1
        case .title, .narration: 2
        case .aside: 3
        }
    }
}
