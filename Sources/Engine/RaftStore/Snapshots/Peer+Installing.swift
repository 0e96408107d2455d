import RaftCore

/// Installing a received snapshot. Its indexes go into the key-value store, and then it replaces
/// the log. Its data is either part of the first write, or is loaded afterward by the region
/// worker.
extension Peer {
    /// Writes the applied and truncated indexes and the members, with either the data or a status
    /// that says that the data is not loaded yet.
    ///
    /// TinyKV deletes the old data, loads the new data and writes the indexes in three steps, and
    /// a crash between them corrupts its store. Here they are one batch.
    mutating func beginInstalling() {
        guard let snapshot = ready.snapshot else { return enter(.persist) }
        let bugs = raft.bugs
        var apply = disk.writtenApplyState
        if !bugs.contains(.snapshotAppliedIndexForgotten) {
            apply.applied = snapshot.position
            apply.digest = snapshot.digest
        }
        if !bugs.contains(.snapshotTruncatedStateForgotten) { apply.truncated = snapshot.position }
        let file: SnapshotFile? = waitsForData ? disk.file(at: snapshot.position) : nil
        let data: KeyValueMap? = file.map { dataAfterLoading($0) }
        installsWithData = data != nil
        var region = disk.keyValue.durable.region
        region.region = region.region.with(snapshot.configuration)
        region.status = installsWithData ? .normal : .applying
        disk.keyValue.write(KeyValueRecords.Batch(data: data, apply: apply, region: region))
        let covered: LogIndex = loopFollows(.answersAtApply) ? snapshot.position.index : .max
        answerStale(after: 0, through: covered, because: raft.causes.present)
    }

    /// Whether the loop would wait for the next snapshot's data.
    package var waitsForData: Bool {
        let skipsWait =
            raft.bugs.contains(.snapshotNotAwaited) || raft.bugs.contains(.snapshotApplyNotSent)
        // The worker still has an older snapshot if the storage was asynchronous a moment ago.
        return loopFollows(.loopAwaitsLoad) && !skipsWait && !raft.holdsApply
    }

    /// Drops the deletions, the compaction and the generation that were due for a replaced log.
    mutating func forgetWorkOnOldLog() {
        logGC = LogGCWorker()
        proposedCompaction = 0
        if !raft.bugs.contains(.snapshotApplyNotSent) { regionWorker.isWanted = false }
    }

    /// Asks the region worker to load an installed snapshot. The ready loop keeps running, but
    /// nothing is applied or read until the data is loaded.
    mutating func beginLoadingSnapshot(_ position: Position) {
        forgetWorkOnOldLog()
        if raft.bugs.contains(.snapshotApplyNotSent) { return endLoading(writing: nil) }
        if !raft.bugs.contains(.snapshotNotAwaited) { raft.holdsApply = true }
        regionWorker.waiting.append(position)
    }

    mutating func finishLoading(_ position: Position) -> WorkerResult {
        // Skip this snapshot if the Raft module has accepted a newer one, which is still to be
        // loaded.
        guard raft.log.entries.base.index <= position.index, let file = disk.file(at: position)
        else { return .superseded(position) }
        endLoading(writing: dataAfterLoading(file))
        adoptLoadedData(of: file.metadata)
        raft.holdsApply = false
        return .snapshotApplied(position, keys: machine.data.count)
    }

    private mutating func endLoading(writing data: KeyValueMap?) {
        var region = disk.keyValue.durable.region
        region.status = .normal
        disk.keyValue.write(KeyValueRecords.Batch(data: data, region: region))
        disk.keyValue.sync()
    }

    private func dataAfterLoading(_ file: SnapshotFile) -> KeyValueMap {
        let state = disk.keyValue.durable
        var data = file.data
        let keepsOldData =
            raft.bugs.contains(.snapshotKeepsOldRecords)
            || raft.bugs.contains(.emptyRangeEndNotCleared) && state.region.region.range.end.isEmpty
        if keepsOldData {
            for pair in state.data.pairs where data[pair.key] == nil {
                data.put(pair.value, for: pair.key)
            }
        }
        return data
    }

    /// Makes the data that has just been synced the state machine's.
    mutating func adoptLoadedData(of snapshot: Snapshot) {
        machine = StateMachine(
            position: snapshot.position, logDigest: snapshot.digest,
            data: disk.keyValue.durable.data, configuration: snapshot.configuration)
        if let fileIndex = disk.files.firstIndex(where: { $0.position == snapshot.position }) {
            disk.files[fileIndex].isApplied = true
        }
    }
}
