import Narrators
import RaftSim

/// The keys that act on the cluster with more than a single command.
extension Model {
    mutating func askForMembershipChange() {
        let change = world.suggestedChange(for: selectedNode)
        let isReady = selectedNode != nil || world.configuration.isJoint
        open(Prompt(.command, text: "change leader " + (isReady ? "\(change) " : "")))
    }

    mutating func alignTimers() {
        let origin = history.moves
        player.deliverMessagesThatResetTimers()
        perform(.timers(.align))
        player.extendLastStep(backTo: origin)
    }

    mutating func addNode() {
        guard let new = world.nextNode else { return }
        perform(.add(new))
        if world.node(new) != nil { selectedNode = new }
    }

    /// Proposes ten values large enough to fill snapshot chunks. One step back undoes all of them.
    mutating func proposeTen(at node: NodeID) {
        let (keys, start) = (nextBatchKeys, player.checkpoint)
        // An attached store takes only short values.
        let value: ProposedValue =
            world.attachedStore == nil ? .filler(size: 1_024) : .bytes(Array("1".utf8))
        for key in keys {
            let put: ProposedOperation = .put(key: Array(key.utf8), value: value)
            performAimed(.propose(.node(node), .operation(put)))
        }
        player.joinSteps(since: start)
        if input.notice?.isError == false {
            let size: Int = value.bytes.count
            var text: String = l10n.say(
                "notice.proposedTen",
                ["node": node, "first": keys[0], "last": keys[9], "size": l10n.size(size)])
            let isSomeoneAway: Bool =
                world.partitionGroups.count > 1 || world.nodes.contains { !$0.isUp }
            if isSomeoneAway, !world.isObserved, lessonState.tour == nil, world.options.gcLimit > 0
            {
                text += ". " + l10n.say("notice.howToSnapshot", ["limit": world.options.gcLimit])
            }
            showNotice(text)
        }
    }
}
