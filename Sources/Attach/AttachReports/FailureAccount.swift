import AttachCore
import Localization
import LogEvents
import Narrators

/// What the commands of a failing run do not show: the message that decided the failure, and what
/// overtook a paused goroutine.
struct FailureAccount: Localizing {
    let l10n: Localizer
    private let greeting: Greeting
    private let finding: AttachFinding
    /// The steps up to the finding.
    private let steps: [NodeStep]

    /// How many of the messages that overtook a goroutine are named.
    private static let overtakerLimit = 3

    init(_ finding: AttachFinding, events: [ClusterEvent], _ greeting: Greeting, _ l10n: Localizer)
    {
        (self.finding, self.greeting, self.l10n) = (finding, greeting, l10n)
        steps = FailureAccount.steps(before: finding, in: events)
    }

    static func steps(before finding: AttachFinding, in events: [ClusterEvent]) -> [NodeStep] {
        // A loop is interrupted on another line in each run.
        let isLoop = finding.problem?.kind.isRunaway == true
        let before = events.prefix { event in
            guard case .finding(let other) = event.kind else { return true }
            return
                !(isLoop ? other.node == finding.node && other.isLike(finding) : other == finding)
        }
        // Code that is not repeatable may not have shown the finding this time.
        guard before.count < events.count else { return [] }
        return before.compactMap { if case .step(let step, _) = $0.kind { step } else { nil } }
    }

    private var messages: MessageDescription { MessageDescription(l10n: l10n) }

    /// What the code printed in the step that showed the finding.
    var output: String { steps.last?.answer.output ?? "" }

    /// The message that the node was handling when it failed, or else the last one that it got.
    var trigger: String? {
        guard let node = finding.node, let last = steps.last else { return nil }
        if last.node == node, let flight = last.delivered {
            return say(
                "attach.trigger.now", "node" => "\(node)", "message" => messages.text(flight))
        }
        let life = steps.reversed().filter { $0.node == node }.prefix {
            $0.request.action != .restart
        }
        return life.lazy.compactMap(\.delivered).first.map {
            say("attach.trigger.earlier", "node" => "\(node)", "message" => messages.text($0))
        }
    }

    /// The records of a store that disagree, as its disk has them.
    var records: [String] {
        guard case .store(let violation, _) = finding.kind, !steps.isEmpty else { return [] }
        var disk = ReportedDisk()
        for step in steps where step.node == finding.node {
            for write in step.answer.store?.writes ?? [] { disk.take(write) }
        }
        return violation.records.flatMap { StoreNarrator(l10n).records($0, on: disk) }
    }

    /// A sentence for each goroutine that waited in a pause.
    var overtakings: [String] {
        steps.indices.flatMap { start in
            steps[start].answer.paused.compactMap(greeting.point).map {
                overtaking(at: $0, from: start)
            }
        }
    }

    /// Says what reached the node, not what it handled: the paused goroutine may hold its lock.
    private func overtaking(at point: PausePoint, from start: Int) -> String {
        let node = steps[start].node
        let meanwhile = steps[(start + 1)...].filter { $0.node == node }
            .prefix { $0.request.action != .resume && $0.request.action != .crash }
        // Most messages, such as heartbeats, change nothing.
        let changing = meanwhile.filter { $0.answer.state != nil || !$0.answer.applied.isEmpty }
        var events: [String] = []
        for case let event? in (changing.isEmpty ? meanwhile : changing[...]).reversed().map(event)
        where !events.contains(event) && events.count < FailureAccount.overtakerLimit {
            events.insert(event, at: 0)
        }
        let all: [String] = meanwhile.compactMap(event)
        let rest = all.allSatisfy(events.contains) ? [] : [say("attach.pause.others")]
        let counted: [String] = events.map { event in
            let times = all.count { $0 == event }
            return times > 1 ? say("attach.pause.times", "event" => event, "times" => times) : event
        }
        let waiter = AttachNarrator(l10n).waiter(at: point, of: node)
        return events.isEmpty
            ? say("attach.pause.alone", "waiter" => waiter)
            : say(
                "attach.pause.overtaken",
                "waiter" => waiter, "node" => "\(node)", "events" => l10n.series(counted + rest))
    }

    private func event(of step: NodeStep) -> String? {
        if let flight = step.delivered {
            return say(
                "attach.message.from",
                "node" => "\(flight.from)", "message" => messages.name(flight.message.kind))
        }
        if case .propose = step.request.action { return say("attach.pause.proposal") }
        return step.answer.state == nil ? nil : say("attach.pause.timer")
    }
}
