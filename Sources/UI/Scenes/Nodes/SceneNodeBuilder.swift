import Narrators
import RaftSim
import TerminalUI

/// Decides what a scene shows of each node. What all nodes need is looked up once.
struct SceneNodeBuilder {
    private let cluster: ClusterOverview
    private let viewpoint: Viewpoint
    private let hasBallots: Bool
    private let l10n: Localizer
    private let glyphs: Glyphs
    private let fields: [NodeField]
    private let markers: LogMarkers
    private let leadersData: NodeData?
    private let requests: [NodeID: UserRequest]
    private let incomingSnapshots: [NodeID: SnapshotProgress]
    private let needingSnapshot: NodeSet
    private let underRepair: NodeSet
    private var sentSnapshots: [SnapshotProgress] = []
    private var appends: [NodeID: [Message]] = [:]

    init(
        _ cluster: ClusterOverview, _ viewpoint: Viewpoint, hasBallots: Bool, _ l10n: Localizer,
        _ glyphs: Glyphs
    ) {
        self.cluster = cluster
        self.viewpoint = viewpoint
        self.hasBallots = hasBallots
        self.l10n = l10n
        self.glyphs = glyphs
        let world = cluster.world
        fields = viewpoint.fields
        underRepair = world.nodesUnderRepair
        markers = LogMarkers(cluster, viewpoint, underRepair: underRepair)
        leadersData = cluster.currentLeader.flatMap(world.data)
        requests = world.requestsInNews
        incomingSnapshots = world.incomingSnapshots
        needingSnapshot = world.needingSnapshot(among: NodeSet(first: world.nodes.count))
        guard viewpoint.shows(.messages) else { return }
        sentSnapshots = world.snapshotAttempts.filter {
            $0.attempt.stage >= .generating && world.isBusy(with: $0.attempt)
        }
        for flight in cluster.flights
        where flight.message.kind == .append && !flight.message.entries.isEmpty {
            appends[flight.message.to, default: []].append(flight.message)
        }
    }

    func node(with log: NodeLog) -> SceneNode {
        let id = log.status.id
        let server = cluster.world.nodes[id.arrayIndex]
        let data = cluster.world.data(of: id)
        var node = SceneNode(log: log, role: RoleLabel(server, in: cluster, l10n))
        addFields(to: &node)
        node.isAppliedAhead = data?.staleIndex.map { log.applied ?? 0 > $0 } ?? false
        node.isUnderRepair = underRepair.contains(id)
        node.check = node.isUnderRepair ? check(of: id) : nil
        node.markers = markers.markers(of: log)
        node.markers.removeAll { [probed = node.check?.probed] in $0.index == probed?.index }
        node.arrivingAppends = log.status.isUp ? appends[id] ?? [] : []
        node.undeletedEntries = cluster.world.undeletedEntries(at: id)
        node.incomingSnapshot = incomingSnapshots[id]
        node.sentSnapshots = sentSnapshots.filter { $0.attempt.sender == id }
        if let page = viewpoint.page {
            add(page, to: &node)
        } else {
            let pictured = NodeLogNote.Pictured(
                vote: hasBallots, conflict: node.isUnderRepair,
                deletion: node.check?.hasDeleted == true)
            node.note = NodeLogNote(server, in: cluster, without: pictured, l10n)
            // A repair is newer than any request that a follower has had.
            node.request = node.check == nil ? requests[id] : nil
            node.needsSnapshot = !viewpoint.hasOpenQuestion && needingSnapshot.contains(id)
            add(data, to: &node)
        }
        return node
    }

    private func check(of id: NodeID) -> SceneCheck? {
        guard viewpoint.shows(.messages), viewpoint.page?.isAbout(id, in: cluster.world) != false,
            let check = cluster.world.consistencyCheck(of: id),
            // A compacted entry can't be checked, whatever wrong code may answer.
            check.previous.index >= cluster.compacted(at: id).index
        else { return nil }
        return SceneCheck(check, l10n, glyphs)
    }

    private func addFields(to node: inout SceneNode) {
        let id = node.id
        node.changedFields = cluster.changedFields(at: id)
        for field in fields {
            switch field {
            case .timer: node.timer = SceneTimer(of: id, in: cluster)
            case .onLeaders:
                guard let (leader, indexes) = cluster.progress(of: id) else { break }
                node.progress = SceneNode.Progress(
                    indexes: indexes, term: leader.term ?? 0,
                    owner: cluster.hasOtherLeader ? leader.id : nil, leader: leader.id)
            default: node.values[field] = cluster.value(of: field, at: id)
            }
        }
    }

    private func add(_ data: NodeData?, to node: inout SceneNode) {
        node.dataIndex = data?.staleIndex ?? node.log.applied
        // That no node has any key is not worth saying in every row.
        guard let data, !data.map.isEmpty || leadersData?.map.isEmpty == false else { return }
        node.data = data
        node.hasLeadersData =
            node.id != cluster.currentLeader && leadersData.map(data.hasSamePairs) == true
    }

    private func add(_ page: FocusedPage, to node: inout SceneNode) {
        let status = node.status
        guard page.isAbout(status.id, in: cluster.world) else {
            node.emphasis = .nothing
            return
        }
        if let entries = page.focus.entries ?? page.newEntries(of: status) {
            node.emphasis = .entries(entries)
        }
        let notes = PageNotes(page: page, cluster: cluster, l10n: l10n)
        node.remarks = notes.notes(on: status, glyphs)
        node.snapshotContents = notes.snapshotContents(of: status)
        if page.shows(.changes), let indices = page.before?.removed(from: status),
            let formerLog = page.before?.before(status.id)?.log
        {
            node.dropped = (indices, formerLog)
        }
    }
}
