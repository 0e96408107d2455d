import Localization
import Narrators
import RaftSim
import TerminalUI

/// A few words after a node's entries on what is special about its log or disk. Only the most
/// important thing is shown.
package struct NodeLogNote {
    /// What it is about, for a picture that shows some of these in other ways.
    package enum Topic { case conflict, stalledWrite, freeze, other }

    package private(set) var topic = Topic.other
    /// The forms of the note, longest first.
    package let forms: [String]
    package var style: StyleRole = .textDim
    /// Whether it comes before the words about a request.
    package var isUrgent = false

    /// What the picture shows anyway, so that it needs no words.
    package struct Pictured {
        /// A vote that is being written.
        var vote = false
        var conflict = false
        var deletion = false
    }

    /// - Returns: nil where nothing is special.
    package init?(
        _ node: Node, in cluster: ClusterOverview, without pictured: Pictured = Pictured(),
        _ l10n: Localizer
    ) {
        let status = cluster.status(of: node.id)
        if cluster.world.isBlocked(node.id) {
            guard cluster.logs[node.id.arrayIndex].last > 0 else { return nil }
            forms = l10n.forms("card.lastRead")
            isUrgent = true
            return
        }
        guard status.isSimulated else {
            let reason: String = l10n.say(
                cluster.world.awaitsSnapshotTask(node.id) ? "live.installingNote" : "live.staleNote"
            )
            let stale = cluster.world.isStale(node.id) ? [reason] : []
            let pauses = cluster.world.pauses(of: node.id).map {
                l10n.say("live.pausedNote", "place" => $0)
            }
            guard let first = (stale + pauses).first else { return nil }
            forms = [(stale + pauses).joined(separator: ", "), first]
            (style, isUrgent) = (.noticeWarning, !stale.isEmpty)
            return
        }
        // The snapshot's tile says what became of entries that a snapshot has replaced.
        let lost = cluster.changes?.removed(from: status).flatMap {
            $0.upperBound <= status.log?.base.index ?? 0 ? nil : $0
        }
        let log = cluster.logs[node.id.arrayIndex]
        if let lost, !pictured.deletion {
            let entries = l10n.entries(lost)
            forms = l10n.forms(
                node.isUp ? "rows.deletedEntries" : "rows.lostEntries", "entries" => entries)
            style = .noticeError
        } else if node.isUp,
            let waiting = node.waitingReads(l10n)
        {
            forms = waiting
            (style, isUrgent) = (.noticeWarning, true)
        } else if let write = node.stalledWrite(in: cluster, l10n) {
            (forms, style) = (write, .noticeWarning)
            topic = .stalledWrite
        } else if !pictured.conflict, let conflict = log.standing?.conflict {
            forms = Self.forms(of: conflict, in: log, cluster, l10n)
            style = .logConflict
            topic = .conflict
        } else if !node.isUp {
            return nil
        } else if node.isFrozen {
            let count = cluster.world.messageCount(waitingFor: node.id)
            forms =
                count == 0 ? l10n.forms("rows.idle") : l10n.forms("rows.waiting", count: count)
            topic = .freeze
        } else {
            forms = NodeLogNote.work(of: node, in: cluster, !pictured.vote, l10n)
            if forms.isEmpty { return nil }
        }
    }

    /// A leader's rival entry may still give way itself, but a committed one never does.
    private static func forms(
        of conflict: LogStanding.Difference, in log: NodeLog, _ cluster: ClusterOverview,
        _ l10n: Localizer
    ) -> [String] {
        let world: Simulation = cluster.world
        let index: LogIndex = conflict.entries.lowerBound
        let first = Position(index: index, term: log.term(at: index))
        let isReplicatedTo: Bool = cluster.members.members.contains(log.status.id)
        if world.isSafetyGuaranteed, isReplicatedTo, world.fate(of: first).isSuperseded {
            return l10n.forms("rows.doomed")
        }
        switch conflict.reference {
        case .leader(let leader): return l10n.forms("rows.contradicts", "leader" => leader)
        case .committed: return l10n.forms("rows.contradictsCommitted")
        }
    }

    /// What the node is busy with, or what is wrong with it.
    private static func work(
        of node: Node, in cluster: ClusterOverview, _ tellsVote: Bool, _ l10n: Localizer
    ) -> [String] {
        guard let peer = node.simulatedPeer else { return [] }
        if node.lacksRoom { return l10n.forms("rows.diskFull") }
        let written = peer.disk.raft.durable.local.hardState
        let own = peer.raft.hardState
        if tellsVote, own.vote != .none, (written.term, written.vote) != (own.term, own.vote) {
            return l10n.forms(own.vote == node.id ? "rows.writesOwnVote" : "rows.writesVote")
        }
        if peer.raft.transferee != .none {
            return l10n.forms("grid.transfersTo", "node" => peer.raft.transferee)
        }
        if peer.raft.role == .leader, !cluster.world.quorum(of: node.id).voters.contains(node.id) {
            return l10n.forms("ballot.notVoter")
        }
        // Links to a leader are on the wires, and a partition has its wall.
        let cut =
            cluster.leaders.contains(node.id)
            ? [] : cluster.unreachable(from: node.id).subtracting(NodeSet(cluster.leaders))
        if !cut.isEmpty {
            return l10n.forms("rows.nothingTo", "node" => l10n.list(cut))
        }
        if node.clockRate != Node.trueClock {
            return l10n.forms("node.clock", "rate" => l10n.share(node.clockRate))
        }
        return node.bugs.isEmpty ? [] : l10n.forms("rows.bug")
    }
}

extension Node {
    /// The newest write of a leader that a partition separates from the majority.
    fileprivate func stalledWrite(in cluster: ClusterOverview, _ l10n: Localizer) -> [String]? {
        let status = cluster.status(of: id)
        guard cluster.groups.count > 1, status.role == .leader, let log = status.log,
            !log.isEmpty, cluster.world.fate(of: log.last) == .undecided,
            !cluster.world.reachesMajority(id),
            let command = CommandFormatter(l10n).shortPut(log[log.lastIndex].payload)
        else { return nil }
        return l10n.forms("grid.writeWaits", "command" => command)
    }

    /// What a leader's reads wait for; nil if none waits.
    fileprivate func waitingReads(_ l10n: Localizer) -> [String]? {
        guard let raft = simulatedPeer?.raft, raft.role == .leader else { return nil }
        if !raft.postponedReads.isEmpty {
            return l10n.forms("grid.readsWaitForCommit", count: raft.postponedReads.count)
        }
        let count = raft.reads.waiting.count
        return count > 0 ? l10n.forms("grid.readsWait", count: count) : nil
    }
}
