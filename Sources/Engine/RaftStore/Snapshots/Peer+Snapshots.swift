import RaftCore

extension Peer {
    // MARK: Generating a snapshot

    /// Takes a snapshot of the applied state immediately, at the user's request.
    /// - Returns: false if there is nothing new to take.
    public mutating func takeSnapshot(now: Microseconds) -> Bool {
        guard machine.position.index > disk.snapshot?.position.index ?? 0, !raft.holdsApply,
            machine.position.index <= raft.log.applied
        else { return false }
        keep(machine, now: now)
        return true
    }

    /// Stores a state as a snapshot that can be sent. This also makes an in-memory state durable.
    private mutating func keep(_ state: StateMachine, now: Microseconds) {
        let metadata = snapshot(of: state)
        if !isDurable {
            var apply = disk.writtenApplyState
            if state.position.index > apply.applied.index {
                apply.applied = state.position
                apply.digest = state.logDigest
                disk.keyValue.write(
                    KeyValueRecords.Batch(
                        data: state.data, apply: apply,
                        region: changedRegion(state, since: disk.writtenRegion)))
                disk.keyValue.sync()
            }
        }
        store(
            SnapshotFile(
                kind: .generated, metadata: metadata, data: snapshotData(of: state), madeAt: now))
        raft.snapshotTaken(metadata)
    }

    /// Stores a snapshot file, replacing older files of the same kind.
    mutating func store(_ file: SnapshotFile) {
        disk.files.removeAll {
            $0.position == file.position
                || $0.kind == file.kind && $0.position.index < file.position.index
                    && $0.position != disk.keyValue.durable.apply.applied
        }
        disk.files.append(file)
    }

    // MARK: The region worker

    /// Begins the next task of the region worker, if it is idle and there is one.
    /// - Parameter mayGenerate: whether snapshots are made on demand.
    public mutating func beginRegionTask(mayGenerate: Bool) -> Bool {
        guard regionWorker.current == nil else { return false }
        if let newest = regionWorker.waiting.last {
            regionWorker.waiting.removeAll()
            regionWorker.current = .apply(newest)
            return true
        }
        guard mayGenerate, regionWorker.isWanted, !raft.holdsApply else { return false }
        regionWorker.current = .generate(machine)
        return true
    }

    /// How many bytes the region worker's current task writes. A received file is already on disk,
    /// so the store ingests it unchanged with a single write, as TinyKV's does.
    public var regionTaskSize: Int {
        switch regionWorker.current {
        case .generate(let state): state.data.byteCount
        case .apply(let position):
            raft.options.mistakes.contains(.takeoverWritesAnew)
                ? disk.file(at: position)?.bytes.count ?? 0 : 0
        case nil: 0
        }
    }

    /// Ends the current task of the region worker.
    /// - Precondition: one is in progress.
    public mutating func finishRegionTask(now: Microseconds, isDiskFull: Bool) -> WorkerResult {
        guard let task = regionWorker.current else {
            preconditionFailure("the region worker of \(raft.id) does nothing")
        }
        if case .generate = task, isDiskFull, raft.bugs.contains(.failedGenerationNotNotified) {
            return .generationFailed(tries: regionWorker.tries)
        }
        regionWorker.current = nil
        switch task {
        case .generate(let state): return finishGenerating(state, now: now, isDiskFull: isDiskFull)
        case .apply(let position): return finishLoading(position)
        }
    }

    private mutating func finishGenerating(
        _ state: StateMachine, now: Microseconds, isDiskFull: Bool
    ) -> WorkerResult {
        // The log may have been compacted past this state, leaving a gap after the snapshot.
        guard !isDiskFull, state.position.index >= raft.log.entries.base.index,
            !raft.holdsApply
        else {
            regionWorker.tries += 1
            guard regionWorker.tries < RegionWorker.maxTries else {
                let tries = regionWorker.tries
                regionWorker.tries = 0
                regionWorker.isWanted = false
                return .generationGivenUp(tries: tries)
            }
            return .generationFailed(tries: regionWorker.tries)
        }
        regionWorker.tries = 0
        regionWorker.isWanted = false
        keep(state, now: now)
        return .generated(state.position, size: state.data.byteCount)
    }

    // MARK: Files

    /// When `collectFiles` would next remove a file, at or after `now`; nil if never in this state.
    /// It is `mutating` only so that a peer in an array is not copied.
    public mutating func fileCollectionTime(after now: Microseconds) -> Microseconds? {
        var due: Microseconds?
        // Loop by index: copying a file out of the array costs more than the check itself.
        for fileIndex in disk.files.indices {
            let end = max(now, disk.files[fileIndex].madeAt + SnapshotFile.expiry + 1)
            due = min(due ?? end, isObsolete(fileIndex, now: now) ? now : end)
        }
        return isDurable ? due : nil
    }

    /// Removes snapshot files that are no longer needed: a received one once it is loaded or
    /// outdated, a generated one once the log is compacted past it, and any file after four hours.
    /// - Returns: how many were removed.
    public mutating func collectFiles(now: Microseconds) -> Int {
        // A file may be in use while the ready loop is busy or a snapshot is being loaded.
        guard phase == .idle, !regionWorker.isApplying else { return 0 }
        let obsolete = disk.files.indices.filter { isObsolete($0, now: now) }
        for fileIndex in obsolete.reversed() { disk.files.remove(at: fileIndex) }
        if !obsolete.isEmpty { raft.snapshotsLeft(newest: disk.snapshot?.metadata) }
        return obsolete.count
    }

    /// Whether the file at this index in `disk.files` is no longer needed.
    private func isObsolete(_ fileIndex: Int, now: Microseconds) -> Bool {
        // An in-memory state can restart only from its newest snapshot.
        guard isDurable, disk.keyValue.durable.region.status == .normal else { return false }
        let index = disk.files[fileIndex].position.index
        if now - disk.files[fileIndex].madeAt > SnapshotFile.expiry { return true }
        switch disk.files[fileIndex].kind {
        case .generated: return index < disk.keyValue.durable.apply.truncated.index
        case .received: return disk.files[fileIndex].isApplied || index <= machine.position.index
        }
    }
}
