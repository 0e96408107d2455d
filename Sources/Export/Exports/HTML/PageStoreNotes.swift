import Narrators
import RaftSim
import Scenes

/// What a page says about each node's data, its snapshot and the user's client.
struct PageStoreNotes {
    /// A snapshot in its receiver's row.
    struct Card: Equatable {
        /// The CSS class that it is drawn with.
        enum Tone: String { case partial, interrupted, whole }

        let label: String
        let tone: Tone
        /// The share of its chunks that the node has received.
        let percent: Int

        init(_ snapshot: SnapshotProgress, _ l10n: Localizer) {
            let format = SnapshotFormatter(snapshot, l10n)
            let isWhole: Bool = snapshot.attempt.hasReplacedLog
            // The diagram may be as narrow as a phone.
            let short: String = format.labels.dropFirst().first ?? format.labels[0]
            let rest: [String] =
                switch snapshot.attempt.stage {
                case .installed: l10n.forms("data.notLoaded").suffix(1)
                case .installing, .halfInstalled, .loaded: []
                default: format.chunkCounts.suffix(1)
                }
            label = ([short] + rest).joined(separator: ", ")
            tone = isWhole ? .whole : snapshot.isInterrupted ? .interrupted : .partial
            percent = isWhole ? 100 : 100 * snapshot.receivedChunks / max(1, snapshot.chunks.count)
        }
    }

    struct Notes: Equatable {
        var data: String?
        var card: Card?
        /// How many chunks it has of a snapshot that is in flight.
        var chunks: String?
        /// Its compacted entries on disk, the user's client, or the snapshot that it generates.
        var activity: String?
    }

    private(set) var notes: [Notes] = []
    /// The data that the notes describe, and the keys that they name first.
    private var data: [NodeData?] = []
    private var keys: [[UInt8]] = []

    /// - Parameter changed: the nodes with events since the last call.
    /// - Returns: the nodes whose notes have changed.
    mutating func update(to world: Simulation, changedAt changed: NodeSet, _ l10n: Localizer)
        -> NodeSet
    {
        let all = NodeSet(first: world.nodes.count)
        let old: [Notes] = notes
        if notes.count != all.count {
            notes = Array(repeating: Notes(), count: all.count)
            data = Array(repeating: nil, count: all.count)
        }
        updateData(at: old.count == all.count ? changed.intersection(all) : all, world, l10n)
        for index in notes.indices where notes[index].card != nil || notes[index].activity != nil {
            notes[index] = Notes(data: notes[index].data)
        }
        addSnapshots(world, l10n)
        for (id, request) in world.requestsInNews {
            notes[id.arrayIndex].activity = UserRequestFormatter(request, l10n).labels.first
        }
        for id in all {
            guard let range = world.undeletedEntries(at: id) else { continue }
            let text: String =
                "\(range.lowerBound)" + (range.count > 1 ? "–\(range.upperBound)" : "")
            let forms: [String] = l10n.forms("grid.undeleted", ["range": text])
            notes[id.arrayIndex].activity = forms.dropFirst().first ?? forms[0]
        }
        guard old.count == all.count else { return all }
        return old == notes
            ? [] : NodeSet(all.filter { old[$0.arrayIndex] != notes[$0.arrayIndex] })
    }

    private mutating func updateData(at nodes: NodeSet, _ world: Simulation, _ l10n: Localizer) {
        var changed: [Int] = []
        for id in nodes {
            guard let new = world.data(of: id), data[id.arrayIndex]?.hasSamePairs(as: new) != true
            else { continue }
            data[id.arrayIndex] = new
            changed.append(id.arrayIndex)
        }
        guard !changed.isEmpty else { return }
        if case let telling = world.tellingKeys, telling != keys {
            keys = telling
            changed = Array(data.indices)
        }
        let format = DataFormatter(l10n, naming: keys)
        // Neighbors usually have the same data.
        var last: (data: NodeData, text: String?)?
        for index in changed {
            guard let own = data[index] else { continue }
            if last?.data.hasSamePairs(as: own) != true {
                last = (
                    own,
                    own.map.isEmpty
                        ? nil : l10n.say("data.labeled", ["data": format.phrase(own.map)])
                )
            }
            notes[index].data = last?.text
        }
    }

    private mutating func addSnapshots(_ world: Simulation, _ l10n: Localizer) {
        for snapshot in world.snapshotAttempts where snapshot.attempt.stage == .generating {
            notes[snapshot.attempt.sender.arrayIndex].activity = l10n.say("export.generating")
        }
        for (id, snapshot) in world.incomingSnapshots {
            notes[id.arrayIndex].card = Card(snapshot, l10n)
            let (received, count) = (snapshot.receivedChunks, snapshot.chunks.count)
            if count > 0, snapshot.isOnItsWay {
                notes[id.arrayIndex].chunks = l10n.say(
                    "export.chunks", ["received": received, "chunks": count])
            }
        }
    }
}
