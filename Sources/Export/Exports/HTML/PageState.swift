import Narrators
import Panes
import RaftSim
import Scenes
import TerminalUI
import Visualizer

/// The nodes as a page's player shows them, written as what changed since the last time.
struct PageState {
    /// One column of a node's row: a number, -1 for what is not known, or a text
    /// (`PageStringTable.cell`).
    struct Cell: Equatable {
        let name: String
        let value: Int
    }

    /// What has changed, as JSON objects. Each is nil if nothing in it has.
    struct Change: Equatable {
        var nodes: String?
        var facts: String?

        /// Both as the last elements of a JSON array, without empty ones at the end.
        var elements: String {
            if let facts { return ",\(nodes ?? "{}"),\(facts)" }
            return nodes.map { ",\($0)" } ?? ""
        }
    }

    /// What a node's row and log show.
    private struct Row: Equatable {
        var role = ""
        var cells: [Cell] = []
        /// The text with its tally and its refusals; 0 if it has neither.
        var ballots = 0
        /// The text with its compacted range and its incoming snapshot; 0 if it has neither.
        var storage = 0
        /// The first conflicting entry; 0 if there is none.
        var conflict = 0
        var stable = -1
        var base = Position(index: -1, term: -1)
        var deadline: [Microseconds] = []
    }

    /// The columns of a node's row, except messages, which are drawn on the ladder.
    static let columns = NodeField.rowFields.filter { $0 != .messages }
    /// The columns that are stored as cells. The page works out the timer from its deadline.
    private static let fields = columns.filter { $0 != .timer }

    private var rows: [Row] = []
    private var logs: [EntryLog] = []
    /// The table at the last call. It holds the world of `firstTable`, so update it before use.
    private var table: ClusterOverview?
    private var firstTable: ClusterOverview?
    /// The nodes whose rows change without an event: frozen ones, and those whose timer is on hold.
    private var frozen: NodeSet = []
    private var holding: NodeSet = []

    private var ballots = BallotNotes()
    /// A transfer also changes through events at its sender.
    private var snapshots: [NodeID: SnapshotProgress] = [:]
    private var committed = Position.zero
    private var facts: PageFacts?

    /// What is different in `world`.
    /// - Parameter changed: the only nodes with events since the last call; nil if not known.
    mutating func difference(
        to world: Simulation, changedAt changed: NodeSet? = nil, _ texts: inout PageStringTable
    ) -> Change {
        while rows.count < world.nodes.count {
            rows.append(Row())
            logs.append(EntryLog())
        }
        var nodes = frozen.union(changed ?? []).union(ballots.update(to: world, texts.l10n))
        let formerReceivers = NodeSet(snapshots.keys)
        snapshots = world.incomingSnapshots
        nodes = nodes.union(formerReceivers).union(NodeSet(snapshots.keys))
        if world.lastCommitted != committed {
            committed = world.lastCommitted
            for (id, standing) in zip(NodeSet(first: world.nodes.count), world.standings)
            where standing?.conflict != nil {
                nodes.insert(id)
            }
        }
        if changed == nil || table?.update(nodes, to: world) != true {
            (table, nodes) = (ClusterOverview(world), NodeSet(first: world.nodes.count))
            (frozen, holding) = ([], [])
        }
        guard let cluster = table else { return Change() }
        if let firstTable { table?.releaseWorld(for: firstTable) } else { firstTable = cluster }
        let old = facts
        facts = PageFacts(world, cluster)
        return Change(
            nodes: difference(at: nodes, in: world, cluster, &texts),
            facts: facts?.difference(from: old))
    }

    private mutating func difference(
        at nodes: NodeSet, in world: Simulation, _ cluster: ClusterOverview,
        _ texts: inout PageStringTable
    ) -> String? {
        var json = JSONText()
        json.object { json in
            for id in nodes.union(holding) {
                if nodes.contains(id) {
                    write(world.nodes[id.arrayIndex], in: world, cluster, &texts, to: &json)
                } else if case let new = deadline(of: id, in: world),
                    new != rows[id.arrayIndex].deadline
                {
                    rows[id.arrayIndex].deadline = new
                    json.object("\(id.rawValue)") { $0.array("e", of: new) { $0.value($1) } }
                }
            }
            // Clear the nodes that were added on another branch and do not exist on this one.
            for index in world.nodes.count..<rows.count where rows[index] != Row() {
                (rows[index], logs[index]) = (Row(), EntryLog())
                json.field("\(index + 1)", raw: #"{"r":"","e":[],"l":[0],"o":0,"k":0,"storage":0}"#)
            }
        }
        return json.text == "{}" ? nil : json.text
    }

    private mutating func write(
        _ node: Node, in world: Simulation, _ cluster: ClusterOverview,
        _ texts: inout PageStringTable,
        to json: inout JSONText
    ) {
        let index = node.id.arrayIndex
        let status = NodeState(node)
        if node.isFrozen { frozen.insert(node.id) }
        if node.isTimerHeld { holding.insert(node.id) } else { holding.remove(node.id) }
        let new = row(node, status, in: world, cluster, &texts)
        // The page draws no entries for a log that is unknown.
        let entries = status.log ?? EntryLog()
        let log = logChange(from: logs[index], to: entries, &texts)
        let old = rows[index]
        guard new != old || log != nil else { return }
        rows[index] = new
        logs[index] = entries
        json.object("\(node.id.rawValue)") { json in
            if new.role != old.role { json.field("r", new.role) }
            for cell in new.cells where !old.cells.contains(cell) {
                json.field(cell.name, cell.value)
            }
            if new.ballots != old.ballots { json.field("o", new.ballots) }
            if new.storage != old.storage { json.field("storage", new.storage) }
            if new.conflict != old.conflict { json.field("k", new.conflict) }
            if new.stable != old.stable { json.field("s", new.stable) }
            if new.base != old.base {
                json.array("b", of: [new.base.index, new.base.term]) { $0.value($1) }
            }
            if new.deadline != old.deadline { json.array("e", of: new.deadline) { $0.value($1) } }
            if let log { json.array("l", of: log) { $0.value($1) } }
        }
    }

    private func row(
        _ node: Node, _ status: NodeState, in world: Simulation, _ cluster: ClusterOverview,
        _ texts: inout PageStringTable
    ) -> Row {
        var row = Row()
        row.role = PageState.letter(node, status)
        row.cells = PageState.cells(of: node, in: cluster, &texts)
        row.ballots = ballots.texts[node.id].map { texts.cell($0) } ?? 0
        let incoming: [SceneLabel] =
            snapshots[node.id].map(SceneLabeler(texts.l10n).labels(ofIncoming:)) ?? []
        let storage: [String] =
            cluster.logs[node.id.arrayIndex].compactedLabels(texts.l10n).prefix(1)
            + incoming.map(\.text)
        row.storage = storage.isEmpty ? 0 : texts.cell(storage.joined(separator: ", "))
        let standing = cluster.standing(of: node.id)
        row.conflict = standing?.conflict?.entries.lowerBound ?? 0
        row.stable = standing?.unwritten.map { $0.lowerBound - 1 } ?? status.lastIndex ?? 0
        row.base = cluster.compacted(at: node.id)
        row.deadline = deadline(of: node.id, in: world)
        return row
    }

    /// The nodes whose rows a move with these events can change; nil if that is not known.
    static func nodes(changedBy events: Slice<Window<Event>>) -> NodeSet? {
        var nodes: NodeSet = []
        for event in events {
            switch event.kind {
            case .network(.sent), .network(.delivered), .network(.lost), .timer, .loop, .store,
                .transfer, .fact:
                if event.node != .none { nodes.insert(event.node) }
            default: return nil
            }
        }
        return events.isEmpty ? nil : nodes
    }

    private static func cells(
        of node: Node, in cluster: ClusterOverview, _ texts: inout PageStringTable
    )
        -> [Cell]
    {
        let facts = NodeFacts(node.id, in: cluster, texts.l10n, .unicode)
        return fields.map { field in
            let value: Int =
                switch facts.value(of: field) {
                case .number(let number): number
                case .unknown: -1
                case let value: texts.cell(value.text(texts.l10n))
                }
            return Cell(name: field.rawValue, value: value)
        }
    }

    /// A timer's end, length and kind. Unlike the time left, its end stays the same as time passes.
    private func deadline(of id: NodeID, in world: Simulation) -> [Microseconds] {
        guard let timer = world.timer(of: id), !timer.isManual else { return [] }
        let end = (world.now + timer.left).microseconds
        return [
            (end + 999) / 1000, timer.total.microseconds / 1000, timer.kind == .election ? 0 : 1,
        ]
    }

    /// The code of a role, which no language changes. `X` is for down, and `=` for frozen.
    private static func letter(_ node: Node, _ status: NodeState) -> String {
        guard let role = status.role else { return status.isUp ? "?" : "X" }
        if node.isFrozen { return "=" }
        if role == .follower, status.configuration.learners.contains(status.id) { return "N" }
        return switch role {
        case .follower: "F"
        case .preCandidate: "P"
        case .candidate: "C"
        case .leader: "L"
        }
    }

    /// The first index that differs, then the entries from there on; nil if the logs are the same.
    private func logChange(
        from old: EntryLog, to new: EntryLog, _ texts: inout PageStringTable
    ) -> [Int]? {
        guard old.lastDigest != new.lastDigest || old.lastIndex != new.lastIndex else { return nil }
        var same = min(old.lastIndex, new.lastIndex)
        while same > max(old.base.index, new.base.index),
            old.digest(at: same) != new.digest(at: same)
        {
            same -= 1
        }
        // A log that begins after the end of the old one has nothing in common with it.
        if same <= new.base.index { same = new.base.index }
        return [same + 1]
            + new.entries(from: same + 1).map { texts.number(of: $0) }
    }
}

/// Numbers the sentences and entries of a page, so that each is stored only once.
struct PageStringTable {
    let l10n: Localizer
    private(set) var sentences: [String] = []
    private var sentenceNumbers: [String: Int] = [:]
    private(set) var entries: [Entry] = []
    private var entryNumbers: [EntryKey: Int] = [:]

    private struct EntryKey: Hashable {
        let term: Term
        let payload: [UInt8]
    }

    init(l10n: Localizer) { self.l10n = l10n }

    mutating func number(of sentence: String) -> Int {
        if let known = sentenceNumbers[sentence] { return known }
        sentenceNumbers[sentence] = sentences.count
        sentences.append(sentence)
        return sentences.count - 1
    }

    /// Encodes a text for a cell that could also hold a number. Texts count down from -2.
    mutating func cell(_ text: String) -> Int { -2 - number(of: text) }

    func write(to json: inout JSONText) {
        json.array("texts", of: sentences) { $0.value(TextMetrics.escaped($1)) }
        json.array("entries", of: entries) { json, entry in
            json.array { json in
                json.value(entry.term)
                json.value(TextMetrics.escaped(CommandFormatter(l10n).cell(entry)))
                json.value(TextMetrics.escaped(CommandFormatter(l10n).full(entry.displayPayload)))
            }
        }
    }

    mutating func number(of entry: Entry) -> Int {
        let key = EntryKey(term: entry.term, payload: entry.displayPayload)
        if let known = entryNumbers[key] { return known }
        entryNumbers[key] = entries.count
        entries.append(entry)
        return entries.count - 1
    }
}
