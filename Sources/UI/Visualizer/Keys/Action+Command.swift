import Narrators
import RaftSim

extension Action {
    /// The script command that the action sends to the cluster; nil if it sends none, or
    /// if there is no node or message to apply it to.
    ///
    /// For a command that the user still has to complete, this is the starting point: a proposal
    /// without a value, or a partition without sides.
    func command(in model: Model) -> Command? {
        switch self {
        case .tick: return .step(count: 1, .tick)
        case .overrule: return .goOn
        case .partition: return .partition([])
        case .healAll: return .heal(nil)
        case .alignTimers: return .timers(.align)
        case .spreadTimers: return .timers(.spread)
        case .addNode: return model.world.nextNode.map(Command.add)
        case .deliver: return model.messageInFocus.map { .message($0, .deliver) }
        case .duplicate: return model.messageInFocus.map { .message($0, .duplicate) }
        case .fault where model.isAmongMessages:
            return model.messageInFocus.map { .message($0, .drop) }
        case .undo where model.isAmongMessages:
            return model.messageInFocus.map { .message($0, .deliver) }
        case .undo: return model.restartTarget.map { .restart(.node($0)) }
        case .beat: return model.beatTarget.map { .beat(.node($0)) }
        case .transfer:
            guard let leader = model.world.leader, let next = model.selectedNode else {
                return nil
            }
            return .transfer(.node(leader), to: .node(next))
        case .members:
            return model.world.leader.map {
                .change(.node($0), model.world.suggestedChange(for: model.selectedNode))
            }
        case .propose, .proposeTen:
            return model.proposalTarget.flatMap { command(at: $0, in: model) }
        default: return model.commandTarget.flatMap { command(at: $0, in: model) }
        }
    }

    private func command(at node: NodeID, in model: Model) -> Command? {
        let reference = NodeReference.node(node)
        switch self {
        case .propose, .proposeTen: return .propose(reference, .raw([]))
        // Unsynced writes are lost: someone who crashes a node by hand wants to see that.
        case .fault: return .crash(reference, keep: 0)
        case .campaign: return .campaign(reference)
        case .freeze: return .freeze(reference)
        case .thaw: return .thaw(reference)
        case .isolate:
            return model.world.isIsolated(node) ? .rejoin(reference) : .isolate(reference)
        default: return nil
        }
    }

    /// Whether the action needs a node and has none: none is selected, and there is no leader.
    func lacksNode(in model: Model) -> Bool {
        if self == .transfer { return model.selectedNode == nil }
        // The leader can't campaign, and several cards may be asking for this key.
        if self == .campaign, model.world.electsOnlyByHand {
            return model.selectedNode == nil
        }
        guard model.commandTarget == nil else { return false }
        switch self {
        case .fault: return !model.isAmongMessages
        case .menu: return model.messageInFocus == nil
        case .propose, .proposeTen, .campaign, .freeze, .thaw, .isolate, .nodeForward, .nodeBack:
            return true
        default: return false
        }
    }
}

extension Simulation {
    /// The ID of the next new node; nil if the cluster has the maximum number of nodes.
    var nextNode: NodeID? {
        nodes.count < Int(NodeID.max.rawValue) ? NodeID(nodes.count + 1) : nil
    }

    var compactsByItself: Bool { options.gcLimit > 0 && options.gcTick > .zero }

    func hasNode(_ number: Int) -> Bool { (1...nodes.count).contains(number) }

    /// The node that a word such as `n3` names.
    func nodeID(named word: String) -> NodeID? {
        nodes.map { $0.id }.first { $0.description == word }
    }

    /// Whether all links to and from a node are cut.
    func isIsolated(_ node: NodeID) -> Bool {
        nodes.count > 1
            && nodes.allSatisfy {
                $0.id == node || (network[node, $0.id].isCut && network[$0.id, node].isCut)
            }
    }

    /// The membership change to suggest: add `node`, or remove it if it votes.
    func suggestedChange(for node: NodeID?) -> ConfigurationChange {
        guard let node, !configuration.isJoint else { return .leave }
        return ConfigurationChange([
            configuration.voters.contains(node) ? .removal(node) : .voter(node)
        ])
    }
}
