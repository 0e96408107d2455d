import Narrators
import RaftSim

/// Presents the nodes with their ready loops and disks in linear mode.
struct LinearNodePresenter: ModelLocalizing {
    let model: Model
    private var world: Simulation { model.world }
    private var format: LinearFormatter { LinearFormatter(l10n) }

    init(_ model: Model) { self.model = model }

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
