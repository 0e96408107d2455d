import Controls
import Localization
import Narrators
import RaftSim

/// The keys that act on the cluster with more than a single command.
extension Model {
    mutating func askForMembershipChange() {
        let change = world.suggestedChange(for: state.selectedNode)
        let isReady = state.selectedNode != nil || world.configuration.isJoint
        open(Prompt(.command, text: "change leader " + (isReady ? "\(change) " : "")))
    }

    package mutating func alignTimers() {
        let origin = history.moves
        player.deliverMessagesThatResetTimers()
        perform(.timers(.align))
        player.extendLastStep(backTo: origin)
    }

    package mutating func addNode() {
        guard let new = world.nextNode else { return }
        perform(.add(new))
        if world.node(new) != nil { state.selectedNode = new }
    }

    /// Proposes ten values. One step back undoes all of them.
    package mutating func proposeTen(at node: NodeID) {
        let (keys, start) = (state.nextBatchKeys, player.checkpoint)
        // An attached store takes only short values.
        let value: ProposedValue =
            world.attachedStore == nil
            ? .filler(size: state.batchValueSize) : .bytes(Array("1".utf8))
        for key in keys {
            let put: ProposedOperation = .put(key: Array(key.utf8), value: value)
            performAimed(.propose(.node(node), .operation(put)))
        }
        player.joinSteps(since: start)
        guard input.notice?.isError == false else { return }
        let isSomeoneAway: Bool =
            world.partitionGroups.count > 1 || world.nodes.contains { !$0.isUp }
        if isSomeoneAway, !world.isObserved, lessonState.shownTour == nil, world.compactsByItself {
            return state.showNotice(
                l10n.say("notice.howToSnapshot", "limit" => world.options.gcLimit))
        }
        let size: String = l10n.size(value.bytes.count)
        let text: String = l10n.say(
            "notice.proposedTen", "node" => node, "first" => keys[0], "last" => keys[9],
            "size" => size)
        state.showNotice(.echo(text))
    }
}
