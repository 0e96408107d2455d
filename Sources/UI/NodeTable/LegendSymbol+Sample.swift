import Narrators
import RaftSim
import Scenes
import TerminalUI

extension LegendSymbol {
    private typealias Chunk = SnapshotProgress.Chunk
    private typealias Span = StyledLine.Span

    /// How it looks, with `term` as the example of a term.
    package func sample(
        term: Term, _ l10n: Localizer, _ glyphs: Glyphs, hasTints: Bool, isBare: Bool = false
    ) -> [StyledLine.Span] {
        let (style, name) = (StyleRole.term(term), isBare ? "\(term)" : "t\(term)")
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
        case .memory: [Span("( )", style)]
        case .chunkReceived: [Span("\(Chunk.received.glyph(glyphs))", .messageSnapshot)]
        case .chunkInFlight: [Span("\(Chunk.inFlight.glyph(glyphs))", .messageSnapshot)]
        case .chunkLost: [Span("\(Chunk.lost.glyph(glyphs))", .messageSnapshot)]
        case .chunkUnsent: [Span("\(Chunk.unsent.glyph(glyphs))", .messageSnapshot)]
        case .countedCopy: [Span("\(glyphs.check)", .text, .bold)]
        case .pendingApplied: [Span("*", .noticeWarning)]
        case .undeleted: [Span(twice(glyphs.compacted), .logSnapshot)]
        case .inFlight: [Span(twice(glyphs.inFlight), style, .dim)]
        case .applied: [Span(twice(glyphs.applied), .logApplied)]
        case .underlinedApplied: [Span(" \(name) ", style, [.solid, .underlined])]
        case .compacted: [Span("1\(glyphs.dash)N", .logSnapshot, .pale)]
        case .unknown: [Span("?", .textDim)]
        case .folded: [Span("\(glyphs.ellipsis)", style, .bold)]
        case .missing: [Span("\(glyphs.missing)", .logMissing)]
        case .probe: [Span("t\(term)?", style, .bold)]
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

    private func twice(_ symbol: Character) -> String { "\(symbol)\(symbol)" }

    /// How it looks without color.
    package func plainSample(_ l10n: Localizer, _ glyphs: Glyphs) -> String {
        sample(term: 1, l10n, glyphs, hasTints: false).map(\.text).joined().filter { $0 != " " }
    }
}
