import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The elections, to the right of the logs: a column for each campaign and a cell for each node.
struct BallotGrid: Localizing {
    let columns: BallotColumns
    let ballots: SceneBallots
    let nodeCount: Int
    /// The nodes' rows, counted from the top of the screen.
    let layout: NodeTableLayout
    let metrics: NodeTableMetrics
    let l10n: Localizer

    /// - Parameters:
    ///   - cursor: the selected cell.
    ///   - chosen: the selected message.
    func draw(cursor: (campaign: Int, voter: NodeID)?, chosen: Int?, on canvas: inout Canvas) {
        let top = canvas.area.y
        for column in columns.shown {
            let format = ballots.formatter(of: column.campaign)
            let view = BallotColumnView(
                column: column, format: format, ballots: ballots, lines: metrics.lines,
                chosen: chosen)
            view.draw(layout, on: &canvas)
            let isSelected = cursor?.campaign == column.campaign.id
            drawQuestionAndTally(of: view, isSelected: isSelected, on: &canvas)
            drawHidden(in: column, top + metrics.height - 1, on: &canvas)
            if isSelected, let y = cursor.flatMap({ layout.y(of: $0.voter) }) {
                canvas.put(canvas.glyphs.now, at: column.x - 1, y, .cursor, [.solid, .bold])
            }
        }
        var rest = columns.shown[...]
        while let first = rest.first?.campaign {
            let group = rest.prefix {
                $0.campaign.competes(with: first) && $0.campaign.rounds == first.rounds
            }
            drawTerm(of: Array(group), top, on: &canvas)
            rest = rest.dropFirst(group.count)
        }
        drawFolded(top, on: &canvas)
    }

    private func drawQuestionAndTally(
        of view: BallotColumnView, isSelected: Bool, on canvas: inout Canvas
    ) {
        let (column, campaign, room) = (view.column, view.column.campaign, view.column.width - 1)
        let boxes = QuorumFormatter(l10n).boxes(
            campaign.votes.granted, of: campaign.quorum, canvas.glyphs)
        var (question, tally) = (view.format.question, view.format.tally)
        let weight: Modifiers = column.isCurrent ? .bold : []
        if canvas.area.height > metrics.height {
            if campaign.isComplete, !boxes.contains("/") {
                tally.insert("\(boxes) \(tally[0])", at: 0)
            }
            // With only one space between them, two tallies would read as one.
            let isTight = columns.shown.contains { $0.x == column.trunk + 1 }
            let spaced = tally.filter { isTight && canvas.width($0) < room }
            let text = canvas.fitting(spaced + tally + [boxes], room)
            canvas.put(text, column.x, canvas.area.y + metrics.height, view.style, weight)
        } else {
            // Without a row of its own, the tally takes the place of the question.
            let name = l10n.name(campaign.candidate)
            question =
                (tally + (campaign.isComplete ? [boxes] : [])).map { "\(name): \($0)" } + question
        }
        canvas.put(
            TextMetrics.fitting(question, columns: room, glyphs: canvas.glyphs), column.x,
            canvas.area.y + 1,
            isSelected ? .cursor : column.isCurrent ? .text : .textDim,
            isSelected ? [.solid, .bold] : weight)
    }

    /// Draws the heading over the campaigns of one term, with its result once that is certain.
    private func drawTerm(of group: [BallotColumns.Column], _ y: Int, on canvas: inout Canvas) {
        let (first, end) = (group[0], group[group.count - 1].trunk)
        let terms = ballots.formatter(of: first.campaign).term(canvas.glyphs)
        let results = ballots.result(of: first.campaign).flatMap { result in
            terms.map { "\($0): \(result)" }
        }
        let isCurrent = group.contains(where: \.isCurrent)
        let style: StyleRole = isCurrent ? .term(first.campaign.term) : .textDim
        let text = canvas.fitting(results + terms, end - first.x)
        let x = canvas.put(text, first.x, y, style, isCurrent ? .bold : [])
        canvas.fill(canvas.glyphs.horizontal, x + 1, end, y, style)
    }

    /// Sums up the answers of the nodes that have no row.
    private func drawHidden(in column: BallotColumns.Column, _ y: Int, on canvas: inout Canvas) {
        let hidden = NodeSet(first: nodeCount).subtracting(
            NodeSet(layout.nodes.map(\.id)))
        guard !hidden.isEmpty else { return }
        let answers = hidden.map { column.campaign[$0].answer }
        let refusals = answers.count { if case .no = $0 { true } else { false } }
        let sums = forms("ballot.hidden", ["yes": answers.count { $0 == .yes }, "no": refusals])
        canvas.put(canvas.fitting(sums, column.width - 1), column.x, y, .textDim)
    }

    private func drawFolded(_ y: Int, on canvas: inout Canvas) {
        let dropped = ballots.forgottenCount
        let count = columns.folded.reduce(dropped) { $0 + $1.rounds }
        guard count > 0 else { return }
        var texts = forms("ballot.foldedCount", count: count)
        if dropped == 0, columns.folded.allSatisfy({ $0.isPreVote && $0.outcome != .running }) {
            texts = forms("ballot.foldedPast", count: count) + texts
        } else if dropped == 0, let first = columns.folded.map(\.terms.lowerBound).min(),
            let last = columns.folded.last?.term
        {
            let nodes = l10n.list(NodeSet(columns.folded.map(\.candidate)))
            let terms = (first...last).text(canvas.glyphs)
            texts =
                forms(
                    columns.folded.allSatisfy(\.isPreVote)
                        ? "ballot.foldedPreVotes" : "ballot.folded",
                    ["nodes": nodes, "terms": terms]) + texts
        }
        let free = canvas.freeColumns(
            NodeTableColumns.name, columns.shown.first?.x ?? canvas.area.maxX, y)
        // One blank would make the text run into the heading beside it.
        canvas.put(canvas.fitting(texts, free.count - 2), free.lowerBound, y, .textDim)
    }
}
