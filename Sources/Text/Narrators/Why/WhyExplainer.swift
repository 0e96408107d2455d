import Localization
import RaftSim

/// Words the causes and effects of an event, and the questions that `why` answers.
package struct WhyExplainer: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// The subject of a question, as a label for the step in the history that answers it.
    package func subject(of question: WhyQuestion) -> String {
        switch question {
        case .vote(let node, _): say("why.vote2", "node" => node)
        case .commit(let index), .entry(let index, _): say("why.commitOf", "index" => index)
        case .leader: say("why.theLeader")
        case .steppedDown(let node):
            node.map { say("why.steppedDown", "value" => $0) } ?? say("why.steppedDown2")
        case .message(let number): "m\(number)"
        case .node(let node), .win(let node), .lost(let node): l10n.name(node)
        }
    }

    /// How a node lost its leadership.
    package func subject(ofEnd event: Event) -> String {
        switch event.kind {
        case .order(.crashed), .observed(.killed): say("why.crashedAsLeader", "node" => event.node)
        default: subject(of: .steppedDown(event.node))
        }
    }

    /// Says that this node has not stepped down or, if `node` is nil, that no leader has.
    /// - Parameter gaveUp: candidates that became followers again without winning.
    package func neverSteppedDown(_ node: NodeID?, leads: Bool, gaveUp: [NodeID]) -> String {
        let gaveUp =
            gaveUp.isEmpty
            ? "" : "; " + say("why.gaveUpAsking", "nodes" => l10n.list(NodeSet(gaveUp)))
        guard let node else { return say("why.nobodyHasSteppedDown") + gaveUp }
        return leads
            ? say("why.stillLeads", "node" => node) : say("why.neverLed", "node" => node) + gaveUp
    }

    /// Says that a node is frozen, or else that it is down.
    func stopped(_ id: NodeID, isFrozen: Bool) -> String {
        say(isFrozen ? "why.isFrozenAliveBut" : "why.isDown", "id" => id)
    }

    /// What made something happen, in one sentence.
    func cause(_ cause: WhyCause) -> String {
        let event = cause.event
        switch cause.kind {
        case .message(let number, let kind, let from):
            let location =
                (cause.sent ?? event).map { " " + say("why.atStep", "step" => l10n.step(of: $0)) }
                ?? ""
            return say(
                "why.becauseOfSentBy",
                "number" => number, "kind" => l10n.name(kind), "from" => from, "place" => location)
        case .request(let number):
            return say("why.becauseOfRequest", "number" => number)
                + (event.map { say("why.step", "step" => l10n.step(of: $0)) } ?? ".")
        case .timer:
            return event.map { say("why.becauseNothingHasSet", "step" => l10n.step(of: $0)) }
                ?? say("why.becauseNobodyWasHeard")
        case .earlier:
            guard let event else { return noCause }
            let sentence = EventNarrator(l10n).sentence(event)
            return withoutDoubledPunctuation(
                say("why.becauseOfStep", "step" => l10n.step(of: event), "kind" => sentence))
        case .outside: return noCause
        }
    }

    /// Names what a message's sender was reacting to. The message itself is no news at its arrival.
    package func cause(_ cause: WhyCause, of subject: Event) -> String {
        guard case .network(.delivered(_, _, let from)) = subject.kind, let sent = cause.sent,
            let event = cause.event, event.number != sent.number
        else { return self.cause(cause) }
        let sending = say("why.sentAt", "from" => from, "step" => l10n.step(of: sent))
        // What attached code reports in a step need not be why it sent the message.
        if case .observed = event.kind { return sending }
        return sending + " "
            + self.cause(WhyCause(kind: .earlier, event: event))
    }

    /// Words a sentence as the effect of an event.
    package func effect(_ sentence: String) -> String {
        withoutDoubledPunctuation(say("why.then", "sentence" => sentence))
    }

    /// Drops the final period if the sentence ends by quoting a question.
    private func withoutDoubledPunctuation(_ text: String) -> String {
        let isDoubled: Bool =
            text.hasSuffix("?.") || text.hasSuffix("？。") || text.hasSuffix("?。")
        return isDoubled ? String(text.dropLast()) : text
    }

    /// The message shown when there is no earlier cause to go to.
    package var noCause: String { say("why.nothingMadeThatHappen") }

    /// The hint for `W`: the question that it would answer.
    package func hint(_ question: WhyQuestion) -> String {
        switch question {
        case .entry(let index, _): say("why.whyIsNotCommitted", "index" => index)
        case .commit(let index): say("why.aboutEntry", "index" => index)
        case .win(let node): say("why.whatNeedsToLead", "node" => node)
        case .lost(let node): say("defeat.hint", "node" => node)
        default: say("why.whyNobodyLeads")
        }
    }
}
