import Localization
import Narrators
import RaftSim
import TerminalUI

/// The fields of a node's Ready, and the calls that consume them. While the loop is idle, this is
/// the last Ready.
struct ReadyViewModel: Localizing {
    struct Field {
        let name: String
        /// Its value, from the longest form to the shortest.
        let forms: [String]
        var isEmpty = false
        /// What a page's focus calls it.
        var part: PageFocus.Part?

        func named(_ part: PageFocus.Part) -> Field {
            Field(name: name, forms: forms, isEmpty: isEmpty, part: part)
        }
    }

    struct Call {
        let name: String
        let part: PageFocus.Part?
        let fields: [Field]
        let status: CallStatus
        let isCurrent: Bool
        let progress: TaskProgress?
        /// Where it is writing, from the longest form to the shortest; only for `persist`.
        let destination: [String]
    }

    private let loop: LoopViewModel
    private let ready: Ready
    private let events: Window<Event>

    /// No pane has room for the commands of more entries.
    private static let mostCommands = 6

    init(_ loop: LoopViewModel, events: Window<Event>) {
        self.loop = loop
        self.events = events
        ready = loop.ready
    }

    var l10n: Localizer { loop.l10n }
    private var format: LoopFormatter { loop.format }

    var title: String {
        guard loop.phase == .idle else { return say("loop.name.ready") }
        return say(loop.hasHadReady ? "loop.lastReady" : "loop.noReady")
    }

    /// The text above the calls.
    var heading: String {
        guard loop.phase == .idle else {
            return l10n.name(say("loop.round"), lab: "HandleRaftReady")
        }
        if loop.peer.raft.hasReady { return say("loop.nextReadyWaits") }
        return say(format.usesLabNames ? "loop.labIdle" : "loop.idle")
    }

    /// The width that aligns the statuses of the calls.
    var callNameWidth: Int {
        LoopPhase.calls.map { TextMetrics.width(format.name($0)) }.max() ?? 0
    }

    var calls: [Call] {
        let saved = [
            hardState.named(.hardState), entries.named(.entries), snapshot.named(.snapshot),
        ]
        return [
            call(.persist, named: .save, consuming: saved),
            call(.send, named: .send, consuming: [messages.named(.messages)]),
            call(.apply, named: nil, consuming: [committedEntries.named(.committedEntries)]),
            call(.advance, named: .advance, consuming: []),
        ]
    }

    private func call(_ part: LoopPhase, named word: PageFocus.Part?, consuming fields: [Field])
        -> Call
    {
        let status = CallStatus(of: part, in: loop)
        let waitsForDisk = status == .running && loop.peer.isWaitingForDisk
        let node = loop.node
        return Call(
            name: loop.name(of: part), part: word, fields: fields, status: status,
            isCurrent: loop.currentCall == part,
            progress: waitsForDisk
                ? loop.progress(from: node.phaseStartedAt, to: node.phaseEndsAt) : nil,
            destination: part == .persist ? destination : [])
    }

    private var destination: [String] {
        switch loop.phase {
        case .install where loop.peer.installsWithData:
            forms(format.usesLabNames ? "loop.labAwaitsLoad" : "loop.awaitsLoad")
        case .install: forms(format.usesLabNames ? "loop.labInstalls" : "loop.installs")
        case .persist: forms("loop.into", "database" => Database.raft.name(l10n))
        case .idle, .send, .apply, .advance: []
        }
    }

    // MARK: Fields

    /// Only TinyKV's students meet this field, so it has no plain name.
    var softState: Field? {
        guard format.usesLabNames else { return nil }
        let state = loop.peer.softState
        guard state.isChanged else { return unchanged("SoftState") }
        let role = "State" + "\(state.role)".capitalizedFirst
        let leader = state.leader == .none ? "None" : l10n.name(state.leader)
        return Field(name: "SoftState", forms: ["\(role), Lead \(leader)", role])
    }

    private var hardState: Field {
        let name = l10n.name(say("loop.hardState"), lab: "HardState")
        guard let state = ready.hardState else { return unchanged(name) }
        // Under the paper's rules, the commit index is not part of the persistent state.
        let omitsCommit =
            loop.peer.raft.options.switches.contains(.volatileCommit) && state.commit == 0
        let words = StateFormatter(l10n: l10n)
        let (term, vote) = (words.term(state.term).text, words.vote(state.vote).text)
        let commit = omitsCommit ? [] : [words.commit(state.commit).text]
        let whole = [", ", " "].map { ([term, vote] + commit).joined(separator: $0) }
        let withoutVote = ([term] + commit).joined(separator: " ")
        return Field(name: name, forms: whole + [withoutVote])
    }

    /// The peer drops the entries from its Ready once they are written, so they are read from the
    /// end of the written log.
    private var entries: Field {
        let name = l10n.name(say("disk.entries"), lab: "Entries")
        let count = loop.batches.persisted
        guard count > 0 else { return empty(name) }
        if let first = ready.entries.first?.index {
            let forms = describe(first...(first + count - 1)) { ready.entries[$0 - first] }
            return Field(name: name, forms: forms)
        }
        let log = loop.peer.disk.raft.written.entries
        let range = (log.lastIndex - count + 1)...log.lastIndex
        return Field(name: name, forms: describe(range, in: log))
    }

    private var snapshot: Field {
        let name = l10n.name(say("loop.snapshotField"), lab: "Snapshot")
        guard let position = ready.snapshot?.position else { return empty(name) }
        return Field(name: name, forms: forms("loop.snapshotThrough", "index" => position.index))
    }

    private var messages: Field {
        let name = l10n.name(say("loop.messagesField"), lab: "Messages")
        let count = loop.batches.sent
        guard count > 0 else {
            // Votes and acknowledgments are part of an asynchronous write, and are shown with it.
            guard ready.isBeside else { return empty(name) }
            return Field(name: name, forms: forms("loop.noneAtOnce"), isEmpty: true)
        }
        let known = ready.messages.isEmpty ? sentMessages : ready.messages.map { ($0.kind, $0.to) }
        let details = known.count == count ? format.forms(of: known) : []
        return Field(name: name, forms: details + [say("loop.count.messages", count: count)])
    }

    /// The messages of the node's last send phase, which have left its Ready.
    private var sentMessages: [LoopFormatter.Envelope] {
        let id = loop.node.id
        let sending = events.indices.last { index in
            events[index].node == id && events[index].kind == .loop(.sending)
        }
        guard let sending else { return [] }
        var sent: [LoopFormatter.Envelope] = []
        for event in events[(sending + 1)...] {
            guard event.step == events[sending].step else { break }
            if case .loop = event.kind { break }
            if case .network(.sent(_, let kind, let receiver)) = event.kind, event.node == id {
                sent.append((kind, receiver))
            }
        }
        return sent
    }

    private var committedEntries: Field {
        let name = l10n.name(say("loop.committedField"), lab: "CommittedEntries")
        guard let range = ready.committed else { return empty(name) }
        return Field(name: name, forms: describe(range, in: loop.peer.raft.log.entries))
    }

    private func describe(_ range: ClosedRange<LogIndex>, in log: EntryLog) -> [String] {
        describe(range) { log.range?.contains($0) == true ? log[$0] : nil }
    }

    /// Entries with their commands, and then only their indexes.
    private func describe(_ range: ClosedRange<LogIndex>, _ entry: (LogIndex) -> Entry?) -> [String]
    {
        let indexes = [format.entries(range), format.indexes(range)]
        let entries = range.prefix(Self.mostCommands).compactMap(entry)
        guard entries.count == range.count else { return indexes }
        let commands = CommandFormatter(l10n)
        let described = entries.map { entry in
            let command = commands.shortPut(entry.payload) ?? commands.full(entry.displayPayload)
            return say("loop.entry", "index" => entry.index, "command" => command)
        }
        return [described.joined(separator: ", ")] + indexes
    }

    private func empty(_ name: String) -> Field {
        Field(name: name, forms: [say("disk.none")], isEmpty: true)
    }

    private func unchanged(_ name: String) -> Field {
        Field(name: name, forms: [say("loop.unchanged")], isEmpty: true)
    }
}
