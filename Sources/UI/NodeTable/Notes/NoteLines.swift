import PictureParts
import TerminalUI

/// A few words about a node.
struct Note {
    enum Need {
        /// It gets a line before the others, and is broken into several if it must be.
        case vital
        case usual
    }

    /// On one line, the longest first.
    let forms: [Phrase]
    var need = Need.usual
    /// Its forms for each of two lines, if that says more than one line does.
    var twoLines: (upper: [Phrase], lower: [Phrase])?
    /// Whether its second line matters more than another note does.
    var needsBothLines = false
    /// Whether it has its place on the second line, even if the first is empty.
    var isBelow = false
    /// What it says in another note's line if none of its forms fits there.
    var fragment: Phrase?

    init(_ forms: [String], _ ink: Ink, _ need: Need = .usual) {
        self.forms = forms.phrases(ink)
        self.need = need
    }

    init(phrases: [Phrase], _ need: Need) {
        forms = phrases
        self.need = need
    }
}

/// Fits a node's notes into the lines of its slot. The notes keep their order, and those that get
/// no line are left out.
struct NoteLines {
    private let notes: [Note]
    private let width: Int
    private let glyphs: Glyphs
    /// For each note, its lines.
    private var given: [[Phrase]]
    private var spare: Int

    init(_ notes: [Note], width: Int, lines: Int, _ glyphs: Glyphs) {
        self.notes = notes
        self.width = width
        self.glyphs = glyphs
        given = Array(repeating: [], count: notes.count)
        spare = lines
        for position in notes.indices where notes[position].need == .vital { give(position) }
        for position in notes.indices where notes[position].needsBothLines { expand(position) }
        for position in notes.indices where notes[position].need == .usual { give(position) }
        for position in notes.indices { expand(position) }
    }

    /// From the top.
    var lines: [Phrase] {
        let first: Int? = given.firstIndex { !$0.isEmpty }
        let startsBelow: Bool = first.map { notes[$0].isBelow } == true && spare > 0
        return (startsBelow ? [Phrase()] : []) + given.flatMap { $0 }
    }

    private mutating func give(_ position: Int) {
        let note: Note = notes[position]
        if spare > 0, let line = note.forms.fitting(width, glyphs) {
            given[position] = [line]
        } else if let lines = wrapped(note), lines.count <= spare {
            given[position] = lines
        } else if note.need == .vital {
            share(position)
            return
        }
        spare -= given[position].count
    }

    /// Breaks a note between its two halves if it can, and else between any words.
    private func wrapped(_ note: Note) -> [Phrase]? {
        for form in note.forms where form.parts.count == 1 {
            let (text, ink) = form.parts[0]
            let clauses: [Substring] = text.split(separator: ", ").flatMap {
                $0.split(separator: "  ")
            }
            let pieces: [Substring] = clauses.flatMap { $0.split(separator: "，" as Character) }
            let halves: [Phrase] = pieces.map { Phrase(String($0), ink) }
            if halves.count == 2, halves.allSatisfy({ $0.width(glyphs) <= width }) { return halves }
        }
        guard width > 0, let parts = note.forms.last?.parts, parts.count == 1 else { return nil }
        let words: [String] = TextMetrics.words(of: parts[0].text)
        guard words.allSatisfy({ TextMetrics.width($0, glyphs: glyphs) <= width }) else {
            return nil
        }
        return TextMetrics.wrap(parts[0].text, columns: width, glyphs: glyphs).phrases(parts[0].ink)
    }

    /// Without a line of its own, a note follows the short form of an earlier one.
    private mutating func share(_ position: Int) {
        guard let host = given[..<position].lastIndex(where: { $0.count == 1 }) else { return }
        let dot = Phrase(glyphs == .unicode ? " · " : " - ", .dim)
        let starts: [Phrase] = [given[host][0]] + notes[host].forms.suffix(1)
        let fragments: [Phrase] = [notes[position].fragment].compactMap { $0 }
        let joined: [Phrase] = [notes[position].forms, fragments].flatMap { ends in
            starts.flatMap { start in ends.map { start + dot + $0 } }
        }
        if let line = joined.fitting(width, glyphs) { given[host] = [line] }
    }

    private mutating func expand(_ position: Int) {
        guard spare > 0, given[position].count == 1, let (upper, lower) = notes[position].twoLines,
            let first = upper.fitting(width, glyphs), let second = lower.fitting(width, glyphs)
        else { return }
        given[position] = [first, second]
        spare -= 1
    }
}
