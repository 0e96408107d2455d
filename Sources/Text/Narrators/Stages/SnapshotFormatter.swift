import Localization
import RaftSim

/// The words for one snapshot attempt, in every view. A snapshot is generated, sent, received,
/// installed and loaded; no other verb stands for one of these stages.
package struct SnapshotFormatter: Localizing {
    package let l10n: Localizer
    private let progress: SnapshotProgress

    package init(_ progress: SnapshotProgress, _ l10n: Localizer) {
        self.progress = progress
        self.l10n = l10n
    }

    private var attempt: SnapshotAttempt { progress.attempt }
    private var sender: NodeID { progress.attempt.sender }
    private var receiver: NodeID { progress.attempt.receiver }

    /// The stage that is named for what has happened last. If the data is loaded first, that is
    /// the first write, and the installation comes after it.
    private var namedStage: SnapshotAttempt.Stage {
        switch attempt.stage {
        case .halfInstalled where attempt.loadsFirst: .loaded
        case .loaded where attempt.loadsFirst: .installed
        default: attempt.stage
        }
    }

    // MARK: Labels, each with its longest form first

    /// `snapshot 1–44`.
    package var name: String {
        attempt.position.map { say("grid.snapshot", "range" => l10n.range(1, $0.index)) }
            ?? say("snapshot.label.unnamed")
    }

    /// What the receiver's row says about it.
    package var labels: [String] {
        if let failure = attempt.failure { return labels(failure) }
        if attempt.stage == .sending, let stall = progress.stall { return labels(stall) }
        return switch namedStage {
        case .installing where attempt.loadsFirst: forms("snapshot.label.loading", "name" => name)
        case .received: forms("snapshot.label.received", "name" => name)
        case .installing: forms("snapshot.label.installing", "name" => name)
        case .halfInstalled: forms("snapshot.label.halfInstalled", "name" => name)
        case .installed: forms("snapshot.label.installed", "name" => name)
        case .loaded: forms("snapshot.label.loaded", "name" => name)
        default: forms("snapshot.label.from", "name" => name, "sender" => sender)
        }
    }

    /// Whether `labels` says that it is being loaded.
    package var isLoading: Bool {
        attempt.failure == nil && attempt.loadsFirst && namedStage == .installing
    }

    /// The forms of a note that it began again from the first chunk; empty if it didn't.
    package var restartLabels: [String] {
        guard let setback = attempt.setback else { return [] }
        let reason: String = reason(setback.failure, sender: setback.sender)
        return forms("snapshot.startedOver", "reason" => reason).suffix(1)
            + forms("snapshot.label.startedOver")
    }

    /// How many chunks have arrived; empty if it travels as one message.
    package var chunkCounts: [String] {
        guard let count = attempt.chunkCount else { return [] }
        return forms("grid.chunks", "received" => progress.receivedChunks, "chunks" => count)
    }

    private func labels(_ failure: SnapshotAttempt.Failure) -> [String] {
        switch failure {
        case .senderCrashed: forms("snapshot.label.senderCrashed", "sender" => sender)
        case .receiverCrashed: forms("snapshot.label.receiverCrashed")
        case .gaveUp: forms("snapshot.label.gaveUp", "sender" => sender)
        case .lost: forms("snapshot.label.lost")
        case .staleTerm: forms("snapshot.label.staleTerm")
        case .refused(.notMember): forms("snapshot.label.notMember")
        case .refused: forms("snapshot.label.ignored")
        }
    }

    private func labels(_ stall: SnapshotProgress.Stall) -> [String] {
        switch stall {
        case .down where hasLostChunksInCrash: forms("snapshot.label.chunksLostInCrash")
        case .down(let node): forms("snapshot.label.down", "node" => node)
        case .frozen(let node): forms("snapshot.label.frozen", "node" => node)
        case .diskFull: forms("snapshot.label.diskFull")
        case .linkCut: forms("snapshot.label.linkCut")
        case .held: forms("snapshot.label.held")
        case .silence: forms("snapshot.label.silence")
        }
    }

    private var hasLostChunksInCrash: Bool {
        attempt.stage == .sending && attempt.setback?.failure == .receiverCrashed
            && attempt.chunkCount != nil && progress.receivedChunks == 0
    }

    // MARK: Sentences

    /// Where it stands, and the most useful thing to add to that.
    package func headline(_ data: DataFormatter) -> Headline {
        Headline(text: status, more: obstacle ?? remark(data) ?? "")
    }

    package var status: String {
        if attempt.failure?.isIgnored == true {
            return say("snapshot.ignored", "sender" => sender, "receiver" => receiver)
        }
        if attempt.failure != nil {
            return say("snapshot.failed", "sender" => sender, "receiver" => receiver, "at" => tally)
        }
        if progress.stall != nil {
            return say(
                "snapshot.stalled", "sender" => sender, "receiver" => receiver, "at" => tally)
        }
        return switch namedStage {
        case .wanted: say("snapshot.wanted", "sender" => sender, "receiver" => receiver)
        case .generating: say("snapshot.generating", "sender" => sender, "receiver" => receiver)
        case .generated: say("snapshot.generated", "sender" => sender, "receiver" => receiver)
        case .chosen: say("snapshot.chosen", "sender" => sender, "receiver" => receiver)
        case .sending
        where !progress.outlivesSender && (progress.receivedChunks == 0 || isAlreadyThere):
            say("snapshot.sending", "sender" => sender, "receiver" => receiver)
        case .sending:
            say("snapshot.receiving", "sender" => sender, "receiver" => receiver, "at" => tally)
        case .received: say("snapshot.received", "sender" => sender, "receiver" => receiver)
        case .installing where attempt.loadsFirst:
            say("snapshot.loading", "sender" => sender, "receiver" => receiver)
        case .installing: say("snapshot.installing", "sender" => sender, "receiver" => receiver)
        case .halfInstalled:
            say("snapshot.halfInstalled", "sender" => sender, "receiver" => receiver)
        case .installed: say("snapshot.installed", "sender" => sender, "receiver" => receiver)
        case .loaded: say("snapshot.loaded", "sender" => sender, "receiver" => receiver)
        }
    }

    /// Whether the receiver has kept the same snapshot from an earlier transfer.
    private var isAlreadyThere: Bool {
        attempt.stage == .sending && progress.receivedChunks == attempt.chunkCount
    }

    private var tally: String {
        guard attempt.stage == .sending, !isAlreadyThere, let count = attempt.chunkCount else {
            return ""
        }
        return say("snapshot.tally", count: count, "received" => progress.receivedChunks)
    }

    /// Why it has failed or is stalled.
    package var obstacle: String? {
        attempt.failure.map { reason($0, sender: sender) } ?? progress.stall.map(reason)
    }

    /// Why it began again from the first chunk.
    package var restart: String? {
        attempt.setback.map {
            say("snapshot.startedOver", "reason" => reason($0.failure, sender: $0.sender))
        }
    }

    private func remark(_ data: DataFormatter) -> String? {
        switch attempt.stage {
        case .wanted, .generating, .chosen:
            attempt.neededIndex.map { say("snapshot.cause", "sender" => sender, "index" => $0) }
        case .generated:
            attempt.position.map { say("snapshot.isCopy", "sender" => sender, "index" => $0.index) }
        case .sending where isAlreadyThere: restart
        case .sending:
            restart ?? attempt.position.map { say("snapshot.unusable", "index" => $0.index) }
        case .received: nil
        case .installing where attempt.loadsFirst: say("snapshot.loopWaits")
        case .halfInstalled where attempt.loadsFirst: newData(data)
        case .loaded where attempt.loadsFirst: nil
        case .installing: attempt.position.map { say("snapshot.replacesLog", "index" => $0.index) }
        case .halfInstalled: say("snapshot.logIsOld")
        case .installed: attempt.formerData.map { _ in say("snapshot.dataIsOld") }
        case .loaded: newData(data)
        }
    }

    private func newData(_ data: DataFormatter) -> String? {
        attempt.data.map { say("snapshot.brought", "data" => data.phrase($0)) }
    }

    private func reason(_ failure: SnapshotAttempt.Failure, sender: NodeID) -> String {
        switch failure {
        case .senderCrashed: say("snapshot.reason.senderCrashed", "sender" => sender)
        case .receiverCrashed: say("snapshot.reason.receiverCrashed", "receiver" => receiver)
        case .gaveUp: say("snapshot.reason.gaveUp", "sender" => sender, "receiver" => receiver)
        case .lost: say("snapshot.reason.lost", "sender" => sender)
        case .staleTerm:
            say("snapshot.reason.staleTerm", "sender" => sender, "receiver" => receiver)
        case .refused(.notNewer), .refused(.logHasIt):
            say("snapshot.reason.notNeeded", "receiver" => receiver)
        case .refused(.notMember): say("fact.snapshot.notMember")
        case .refused(.notFollower): say("fact.snapshot.notFollower")
        }
    }

    private func reason(_ stall: SnapshotProgress.Stall) -> String {
        switch stall {
        case .down(let node) where hasLostChunksInCrash:
            say("snapshot.reason.chunksLost", "node" => node)
        case .down(let node): say("snapshot.reason.down", "node" => node)
        case .frozen(let node): say("snapshot.reason.frozen", "node" => node)
        case .diskFull(let node): say("snapshot.reason.diskFull", "node" => node)
        case .linkCut: say("snapshot.reason.linkCut", "sender" => sender, "receiver" => receiver)
        case .held: say("snapshot.reason.held")
        case .silence: say("snapshot.reason.silence", "sender" => sender, "receiver" => receiver)
        }
    }
}
