import RaftSim
import Narrators

/// What a snapshot will do to its receiver, given the receiver's current log (§7).
enum TransferOutcome: Hashable {
    /// The receiver has already committed the snapshot's last index.
    case nothingNew(commit: LogIndex)
    /// The receiver has the snapshot's last entry: it keeps its log and advances its commit index.
    case keepsLog(commit: LogIndex, to: LogIndex)
    /// The snapshot replaces the whole log.
    case replacesLog(dropped: ClosedRange<LogIndex>?, commit: LogIndex, to: LogIndex)
    case receiverDown

    init(of snapshot: Position, at node: Node, _ access: SimulatorAccess) {
        self =
            node.isUp
            ? TransferOutcome(of: snapshot, in: node.peer(access).raft.log) : .receiverDown
    }

    /// Works out the outcome from the receiver's log.
    init(of snapshot: Position, in log: RaftLog) {
        if snapshot.index <= log.committed {
            self = .nothingNew(commit: log.committed)
        } else if log.entries.term(at: snapshot.index) == snapshot.term {
            self = .keepsLog(commit: log.committed, to: snapshot.index)
        } else {
            self = .replacesLog(
                dropped: log.entries.range, commit: log.committed, to: snapshot.index)
        }
    }
}

/// Formats the progress and the outcome of a snapshot transfer.
struct TransferFormatter: Localizing {
    let l10n: Localizer

    init(_ l10n: Localizer) { self.l10n = l10n }

    /// What a snapshot in flight will change at its receiver.
    func effect(_ outcome: TransferOutcome, at node: NodeID) -> String {
        switch outcome {
        case .nothingNew(let commit):
            say("snapshots.nothingChangesHasCommitted", ["node": node, "commit": commit])
        case .keepsLog(let commit, let index):
            say("snapshots.keepsItsLogCommit", ["node": node, "commit": commit, "index": index])
        case .replacesLog(let dropped?, let commit, let index):
            say(
                "snapshots.dropsCommitTo",
                [
                    "node": node, "value": l10n.entries(dropped.lowerBound, dropped.upperBound),
                    "commit": commit, "index": index,
                ])
        case .replacesLog(nil, let commit, let index):
            say("snapshots.dropsNoneCommitTo", ["node": node, "commit": commit, "index": index])
        case .receiverDown: say("snapshots.isDownNothingChanges", ["node": node])
        }
    }

    /// How many chunks of a transfer are in each state, in a long and a short form.
    func chunkForms(_ viewModel: TransferViewModel) -> [String] {
        let counts = viewModel.counts
        let again = viewModel.transfer.resent
        let names: [(state: TransferViewModel.Chunk, long: String, short: String)] = [
            (.acknowledged, say("snapshots.acknowledged"), say("snapshots.acked")),
            (.arrived, say("snapshots.arrived"), say("snapshots.there")),
            (.inFlight, say("snapshots.onTheirWay"), say("snapshots.fly")),
            (.lost, say("snapshots.missing"), say("snapshots.missing")),
            (.unsent, say("snapshots.toBeSent"), say("snapshots.toGo")),
        ]
        return [true, false].map { isLong in
            var parts = names.compactMap { name in
                counts[name.state].map { "\($0) \(isLong ? name.long : name.short)" }
            }
            if again > 0 {
                parts.append(
                    say(isLong ? "snapshots.sentAgain" : "snapshots.again", ["again": again]))
            }
            return parts.joined(separator: ", ")
        }
    }

    /// How many bytes the receiver holds.
    func bytes(_ viewModel: TransferViewModel) -> String {
        say(
            "snapshots.of",
            [
                "received": l10n.size(viewModel.bytesReceived),
                "size": l10n.size(viewModel.transfer.size),
            ])
    }
}
