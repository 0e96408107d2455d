import RaftCore
import RaftStore

/// A disk just before a crash, with the batches that the crash then kept or dropped. It is only
/// for display, and never affects a digest.
struct InterruptedDisk: Sendable {
    let node: NodeID
    let disk: Disk
}

extension Simulation {
    /// A crashed node's disk just before the crash; nil if every batch was synced then, or if the
    /// node has been restarted or wiped since.
    package func diskBeforeCrash(of id: NodeID) -> Disk? {
        guard !nodes[id.arrayIndex].isUp else { return nil }
        return interruptedDisks.first { $0.node == id }?.disk
    }

    mutating func recordDiskBeforeCrash(of id: NodeID) {
        forgetDiskBeforeCrash(of: id)
        let disk = nodes[id.arrayIndex].peer.disk
        let isSynced = disk.raft.unsynced.isEmpty && disk.keyValue.unsynced.isEmpty
        if !isSynced { interruptedDisks.append(InterruptedDisk(node: id, disk: disk)) }
    }

    mutating func forgetDiskBeforeCrash(of id: NodeID) {
        interruptedDisks.removeAll { $0.node == id }
    }
}
