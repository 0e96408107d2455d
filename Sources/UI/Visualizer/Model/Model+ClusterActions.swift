import Localization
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

    /// The bytes of each value in a batch, enough to fill a snapshot's chunk. A leader that resends
    /// every unacknowledged entry would jam a slow link with those, so it gets small values.
    var batchValueSize: Int {
        let resendsEntries: Bool = world.options.raft.switches.contains(.nextOnReply)
        return resendsEntries && world.options.bandwidth > 0 ? 32 : 1_024
    }

    /// Proposes ten values. One step back undoes all of them.
    mutating func proposeTen(at node: NodeID) {
        let (keys, start) = (nextBatchKeys, player.checkpoint)
        // An attached store takes only short values.
        let value: ProposedValue =
            world.attachedStore == nil ? .filler(size: batchValueSize) : .bytes(Array("1".utf8))
        for key in keys {
            let put: ProposedOperation = .put(key: Array(key.utf8), value: value)
            performAimed(.propose(.node(node), .operation(put)))
        }
        player.joinSteps(since: start)
        guard input.notice?.isError == false else { return }
        let isSomeoneAway: Bool =
            world.partitionGroups.count > 1 || world.nodes.contains { !$0.isUp }
        if isSomeoneAway, !world.isObserved, lessonState.shownTour == nil, world.compactsByItself {
            return showNotice(l10n.say("notice.howToSnapshot", "limit" => world.options.gcLimit))
        }
        let size: String = l10n.size(value.bytes.count)
        let text: String = l10n.say(
            "notice.proposedTen", "node" => node, "first" => keys[0], "last" => keys[9],
            "size" => size)
        showNotice(.echo(text))
    }
}
