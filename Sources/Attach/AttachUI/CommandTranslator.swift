import AttachCore
import AttachReports
import Localization
import Narrators
import RaftSim

/// Why something that the user has typed does not apply.
struct Refusal: Error {
    let reason: String
    /// Whether it does apply, but asks for more than one command may do.
    var isOverLimit = false
}

/// Turns script commands into commands for an attached cluster, or says why they don't apply.
struct CommandTranslator: Localizing {
    let cluster: AttachedCluster
    /// What the screen shows of the cluster.
    let world: Simulation
    let l10n: Localizer

    /// Why attached nodes never take the command with this name; nil if they may.
    static func refusal(ofCommand name: String, _ greeting: Greeting, _ l10n: Localizer) -> String?
    {
        let stages: [String: Stage] = [
            "propose": .replication, "burst": .replication, "restart": .persistence,
            "compact": .snapshots, "snapshot": .snapshots,
        ]
        if greeting.hasStore, stages[name] == .snapshots { return l10n.say("live.storeCompacts") }
        if let stage = stages[name] {
            return stage > greeting.stage ? l10n.say("live.notYet", "command" => name) : nil
        }
        return switch name {
        case "campaign", "beat": nil
        case "add", "change": l10n.say("live.noMembership")
        case "break", "mend": l10n.say("live.noBugs", "key" => l10n.key(.rebuild))
        case _ where ScheduleParser.commandNames.contains(name): nil
        default: l10n.say("live.unsupported", "command" => name)
        }
    }

    func commands(for line: AttachedLine) throws(Refusal) -> [ClusterCommand] {
        switch line {
        case .script(let script): return try commands(for: script.command)
        case .own(let text):
            var parser = ScheduleParser(text, nodeCount: cluster.setup.nodeCount)
            parser.resolve = { word in
                AttachedLine.nodeWords[word].map { world.resolve(NodeSetReference([$0])) }
            }
            do { return [try parser.command()] } catch {
                if error.found == "leader", world.leader == nil { throw refusal(.noLeader) }
                throw Refusal(reason: AttachNarrator(l10n).message(error))
            }
        }
    }

    private func commands(for command: Command) throws(Refusal) -> [ClusterCommand] {
        switch command {
        case .step(let count, .event):
            return Array(repeating: .step, count: try checked(count, atMost: 10_000))
        case .step(let count, .tick):
            return try run(for: checked(count, atMost: 1_000_000) * cluster.greeting.tick)
        case .run(let span): return try run(for: Int(span.microseconds / 1_000))
        case .propose(let reference, let proposed, _):
            let entry = Entry(index: 1, term: 1, payload: proposed.payload)
            let text =
                cluster.setup.hasStore
                ? CommandFormatter(l10n).full(entry.payload).split(separator: " ").joined(
                    separator: " ")
                : PrintedOutput.word(CommandFormatter(l10n).cell(entry))
            return [.propose(try node(reference), text: text)]
        case .campaign(let reference), .beat(let reference): return [.timeout(try node(reference))]
        case .campaigns(let nodes):
            return world.resolve(nodes).intersection(world.runningNodes)
                .filter { world.state(of: $0).role != .leader }.map { .timeout($0) }
        case .tick(let reference, let count):
            return [.tick(try node(reference), count: try checked(count, atMost: 60_000))]
        case .crash(let reference, _, _): return [.crash(try node(reference))]
        case .restart(let reference): return [.restart(try node(reference))]
        case .snapshot(let reference, nil): return [.compact(try node(reference))]
        case .compact(let reference, let index):
            let node = try node(reference)
            let applied = cluster.applied(at: node)
            guard index == applied else {
                throw Refusal(
                    reason: say("live.compactsApplied", "node" => node, "index" => applied))
            }
            return [.compact(node)]
        case .partition(let sides):
            return [.partition(sides.map(world.resolve).filter { !$0.isEmpty })]
        case .isolate(let reference): return [.isolate(try node(reference))]
        case .rejoin(let reference): return [.heal(try node(reference))]
        case .heal(nil): return [.heal(nil)]
        case .heal(let link?): return try commands(for: link, isCut: false)
        case .cut(let link): return try commands(for: link, isCut: true)
        case .message(let number, let order):
            guard let selection = cluster.network.selection(of: number) else {
                throw refusal(.noSuchMessage)
            }
            return [.message(MessageAction(order), selection)]
        default: throw Refusal(reason: say("live.unsupported", "command" => "\(command)"))
        }
    }

    private func checked(_ count: Int, atMost limit: Int) throws(Refusal) -> Int {
        guard count <= limit else {
            throw Refusal(reason: say("live.tooMany", "limit" => limit), isOverLimit: true)
        }
        return count
    }

    /// Commands that let time pass, each for no longer than a schedule allows.
    private func run(for milliseconds: Int) throws(Refusal) -> [ClusterCommand] {
        let limit = 3_600_000
        guard milliseconds <= limit else {
            let span = Duration.milliseconds(limit)
            throw Refusal(reason: say("live.tooFar", "span" => span), isOverLimit: true)
        }
        let all = max(milliseconds, 1)
        let most = ScheduleParser.longestWait
        return stride(from: 0, to: all, by: most).map {
            .run(milliseconds: min(most, all - $0), among: [])
        }
    }

    private func commands(for link: LinkReference, isCut: Bool) throws(Refusal) -> [ClusterCommand]
    {
        let (from, to) = (try node(link.from), try node(link.to))
        return [.link(from: from, to: to, isCut: isCut)]
            + (link.isOneWay ? [] : [.link(from: to, to: from, isCut: isCut)])
    }

    private func node(_ reference: NodeReference) throws(Refusal) -> NodeID {
        guard let node = world.resolve(reference) else { throw refusal(.noLeader) }
        guard cluster.allNodes.contains(node) else { throw refusal(.noSuchNode) }
        return node
    }

    private func refusal(_ refusal: InputRefusal) -> Refusal {
        Refusal(reason: ErrorFormatter(l10n).message(refusal))
    }
}

extension MessageAction {
    fileprivate init(_ order: MessageOrder) {
        self =
            switch order {
            case .deliver: .deliver
            case .drop: .drop
            case .duplicate: .duplicate
            case .hold: .hold
            case .release: .release
            case .delay(let span):
                .delay(milliseconds: Int(min(max(span.microseconds / 1_000, 1), 60_000)))
            }
    }
}
