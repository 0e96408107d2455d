import RaftSim
import Narrators
import TerminalUI

/// Something on the screen that needs explaining. The cases are in order of importance.
enum LegendSymbol: String, CaseIterable {
    case counted, ballotRequest, ballotReply, unsentReply
    case chunkReceived, chunkInFlight, chunkLost, chunkUnsent
    case term, committed, stored, conflicting, memory, undeleted, pendingApplied, countedCopy,
        applied
    // Messages whose names have no room on their wires.
    case appendEntries, severalEntries, installSnapshot, requestVote, noEntries, appendReply,
        voteReply
    case snapshotReply, heartbeatReply
    case inFlight, underlinedApplied, compacted, unknown, elided
    case folded, matchIndex, nextIndex, acknowledged, candidate, crash, noLeader, held
    case lostBallot, moreMessages, message, timer

    /// What the legend explains while the cluster moves, so that it holds still.
    static func ofPlayback(hasCommitted: Bool) -> Set<LegendSymbol> {
        hasCommitted ? [.term, .committed, .applied] : []
    }

    /// The kind of message that it stands for.
    fileprivate var kind: MessageKind? {
        switch self {
        case .appendEntries: .append
        case .installSnapshot: .snapshot
        case .requestVote: .vote
        case .noEntries: .heartbeat
        case .appendReply: .appendResponse
        case .voteReply: .voteResponse
        case .heartbeatReply: .heartbeatResponse
        default: nil
        }
    }

    init(_ state: EntryState) {
        self =
            switch state {
            case .committed: .committed
            case .stored: .stored
            case .memory: .memory
            case .conflicting: .conflicting
            }
    }

    private typealias Chunk = SnapshotProgress.Chunk

    /// How it looks, with `term` as the example of a term.
    func sample(
        term: Term, _ l10n: Localizer, _ glyphs: Glyphs, hasTints: Bool, isBare: Bool = false
    ) -> [StyledLine.Span] {
        typealias Span = StyledLine.Span
        let (style, name) = (StyleRole.term(term), isBare ? "\(term)" : "t\(term)")
        func twice(_ symbol: Character) -> String { "\(symbol)\(symbol)" }
        func packet(_ head: String, isOutbound: Bool = true) -> [Span] {
            let tip = Span("\(isOutbound ? glyphs.arrowLeft : glyphs.arrowRight)", style)
            let block = Span(head, style, [.solid, .bold])
            return isOutbound ? [tip, block] : [block, tip]
        }
        func reply(_ yes: String) -> [Span] {
            packet("\(yes)/\(l10n.say("rows.no"))", isOutbound: false)
        }
        return switch self {
        case .appendEntries: packet("x=1")
        case .severalEntries: packet("\(glyphs.times)3")
        case .installSnapshot: [Span("\(glyphs.arrowLeft)\(glyphs.boxFull)", .messageSnapshot)]
        case .requestVote: packet("n1?")
        case .appendReply: reply(l10n.say("wire.ok"))
        case .voteReply: reply(l10n.say("rows.yes"))
        case .snapshotReply: [Span("\(glyphs.dot)\(glyphs.arrowRight)", .messageSnapshot)]
        case .heartbeatReply: [Span("\(glyphs.dot)\(glyphs.arrowRight)", style)]
        case .counted: [Span("\(glyphs.boxFull)", .text)]
        case .ballotRequest: [Span("\(glyphs.arrowLeft)\(glyphs.wire)", .text)]
        case .ballotReply: [Span("\(glyphs.arrowRight)\(glyphs.wire)", .text)]
        case .unsentReply: [Span("\(glyphs.ellipsis)", .text)]
        case .lostBallot: [Span("\(glyphs.times)", .messageLost)]
        case .crash: [Span("\(glyphs.wall)", .roleDown)]
        case .term: [Span(name, style, .bold)]
        case .committed: [Span(" \(name) ", style, [.solid, .bold])]
        case .stored: [Span(hasTints ? " \(name) " : "[\(name)]", style, [.pale, .bold])]
        case .conflicting: [Span("!", .logConflict, [.solid, .bold])]
        case .memory: [Span("(\(name))", style)]
        case .chunkReceived: [Span("\(Chunk.received.glyph(glyphs))", .messageSnapshot)]
        case .chunkInFlight: [Span("\(Chunk.inFlight.glyph(glyphs))", .messageSnapshot)]
        case .chunkLost: [Span("\(Chunk.lost.glyph(glyphs))", .messageSnapshot)]
        case .chunkUnsent: [Span("\(Chunk.unsent.glyph(glyphs))", .messageSnapshot)]
        case .countedCopy: [Span("\(glyphs.check)", .text, .bold)]
        case .pendingApplied: [Span("*", .noticeWarning)]
        case .undeleted: [Span(twice(glyphs.compacted), .logSnapshot)]
        case .inFlight: [Span(twice(glyphs.inFlight), style)]
        case .applied: [Span(twice(glyphs.applied), .logApplied)]
        case .underlinedApplied: [Span(" \(name) ", style, [.solid, .underlined])]
        case .compacted: [Span("1\(glyphs.dash)N", .logSnapshot, .pale)]
        case .unknown: [Span("?", .textDim)]
        case .elided: [Span("\(glyphs.ellipsis)", .textDim)]
        case .folded: [Span("\(name)\(glyphs.ellipsis) \(glyphs.times)9", style)]
        case .matchIndex: [Span("\(glyphs.matchIndex)", style)]
        case .nextIndex: [Span("\(glyphs.nextIndex)", style, .bold)]
        case .acknowledged: [Span("\(glyphs.boxFull)\(glyphs.boxEmpty)", style)]
        case .candidate: [Span("\(glyphs.campaign)", style, [.pale, .bold])]
        case .noLeader: [Span(twice(glyphs.missing), style, .pale)]
        case .held: [Span("\(glyphs.paused)", .messageDelayed, .bold)]
        case .moreMessages: [Span("+2", .text, .bold)]
        case .message, .noEntries: [Span("\(glyphs.arrowLeft)\(glyphs.dot)", style)]
        case .timer: [Span(twice(glyphs.boxFull) + "\(glyphs.missing)", .timerLow)]
        }
    }

    /// What a symbol means: a sentence for help, then shorter forms for the legend.
    func meanings(_ l10n: Localizer) -> [String] {
        let forms = l10n.forms(.member(rawValue, of: "legend"))
        guard l10n.wording != .paper else { return forms }
        let nameInCode: String? =
            switch self {
            case .snapshotReply: MessageFormatter(l10n).name(.chunkReply)
            case .matchIndex: "Match"
            case .nextIndex: "Next"
            default: kind.map { l10n.name($0) }
            }
        return nameInCode.map { [forms[0], $0] } ?? forms
    }
}

/// The rows below the table that explain the symbols on the screen.
struct Legend: View {
    let symbols: Set<LegendSymbol>
    /// The term that serves as a symbol's example.
    let term: (LegendSymbol) -> Term
    let hasTints: Bool
    let hasBareTerms: Bool
    /// Whether the cluster is only watched, so that its disks are not known.
    let isWatched: Bool
    let l10n: Localizer

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        guard !rect.isEmpty else { return }
        let glyphs = buffer.glyphs
        // These are labeled where they are drawn, or need no explanation.
        let items = LegendSymbol.allCases.filter(
            symbols.subtracting([.message, .timer, .noLeader]).contains)
        // Only the symbols that there is room for are looked up, and each only once.
        var known: [(sample: [StyledLine.Span], width: Int, meanings: [String])] = []
        func lines(longer count: Int) -> [StyledLine] {
            var (lines, used) = ([StyledLine()], 0)
            for index in items.indices where lines.count <= rect.height {
                if index == known.count {
                    let sample = items[index].sample(
                        term: term(items[index]), l10n, glyphs, hasTints: hasTints,
                        isBare: hasBareTerms)
                    let width = sample.reduce(2) { $0 + TextMetrics.width($1.text, glyphs: glyphs) }
                    known.append((sample, width, items[index].meanings(l10n)))
                }
                let (sample, start, meanings) = known[index]
                let meaning = meanings[index < count && !isWatched ? 1 : meanings.count - 1]
                let width = start + TextMetrics.width(meaning, glyphs: glyphs)
                if used + width > rect.width {
                    lines.append(StyledLine())
                    used = 0
                }
                used += width + 1
                lines[lines.count - 1].spans +=
                    [StyledLine.Span(used > width + 1 ? "  " : " ")] + sample
                    + [StyledLine.Span(" \(meaning)", .textDim)]
            }
            return lines
        }
        // Use the longer meanings for all, or for the entries. What does not fit at all is in help.
        for count in [items.count, 3, 0] {
            let lines = lines(longer: count)
            if lines.count <= rect.height || count == 0 { return buffer.write(lines, in: rect) }
        }
    }
}
