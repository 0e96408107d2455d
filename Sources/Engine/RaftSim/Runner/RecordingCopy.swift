/// A recording without the words that its author took back, to be passed on as a file or a link.
///
/// A recording only grows, so it keeps a removed caption, followed by an `unsay`:
///
///     @12 say "First try."          @12 say "Better."
///     @12 say "Another."       →    @12 say "Another."
///     @12 unsay "First try."
///     @12 say "Better."
///
/// The copy has neither line. A correction takes the rank of the line that it replaces, so the
/// lines of one moment are put into that order. Marks, questions and titles are treated alike.
/// A handwritten script is copied as it is.
package struct RecordingCopy {
    private typealias Line = ArraySlice<UInt8>

    private let original: [Line]
    private var kept: [Line]
    private var omitted: Set<Line> = []

    package var bytes: [UInt8] { Array(kept.joined(separator: [Self.newline])) }

    private static let newline = UInt8(ascii: "\n")

    /// - Parameters:
    ///   - session: the parsed text.
    ///   - isSigned: whether the text says that the recorder wrote it.
    ///   - replay: runs the session. It is called only if the session has removed something.
    /// - Returns: nil if the replay fails.
    package init?(of text: [UInt8], session: Session, isSigned: Bool, replay: () -> Walkthrough?) {
        original = text.split(separator: Self.newline, omittingEmptySubsequences: false)
        kept = original
        guard isSigned || session.isRecorded else { return }
        let lines: [SessionLine] = session.lines
        var numbers = Set(lines.filter { $0.isTitle }.dropLast().map { $0.number })
        if lines.contains(where: { $0.removesNarration }) {
            guard let walkthrough = replay() else { return nil }
            let remaining: [Narrated] = Self.remainingItems(of: walkthrough)
            numbers.formUnion(Self.removedLines(among: lines, remaining: remaining))
            restoreOrder(of: remaining, in: lines)
        }
        omitted = Set(numbers.map { original[$0 - 1] })
        kept = kept.indices.filter { !numbers.contains($0 + 1) }.map { kept[$0] }
    }

    /// Whether a file is an earlier copy of this recording. All of its lines are then in this copy,
    /// or have been taken back since, so replacing it loses nothing.
    package func continues(_ file: [UInt8]) -> Bool {
        func lasting(_ lines: [Line]) -> [Line] {
            lines.filter { !$0.isEmpty && !omitted.contains($0) }
        }
        let earlier: [Line] = lasting(file.split(separator: Self.newline))
        return lasting(kept).starts(with: earlier) || lasting(original).starts(with: earlier)
    }

    /// A what-if copies the captions to its branch. Removing one withdraws its other copies too.
    private static func remainingItems(of walkthrough: Walkthrough) -> [Narrated] {
        let withdrawn = Set(walkthrough.runner.withdrawnLines)
        let presented = Set(walkthrough.presentedItems.map { $0.line })
        return walkthrough.items.filter {
            presented.contains($0.line) || !withdrawn.contains($0.narration)
        }
    }

    /// The numbers of the lines that were removed, and of the lines that removed them.
    private static func removedLines(among lines: [SessionLine], remaining: [Narrated]) -> [Int] {
        let remainingNumbers = Set(remaining.map { $0.line })
        let needed: Set<String> = marksWithDependents(in: lines)
        return lines.filter { line in
            switch line.narration {
            case .unsay(let text): text.map(needed.contains) != true
            case .mark(let name) where needed.contains(name): false
            case .say, .ask, .mark: !remainingNumbers.contains(line.number)
            default: false
            }
        }.map { $0.number }
    }

    /// The marks from which an expectation may count. Without them, the copy would fail to replay.
    private static func marksWithDependents(in lines: [SessionLine]) -> Set<String> {
        var marks: [String] = []
        var needed: Set<String> = []
        for line in lines {
            switch line.narration {
            case .mark(let name): marks.append(name)
            case .unsay(let text): marks.removeAll { $0 == text }
            case .expect(.violation): break
            case .expect: needed.formUnion(marks.suffix(1))
            default: break
            }
        }
        return needed
    }

    /// Exchanges the lines of each moment, so that they are written in the order of their ranks.
    private mutating func restoreOrder(of items: [Narrated], in lines: [SessionLine]) {
        // Only a line that names its moment can stand elsewhere.
        let movable = Set(lines.filter { $0.moment != nil }.map { $0.number })
        let presented = items.filter { $0.narration.isPresented && movable.contains($0.line) }
        for group in Dictionary(grouping: presented, by: { $0.exactPlace }).values {
            let ranked: [Int] = group.sorted { $0.order < $1.order }.map { $0.line }
            for (slot, number) in zip(ranked.sorted(), ranked) {
                kept[slot - 1] = original[number - 1]
            }
        }
    }
}

extension SessionLine {
    fileprivate var narration: Narration? {
        if case .narration(let narration) = command { narration } else { nil }
    }

    fileprivate var isTitle: Bool { if case .title = narration { true } else { false } }

    fileprivate var removesNarration: Bool {
        switch command {
        case .narration(.unsay), .branch(.pruneBranch): true
        default: false
        }
    }
}
