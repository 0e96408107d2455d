import Narrators
import RaftSim

/// Presents the nodes with their logs, ready loops and disks in linear mode.
struct LinearNodePresenter: ModelLocalizing {
    let model: Model
    private var world: Simulation { model.world }
    private var format: LinearFormatter { LinearFormatter(l10n) }

    init(_ model: Model) { self.model = model }

    private func text(_ index: LogIndex?) -> String { index.map { "\($0)" } ?? "?" }

    /// The nodes whose logs are known.
    private var knownLogs: [(state: NodeState, log: EntryLog)] {
        world.states.compactMap { state in state.log.map { (state, $0) } }
    }

    /// The maximum number of entries to list.
    private static let entryLimit = 10

    /// The cluster's last entries, or earlier ones if the log pane is scrolled back.
    func logs() -> [String] {
        let statuses = knownLogs
        if statuses.isEmpty { return [format.line(.now, say("seen.logsNotLogged"))] }
        let last = statuses.map { $0.log.lastIndex }.max() ?? 0
        guard last > 0 else { return [format.line(.now, say("linear.everyLogIsEmpty"))] }
        let end = max(1, last - model.selection.logOffset)
        let base = statuses.map { $0.log.base.index }.min() ?? 0
        let start = max(1, min(end, base + 1), end - Self.entryLimit + 1)
        return (start...max(start, end)).map { holders(entry: $0) }
            + statuses.map { status, log in
                say("linear.logOf", ["id": status.id]) + " "
                    + format.fields([
                        (say("linear.commit2"), text(status.commit)),
                        (say("linear.applied"), text(status.applied)),
                        (say("linear.last"), text(log.lastIndex)),
                        (say("linear.truncated"), compacted(log)),
                    ])
            }
    }

    /// `1 to 43`, or `none`.
    private func entryRange(of log: EntryLog) -> String {
        guard !log.isEmpty else { return say("linear.none") }
        return say(
            "linear.to2", ["firstIndex": log.firstIndex, "lastIndex": log.lastIndex])
    }

    private func compacted(_ log: EntryLog) -> String {
        let base = log.base
        return base.index == 0 ? "" : say("linear.upTo", ["base": base])
    }

    /// One log index across all nodes, grouped by the entry that they have there.
    private func holders(entry index: LogIndex) -> String {
        let statuses = knownLogs
        let compacted = statuses.filter { index <= $0.log.base.index }.map(\.state.id)
        let missing = statuses.filter { index > $0.log.lastIndex }.map(\.state.id)
        let holders = statuses.filter { index > $0.log.base.index && index <= $0.log.lastIndex }
        let texts = holders.map { $0.log[index] }.map { entry in
            "t\(entry.term) \(CommandFormatter(l10n).full(entry.displayPayload))"
        }
        let leaders = world.leader.flatMap { world.state(of: $0).term(at: index) }
        var parts = texts.uniqued().map { text in
            let nodes = zip(holders, texts).filter { $0.1 == text }.map(\.0.state.id)
            let isConflict = leaders.map { !text.hasPrefix("t\($0) ") } ?? false
            return say("linear.at", ["text": text, "nodes": list(nodes)])
                + (isConflict ? say("linear.inConflictWithThe") : "")
        }
        if !compacted.isEmpty {
            parts.append(say("linear.truncatedAt", ["compacted": list(compacted)]))
        }
        if !missing.isEmpty { parts.append(say("linear.missingAt", ["missing": list(missing)])) }
        let committed = world.states.filter { $0.commit ?? 0 >= index }.map(\.id)
        if !committed.isEmpty {
            parts.append(say("linear.knownCommittedAt", ["committed": list(committed)]))
        } else if world.states.contains(where: { $0.commit != nil }) {
            parts.append(say("linear.notCommitted"))
        }
        return say("linear.entry", ["index": index]) + " "
            + parts.map(format.punctuated).joined(separator: " ")
    }

    private func list(_ nodes: [NodeID]) -> String {
        nodes.map(l10n.name).joined(separator: " ")
    }

    /// One node's log: a summary, then its last 50 entries.
    func log(of id: NodeID) -> [String] {
        guard let node = model.world.node(id) else { return [] }
        let status = NodeState(node)
        guard let log = status.log else {
            return [
                say("linear.logOf", ["id": id]) + " "
                    + format.punctuated(l10n.unknown).capitalizedFirst
            ]
        }
        let head =
            say("linear.logOf", ["id": id]) + " "
            + format.fields([
                (say("linear.entries"), entryRange(of: log)),
                (say("linear.truncated"), compacted(log)),
                (say("linear.commit2"), text(status.commit)),
                (say("linear.applied"), text(status.applied)),
            ])
        guard let indexes = log.range else { return [head] }
        return [head] + indexes.suffix(50).map { summary(of: log[$0], status) }
    }

    private func summary(of entry: Entry, _ status: NodeState) -> String {
        let index = entry.index
        let position = Position(index: index, term: entry.term)
        let payload = format.punctuated(CommandFormatter(l10n).full(entry.displayPayload))
        var state: String? =
            index <= status.applied ?? 0
            ? say("linear.applied2")
            : status.commit.map { say(index <= $0 ? "linear.committed" : "linear.notCommitted2") }
        if let stable = status.stable, index > stable {
            state = say("linear.notOnDisk", ["state": state ?? ""])
        }
        return say("linear.entry2", ["index": position, "payload": payload])
            + (state.map { " " + format.punctuated($0).capitalizedFirst } ?? "")
    }

    /// One entry's lifecycle: who holds it, when it was proposed, committed and applied.
    func lifecycle(_ index: LogIndex) -> [String] {
        let history = model.history
        var lines = [holders(entry: index)]
        let landmarks: [Landmark] =
            [.proposed(index, term: nil), .committed(index)]
            + model.world.nodes.map { Landmark.applied(index, on: $0.id) }
        let moments = landmarks.compactMap { landmark in
            history.move(of: landmark).map { (moves: $0, name: landmark.name(l10n)) }
        }
        for moment in moments.sorted(by: { $0.moves < $1.moves })
        where moment.moves <= history.moves {
            let step = history.branch.steps(atMove: moment.moves)
            let text = format.punctuated(moment.name.capitalizedFirst)
            lines.append(say("linear.step5", ["step": step, "capitalizedFirst": text]))
        }
        if lines.count == 1 {
            lines.append(format.line(.now, say("linear.entryWasNotProposed", ["index": index])))
        }
        return lines
    }

    /// The headline for this moment, then the nodes and campaigns in the order of the screen.
    func nodes() -> [String] {
        let headline = HeadlineFormatter(l10n).headline(of: model.world, model.history.events)
        let viewModel = NodeTableViewModel(model)
        let nodes = viewModel.groups.flatMap(Array.init)
        let more = headline.more.isEmpty ? "" : " " + headline.more.capitalizedFirst
        return [format.line(.now, format.punctuated(headline.text) + more)]
            + nodes.map { node in
                row(NodeFacts(node, in: viewModel, l10n, model.glyphs))
            } + world.campaigns.inOrder.map { ballots(of: nodes, in: $0) }
    }

    /// A column of the ballot grid, or some of its cells.
    func ballots(of voters: [NodeID], in campaign: Campaign) -> String {
        let words = BallotFormatter(campaign, in: world, l10n)
        return ([say("ballot.campaign", ["summary": words.summary])] + voters.map(words.line))
            .map(format.punctuated).joined(separator: " ")
    }

    /// A node's row as sentences: `Node n1. Role: follower. currentTerm: 1. …`
    private func row(_ facts: NodeFacts) -> String {
        say("linear.node2", ["id": facts.status.id]) + " "
            + format.fields(
                NodeField.rowFields.map { field in
                    let lines = facts.details(of: field).joined(separator: "; ")
                    return (field.label(l10n), lines)
                })
    }

    /// Everything about one node.
    func details(_ id: NodeID) -> [String] {
        guard model.world.node(id) != nil else { return [] }
        let more = NodeDetailFormatter(l10n).page(
            of: model.facts(of: id), telling: NodeField.cardFields)
        return [row(of: id)] + more.lines.map(format.punctuated)
    }

    func row(of id: NodeID) -> String { row(model.facts(of: id)) }

    func selection(of node: NodeID?) -> String {
        guard let node, model.world.node(node) != nil else {
            return format.line(.selected, say("linear.noNodeKeysAct", ["target": model.target]))
        }
        return format.line(.selected, row(of: node))
    }

    func readyLoop(of id: NodeID) -> [String] {
        guard let node = world.node(id) else { return [] }
        guard node.isUp else {
            return [format.line(.now, say("linear.isDownItsQueue", ["id": id]))]
        }
        guard let loop = LoopViewModel(node, in: world, l10n) else { return [] }
        let workers = [LoopPhase.logGC, .region].map {
            (header: loop.name(of: $0), value: loop.contents(of: $0).first ?? "")
        }
        let phase = loop.phase == .apply ? loop.name(of: .apply) : loop.format.name(loop.phase)
        let fields: [(header: String, value: String)] = [
            (say("linear.phase"), phase),
            (say("linear.it"), loop.doing.first ?? ""),
            (say("linear.waits"), loop.blocker?.first ?? loop.waiting.first ?? ""),
            (say("linear.queue"), loop.contents(of: .queue).first ?? ""),
            (say("linear.round"), loop.sizes.first ?? ""),
        ]
        return [say("linear.readyLoopOf", ["id": id]) + " " + format.fields(fields + workers)]
            + (loop.format.usesLabNames ? [format.line(.note, say("loop.labOrder"))] : [])
    }

    /// The maximum number of disk records to list.
    private static let recordLimit = 20

    func disk(of id: NodeID, from first: Int) -> [String] {
        guard let node = world.node(id) else { return [] }
        guard let inspection = DiskViewModel(node, l10n) else { return [] }
        let records = inspection.records
        let start = min(first, max(0, records.count - 1))
        let shown = records.dropFirst(start).prefix(Self.recordLimit)
        return [say("linear.diskOf", ["id": id])]
            + inspection.rows.map { row in
                "\(row.name). "
                    + format.fields([
                        (say("linear.memory"), row.memory), (say("linear.disk"), row.disk),
                        (say("linear.unsynced"), row.unsynced),
                    ])
            } + inspection.notes.map { format.line(.note, $0) }
            + shown.map { record in
                say("linear.record", ["name": record.name]) + " "
                    + format.fields([
                        (say("linear.contents"), record.contents),
                        (say("linear.bytes"), record.size),
                        (say("linear.checksum"), record.checksum), (say("linear.key2"), record.key),
                        (say("linear.synced"), record.isUnsynced ? say("linear.no") : ""),
                    ])
            }
            + (records.count > shown.count
                ? [format.line(.note, say("linear.recordsUpAndDown", count: records.count))]
                : [])
    }
}
