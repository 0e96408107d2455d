import RaftCore
import RaftStore

/// The keys and values of a node: in its memory if it is up, and otherwise on its disk.
package struct NodeData: Sendable {
    package let map: KeyValueMap
    /// While an installed snapshot is not loaded, the index that the old data reflects. The node's
    /// applied index is then ahead of it.
    package let staleIndex: LogIndex?

    package func hasSamePairs(as other: NodeData) -> Bool { map.pairSum == other.map.pairSum }
}

extension Simulation {
    /// Nil if the node doesn't report its data.
    package func data(of id: NodeID) -> NodeData? {
        let server: Int = id.arrayIndex
        let map: KeyValueMap? =
            if isObserved {
                attachedStore?.nodes[server].data
            } else if nodes[server].isUp {
                nodes[server].peer.machine.data
            } else {
                nodes[server].peer.disk.keyValue.durable.data
            }
        let unloaded: SnapshotAttempt? = stages.transfers.attempts.last {
            $0.receiver == id && $0.hasReplacedLog && !$0.hasReplacedData
        }
        return map.map { NodeData(map: $0, staleIndex: unloaded?.formerState?.applied) }
    }

    /// The keys that a short description of a node's data should name, the most telling first:
    /// those whose values differ between nodes, those that some node lacks, and those just written.
    package var tellingKeys: [[UInt8]] {
        // The data that a snapshot has just replaced counts, so that the same keys stay in view.
        let replaced: [KeyValueMap] = stages.transfers.attempts.filter {
            $0.hasReplacedData && concernsReceiver($0)
        }.compactMap { $0.formerData }
        let maps: [KeyValueMap] =
            NodeSet(first: nodes.count).compactMap { data(of: $0)?.map } + replaced
        var versions: [KeyValueMap] = []
        for map in maps where versions.count < KeyRanking.maxVersions {
            if !versions.contains(where: { $0.pairSum == map.pairSum }) { versions.append(map) }
        }
        return KeyRanking(versions, recent: recentlyWrittenKeys).keys
    }

    /// The node whose log says what was written last. Without a leader, it is the one that knows of
    /// the most commits. Otherwise an election would change the keys in view, as if the data had.
    private var bestInformedNode: NodeState? {
        if let leader = currentLeader { return state(of: leader) }
        return states.max { ($0.commit ?? 0) < ($1.commit ?? 0) }
    }

    /// The keys of the newest committed entries, newest first.
    private var recentlyWrittenKeys: [[UInt8]] {
        guard let state = bestInformedNode, state.isSimulated,
            let log = state.log, let commit = state.commit
        else { return [] }
        let end: LogIndex = max(log.firstIndex, min(commit, log.lastIndex) + 1)
        return (log.firstIndex..<end).suffix(KeyRanking.maxKeys).reversed().compactMap { index in
            switch KeyValueCommand(payload: log[index].payload)?.operations.first {
            case .put(let key, _), .delete(let key): key
            default: nil
            }
        }
    }
}

/// Orders the keys of the nodes' versions of the data.
private struct KeyRanking {
    private enum Rank: Comparable { case differs, missing, same }

    /// These bound the work in each frame. In larger data, the recent writes are what differs.
    static let maxVersions = 6
    private static let maxComparedKeys = 256
    private static let maxOtherKeys = 48
    /// More than any row has room for.
    static let maxKeys = 8
    /// This many keys fit in a row, so they can keep their alphabetical order.
    private static let fewKeys = 3
    /// A longer value is shown only by its size, or is cut short.
    private static let maxReadableBytes = 16

    let keys: [[UInt8]]

    init(_ versions: [KeyValueMap], recent: [[UInt8]]) {
        var seen: Set<[UInt8]> = []
        let first: [[UInt8]] = versions.contains { $0.count > Self.fewKeys } ? recent : []
        let largest: KeyValueMap = versions.max { $0.count < $1.count } ?? KeyValueMap()
        let differing: [[UInt8]] = versions.filter { $0.pairSum != largest.pairSum }.flatMap {
            Self.keys(of: $0, thatDifferIn: largest) + Self.keys(of: largest, thatDifferIn: $0)
        }
        let rest: [[UInt8]] = differing + largest.firstKeys(Self.maxOtherKeys)
        let candidates: [[UInt8]] = (first + rest).filter { seen.insert($0).inserted }
        let order: [(rank: Rank, length: Int, offset: Int)] = candidates.indices.map { offset in
            let values: [[UInt8]] = versions.compactMap { $0[candidates[offset]] }
            let isLong: Bool = values.contains { $0.count > Self.maxReadableBytes }
            return (Self.rank(of: values, among: versions.count), isLong ? 1 : 0, offset)
        }
        keys = order.sorted { $0 < $1 }.prefix(Self.maxKeys).map { candidates[$0.offset] }
    }

    private static func keys(of map: KeyValueMap, thatDifferIn other: KeyValueMap) -> [[UInt8]] {
        var keys: [[UInt8]] = []
        for (key, value) in map.firstPairs(maxComparedKeys)
        where keys.count < maxKeys && other[key] != value {
            keys.append(key)
        }
        return keys
    }

    private static func rank(of values: [[UInt8]], among versions: Int) -> Rank {
        if values.contains(where: { $0 != values[0] }) { return .differs }
        return values.count < versions ? .missing : .same
    }
}
