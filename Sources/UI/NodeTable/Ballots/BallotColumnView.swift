import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The cells of one campaign. Only a counted vote is a tile, and only a message in flight has a
/// line, which leads to the candidate's own cell.
struct BallotColumnView {
    let column: BallotColumns.Column
    let format: BallotFormatter
    let ballots: SceneBallots
    /// The number of lines in a node's band.
    let lines: Int
    /// The selected message.
    let chosen: Int?

    private var campaign: Campaign { column.campaign }
    var style: StyleRole { column.isCurrent ? .term(campaign.term) : .textDim }
    /// The width of a cell's text.
    private var room: Int { column.width - 1 }

    func draw(_ layout: NodeTableLayout, on canvas: inout Canvas) {
        let wires = layout.nodes.filter { drawCell(of: $0.id, $0.y, on: &canvas) }.map(\.y)
        let own = layout.y(of: campaign.candidate)
        guard let first = wires.first, let last = wires.last else { return }
        let (top, bottom, glyphs) = (
            min(first, own ?? first), max(last, own ?? last), canvas.glyphs
        )
        for y in top...bottom {
            let place = y == top ? 0 : y == bottom ? 2 : 1
            let joints = y == own ? glyphs.trunkJoints : wires.contains(y) ? glyphs.wireJoints : nil
            canvas.put(joints?[place] ?? glyphs.trunkDown, at: column.trunk, y, style)
        }
    }

    /// - Returns: whether it drew a message in flight.
    private func drawCell(of voter: NodeID, _ y: Int, on canvas: inout Canvas) -> Bool {
        let (ballot, isCounted) = (campaign[voter], campaign.votes.granted.contains(voter))
        let flying = ballot.messages.filter { $0.fate == .inFlight }
        let awaited = ballots.awaitedMessage(of: voter, in: campaign)
        let tile: Modifiers =
            !isCounted ? [] : campaign.isPreVote || !column.isCurrent ? .pale : .solid
        for line in 0..<min(2, lines) {
            canvas.fill(
                " ", column.x, column.trunk, y + line, style, line == 0 || lines > 2 ? tile : [])
        }
        let label =
            awaited.map { draw($0, of: voter, y, on: &canvas) }
            ?? drawLabel(of: voter, y, tile, on: &canvas)
        let others = flying.filter { $0.number != awaited?.flight.number }
        guard lines > 1 else {
            if !others.isEmpty, canvas.width(label) + 2 <= room {
                canvas.put("+\(min(9, others.count))", before: column.trunk, y, style, tile)
                canvas.symbols.insert(.moreMessages)
            }
            return awaited != nil
        }
        var details = isCounted ? [] : format.reason(of: voter)
        if details.contains(where: {
            $0.utf8.count <= label.utf8.count && label.containsSubstring($0)
        }) {
            details = []
        }
        if let other = others.first {
            details += format.forms(other.isReply ? "ballot.anotherReply" : "ballot.anotherRequest")
        }
        let isOver: Bool = !column.isCurrent || column.campaign.outcome != .running
        let isOldNews: Bool = isOver && ballot.stage == .reply(.delivered)
        // An arrow says by itself that its message is in flight.
        details +=
            format.comparison(at: voter)
            + (isCounted || isOldNews || awaited != nil ? [] : format.progress(of: voter))
        let isTile = isCounted && lines > 2
        canvas.put(
            canvas.fitting(isTile ? details.map { " " + $0 } + details : details, room), column.x,
            y + 1, isTile ? style : .textDim,
            isTile ? tile : [])
        return awaited != nil
    }

    private func drawLabel(of voter: NodeID, _ y: Int, _ tile: Modifiers, on canvas: inout Canvas)
        -> String
    {
        let (ballot, glyphs) = (campaign[voter], canvas.glyphs)
        var (forms, style) = (format.label(of: voter), style(of: ballot))
        switch (ballot.answer, ballot.stage) {
        case _ where !tile.isEmpty:
            (forms, style) = (forms.map { " \(glyphs.boxFull) \($0)" }, self.style)
            canvas.symbols.insert(.counted)
        case (_, .request(.lost)), (_, .reply(.lost)), (.interrupted, _):
            forms = forms.flatMap { ["\(glyphs.times) \($0)", "\(glyphs.times)\($0)"] }
            canvas.symbols.insert(.lostBallot)
        case (.yes, .decided), (.no, .decided):
            guard campaign.isComplete, voter != campaign.candidate else { break }
            // A "yes" is short enough to have a margin even in a narrow column.
            let margin: String = ballot.answer == .yes && column.isNarrow ? " " : ""
            forms = forms.map { "\(margin)\($0)\(glyphs.ellipsis)" }
            canvas.symbols.insert(.unsentReply)
        default: break
        }
        let text = TextMetrics.fitting(forms, columns: room, glyphs: glyphs)
        canvas.put(text, column.x, y, style, style == .textDim ? tile : tile.union(.bold))
        return text
    }

    /// Draws a request on its way left to the node, or a reply on its way right to the candidate.
    private func draw(_ message: SceneMessage, of voter: NodeID, _ y: Int, on canvas: inout Canvas)
        -> String
    {
        let flight = message.flight
        let (glyphs, isRequest) = (canvas.glyphs, flight.isOutbound)
        let tip = flight.isHeld ? glyphs.paused : isRequest ? glyphs.arrowLeft : glyphs.arrowRight
        let forms = format.label(of: voter).flatMap {
            isRequest ? ["\(tip) \($0) "] : ["\($0) \(tip)", "\($0)\(tip)"]
        }
        // A shorter form leaves room to move, unless that would cost a refusal its reason.
        let text =
            forms.dropLast(isRequest ? 1 : 4).first { canvas.width($0) + 3 <= room }
            ?? TextMetrics.fitting(forms, columns: isRequest ? room - 1 : room, glyphs: glyphs)
        let slack = room - canvas.width(text)
        let offset = message.progress.head(in: slack + 1)
        let x = column.x + (isRequest ? slack - offset : offset)
        let style = flight.isHeld ? .messageDelayed : isRequest ? style : style(of: campaign[voter])
        if isRequest { canvas.fill(glyphs.missing, column.x, x, y, .textDim) }
        canvas.fill(glyphs.wire, x, column.trunk, y, style)
        let isChosen = flight.number == chosen
        canvas.put(text, x, y, isChosen ? .cursor : style, isChosen ? [.solid, .bold] : .bold)
        canvas.symbols.insert(flight.isHeld ? .held : isRequest ? .ballotRequest : .ballotReply)
        return text
    }

    private func style(of ballot: Ballot) -> StyleRole {
        switch (ballot.answer, ballot.stage) {
        case _ where !column.isCurrent: .textDim
        case (_, .request(.lost)), (_, .reply(.lost)), (.interrupted, _): .messageLost
        case (.no, _), (.ignored, _): .messageReplyNo
        case (.yes, _): style
        default: .textDim
        }
    }
}
