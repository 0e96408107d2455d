import Localization
import Narrators
import RaftSim

/// Says which parts of a condition held at a stop, and what has changed.
package struct StopFormatter: Localizing {
    package let l10n: Localizer

    /// More values or messages than this are left out, so that the notice stays a line or two.
    private static let mostDetails = 3
    /// A comparison reads at most this many values. It needs all of them, changed or not.
    private static let operandCount = 2

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// - Parameter span: how long it has taken to get there, if that is worth saying.
    package func notice(_ stop: ConditionStop, after span: String? = nil) -> Notice {
        let condition: String = reason(stop)
        return Notice(
            span.map { say("notice.stoppedAfter", "condition" => condition, "span" => $0) }
                ?? say("notice.stopped", "condition" => condition))
    }

    /// The first reason for the stop. Below it are the others, or else what has happened.
    package func headline(_ stop: ConditionStop, news: String) -> Headline {
        let first: String = stop.parts.first.map(headlineText) ?? "\(stop.condition)"
        let others: String = stop.parts.dropFirst().map(text).joined(separator: "; ")
        return Headline(
            say("stop.headline", "reason" => first), more: others.isEmpty ? news : others)
    }

    /// Where room is short, the old and the new value matter more than the condition.
    private func headlineText(of part: ConditionStop.Part) -> String {
        guard l10n.brevity > 0, let change = part.values.first(where: { $0.hasChanged }) else {
            return text(of: part)
        }
        return text(of: change, in: part.condition)
    }

    package func reason(_ stop: ConditionStop) -> String {
        stop.parts.isEmpty ? "\(stop.condition)" : stop.parts.map(text).joined(separator: "; ")
    }

    private func text(of part: ConditionStop.Part) -> String {
        // "no leader" has no operand, and its unchanged value would only repeat it.
        let isComparison: Bool =
            part.values.count <= Self.operandCount && part.condition != .not(.leader)
        let values: [String] = part.values.filter { $0.hasChanged || isComparison }.map {
            text(of: $0, in: part.condition)
        }
        if case .changes = part.condition, let change = values.first { return change }
        let details: [String] = values + part.messages.map(text)
        let condition: String = text(of: part.condition)
        guard !details.isEmpty else { return condition }
        var shown: [String] = Array(details.prefix(Self.mostDetails))
        if details.count > shown.count {
            shown.append(say("stop.more", "count" => details.count - shown.count))
        }
        return say(
            "stop.part", "condition" => condition, "details" => shown.joined(separator: ", "))
    }

    /// A message has the name that it has elsewhere on the screen.
    private func text(of condition: Condition) -> String {
        switch condition {
        case .sent(let kind), .sentBetween(let kind, _, _):
            "\(condition)".replacing(kind.word, with: l10n.name(kind))
        default: "\(condition)"
        }
    }

    private func text(of value: ConditionStop.Value, in condition: Condition) -> String {
        /// A field may hold a node, but the value of a key is the user's text.
        func shown(_ text: String) -> String {
            switch condition {
            case .value, .noValue, .not(.value), .not(.noValue): text
            default: l10n.nodeNames.displaying(text, as: .words)
            }
        }
        let new: String = shown(value.new)
        guard value.hasChanged, let old = value.old else {
            return say("finding.fieldIs", "field" => value.name, "value" => new)
        }
        return say("stop.changed", "field" => value.name, "old" => shown(old), "new" => new)
    }

    private func text(of message: SentMessage) -> String {
        say("stop.message", "number" => message.number, "from" => message.from, "to" => message.to)
    }

    /// Confirms `stop when`. If that has replaced a condition, it shows the line that keeps both.
    package func confirmation(of new: Condition, replacing old: Condition?, in world: Simulation)
        -> String
    {
        let lost: [Condition] = (old?.alternatives ?? []).filter { !new.alternatives.contains($0) }
        var text: String = say("notice.stopArmed")
        if let old, !lost.isEmpty {
            let both = Command.stopWhen(.or(lost + new.alternatives))
            text = say("stop.replaced", "old" => old, "line" => both)
        }
        guard let node = new.stranger(in: world) else { return text }
        let last = NodeID(world.nodes.count)
        return say("explore.noSuchNode", "node" => node, "last" => last) + "; " + text
    }
}
