import Localization
import RaftSim

/// An effect of a bug that no event reports, such as a write that leaves something out.
struct SilentBugEffect {
    let node: NodeID
    let step: Int
    let time: VirtualTime
    let sentence: String
}

/// Finds where a bug has corrupted a node's state, by comparing with a run without the bug.
struct SilentEffectFinder: Localizing {
    let l10n: Localizer
    let access: SimulatorAccess
    private var phrases: StoryPhrases { StoryPhrases(l10n) }

    /// Steps two worlds side by side while their clocks agree, and finds the first difference that
    /// lasts beyond the instant in which it appears.
    func firstEffect(in world: Simulation, beside control: Simulation, upToStep last: Int)
        -> SilentBugEffect?
    {
        var (world, control, trace) = (world, control, [Event]())
        var found: SilentBugEffect?
        while world.steps < last, world.step(into: &trace), control.step(into: &trace),
            world.now == control.now
        {
            found = firstEffect(in: world, beside: control).map { found ?? $0 }
            if found != nil, world.nextStepTime() != world.now { break }
            trace.removeAll(keepingCapacity: true)
        }
        return found
    }

    func firstEffect(in world: Simulation, beside control: Simulation) -> SilentBugEffect? {
        for (node, twin) in zip(world.nodes, control.nodes) {
            func effect(_ sentence: String) -> SilentBugEffect {
                SilentBugEffect(
                    node: node.id, step: world.steps, time: world.now, sentence: sentence)
            }
            for (own, usual) in zip(comparedFields(of: node), comparedFields(of: twin))
            where own.name == usual.name && own.value != usual.value && !own.value.isEmpty {
                let sentence = say(
                    .member(own.name, of: "tale.damage"),
                    "node" => node.id, "value" => own.value, "usual" => usual.value)
                return effect(sentence)
            }
            let counts = [node, twin].map {
                $0.peer(access).disk.keyValue.durable.data.sessions.all.count
            }
            if counts[0] < counts[1] {
                return effect(say("tale.damage.sessions", "node" => node.id))
            }
        }
        return nil
    }

    /// The parts of a node's state that are compared, the most revealing first.
    private func comparedFields(of node: Node) -> [(name: String, value: String)] {
        let raft = node.peer(access).disk.raft.durable
        let store = node.peer(access).disk.keyValue.durable
        let log = node.peer(access).raft.log
        let stable = Position(index: log.stable, term: log.entries.term(at: log.stable) ?? 0)
        let isMistaken = raft.entries.term(at: stable.index).map { $0 != stable.term } ?? false
        let mistaken =
            isMistaken ? say("tale.place", "index" => stable.index, "term" => stable.term) : ""
        let leftovers = raft.orphans.first.map {
            phrases.entries($0.index, $0.index + raft.orphans.count - 1)
        }
        let inMemory: [(name: String, value: String)] = [
            ("term", "\(node.peer(access).raft.term)"), ("last", "\(log.entries.lastIndex)"),
            ("stable", mistaken),
            ("voters", phrases.clause(voters: node.peer(access).raft.configuration.voters)),
            ("data", phrases.contents(of: node.peer(access).machine.data)),
        ]
        let onDisk: [(name: String, value: String)] = [
            ("termOnDisk", "\(raft.local.hardState.term)"),
            ("commitOnDisk", "\(raft.local.hardState.commit)"),
            ("appliedOnDisk", "\(store.apply.applied.index)"),
            ("truncatedOnDisk", "\(store.apply.truncated.index)"),
            ("lastTermOnDisk", "\(raft.local.last.term)"),
            ("leftovers", leftovers ?? ""),
            ("dataOnDisk", phrases.contents(of: store.data)),

        ]
        return node.isUp ? inMemory + onDisk : onDisk
    }
}
