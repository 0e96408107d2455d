import Localization
import Narrators
import RaftSim
import UIState

/// What a key would do to the cluster now. Performing the key, its label, and the reason why it is
/// disabled all go by this.
package enum KeyIntent {
    /// For a command that the user still has to complete, this is the starting point: a proposal
    /// without a value, or a partition without sides.
    case run(Command)
    /// No node is selected, and no leader stands in.
    case askForNode
    /// At the manual pace, the key first selects a waiting message.
    case chooseMessage
    /// The key is for a message, but none that is in flight is selected.
    case lacksMessage
    case impossible(reason: String)
    /// The key sends no command.
    case other

    package var command: Command? {
        if case .run(let command) = self { command } else { nil }
    }
}

extension Action {
    package func intent(in state: ScreenState) -> KeyIntent {
        KeyAim(state: state).intent(of: self)
    }
}

/// Finds the node or the message that a key acts on.
private struct KeyAim: StateLocalizing {
    let state: ScreenState

    private var world: Simulation { state.world }

    func intent(of action: Action) -> KeyIntent {
        switch action {
        case .tick: .run(.step(count: 1, .tick))
        case .overrule: .run(.goOn)
        case .partition: .run(.partition([]))
        case .healAll: .run(.heal(nil))
        case .alignTimers: .run(.timers(.align))
        case .spreadTimers: .run(.timers(.spread))
        case .addNode:
            world.nextNode.map { .run(.add($0)) } ?? .impossible(reason: say("disabled.mostNodes"))

        case .deliver where state.lacksChoice: .chooseMessage
        case .deliver: atMessage(.deliver)
        case .duplicate: atMessage(.duplicate)
        case .fault where state.isAmongMessages: atMessage(.drop)
        case .undo where state.isAmongMessages: atMessage(.deliver)

        // Unsynced writes are lost: someone who crashes a node by hand wants to see that.
        case .fault: at(state.commandTarget) { .crash($0, keep: 0) }
        case .undo:
            state.restartTarget.map { .run(.restart(.node($0))) }
                ?? .impossible(reason: say("disabled.nobodyIsDown"))
        // The leader can't campaign, and several cards may be asking for this key.
        case .campaign where world.electsOnlyByHand: at(state.selectedNode) { .campaign($0) }
        case .campaign: at(state.commandTarget) { .campaign($0) }
        case .freeze: at(state.commandTarget) { .freeze($0) }
        case .thaw: at(state.commandTarget) { .thaw($0) }
        case .isolate:
            at(state.commandTarget) { world.isIsolated(state.target) ? .rejoin($0) : .isolate($0) }
        case .propose, .proposeTen: at(state.proposalTarget) { .propose($0, .raw([])) }

        case .beat: state.beatTarget.map { .run(.beat(.node($0))) } ?? nobodyLeads
        case .transfer: world.leader.map(transfer) ?? nobodyLeads
        case .members:
            world.leader.map {
                .run(.change(.node($0), world.suggestedChange(for: state.selectedNode)))
            }
                ?? nobodyLeads

        case .menu where state.messageInFocus != nil: .other
        case .menu, .nodeForward, .nodeBack: state.commandTarget == nil ? .askForNode : .other
        default: .other
        }
    }

    private var nobodyLeads: KeyIntent { .impossible(reason: say("disabled.nobodyLeads")) }

    private func at(_ node: NodeID?, _ command: (NodeReference) -> Command) -> KeyIntent {
        node.map { .run(command(.node($0))) } ?? .askForNode
    }

    private func atMessage(_ order: MessageOrder) -> KeyIntent {
        state.messageInFocus.map { .run(.message($0, order)) } ?? .lacksMessage
    }

    private func transfer(from leader: NodeID) -> KeyIntent {
        guard state.selectedNode != leader else {
            return .impossible(reason: say("disabled.leadsAlready", "node" => leader))
        }
        return at(state.selectedNode) { .transfer(.node(leader), to: $0) }
    }
}
