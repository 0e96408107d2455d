import Narrators
import RaftSim
import Scenes
import Visualizer

/// The facts about the whole cluster that a page draws. Its JavaScript derives none of them.
struct PageFacts: Equatable {
    private let leader: NodeID?
    /// `leader`, and any other leader of its term.
    private let current: [NodeID]
    /// The deposed leaders, the highest term first.
    private let stale: [NodeID]
    private let term: Term?
    /// Nil if no node reports its commitIndex.
    private let committed: LogIndex?
    private let quorum: Quorum
    private let sides: [PartitionSide]
    private let snapshots: [Transfer]
    /// Nil without a current leader, or if a voter's log is unknown.
    private let copies: [ReplicaCount]?

    private struct Transfer: Equatable {
        let from: NodeID
        let to: NodeID
    }

    init(_ world: Simulation, _ table: ClusterOverview) {
        leader = table.currentLeader
        let leaders = world.leaders
        current = leaders.filter { !$0.isDeposed && $0.term == leaders[0].term }.map(\.id)
        stale = leaders.filter(\.isDeposed).map(\.id)
        term = world.currentTerm
        committed = world.reportedFields.contains(.commit) ? world.committedIndex : nil
        quorum = world.clusterQuorum
        sides = table.groups.map { world.side(of: $0) }
        snapshots = world.incomingSnapshots.values.filter { $0.isOnItsWay }.map {
            Transfer(from: $0.attempt.sender, to: $0.attempt.receiver)
        }.sorted { $0.to < $1.to }
        copies = leader == nil ? nil : ReplicaCount.all(table.standings, in: quorum)
    }

    /// The facts that differ from earlier ones, as JSON; nil if none does.
    func difference(from old: PageFacts?) -> String? {
        guard self != old else { return nil }
        func changed<Value: Equatable>(_ fact: (PageFacts) -> Value) -> Bool {
            old.map { fact($0) != fact(self) } ?? true
        }
        return JSONText.object { json in
            if changed(\.leader) { json.field("leader", Int(leader?.rawValue ?? 0)) }
            if changed(\.current) { write(current, as: "current", to: &json) }
            if changed(\.stale) { write(stale, as: "stale", to: &json) }
            if changed(\.term) { json.field("term", term ?? -1) }
            if changed(\.committed) { json.field("committed", committed ?? -1) }
            if changed(\.quorum) { json.object("quorum") { write(quorum, to: &$0) } }
            if changed(\.sides) { json.array("sides", of: sides) { write($1, to: &$0) } }
            if changed(\.snapshots) {
                json.array("snapshots", of: snapshots) { write($1, to: &$0) }
            }
            if changed(\.copies) { writeCopies(to: &json) }
        }
    }

    private func write(_ nodes: [NodeID], as key: String, to json: inout JSONText) {
        json.array(key, of: nodes) { $0.value(Int($1.rawValue)) }
    }

    private func write(_ quorum: Quorum, to json: inout JSONText) {
        json.field("voters", quorum.voters.count)
        json.field("needed", quorum.needed)
        json.field("spare", quorum.spare)
        json.field("isJoint", quorum.outgoing != nil)
    }

    private func write(_ side: PartitionSide, to json: inout JSONText) {
        json.object { json in
            write(Array(side.nodes), as: "nodes", to: &json)
            json.field("voters", side.voters.count)
            json.field("running", side.runningVoters.count)
            json.field("hasQuorum", side.hasQuorum)
        }
    }

    private func write(_ transfer: Transfer, to json: inout JSONText) {
        json.object { json in
            json.field("from", Int(transfer.from.rawValue))
            json.field("to", Int(transfer.to.rawValue))
        }
    }

    /// They change with most writes, so each is a short array.
    private func writeCopies(to json: inout JSONText) {
        guard let copies else { return json.field("copies", raw: "null") }
        json.array("copies", of: copies) { json, count in
            json.value(raw: "[\(count.lastIndex),\(count.voters),\(count.isQuorum ? 1 : 0)]")
        }
    }
}
