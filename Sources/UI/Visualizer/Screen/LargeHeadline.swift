import RaftSim
import Narrators
import TerminalUI

/// One short headline in letters three rows high, readable from the back of a lecture hall. If it
/// is too long, nothing is drawn.
struct LargeHeadline: View {
    @Shared var model: Model

    /// The number of rows reserved for the headline, so that the layout does not jump.
    static func rows(on size: Size) -> Int {
        size.height < 24 ? 0 : scale(on: size).height + (size.height < 30 ? 0 : 1)
    }

    private static func scale(on size: Size) -> BigText.Scale {
        size.width >= 120 && size.height >= 36 ? .double : .single
    }

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        buffer.fill(rect, style: .text)
        guard !rect.isEmpty else { return }
        // Use the largest size that fits, shortening the text if needed: the full text is below.
        for scale in [LargeHeadline.scale(on: model.size), .single] {
            for brevity in 0...1 {
                let (text, style) = headline(brevity)
                let capitals = BigText.capitals(text)
                guard BigText.canShow(capitals, buffer.glyphs),
                    BigText.width(capitals, scale) <= rect.width - 1
                else { continue }
                return BigText(capitals, scale, style, .bold)
                    .render(in: rect.dropFirst(columns: 1), on: &buffer)
            }
        }
    }

    /// The headline: a violation, the lesson's question or its answer, or the latest event.
    private func headline(_ brevity: Int) -> (text: String, style: StyleRole) {
        let world = model.world
        var l10n = model.l10n
        l10n.brevity = brevity
        if world.verdict.isStopped { return (l10n.say("rows.ruleBroken"), .noticeError) }
        if let presentation = model.lessonState.presentation, let question = presentation.question {
            if presentation.isAnswered { return (question.answer, .invariantOK) }
            // The question itself is the last sentence, after its introduction.
            let asked = question.text.split(separator: ".").last.map(String.init) ?? ""
            return (asked.drop { $0 == " " }.description, .why)
        }
        if world.states.count(where: { $0.role == .leader }) == 2 {
            return (l10n.say("rows.twoLead"), .roleLeader)
        }
        return (
            HeadlineFormatter(l10n).headline(
                of: world, model.history.events, tellsNext: model.playback.revealsNextElection
            ).text, .text
        )
    }

    /// Replaces dim styles with the normal text style, for a lecture hall.
    static func brighten(in rect: Rect, on buffer: inout ScreenBuffer) {
        buffer.mapStyles(rect) { style in
            switch style {
            case .textDim, .eventFuture, .hint, .messageHeartbeat, .logSnapshot, .logBoundary,
                .timerLow:
                .text
            default: style
            }
        }
    }
}
