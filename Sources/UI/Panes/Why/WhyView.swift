import Localization
import Narrators
import RaftSim
import TerminalUI
import UIState

/// The Why pane. It explains a history row: its cause, its decisions with the values they compared,
/// their rules, and the consequences.
struct WhyView: View, StateLocalizing {
    @Shared var state: ScreenState
    /// Nil before anything happened.
    let viewModel: WhyViewModel?
    /// Whether the key that replays without the explained action is offered.
    private let canRemove: Bool

    /// - Parameter known: an existing view model of the same row at the same point, if any.
    init(state: ScreenState, saying known: WhyViewModel? = nil, canRemove: Bool = false) {
        self.canRemove = canRemove
        self.state = state
        viewModel =
            known
            ?? (state.world.isObserved
                ? nil : state.explainedRowNumber.map { WhyViewModel($0, in: state) })
    }

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        buffer.write(page(in: rect, buffer.glyphs).lines, in: rect.inset(columns: 1))
    }

    /// What the pane's title says: how to see the lines that don't fit, and the rules' sources.
    func note(in rect: Rect) -> String {
        let canZoom: Bool =
            state.selection.focus == .why && !state.selection.isZoomed
            && state.preferences.showsKeys
        let omitsLines: Bool = canZoom && page(in: rect, state.glyphs).omitsLines
        let offer: String = omitsLines ? say("why.zoomShowsMore", "key" => l10n.key(.zoom)) : ""
        let notes: String = [latestEvent, offer].filter { !$0.isEmpty }.joined(separator: "  ")
        guard !notes.isEmpty else { return sources }
        let all: String = sources.isEmpty ? notes : "\(sources)  \(notes)"
        let forms: [String] = [all, notes, offer].filter { !$0.isEmpty }
        return TextMetrics.fitting(forms, columns: rect.width / 2, glyphs: state.glyphs)
    }

    /// While the headline describes a state, the pane explains an event that it doesn't mention.
    private var latestEvent: String {
        guard state.selection.focus == .why, state.preferences.showsKeys, state.selectedRow == nil,
            state.player.toldRow == nil, state.player.subjectRow == nil,
            let time = viewModel?.subject.time, time < state.world.now
        else { return "" }
        return say("why.latestEvent", "time" => l10n.time(time))
    }

    /// A lesson's focused page and the tour show only the decision, its comparison and its rule.
    private var keepsToEssentials: Bool {
        state.focusedPage != nil || state.lessonState.shownTour != nil
    }

    private func page(in rect: Rect, _ glyphs: Glyphs) -> WhyPage {
        var paragraphs = paragraphs
        // An event that is no decision would be left without any explanation.
        let essentials: [WhyParagraph] = paragraphs.filter { $0.rank <= 3 }
        if keepsToEssentials, !essentials.allSatisfy({ $0.isRow }) {
            paragraphs = essentials
            for index in paragraphs.indices { paragraphs[index].number = nil }
        }
        // In a few rows, a short sentence stays whole and leaves room for the comparison.
        if rect.height <= 3, let index = state.explainedRowNumber,
            let whole = paragraphs.firstIndex(where: { $0.isRow })
        {
            paragraphs[whole].text = l10n.fitting(rect.width - 2, glyphs) {
                EventNarrator($0).sentence(of: state.story.rows[index], in: state.story.events)
            }
        }
        return WhyPage(paragraphs, columns: rect.width - 2, rows: rect.height, glyphs, l10n)
    }

    /// The sources of the rules, for the pane's title: the deciding rule's first, each one once.
    var sources: String {
        let rules = viewModel?.rules.prefix(4) ?? []
        let parts = rules.flatMap { RuleFormatter(l10n).source($0).split(separator: ",") }
        return parts.map { part in part.drop { $0 == " " } }.uniqued().joined(separator: ", ")
    }

    var paragraphs: [WhyParagraph] {
        if viewModel == nil, state.selection.focus != .log, let index = state.explainedRowNumber,
            let row = ObservedRowViewModel(index, in: state)
        {
            return observedParagraphs(row, at: index)
        }
        let formatter = RuleFormatter(l10n)
        var result: [WhyParagraph] = []
        if case .violated(let violation) = state.world.verdict {
            let summary = ViolationNarrator(l10n, violation: violation).summary()
            result = [
                WhyParagraph(summary, .invariantBroken, rank: 0, isBold: true),
                WhyParagraph(formatter.statementWithSource(violation.rule), .whyRule, rank: 1),
            ]
        }
        // When the log has the focus, describe the lifecycle of the entry under its cursor.
        if state.selection.focus == .log, let story = state.entryLine(columns: 400) {
            return result + [WhyParagraph(story, rank: 0)]
        }
        guard let viewModel else {
            // The headline already says what to watch, so this is only for a user who asks.
            guard state.selection.focus == .why else { return result }
            return result + [WhyParagraph(HeadlineFormatter(l10n).commentary(state.world), rank: 0)]
        }
        result.append(WhyParagraph(row: viewModel.sentence, viewModel.style, rank: 1))
        result += viewModel.bugs.map { WhyParagraph(formatter.injectedBug($0), rank: 2) }
        result.append(
            WhyParagraph(viewModel.causeSentence, .whyCause, rank: viewModel.hasReason ? 2 : 5))
        let deciding = decidingStep(of: viewModel)
        result += viewModel.steps.enumerated().map { index, step in
            var rank = index == deciding ? 1 : step.operands.isEmpty && deciding != nil ? 6 : 4
            // A difference from the paper outranks the effects, but is no essential.
            let isDeparture: Bool = index >= viewModel.steps.count - viewModel.departureCount
            if isDeparture, !keepsToEssentials { rank = 2 }
            return WhyParagraph(
                step, number: viewModel.steps.count > 1 ? index + 1 : nil, rank: rank)
        }
        if !viewModel.holders.isEmpty {
            let holders = viewModel.holders.joined(separator: "; ")
            result.append(WhyParagraph("\(say("why.knownToHoldIt")) \(holders)", .why, rank: 6))
        }
        result += viewModel.rules.prefix(3).enumerated().map { index, rule in
            let text = formatter.statementWithSource(rule)
            return WhyParagraph(text, .whyRule, rank: index == 0 ? 3 : 7, startsGroup: index == 0)
        }
        // A difference from the paper takes their room, and not that of the deciding rule.
        let yieldsRoom: Bool = viewModel.departureCount > 0 && !keepsToEssentials
        result += viewModel.effects.map {
            WhyParagraph($0, rank: yieldsRoom ? 3 : 2, startsGroup: $0 == viewModel.effects.first)
        }
        return result + hint(offers(viewModel))
    }

    func hint(_ offers: [WhyOffer]) -> [WhyParagraph] {
        guard state.chrome.namesKeys else { return [] }
        var paragraph = WhyParagraph(say("why.try"), .hint, rank: 8, startsGroup: true)
        paragraph.offers = offers
        return offers.isEmpty ? [] : [paragraph]
    }

    /// The last comparison that led to the row's own decision. Later steps are its consequences.
    private func decidingStep(of viewModel: WhyViewModel) -> Int? {
        var steps = viewModel.steps[...]
        if case .fact(let fact) = viewModel.subject.kind {
            let own = DecisionExplainer(
                l10n, node: viewModel.subject.node,
                quorum: state.world.quorum(ofEventAt: viewModel.subject.node)
            ).step(fact)
            if let index = steps.firstIndex(of: own) { steps = steps[...index] }
            // A victory only restates the count before it.
            if case .election(.roleChanged(let change)) = fact, change.to == .leader {
                steps = steps.dropLast()
            }
        }
        return steps.lastIndex { !$0.operands.isEmpty }
    }

    /// The key that goes to the cause or, at an action, the key that replays without it.
    func nextInChain(hasCause: Bool) -> [WhyOffer] {
        if hasCause { return [WhyOffer(.why, say("why.itsCause"), l10n)] }
        return canRemove ? [WhyOffer(.remove, say("whatIf.replayWithout"), l10n)] : []
    }

    /// The keys and commands offered below an explanation.
    private func offers(_ viewModel: WhyViewModel) -> [WhyOffer] {
        var offers = nextInChain(hasCause: viewModel.cause.event != nil)
        if state.why.path.leads(to: state.selectedRow) {
            offers.append(WhyOffer(.back, say("why.back"), l10n))
        } else if let step = state.stepBeforeAnswer {
            offers.append(WhyOffer(.back, say("why.backToStep", "step" => step), l10n))
        }
        if let message = viewModel.message {
            offers.append(
                WhyOffer(line: ":drop m\(message)", say("why.loses", "message" => message)))
        }
        if let missing = WhyQuestion.missing(in: state) {
            offers.append(WhyOffer(.whyNot, WhyExplainer(l10n).hint(missing), l10n))
        }
        return offers
    }
}

/// A sentence of the Why pane that is shown whole or not at all.
struct WhyParagraph {
    var text: String
    let style: StyleRole
    /// Whether it is the sentence of the row itself.
    var isRow = false
    /// What was compared, in a column of its own where there is room.
    var operands = ""
    var number: Int?
    /// The priority: if not all paragraphs fit, the lowest ranks are kept, starting with 0.
    let rank: Int
    var isBold = false
    /// Whether a blank row may precede it.
    var startsGroup = false
    /// The keys that follow the text.
    var offers: [WhyOffer] = []

    init(
        _ text: String, _ style: StyleRole = .text, rank: Int, isBold: Bool = false,
        startsGroup: Bool = false
    ) {
        self.text = text
        self.style = style
        self.rank = rank
        self.isBold = isBold
        self.startsGroup = startsGroup
    }

    /// The sentence of the row itself. It is meant to be read, so it is never dim.
    init(row sentence: String, _ style: StyleRole, rank: Int) {
        self.init(sentence, style == .event ? .text : style, rank: rank, isBold: true)
        isRow = true
    }

    init(_ step: WhyStep, number: Int?, rank: Int) {
        self.init(step.outcome, .why, rank: rank, startsGroup: (number ?? 1) == 1)
        operands = step.operands
        self.number = number
    }
}

/// The Why pane's sentences, fitted to its size: as many whole ones as fit, chosen by importance
/// and shown in causal order.
struct WhyPage {
    private(set) var lines: [StyledLine] = []
    /// Whether a part of the explanation has found no room. The offered keys don't count.
    private(set) var omitsLines = false

    /// The minimum width at which operands get their own column next to the outcome.
    private static let columnsForTable = 64
    private static let operandsWidth = 26

    init(
        _ paragraphs: [WhyParagraph], columns: Int, rows: Int, _ glyphs: Glyphs,
        _ l10n: Localizer = Localizer()
    ) {
        guard columns > 0, rows > 0 else { return }
        let blocks = paragraphs.map { WhyPage.lines(of: $0, columns, glyphs, l10n) }
        let order = paragraphs.indices.sorted {
            (paragraphs[$0].rank, $0) < (paragraphs[$1].rank, $1)
        }
        var left = rows
        var shown: Set<Int> = []
        for index in order {
            let decides = paragraphs[index].rank == 1 && !paragraphs[index].operands.isEmpty
            guard blocks[index].count <= left || shown.isEmpty || decides else { continue }
            shown.insert(index)
            left -= min(left, blocks[index].count)
        }
        let groups = shown.count { paragraphs[$0].startsGroup && $0 > 0 }
        var number = 0
        for index in paragraphs.indices where shown.contains(index) {
            if groups <= left, paragraphs[index].startsGroup, !lines.isEmpty {
                lines.append(StyledLine())
            }
            // Close the gaps that omitted steps leave in the numbering.
            var paragraph = paragraphs[index]
            if paragraph.number != nil {
                number += 1
                paragraph.number = number
            }
            let isRenumbered = paragraph.number != paragraphs[index].number
            lines +=
                isRenumbered ? WhyPage.lines(of: paragraph, columns, glyphs, l10n) : blocks[index]
        }
        omitsLines =
            lines.count > rows
            || paragraphs.indices.contains { !shown.contains($0) && paragraphs[$0].style != .hint }
        lines = Array(lines.prefix(rows))
    }

    private static func lines(
        of paragraph: WhyParagraph, _ columns: Int, _ glyphs: Glyphs, _ l10n: Localizer
    ) -> [StyledLine] {
        guard paragraph.offers.isEmpty else {
            return WhyOffer.lines(
                of: paragraph.offers, after: paragraph.text, columns: columns, glyphs, l10n)
        }
        let label = paragraph.number.map { "\($0). " } ?? ""
        let indent = TextMetrics.width(label, glyphs: glyphs)
        let modifiers: Modifiers = paragraph.isBold ? .bold : []
        func cell(_ text: String, _ width: Int, row: Int) -> String {
            TextMetrics.pad(row == 0 ? text : "", columns: width, glyphs: glyphs)
        }
        let width = TextMetrics.width(paragraph.operands, glyphs: glyphs)
        let isTable = columns >= columnsForTable && (1..<operandsWidth).contains(width)
        let joined = isTable ? paragraph.text : WhyStep(paragraph.operands, paragraph.text).text
        let text: String = l10n.typeset(joined)
        let room = max(1, columns - indent - (isTable ? operandsWidth : 0))
        return TextMetrics.wrap(text, columns: room, glyphs: glyphs).enumerated().map { row, part in
            var line = StyledLine(cell(label, indent, row: row), .textDim)
            if isTable {
                line.append(cell(paragraph.operands, operandsWidth, row: row), .text, .bold)
            }
            line.append(part, paragraph.style, modifiers)
            return line
        }
    }
}
