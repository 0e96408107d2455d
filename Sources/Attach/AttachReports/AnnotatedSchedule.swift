import AttachCore
import Localization
import Narrators
import RaftSim

/// A schedule in which a comment says what each command did.
struct AnnotatedSchedule: Localizing {
    let l10n: Localizer
    private let greeting: Greeting
    /// The effects that are shown even among many, because a later failure makes no sense without.
    private var essential: Set<String> = []
    private var commands: [(text: String, effects: [String])]
    private var states: [NodeID: ReportedState] = [:]
    /// The messages that the latest command has lost, although it doesn't look as if it would.
    private var losses: [MessageInFlight] = []

    /// More effects than this are summarized by the first one and the last ones.
    private static let effectLimit = 3

    init(
        _ setup: AttachSetup, events: [AttachCore.ClusterEvent], _ greeting: Greeting,
        l10n: Localizer
    ) {
        (self.l10n, self.greeting) = (l10n, greeting)
        commands = [(setup.description, [])]
        var (lastSent, lastExposed) = (0, 0)
        var connected: NodeSet = []
        for event in events {
            switch event.kind {
            case .command(let command):
                noteLosses()
                commands.append((command.description, []))
                // A command that only lets time pass doesn't look as if it lost anything.
                let keyword: Substring = command.description.prefix { $0 != " " }
                lastExposed = CommandKind(attachedKeyword: keyword) == .time ? lastSent : 0
                connected = Self.connectedNodes(during: command, among: setup.nodeCount)
            case .step(let step, _):
                let rare = rareEffects(of: step)
                essential.formUnion(rare)
                commands[commands.count - 1].effects += rare + effects(of: step)
                states[step.node] = step.answer.state ?? states[step.node]
                lastSent = step.sent.last?.number ?? lastSent
            case .lost(let flight):
                let isConnected = connected.contains(flight.from) && connected.contains(flight.to)
                if flight.number <= lastExposed || isConnected { losses.append(flight) }
            case .finding: break
            }
        }
        noteLosses()
    }

    /// The nodes between which a check of progress lets all messages pass. A request that goes in
    /// circles is postponed even then, and may time out.
    private static func connectedNodes(during command: ClusterCommand, among count: Int) -> NodeSet
    {
        switch command {
        case .stabilize(let group, _) where !group.isEmpty: group
        case .stabilize, .recover, .idle: NodeSet(first: count)
        default: []
        }
    }

    /// Makes the losses the first effect of the latest command.
    private mutating func noteLosses() {
        guard let first = losses.first else { return }
        let effect: String = say(
            "attach.effect.loses", count: losses.count,
            "node" => first.from.description, "other" => first.to.description)
        commands[commands.count - 1].effects.insert(effect, at: 0)
        losses = []
    }

    var lines: [String] {
        let width = commands.dropFirst().map(\.text.count).max() ?? 0
        return commands.map { command, effects in
            guard !effects.isEmpty else { return command }
            var shown: [String] = []
            for (offset, effect) in effects.enumerated() where !shown.contains(effect) {
                let isKept =
                    offset == 0 || offset > effects.count - AnnotatedSchedule.effectLimit
                    || essential.contains(effect) && shown.count < 2 * AnnotatedSchedule.effectLimit
                if isKept || shown.last != "…" { shown.append(isKept ? effect : "…") }
            }
            let padding = String(repeating: " ", count: max(0, width - command.count))
            return command + padding + "  # " + shown.joined(separator: ", ")
        }
    }

    /// Snapshots, pauses, and crashes between two writes.
    private func rareEffects(of step: NodeStep) -> [String] {
        let node = step.node.description
        var effects: [String] = []
        if let snapshot = step.answer.applied.last(where: \.isSnapshot),
            step.request.action != .restart
        {
            effects.append(say("attach.effect.installs", "node" => node, "index" => snapshot.index))
        } else if let message = step.delivered?.message, message.kind == .snapshot,
            let index = message.index
        {
            effects.append(say("attach.effect.receives", "node" => node, "index" => index))
        }
        if step.answer.store?.hasCrashed == true {
            effects.append(say("attach.effect.crashes", "node" => node))
        }
        for point in step.answer.paused.compactMap(greeting.point) {
            effects.append(
                point.location.map { say("attach.effect.waits", "node" => node, "location" => $0) }
                    ?? say("attach.effect.serviceWaits", "node" => node))
        }
        return effects
    }

    private func effects(of step: NodeStep) -> [String] {
        guard let old = states[step.node] else { return [] }
        let new = step.answer.state ?? old
        let node = step.node.description
        var effects: [String] = []
        if case .restart = step.request.action {
            guard step.answer.state != nil else { return [] }
            return [say("attach.effect.restarts", "node" => node, "term" => new.term)]
        }
        let grants = step.sent.filter {
            $0.message.kind == .voteReply && $0.message.isSuccess == true
        }
        // Some code takes the candidate's role when it votes for another node.
        if new.role == .candidate, grants.allSatisfy({ $0.to == step.node }),
            new.term != old.term || old.role != .candidate
        {
            effects.append(Deed.campaign(new.term).clause(by: step.node, l10n))
        } else if new.role == .leader, new.term != old.term || old.role != .leader {
            effects.append(Deed.victory(new.term).clause(by: step.node, l10n))
        } else if new.role == .follower, old.role == .leader {
            effects.append(Deed.stepDown.clause(by: step.node, l10n))
        }
        for flight in grants {
            effects.append(Deed.vote(for: flight.to, new.term).clause(by: step.node, l10n))
        }
        if !step.answer.applied.contains(where: \.isSnapshot), let log = new.log,
            let before = old.log, new.role == old.role,
            step.answer.store?.lastIndex ?? log.lastIndex == log.lastIndex,
            log.lastIndex != before.lastIndex || log.terms.last ?? 0 > before.terms.last ?? .max
        {
            effects.append(say("attach.effect.logEnds", "node" => node, "index" => log.lastIndex))
        }
        let hasInstalledSnapshot: Bool =
            step.answer.applied.contains(where: \.isSnapshot)
            || new.log?.base ?? 0 > old.log?.lastIndex ?? .max
        // A base of 0 means that the store's record is missing, not that it has truncated.
        if greeting.hasStore, let base = new.log?.base, base != old.log?.base, base > 0,
            !hasInstalledSnapshot
        {
            effects.append(say("attach.effect.truncates", "node" => node, "index" => base))
        }
        if new.role == .leader, let commit = new.commit, commit > old.commit ?? .max {
            effects.append(Deed.commit(commit...commit).clause(by: step.node, l10n))
        }
        return effects
    }
}
