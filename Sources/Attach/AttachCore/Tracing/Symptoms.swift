import LogEvents
import RaftCore

/// The lines at which a finding shows. The search for its cause starts from them.
struct Symptoms {
    typealias Place = TracedRun.Place

    /// The most direct comes first.
    private(set) var lines: [(place: Place, link: Link)] = []
    /// Nil unless a node is stuck for another reason than an exchange that repeats.
    private(set) var goroutines: Goroutines?

    private let run: TracedRun
    private let end: Int
    private let suspicion: Suspicion

    /// - Parameter end: the last request before the finding.
    init(of finding: AttachFinding, in run: TracedRun, through end: Int) {
        (self.run, self.end, suspicion) = (run, end, Suspicion(finding))
        let requests = run.requests[...end]
        let own = requests.lastIndex { $0.node == suspicion.node ?? $0.node && !$0.isQuiet } ?? end
        let node = requests[own].node
        let after = last(of: node)
        addMisplacedRecords(in: own)
        addProblem(finding, before: after)
        if finding.stall != nil || finding.problem?.kind == .deadlock { addWaits(finding, after) }
        addRecords(before: after)
        let isStall = finding.stall != nil
        for operation in suspicion.operations {
            let done = run.distinctLines(before: after) { line, _ in line.operation == operation }
            add(
                done.filter { $0.request == own },
                isStall || operation == .send ? .related : .operation)
            add(done.filter { $0.request != own }, .related)
            // Only a line that runs shows which channel it sends on.
            let name = "!\(operation == .apply ? .put : operation)"
            add(run.skips(of: name, before: after), isStall ? .omitted : .skippedOperation)
        }
        for (rank, variable) in suspicion.variables.enumerated() {
            let links: (Link, Link) =
                isStall ? (.stalledChange, .stalledSkip) : (.change, .skippedChange)
            addChanges(of: variable, at: node, rank == 0 ? links : (.related, .relatedSkip))
            for other in NodeSet(requests.map(\.node)) where other != node {
                addChanges(of: variable, at: other, (.elsewhere, .elsewhere))
            }
        }
        if isStall || suspicion.repeats {
            addExchange(of: node)
        } else {
            // What ran after the failure cannot have caused it.
            let direct = lines.first { $0.link.isDirect && $0.place.request == own }
            addStep(own, .step, through: direct?.place.line)
            if let sender = Provenance(run).sender(to: own) { addStep(sender.request, .senderStep) }
        }
        for restart in requests.indices.filter({ requests[$0].isRestart }).suffix(3)
        where restart >= run.horizon {
            addLosses(in: restart, isOwn: requests[restart].node == node && !isStall)
        }
        guard finding.function != nil, !requests[own].isTask, !requests[own].isRestart else {
            return
        }
        // The store was still right after its previous Ready.
        lines = lines.map { place, link in
            guard place.request == own else { return (place, link == .elsewhere ? link : .related) }
            return (place, link == .skippedChange ? .omitted : link)
        }
    }

    private func last(of node: NodeID) -> Place {
        Place(run.requests[...end].lastIndex { $0.node == node } ?? end, .max)
    }

    private mutating func add(_ places: [Place?], _ link: Link) {
        lines += places.compactMap { place in place.map { ($0, link) } }
    }

    private mutating func addProblem(_ finding: AttachFinding, before after: Place) {
        if let name = suspicion.function {
            add([run.last(before: after) { line, _ in line.function == name }], .failure)
        }
        for location in finding.locations where finding.problem?.kind != .deadlock {
            // A stack may name a later line of a statement.
            let (file, number) = (
                location.prefix { $0 != ":" }, Int(location.drop { $0 != ":" }.dropFirst()) ?? 0
            )
            let place = run.lines(before: after, since: after.request, limit: .max) { line, _ in
                line.file == file && line.number <= number
            }.min { run[$0]?.number ?? 0 > run[$1]?.number ?? 0 }
            add([place], lines.isEmpty ? .failure : .related)
        }
        let request = run.requests[after.request]
        if request.isTask || request.store != nil && finding.problem?.kind == .deadlock {
            add(
                [Provenance(run).scheduler(of: after.request)],
                finding.problem == nil ? .record : .failure)
        }
        // A stack may have only the lab's own code.
        if lines.isEmpty, finding.problem?.kind == .panic {
            add([run.last(before: after, since: after.request) { _, _ in true }], .failure)
        }
    }

    private mutating func addWaits(_ finding: AttachFinding, _ after: Place) {
        let all = Goroutines(after: after.request, in: run)
        // A lock matters only if somebody needs it.
        let isContended =
            finding.problem != nil || run.requests[after.request].exchange?.answer.isBusy == true
            || all.waits.contains { run[$0]?.operation == .lock }
        guard isContended || !suspicion.repeats else { return }
        if isContended {
            add(all.locks.flatMap { [$0.holder, $0.taken] }, .failure)
            add(run.skips(of: "!unlock", before: after), .omitted)
        }
        for location in finding.locations.reversed() {
            add([run.last(before: after) { line, _ in line.location == location }], .operation)
        }
        var locations: Set<String?> = []
        add(all.waits.filter { locations.insert(run[$0]?.location).inserted }, .wait)
        goroutines = all
    }

    /// Adds the save of a batch that belongs in the other engine, or else the record that does.
    private mutating func addMisplacedRecords(in request: Int) {
        let keys: [String] = (run.requests[request].store?.writes ?? []).filter { write in
            switch write.place.key {
            case _ where write.value == nil: false
            case .localState, .entry: write.place.engine == .kv
            case .applyState, .regionState, .data: write.place.engine == .raft
            case .other: false
            }
        }.map { String($0.description.split(separator: " ")[1]) }
        guard !keys.isEmpty, !suspicion.records.isEmpty else { return }
        let line = run.last(before: Place(request, .max)) { line, _ in
            line.records.contains(where: keys.contains)
                && (line.operation == .stage || line.records.allSatisfy(keys.contains))
        }
        add([line], .failure)
    }

    private mutating func addRecords(before after: Place) {
        for record in suspicion.records {
            let places = run.distinctLines(before: after) { line, _ in
                line.records.contains(record)
            }
            add(places.filter { $0.request == places[0].request }, .record)
        }
        for name in ["!stage", "!save"] where !suspicion.records.isEmpty {
            add(run.skips(of: name, before: after), .skippedOperation)
        }
    }

    /// Adds the latest changes of a variable, and the conditions that have kept it from changing.
    private mutating func addChanges(
        of variable: RaftVariable, at node: NodeID, _ links: (change: Link, skip: Link)
    ) {
        let after = last(of: node)
        let latest = run.last(before: after) { _, _ in true } ?? after
        let fields = run.trace(latest.request)?.fields(holding: variable) ?? []
        guard !fields.isEmpty else { return }
        let changes = run.distinctLines(before: after) { line, place in
            !run.requests[place.request].isStart
                && line.writes.contains { $0.isChange && fields.contains(where: $0.overlaps) }
        }
        add([changes.first], links.change)
        add(Array(changes.dropFirst()), links.change == .elsewhere ? .elsewhere : .related)
        for name in Set(fields.map(\.lastName)).sorted() {
            add(run.skips(of: name, before: after), links.skip)
        }
    }

    /// Adds the last messages in both directions, and the node's last tick in which a line ran.
    private mutating func addExchange(of node: NodeID) {
        let recent = (run.horizon...end).reversed()
        func sender(_ index: Int) -> NodeID? { run.requests[index].exchange?.delivered?.from }
        let heard = recent.first { run.requests[$0].node == node && sender($0) != nil }
        let peer = suspicion.peer ?? heard.flatMap(sender)
        for (from, to) in [(peer, node), (node, peer)] where peer != nil {
            // Two requests can take turns, such as a snapshot and a rejected AppendEntries.
            let deliveries = recent.filter { run.requests[$0].node == to && sender($0) == from }
            for request in deliveries.prefix(2) {
                addStep(request, suspicion.repeats ? .repeating : .exchange)
            }
        }
        let append = recent.first { run.requests[$0].exchange?.delivered?.message.kind == .append }
        if let append, !suspicion.repeats { addStep(append, .heartbeat) }
        let tick = run.last(before: last(of: node)) { [run] _, at in run.requests[at.request].isTick
        }
        if let tick { addStep(tick.request, .idle) }
    }

    /// Adds what a node decided, changed and sent in one request.
    private mutating func addStep(_ request: Int, _ link: Link, through last: Int? = nil) {
        let all = (run.trace(request)?.lines ?? []).prefix(last ?? .max)
        var seen: Set<[String?]> = []
        for (index, line) in all.enumerated().reversed()
        where seen.insert([line.location, line.result]).inserted {
            if !line.receivers.isEmpty {
                add([Place(request, index)], link == .step ? .sent : link)
            }
            if line.isCondition || line.writes.contains(where: { $0.old != nil }) {
                add([Place(request, index)], link)
            }
        }
    }

    /// Adds the change, the save and the restore of each variable that a restart has lost.
    private mutating func addLosses(in restart: Int, isOwn: Bool) {
        guard let trace = run.trace(restart, window: 400) else { return }
        for variable in RaftVariable.persistent {
            for field in trace.fields(holding: variable) {
                guard let loss = Provenance(run).loss(of: field, in: restart) else { continue }
                let link: Link =
                    isOwn && suspicion.variables.contains(variable) ? .loss : .otherLoss
                let ready = Place(restart, .max)
                let restore = run.last(before: ready, since: restart) { line, _ in
                    line.operation == .restore
                }
                let write = run.last(before: ready, since: restart) { line, _ in
                    line.writes.contains(where: field.overlaps)
                }
                add([write, restore, loss.change, loss.save], link)
                for name in [field.lastName, "!restore"] {
                    add(run.skips(of: name, before: ready, since: restart), link)
                }
                // Either the last save came too early, or it was incomplete.
                let save = loss.save.flatMap { $0 > loss.change ? $0 : nil }
                let request = (save ?? loss.change).request
                if let save, link == .loss {
                    add(
                        run.distinctLines(before: save, since: request) { line, _ in
                            line.operation == .stage
                        }, .staged)
                }
                let (name, stop) = (save == nil ? "!save" : "!stage", Place(request, .max))
                add(run.skips(of: name, before: save ?? stop, since: request), link)
            }
        }
    }
}
