import TerminalUI

/// A few words about a node.
struct Note {
    /// The longest first.
    let forms: [String]
    let ink: Ink
    /// Whether it has to be on the screen, even if that is not in its node's row.
    let isVital: Bool

    /// Whether it is worth hiding a part of a wire or a rail.
    var mayHideLine = true

    init(_ forms: [String], _ ink: Ink, isVital: Bool = false) {
        self.forms = forms
        self.ink = ink
        self.isVital = isVital
    }
}

/// The free room beside a node's log, while it is shared among the node's notes.
struct NoteSpace {
    private struct Run {
        let y: Int
        var columns: Range<Int>
        /// Whether it follows another note.
        var isShared = false
    }

    private struct Line {
        let text: String
        let x: Int
        let y: Int
    }

    /// The best first.
    private var runs: [Run] = []
    /// How many of the runs are beside a line. The others would hide a wire or a rail.
    private var goodCount = 0
    private let glyphs: Glyphs

    private var separator: String { glyphs == .unicode ? "· " : "- " }

    /// - Parameters:
    ///   - good: rows and columns that are meant for words, the best first.
    ///   - poor: those that words take only if they must.
    init(
        good: [(y: Int, columns: Range<Int>)], poor: [(y: Int, columns: Range<Int>)],
        _ canvas: Canvas
    ) {
        glyphs = canvas.glyphs
        for (y, columns) in good {
            runs += canvas.freeRuns(in: columns, y).map { Run(y: y, columns: $0) }
        }
        goodCount = runs.count
        for (y, columns) in poor {
            runs += canvas.freeRuns(in: columns, y).map { Run(y: y, columns: $0) }
        }
    }

    /// Gives each note the longest form that leaves the later ones room for their shortest.
    /// - Returns: the notes that have found no room.
    mutating func draw(_ notes: [Note], on canvas: inout Canvas) -> [Note] {
        var unplaced: [Note] = []
        for (position, note) in notes.enumerated() {
            let later: ArraySlice<Note> = notes[(position + 1)...]
            let choices: [(lines: [Line], rest: NoteSpace)] = choices(for: note)
            let counts: [Int] = choices.map { $0.rest.countThatFit(among: later) }
            guard let best = counts.max().flatMap(counts.firstIndex) else {
                unplaced.append(note)
                continue
            }
            self = choices[best].rest
            for line in choices[best].lines { canvas.put(line.text, line.x, line.y, note.ink) }
        }
        return unplaced
    }

    /// The ways to place a note, the best first.
    private func choices(for note: Note) -> [(lines: [Line], rest: NoteSpace)] {
        var found: [(lines: [Line], rest: NoteSpace)] = []
        for candidates in [0..<goodCount] + (note.mayHideLine ? [goodCount..<runs.count] : []) {
            for form in note.forms {
                var rest: NoteSpace = self
                if let line = rest.take(form, among: candidates) { found.append(([line], rest)) }
            }
        }
        guard found.isEmpty, note.isVital, let wrapped = wrapping(note.forms.last ?? "") else {
            return found
        }
        return [wrapped]
    }

    private func countThatFit(among notes: ArraySlice<Note>) -> Int {
        var rest: NoteSpace = self
        return notes.count { rest.take($0.forms.last ?? "", among: 0..<runs.count) != nil }
    }

    /// Takes room for a note, with a blank before it and, if possible, after it. It follows another
    /// note only if it can't have a run to itself, and then after a dot.
    private mutating func take(_ text: String, among candidates: Range<Int>) -> Line? {
        let width: Int = TextMetrics.width(text, glyphs: glyphs)
        func lead(of run: Run) -> String { run.isShared ? separator : " " }
        let roomy: [Int] = candidates.filter {
            runs[$0].columns.count >= lead(of: runs[$0]).count + width
        }
        guard let index = roomy.first(where: { !runs[$0].isShared }) ?? roomy.first else {
            return nil
        }
        let run: Run = runs[index]
        let used: Int = lead(of: run).count + width
        runs[index].columns = run.columns.dropFirst(used + 1)
        runs[index].isShared = true
        return Line(
            text: lead(of: run) + text + (run.columns.count > used ? " " : ""),
            x: run.columns.lowerBound, y: run.y)
    }

    /// Breaks a note into two lines, one below the other.
    private func wrapping(_ text: String) -> (lines: [Line], rest: NoteSpace)? {
        for upper in runs.indices where runs[upper].columns.count > 1 {
            let parts: [String] = TextMetrics.wrap(
                text, columns: runs[upper].columns.count - 1, glyphs: glyphs)
            let lower: Int? = runs.firstIndex {
                $0.y == runs[upper].y + 1 && $0.columns.overlaps(runs[upper].columns)
            }
            var rest: NoteSpace = self
            guard parts.count == 2, let lower,
                let first = rest.take(parts[0], among: upper..<upper + 1),
                let second = rest.take(parts[1], among: lower..<lower + 1)
            else { continue }
            return ([first, second], rest)
        }
        return nil
    }
}
