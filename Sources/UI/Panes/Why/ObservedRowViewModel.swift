import Debugger
import Localization
import Narrators
import RaftSim
import UIState

/// Everything known about a row of an observed cluster, for the Why pane and for linear mode.
package struct ObservedRowViewModel: Sendable {
    package let sentence: String
    /// The violated rule, or else the rule of the row's decision.
    package let rule: Rule?
    /// The other sentences, most important first.
    package private(set) var explanations: [String] = []
    /// Whether an earlier row has caused this one.
    private(set) var hasCause = false

    /// - Returns: nil for a simulated cluster, whose rows have a `WhyViewModel`.
    package init?(_ index: Int, in state: ScreenState) {
        guard state.world.isObserved else { return nil }
        self.init(state.explain(row: index))
    }

    package init?(_ explained: ExplainedRow) {
        let present = explained.player.world
        guard present.isObserved else { return nil }
        let around = explained.around
        let link = present.source.isAttached ? WhyLink(explained) : nil
        let viewModel = EventRowViewModel(
            link?.row ?? around.row, of: around.events, explained.l10n)
        (sentence, rule) = (viewModel.sentence, viewModel.rule)
        if let link {
            explain(link, around.events, explained.world, explained.l10n)
        } else {
            quoteLog(around, in: present, explained.l10n)
        }
    }

    /// For attached code: the message that arrived, the decisions, the output, and the reply.
    private mutating func explain(
        _ link: WhyLink, _ events: Window<Event>, _ world: Simulation, _ l10n: Localizer
    ) {
        let row = link.row
        hasCause = link.cause.event != nil
        if let text = link.explanation ?? link.action.map({ _ in link.author }) {
            explanations.append(text)
        } else if link.cause.event != nil {
            explanations.append(WhyExplainer(l10n).cause(link.cause, of: link.subject))
        }
        if case .observed(.paused) = events[row.headline].kind {
            explanations.append(l10n.say("live.aboutPauses"))
        } else {
            explanations += ObservedNarrator(l10n).caveats(on: events[row.headline].node, in: world)
        }
        func describe(_ number: Int, isReply: Bool) {
            let flight =
                world.network.flight(number) ?? world.endedFlights.first { $0.number == number }
            guard let flight, !isReply || flight.message.kind.isResponse else { return }
            let (node, fields) = (flight.message.from, MessageFieldFormatter(l10n).list(of: flight))
            explanations.append(
                isReply
                    ? l10n.say(
                        "live.replies", "node" => node, "number" => number, "fields" => fields)
                    : l10n.say("live.carries", "number" => number, "fields" => fields))
        }
        // The state is reported before the decisions behind it are inferred.
        let state = row.events.filter {
            switch events[$0].kind {
            case .observed, .network(.sent): true
            default: false
            }
        }
        for index in row.events.filter({ !state.contains($0) }) + state {
            let event = events[index]
            switch event.kind {
            case .network(.delivered(let number, _, _)): describe(number, isReply: false)
            case .network(.sent(let number, _, _)): describe(number, isReply: true)
            case .fact(let fact):
                let step = DecisionExplainer(
                    l10n, node: event.node, quorum: world.quorum(ofEventAt: event.node)
                ).step(
                    fact)
                guard !step.operands.isEmpty || step.outcome != sentence else { continue }
                explanations.append(step.text)
            case .timer, .network(.linkChanged), .observed(.logGrew(_, count: 0)): break
            case .observed(.killed) where world.isDeadlocked(event.node): break
            case _ where index == row.headline: break
            case _ where row.events.contains { events[$0].kind.restates(event.kind) }: break
            default: explanations.append(EventNarrator(l10n).sentence(event))
            }
        }
        guard let finding = events[row.headline].kind.finding else { return }
        explanations += Self.details(inStep: row.step, of: world)
        explanations += RuleFormatter(l10n).hints(on: finding)
    }

    /// What the headline leaves out of a step's findings, such as the fields that they rely on.
    private static func details(inStep step: Int, of world: Simulation) -> [String] {
        let keyword = "DETAIL "
        let lines: [Substring] = world.logLine(ofStep: step)?.text.split(separator: "\n") ?? []
        return lines.filter { $0.hasPrefix(keyword) }.map { String($0.dropFirst(keyword.count)) }
    }

    /// For a log: the message that the node received just before, and the row's line.
    private mutating func quoteLog(
        _ around: EventRowContext, in world: Simulation, _ l10n: Localizer
    ) {
        let (row, events) = (around.row, around.events)
        let headline = events[row.headline]
        let finding = headline.kind.finding
        let line: (number: Int, text: String)? =
            if let finding {
                world.logText(ofLine: finding.line, before: row.step).map { (finding.line, $0) }
            } else {
                world.logLine(ofStep: row.step)
            }
        // A violation follows the log line that reveals it. Skip that line: it is already quoted.
        let before = events[..<row.events.lowerBound].last {
            $0.node == headline.node && headline.node != .none
                && (finding == nil || world.logLine(ofStep: $0.step)?.number != finding?.line)
        }
        if let before, case .network(.delivered) = before.kind {
            let event = EventNarrator(l10n).sentence(before)
            explanations.append(l10n.say("seen.after", "event" => event))
        }
        if let line {
            explanations.append(
                l10n.say("seen.logSays", "line" => line.number, "text" => line.text))
        }
        if let finding {
            explanations += RuleFormatter(l10n).hints(on: finding, isQuoted: line != nil)
        }
    }
}

extension WhyView {
    /// The paragraphs about a row of an observed cluster.
    func observedParagraphs(_ viewModel: ObservedRowViewModel, at index: Int) -> [WhyParagraph] {
        let headline = state.story.events[state.story.rows[index].headline].kind
        var paragraphs = [WhyParagraph(row: viewModel.sentence, headline.style, rank: 0)]
        let rules = [viewModel.rule].compactMap { $0 }.map { rule in
            let text = RuleFormatter(l10n).statementWithSource(
                rule, toAuthors: headline.finding != nil)
            return WhyParagraph(
                text, .whyRule, rank: headline.finding == nil ? 4 : 1, startsGroup: true)
        }
        let explanations = viewModel.explanations.enumerated().map { offset, text in
            WhyParagraph(
                text, .text, rank: offset + 1,
                startsGroup: offset == 0 && (headline.finding == nil || rules.isEmpty))
        }
        paragraphs += headline.finding == nil ? explanations + rules : rules + explanations
        return paragraphs + hint(nextInChain(hasCause: viewModel.hasCause))
    }
}
