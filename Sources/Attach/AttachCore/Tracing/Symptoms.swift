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
    /// Whether the finding is about what has not happened.
    private let isStall: Bool

    /// - Parameter end: the last request before the finding.
    init(of finding: AttachFinding, in run: TracedRun, through end: Int) {
        (self.run, self.end, suspicion) = (run, end, Suspicion(finding))
        isStall = finding.stall != nil
        let requests = run.requests[...end]
        let own = requests.lastIndex { $0.node == suspicion.node ?? $0.node && !$0.isQuiet } ?? end
        let node = requests[own].node
        let after = Place(requests.lastIndex { $0.node == node } ?? end, .max)
        addMisplacedRecords(in: own)
        addProblem(finding, before: after)
        if isStall || finding.problem?.kind == .deadlock { addWaits(finding, after) }
        addRecords(before: after)
        for operation in suspicion.operations { addUses(of: operation, before: after, own) }
        for variable in suspicion.variables { addChanges(of: variable, before: after) }
        addPauses(of: node)
        if isStall || suspicion.repeats {
            addExchange(of: node, before: after)
        } else {
            // What ran after the failure cannot have caused it.
            let direct = lines.first { $0.link.isDirect && $0.place.request == own }
            addStep(own, .step, through: direct?.place.line)
            if let sender = Provenance(run).sender(to: own) { addStep(sender.request, .related) }
        }
        for restart in requests.indices.filter({ requests[$0].isRestart }).suffix(3)
        where restart >= run.horizon {
            addLosses(in: restart, isOwn: requests[restart].node == node && !isStall)
        }
        if finding.function != nil, !requests[own].isTask, !requests[own].isRestart {
            // The store was still right after its previous Ready.
            lines = lines.map { ($0.place, $0.place.request == own ? $0.link : .related) }
        }
    }

    private mutating func add(_ places: [Place?], _ link: Link) {
        lines += places.compactMap { place in place.map { ($0, link) } }
    }

    private mutating func addProblem(_ finding: AttachFinding, before after: Place) {
        for name in suspicion.functions {
            add([run.last(before: after) { line, _ in line.function == name }], .failure)
        }
        for location in finding.locations where finding.problem?.kind != .deadlock {
            // A stack may name a later line of a statement.
            let file = location.prefix { $0 != ":" }
            let number = Int(location.dropFirst(file.count + 1)) ?? 0
            let place = run.lines(before: after, since: after.request, limit: .max) { line, _ in
                line.file == file && line.number <= number
            }.min { run[$0]?.number ?? 0 > run[$1]?.number ?? 0 }
            add([place], lines.isEmpty ? .failure : .related)
        }
        let request = run.requests[after.request]
        if request.isTask || request.store != nil && finding.problem?.kind == .deadlock {
            let scheduler = Provenance(run).scheduler(of: after.request)
            add([scheduler], finding.problem == nil ? .suspect : .failure)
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
            add(run.skips(of: "!unlock", before: after), .suspect)
        }
        for location in finding.locations.reversed() {
            add([run.last(before: after) { line, _ in line.location == location }], .operation)
        }
        // A goroutine that cannot send is blocked. The others may just be idle.
        add([all.waits.last { [.put, .apply].contains(run[$0]?.operation) }], .suspect)
        add([all.waits.first { run[$0]?.operation == .wait }], .related)
        goroutines = all
    }

    /// Adds the lines at which goroutines were paused. A pause point is named after its function.
    private mutating func addPauses(of node: NodeID) {
        for index in run.horizon...end {
            for point in run.requests[index].exchange?.answer.paused ?? [] {
                let place = run.last(before: Place(index, .max), since: index) { line, _ in
                    line.waits && point.hasPrefix(line.function.prefix { $0 != "." } + "/")
                }
                add([place], run.requests[index].node == node ? .suspect : .related)
            }
        }
    }

    /// Adds the lines that have done something, and the conditions that have skipped it.
    private mutating func addUses(of operation: Trace.Operation, before after: Place, _ own: Int) {
        var done = run.uses(of: operation, before: after)
        if operation == .apply, done.isEmpty,
            let exit = run.last(before: after, where: { line, _ in line.function == "Ready" })
        {
            // TinyKV's and etcd's raft apply entries by returning them.
            let entries = Trace.Value(returnedAt: exit.line).selecting("CommittedEntries")
            done = [Provenance(run).origin(of: entries, at: exit)?.place ?? exit]
        }
        let isRoutine = operation == .send && !suspicion.isSendWrong
        let link: Link = isStall ? .related : isRoutine ? .skipped : .operation
        for place in done { add([place], place.request == own ? link : .related) }
        // Only a line that runs shows which channel it sends on.
        for place in run.skips(of: "!\(operation == .apply ? .put : operation)", before: after) {
            add([place], place.request >= done.first?.request ?? 0 ? .skipped : .related)
        }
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
            add(places.filter { $0.request == places[0].request }, .suspect)
            add([places.first { suspicion.isDeleted && run[$0]?.operation == .stage }], .failure)
        }
        for name in ["!stage", "!save"] where !suspicion.records.isEmpty {
            add(run.skips(of: name, before: after), .skipped)
        }
    }

    /// Adds the latest changes of a variable, and the conditions that have kept it from changing.
    private mutating func addChanges(of variable: RaftVariable, before after: Place) {
        let latest = run.last(before: after) { _, _ in true } ?? after
        let fields = run.trace(latest.request)?.fields(holding: variable) ?? []
        guard !fields.isEmpty else { return }
        let changes = run.distinctLines(before: after) { line, place in
            !run.requests[place.request].isStart
                && line.writes.contains { $0.isChange && fields.contains(where: $0.overlaps) }
        }
        let isWrong = variable == suspicion.variables.first
        if isWrong || changes.first?.request == end {
            add([changes.first], isWrong && !isStall ? .change : .suspect)
        }
        add(changes, .related)
        let isStuck = isWrong && (isStall || !suspicion.records.isEmpty)
        if isWrong {
            // It may have been assigned the value that it had, or never be assigned at all.
            let use = run.last(before: after) { line, _ in
                (line.writes + (changes.isEmpty ? line.reads : [])).contains {
                    fields.contains(where: $0.overlaps)
                }
            }
            add([use], .suspect)
        }
        for name in Set(fields.map(\.lastName)).sorted() {
            for skip in run.skips(of: name, before: after) {
                let isRecent = skip.request >= changes.first?.request ?? 0
                add([skip], isRecent && isStuck ? .suspect : .related)
            }
        }
    }

    /// Adds the last messages in both directions, and the node's last tick in which a line ran.
    private mutating func addExchange(of node: NodeID, before after: Place) {
        let recent = (run.horizon...end).reversed()
        func sender(_ index: Int) -> NodeID? { run.requests[index].exchange?.delivered?.from }
        let heard = recent.first { run.requests[$0].node == node && sender($0) != nil }
        let peer = suspicion.peer ?? heard.flatMap(sender)
        for (from, to) in [(peer, node), (node, peer)] where peer != nil {
            // Two requests can take turns, such as a snapshot and a rejected AppendEntries.
            let deliveries = recent.filter { run.requests[$0].node == to && sender($0) == from }
            for request in deliveries.prefix(2) {
                addStep(request, suspicion.repeats ? .repeating : .step)
            }
        }
        let tick = run.last(before: after) { [run] _, at in run.requests[at.request].isTick }
        if let tick { addStep(tick.request, .step) }
    }

    /// Adds what a node decided and changed in one request.
    private mutating func addStep(_ request: Int, _ link: Link, through last: Int? = nil) {
        guard let trace = run.trace(request) else { return }
        let helpers = trace.minorCalls(isTick: false)
        var seen: Set<[String?]> = []
        for (index, line) in trace.lines.prefix(last ?? .max).enumerated().reversed()
        where line.isCondition || line.writes.contains(where: { $0.old != nil }) {
            // What helpers and the ready loop do matters only if another line depends on it.
            let isRoutine = ([index] + trace.callers(of: index)).map { trace.lines[$0] }.contains {
                $0.caller != nil && helpers.contains($0.start)
                    || ["HasReady", "Ready", "Advance"].contains($0.function)
            }
            guard !isRoutine, seen.insert([line.location, line.result]).inserted else { continue }
            // In a stall, a handler's last decision is where it has stopped short.
            let isLast = isStall && seen.count == 1 && !run.requests[request].isTick
            add([Place(request, index)], isLast && line.isCondition ? .suspect : link)
        }
    }

    /// Adds the change, the save and the restore of each variable that a restart has lost.
    private mutating func addLosses(in restart: Int, isOwn: Bool) {
        guard let trace = run.trace(restart, window: 400) else { return }
        for variable in RaftVariable.persistent {
            for field in trace.fields(holding: variable) {
                guard let loss = Provenance(run).loss(of: field, in: restart) else { continue }
                let link: Link =
                    isOwn && suspicion.variables.contains(variable) ? .suspect : .related
                let ready = Place(restart, .max)
                let restore = run.uses(of: .restore, before: ready, since: restart).first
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
                if let save, link == .suspect {
                    add(run.uses(of: .stage, before: save, since: request), link)
                }
                let (name, stop) = (save == nil ? "!save" : "!stage", Place(request, .max))
                add(run.skips(of: name, before: save ?? stop, since: request), link)
            }
        }
    }
}
