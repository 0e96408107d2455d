import Narrators
import RaftSim
import Scenes
import Visualizer

/// The facts about the whole cluster that the player shows. Its JavaScript derives none of them.
struct PageFacts: Equatable {
    private let leader: NodeID?
    /// `leader`, and any other leader of its term.
    private let current: [NodeID]
    /// The deposed leaders, the highest term first.
    private let stale: [NodeID]
    private let term: Term?
    /// Nil if no node reports its commitIndex.
    private let committed: LogIndex?
    /// Nil without a current leader, or if a voter's log is unknown.
    private let copies: [ReplicaCount]?

    init(_ world: Simulation, _ table: ClusterOverview) {
        leader = table.currentLeader
        let leaders = world.leaders
        current = leaders.filter { !$0.isDeposed && $0.term == leaders[0].term }.map(\.id)
        stale = leaders.filter(\.isDeposed).map(\.id)
        term = world.currentTerm
        committed = world.reportedFields.contains(.commit) ? world.committedIndex : nil
        copies = leader == nil ? nil : ReplicaCount.all(table.standings, in: world.clusterQuorum)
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
            if changed(\.copies) { writeCopies(to: &json) }
        }
    }

    private func write(_ nodes: [NodeID], as key: String, to json: inout JSONText) {
        json.array(key, of: nodes) { $0.value(Int($1.rawValue)) }
    }

    /// They change with most writes, so each is a short array.
    private func writeCopies(to json: inout JSONText) {
        guard let copies else { return json.field("copies", raw: "null") }
        json.array("copies", of: copies) { json, count in
            json.value(raw: "[\(count.lastIndex),\(count.voters),\(count.isQuorum ? 1 : 0)]")
        }
    }
}
