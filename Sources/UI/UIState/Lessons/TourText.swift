import Narrators
import TerminalUI

/// What the tour says in the top rows: an explanation, and below it what to press. Without a
/// claim, the usual headline has those rows.
package struct TourText {
    package var title: String?
    package var claim: String?
    /// An explanation that stands below the usual headline.
    package var note: String?
    /// With the keys in brackets.
    let instruction: String

    /// On a narrower screen, the claim and the instruction each take another row.
    private static let usualWidth = 80

    /// A title, two rows for the claim, and the instruction.
    package static func rows(on size: Size) -> Int { size.width < usualWidth ? 6 : 4 }

    package var pieces: [CaptionPiece] {
        let own: [CaptionPiece?] = [
            title.map { CaptionPiece(.title, $0) },
            (claim ?? note).map { CaptionPiece(.narration, $0) },
        ]
        return own.compactMap { $0 } + [CaptionPiece(.narration, instruction)]
    }

    /// - Parameter hasTitle: false below a large headline, which has the same words.
    /// - Returns: the rows that are left for the headline.
    package func render(in rect: Rect, hasTitle: Bool, on buffer: inout ScreenBuffer) -> Rect {
        let text: Rect = rect.dropFirst(columns: 1).dropLast(columns: 1)
        let indent: String = "\(buffer.glyphs.now) "
        let lines: [String] = TextMetrics.wrap(
            instruction, columns: max(1, text.width - indent.count), glyphs: buffer.glyphs)
        let own: Rect = text.suffix(rows: lines.count)
        buffer.write(indent, .notice, .bold, in: own)
        buffer.write(lines.map(Self.highlightingKeys), in: own.dropFirst(columns: indent.count))

        let above: Rect = rect.dropLast(rows: own.height)
        let explanation: [StyledLine] = TextMetrics.wrap(
            claim ?? note ?? "", columns: max(1, text.width), glyphs: buffer.glyphs
        ).map { StyledLine($0) }
        let room: Rect = text.dropFirst(rows: 1).dropLast(rows: own.height)
        guard claim != nil else {
            guard note != nil else { return above }
            let rows: Rect = room.suffix(rows: explanation.count)
            buffer.write(explanation, in: rows)
            return above.dropLast(rows: rows.height)
        }
        if hasTitle, let title { buffer.write(title, .text, .bold, in: text.row(0)) }
        buffer.write(explanation, in: room)
        return above.prefix(rows: 0)
    }

    private static func highlightingKeys(in line: String) -> StyledLine {
        var styled = StyledLine()
        var rest: Substring = line[...]
        while let open = rest.firstIndex(of: "["),
            let close = rest[open...].dropFirst(2).firstIndex(of: "]")
        {
            styled.append(String(rest[..<open]), .notice)
            let key: Substring = rest[open...close]
            let binding = KeyBinding(name: String(key.dropFirst().dropLast()))
            styled.append(
                String(key), .notice, [.reversed, .bold], click: binding.map { .keys($0.keys) })
            rest = rest[close...].dropFirst()
        }
        styled.append(String(rest), .notice)
        return styled
    }
}
