/// Describes a live cluster to the page. As in a recording, only changes to nodes are written.
struct LiveView {
    private var state = PageState()
    private var texts: PageStringTable

    init(l10n: Localizer) { texts = PageStringTable(l10n: l10n) }

    mutating func write(_ cluster: LiveCluster, to json: inout JSONText) {
        guard let history = cluster.runner.history else { return }
        let world = history.world
        let l10n = Localizer(of: world, catalog: texts.l10n.catalog)
        let known = (texts.sentences.count, texts.entries.count)
        json.field("time", world.now)
        json.field("step", history.stepCount)
        let change = state.difference(to: world, &texts)
        json.field("change", raw: change.nodes ?? "{}")
        json.field("facts", raw: change.facts ?? "{}")
        texts.write(since: known, to: &json)
        json.array("flights", of: world.network.flights) { write($1, l10n, to: &$0) }
        json.array("swallowed", of: cluster.droppedMessages) { write($1, l10n, to: &$0) }

        let headline = HeadlineFormatter(l10n).headline(of: world, history.events)
        json.field("headline", TextMetrics.escaped(headline.text))
        json.field("more", TextMetrics.escaped(headline.more))
        json.field("isBroken", headline.isViolation)
        let news = access(to: world).flatMap {
            HeadlineTopic.newest(in: history.events, of: world, $0)
        }
        json.field("news", news?.event.number ?? 0)
        json.field("isPassing", news?.isPassing ?? false)
        json.array("forbidden", of: cluster.runner.forbidden) { $0.value($1) }
        json.array("goals", of: cluster.goals) { json, goal in
            json.object { json in
                json.field("text", TextMetrics.escaped(goal.condition.description))
                json.field("isReached", goal.isReached)
                if let deadline = goal.deadline { json.field("deadline", deadline) }
            }
        }
    }

    /// Swift 6.3's optimizer crashes if it inlines this into `write`.
    @inline(never) private func access(to world: Simulation) -> SimulatorAccess? { world.access }

    private func write(_ flight: Flight, _ l10n: Localizer, to json: inout JSONText) {
        json.object { json in
            json.field("number", flight.number)
            json.field("from", Int(flight.message.from.rawValue))
            json.field("to", Int(flight.message.to.rawValue))
            json.field("term", flight.message.term)
            json.field("sent", flight.sentAt)
            json.field("end", flight.arrivesAt)
            json.field("isLost", flight.willBeLost)
            guard let label = PageMessageLabeler(l10n).label(of: flight) else { return }
            json.field("word", TextMetrics.escaped(label.text))
            json.field("kind", label.kind.rawValue)
        }
    }
}

extension PageState {
    /// The columns that the page draws.
    static func cells(of node: Node, in table: ClusterOverview, _ texts: inout PageStringTable)
        -> [Cell]
    {
        let (status, l10n) = (table.status(of: node.id), texts.l10n)
        let vote = status.vote ?? NodeID.none
        return [
            Cell(
                name: "role", value: texts.cell(RoleLabel(node, in: table, l10n, .unicode).text)),
            Cell(name: "term", value: status.term ?? 0),
            Cell(name: "vote", value: texts.cell(vote == .none ? "-" : "\(vote)")),
            Cell(name: "commit", value: status.commit ?? 0),
            Cell(name: "applied", value: table.logs[node.id.arrayIndex].applied ?? 0),
        ]
    }
}
