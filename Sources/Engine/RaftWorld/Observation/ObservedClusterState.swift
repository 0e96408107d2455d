import LogEvents
import RaftCore
import RaftStore

/// The state of an observed cluster: its log output, and what is remembered from earlier lines.
struct ObservedClusterState: Sendable {
    /// A message that was sent and has not been seen to arrive.
    struct Open: Sendable {
        let number: Int
        let message: ObservedMessage
        let sentAt: VirtualTime
    }

    /// All lines written so far, including those after the current moment.
    var log = WatchedLog()
    /// The Raft log that each server last reported.
    ///
    /// `derived` follows from the log before it, so its base keeps the term of an entry that a
    /// snapshot has replaced. The digests in recordings depend on that.
    var logs: [(reported: TermLog, derived: EntryLog)?]
    var open: [Open] = []
    /// The text of each command, by the position of its entry.
    var commands: [Position: [UInt8]] = [:]
    var violations: [ObservedMisstep] = []
    var stoppingFinding: ObservedMisstep?
    var commits = ReportedCommits()
    /// The highest term that a node has reported to lead.
    var latestWin: ElectionWin?
    /// The indexes of each attached node that leads.
    var indexes: [[FollowerIndexes]]
    /// The messages that arrived or were lost in the last step of an attached cluster.
    var ended: [Flight] = []
    var store: AttachedStore?
    /// The goroutines that are held, each with the number of its event.
    var pauses: [(node: NodeID, place: String, event: Int)] = []
    /// The attached nodes that could not report their state.
    var stale: [NodeID] = []

    init(_ setup: ClusterSetup) {
        logs = Array(repeating: nil, count: setup.nodeCount)
        indexes = Array(repeating: [], count: setup.nodeCount)
    }

    /// The attach protocol's name for a message that the simulator draws as an AppendEntries reply.
    static let snapshotReply = "InstallSnapshotReply"

    /// The placeholder for a command that the log output does not show.
    static let unknownCommand = Array("?".utf8)

    func payload(at position: Position) -> [UInt8] {
        commands[position] ?? ObservedClusterState.unknownCommand
    }

    /// Builds an `EntryLog` that matches the `reported` log, reusing `old` where it can.
    func log(_ reported: TermLog, after old: EntryLog, _ before: TermLog?) -> EntryLog {
        var log = old
        let difference = before?.firstDifference(from: reported)
        if before == nil || reported.base < log.base.index || reported.base > log.lastIndex {
            log = EntryLog(base: Position(index: reported.base, term: reported.baseTerm ?? 0))
        } else {
            if let difference, difference > log.base.index { log.removeSuffix(from: difference) }
            if reported.lastIndex < log.lastIndex { log.removeSuffix(from: reported.lastIndex + 1) }
            if reported.base > log.lastIndex {
                log = EntryLog(base: Position(index: reported.base, term: reported.baseTerm ?? 0))
            }
            log.compact(to: reported.base)
        }
        for (offset, run) in reported.runs.enumerated() {
            let end =
                offset + 1 < reported.runs.count
                ? reported.runs[offset + 1].start - 1 : reported.lastIndex
            for index in stride(from: max(run.start, log.lastIndex + 1), through: end, by: 1) {
                let position = Position(index: index, term: run.term)
                log.append(Entry(index: index, term: run.term, payload: payload(at: position)))
            }
        }
        return log
    }
}

extension Entry {
    /// Whether two observed entries have the same term, and the same command if both are known.
    package func mayEqual(_ other: Entry) -> Bool {
        let isUnknown = [payload, other.payload].contains(ObservedClusterState.unknownCommand)
        return term == other.term && (isUnknown || payload == other.payload)
    }
}

extension NodeState {
    /// The state of an observed server, from a single line of its log output.
    /// - Parameter log: its entries, or only its last position.
    init(_ id: NodeID, saying state: ServerState, log: EntryLog, in configuration: Configuration) {
        self.init(
            id: id, isUp: true, role: state.role, term: state.term,
            vote: state.vote.map { vote in vote.server.map { NodeID($0 + 1) } ?? NodeID.none },
            leader: nil, commit: state.commit, applied: state.applied, knownLog: log, stable: nil,
            deleted: nil, snapshot: nil, configuration: configuration, known: state.knownFields)
    }
}

extension ServerState {
    fileprivate var knownFields: KnownFields {
        let fields: [(KnownFields, Bool)] = [
            (.role, role != nil), (.term, term != nil), (.vote, vote != nil), (.log, log != nil),
            (.last, last?.term != nil || log != nil), (.commit, commit != nil),
            (.applied, applied != nil),
        ]
        return fields.reduce(into: []) { if $1.1 { $0.insert($1.0) } }
    }
}

/// The log output of an observed cluster, line by line. Lines are only appended, so past steps
/// never change.
struct WatchedLog: Sendable {
    struct Item: Sendable {
        let time: VirtualTime
        let line: ObservedLine
        /// What happened in this step, if the cluster is attached.
        let parts: [AttachedPart]
    }

    private var items = ChunkedArray<Item>()
    /// The kinds of message whose arrival the log has shown at least once.
    private(set) var arriving: Set<MessageKind> = []
    /// The fields that some line reports of some server.
    private(set) var reported: KnownFields = []
    /// The name of the user's code, if the cluster is attached.
    var attachedName: String?
    private(set) var actionSteps: [Int] = []

    var count: Int { items.count }

    func item(at offset: Int) -> Item? { (0..<items.count).contains(offset) ? items[offset] : nil }

    mutating func append(_ line: ObservedLine, parts: [AttachedPart] = []) {
        if case .event(let event, _) = line.meaning { note(event) }
        for case .event(let event, _) in parts { note(event) }
        if case .action = parts.first { actionSteps.append(count + 1) }
        let time = VirtualTime(
            microseconds: min(line.time, VirtualTime.end.microseconds))
        items.append(Item(time: max(items.last?.time ?? .start, time), line: line, parts: parts))
    }

    private mutating func note(_ event: ObservedEvent) {
        if case .received(let message) = event.kind { arriving.insert(message.kind.counterpart) }
        if case .state(let state) = event.kind { reported.formUnion(state.knownFields) }
    }

    /// The log of a branch that forks at this step. An attached cluster's future is its own.
    func forked(atStep step: Int) -> WatchedLog {
        var log = self
        if attachedName != nil { log.items.removeEnd(from: step) }
        log.actionSteps.removeAll { $0 > step }
        return log
    }
}

extension History {
    /// Appends lines of the log; each becomes a new last step.
    /// - Returns: false if the cluster is simulated.
    package mutating func appendObserved(_ lines: [ObservedLine]) -> Bool {
        guard world.isObserved else { return false }
        for index in branches.indices {
            for line in lines { branches[index].watchedLog.append(line) }
        }
        catchUpWithLog()
        return true
    }
}

extension Simulation {
    /// Updates the log, because an earlier copy of the world lacks the lines written since.
    mutating func setWatchedLog(_ log: WatchedLog) { observation?.log = log }
}
