import Localization
import Narrators
import RaftSim
import Scenes
import SideViews
import UIState
import Visualizer

/// Presents the logs and their entries in linear mode.
struct LinearLogPresenter: StateLocalizing {
    let state: ScreenState
    private var world: Simulation { state.world }
    private var format: LinearFormatter { LinearFormatter(l10n) }

    /// The maximum number of entries to list.
    private static let entryLimit = 10

    init(_ state: ScreenState) { self.state = state }

    private func text(_ index: LogIndex?) -> String { index.map { "\($0)" } ?? "?" }

    /// The applied index that the node's row shows, which can be one step ahead of Raft's.
    private func applied(at status: NodeState) -> LogIndex? {
        NodeLog(status, world.nodes[status.id.arrayIndex], nil).applied
    }

    /// The nodes whose logs are known.
    private var knownLogs: [(state: NodeState, log: EntryLog)] {
        world.states.compactMap { state in state.log.map { (state, $0) } }
    }

    /// The cluster's last entries, or earlier ones if the log pane is scrolled back.
    func logs() -> [String] {
        let statuses = knownLogs
        if statuses.isEmpty { return [format.line(.now, say("seen.logsNotLogged"))] }
        let last = statuses.map { $0.log.lastIndex }.max() ?? 0
        guard last > 0 else { return [format.line(.now, say("linear.everyLogIsEmpty"))] }
        let end = max(1, last - state.selection.logOffset)
        let base = statuses.map { $0.log.base.index }.min() ?? 0
        let start = max(1, min(end, base + 1), end - Self.entryLimit + 1)
        return (start...max(start, end)).map { holders(entry: $0) }
            + statuses.map { status, log in
                say("linear.logOf", "id" => status.id) + " "
                    + format.fields([
                        (say("linear.commit2"), text(status.commit)),
                        (say("linear.applied"), text(applied(at: status))),
                        (say("linear.last"), text(log.lastIndex)),
                        (say("linear.truncated"), compacted(log)),
                    ])
            }
    }

    /// `1 to 43`, or `none`.
    private func entryRange(of log: EntryLog) -> String {
        guard !log.isEmpty else { return say("linear.none") }
        return say(
            "linear.to2", "firstIndex" => log.firstIndex, "lastIndex" => log.lastIndex)
    }

    private func compacted(_ log: EntryLog) -> String {
        let base = log.base
        return base.index == 0 ? "" : say("linear.upTo", "base" => base)
    }

    /// One log index across all nodes, grouped by the entry that they have there.
    private func holders(entry index: LogIndex) -> String {
        let statuses = knownLogs
        let compacted = statuses.filter { index <= $0.log.base.index }.map { $0.state.id }
        let missing = statuses.filter { index > $0.log.lastIndex }.map { $0.state.id }
        let holders = statuses.filter { index > $0.log.base.index && index <= $0.log.lastIndex }
        let texts = holders.map { $0.log[index] }.map { entry in
            "t\(entry.term) \(CommandFormatter(l10n).full(entry.displayPayload))"
        }
        var parts = texts.uniqued().map { text in
            let nodes = zip(holders, texts).filter { $0.1 == text }.map { $0.0.state.id }
            return say("linear.at", "text" => text, "nodes" => list(nodes))
                + conflict(at: index, of: nodes[0])
        }
        let unwritten = holders.map { $0.state.id }.filter {
            world.standing(of: $0)?.unwritten?.contains(index) == true
        }
        if !unwritten.isEmpty {
            parts.append(say("linear.onlyInMemoryAt", "nodes" => list(unwritten)))
        }
        if !compacted.isEmpty {
            parts.append(say("linear.truncatedAt", "compacted" => list(compacted)))
        }
        if !missing.isEmpty { parts.append(say("linear.missingAt", "missing" => list(missing))) }
        if let entry = world.committedEntry(at: index),
            holders.contains(where: { $0.log[index].term != entry.term })
        {
            parts.append(say("linear.committedTerm", "term" => entry.term))
        }
        if let commitment = commitment(at: index) { parts.append(commitment) }
        return say("linear.entry", "index" => index) + " "
            + parts.map(format.punctuated).joined(separator: " ")
    }

    /// A clause on what a node's entry conflicts with; empty if it doesn't.
    private func conflict(at index: LogIndex, of node: NodeID) -> String {
        guard let conflict = world.standing(of: node)?.conflict, conflict.entries.contains(index)
        else { return "" }
        return say(
            conflict.reference == .committed
                ? "linear.inConflictWithCommitted" : "linear.inConflictWithThe")
    }

    /// Whether an index is committed, and who knows that; nil if no node reports its commitIndex.
    private func commitment(at index: LogIndex) -> String? {
        guard index <= world.committedIndex else {
            return world.states.contains { $0.commit != nil } ? say("linear.notCommitted") : nil
        }
        let aware = world.nodesAware(ofCommitAt: index)
        return aware.isEmpty
            ? say("linear.committedUnnoticed")
            : say("linear.knownCommittedAt", "committed" => list(Array(aware)))
    }

    private func list(_ nodes: [NodeID]) -> String {
        nodes.map(l10n.name).joined(separator: " ")
    }

    /// One node's log: a summary, then its last 50 entries.
    func log(of id: NodeID) -> [String] {
        guard let node = state.world.node(id) else { return [] }
        let status = NodeState(node)
        guard let log = status.log else {
            return [
                say("linear.logOf", "id" => id) + " "
                    + format.punctuated(l10n.unknown).capitalizedFirst
            ]
        }
        let head =
            say("linear.logOf", "id" => id) + " "
            + format.fields([
                (say("linear.entries"), entryRange(of: log)),
                (say("linear.truncated"), compacted(log)),
                (say("linear.commit2"), text(status.commit)),
                (say("linear.applied"), text(applied(at: status))),
            ])
        guard let indexes = log.range else { return [head] }
        return [head] + indexes.suffix(50).map { summary(of: log[$0], status) }
    }

    private func summary(of entry: Entry, _ status: NodeState) -> String {
        let index = entry.index
        let position = Position(index: index, term: entry.term)
        let payload = format.punctuated(CommandFormatter(l10n).full(entry.displayPayload))
        var standing = fate(of: position, at: status)
        if world.copy(of: position, at: status.id) == .inMemory {
            standing = say("linear.notOnDisk", "state" => standing ?? "")
        }
        return say("linear.entry2", "index" => position, "payload" => payload)
            + (standing.map { " " + format.punctuated($0).capitalizedFirst } ?? "")
    }

    /// What has become of a node's entry; nil if that is unknown.
    private func fate(of entry: Position, at status: NodeState) -> String? {
        if entry.index <= applied(at: status) ?? 0 { return say("linear.applied2") }
        switch world.fate(of: entry) {
        case .committed where entry.index > status.commit ?? .max:
            return say("linear.committedUnknownTo", "node" => status.id)
        case .committed: return say("linear.committed")
        case .undecided, .superseded:
            return say("linear.notCommitted2") + conflict(at: entry.index, of: status.id)
        case .unknown: return nil
        }
    }

    /// One entry's lifecycle: who holds it, when it was proposed, committed and applied.
    func lifecycle(_ index: LogIndex) -> [String] {
        let history = state.history
        var lines = [holders(entry: index)]
        let landmarks: [Landmark] =
            [.proposed(index, term: nil), .committed(index)]
            + state.world.nodes.map { Landmark.applied(index, on: $0.id) }
        let moments = landmarks.compactMap { landmark in
            history.move(of: landmark).map { (moves: $0, name: landmark.name(l10n)) }
        }
        for moment in moments.sorted(by: { $0.moves < $1.moves })
        where moment.moves <= history.moves {
            let step = history.branch.steps(atMove: moment.moves)
            let text = format.punctuated(moment.name.capitalizedFirst)
            lines.append(say("linear.step5", "step" => step, "capitalizedFirst" => text))
        }
        if lines.count == 1 {
            lines.append(format.line(.now, say("linear.entryWasNotProposed", "index" => index)))
        }
        return lines
    }
}
