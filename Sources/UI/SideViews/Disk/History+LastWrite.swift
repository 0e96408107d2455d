import RaftSim

extension History {
    /// A node's disk before the last move that wrote to it; nil if the node has crashed since, or
    /// if that move is too old to be in memory.
    func diskBeforeLastWrite(of node: NodeID) -> Disk? {
        for index in events.indices.reversed() where events[index].node == node {
            switch events[index].kind {
            case .order(.crashed): return nil
            case .loop(.persisted), .loop(.applied), .loop(.installed), .store(.logDeleted),
                .store(.snapshotApplied), .order(.compacted):
                let before = Place(branch: current, moves: move(ofEvent: index) - 1)
                return world(at: before)?.node(node)?.simulatedPeer?.disk
            default: continue
            }
        }
        return nil
    }
}
