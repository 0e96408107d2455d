import AttachCore
import LogEvents
import RaftCore

/// The lines at which a finding shows. The search for its cause starts from them.
struct Symptoms {
    typealias Place = TracedRun.Place

    /// The most direct comes first.
    private(set) var lines: [(place: Place, link: Link)] = []
    /// The last writes of the variable that is wrong, one for each statement, latest first. A send
    /// on applyCh counts as a write, and so does what a restart has saved and restored.
    private(set) var writes: [Place] = []
    /// The lines of one cycle of the exchange in which the node is stuck.
    private(set) var cycle: [Place] = []
    /// The conditions that have kept that variable from being written in the failing step, or from
    /// being saved.
    private(set) var omissions: [Place] = []
    /// Where goroutines were paused.
    private(set) var pauses: [Place] = []
    /// Nil unless a node is stuck for another reason than an exchange that repeats.
    private(set) var goroutines: Goroutines?

    private let run: TracedRun
    private let end: Int
    private let suspicion: Suspicion
    /// Whether the finding is about what has not happened.
    private let isStall: Bool

    /// How many statements that write the wrong variable are always shown.
    private static let writeLimit = 3
    /// How many of a handler's last lines show why it has returned without resetting a timer.
    private static let handlerLines = 4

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
        // What ran after an entry was applied cannot have caused that.
        let deed =
            suspicion.appliedIndex == nil ? nil : lines.first { $0.link == .operation }?.place
        let cutoff = deed.map { run[$0]?.operation == .apply ? $0 : after } ?? after
        for variable in suspicion.variables { addChanges(of: variable, before: cutoff) }
        if case .observed(.stayedCandidate) = finding.kind {
            // The role was right when it was last written. This handler failed to change it.
            let handler = omissions.first ?? run.ownWork(in: own).first
            lines = [handler].compactMap(\.self).map { ($0, .failure) } + lines
        }
        if case .observed(.matchIndexTooHigh) = finding.kind { addMissingReset(before: after) }
        if case .observed(.acknowledgedBeyondSnapshot) = finding.kind { addReplyIndex(in: own) }
        if suspicion.isImpatient { addLastRequestBeforeTimeout(of: node) }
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
        for location in finding.locations where !finding.isBlockage {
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
        // A goroutine may have moved on in a request that is not traced.
        guard run.skipped.isEmpty else { return }
        let all = Goroutines(after: after.request, in: run)
        // A lock matters only if somebody needs it.
        let isContended =
            finding.problem != nil || finding.isBlockage
            || run.requests[after.request].exchange?.answer.isBusy == true
            || all.waits.contains { run[$0]?.operation == .lock }
        guard isContended || !suspicion.repeats else { return }
        // Of several holders, the one that the finding names comes first.
        let holders: [Place] = all.locks.map(\.holder)
        add([holders.first { run[$0]?.location == finding.locations.first }], .failure)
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

    /// Puts first the line that gave a reply its index, or else the line that sent the reply.
    private mutating func addReplyIndex(in request: Int) {
        let send: Place? = run.last(before: Place(request, .max), since: request) { line, _ in
            !line.receivers.isEmpty
        }
        guard let send else { return }
        let reply: Trace.Value? = run[send]?.reads.first { value in
            value.members.contains { $0.name == "Index" }
        }
        let origin = reply.flatMap { Provenance(run).origin(of: $0.selecting("Index"), at: send) }
        lines.insert((origin?.place ?? send, .failure), at: 0)
    }

    /// Adds how a follower handled the last request from a leader before it campaigned.
    private mutating func addLastRequestBeforeTimeout(of node: NodeID) {
        let own: [Int] = (run.horizon...end).filter { run.requests[$0].node == node }
        let campaign: Int? = own.last {
            run.requests[$0].exchange?.sent.contains(where: \.message.kind.asksForVote) == true
        }
        let heard: Int? = own.last { index in
            let kind: NodeMessage.Kind? = run.requests[index].exchange?.delivered?.message.kind
            return index < campaign ?? end && [.append, .heartbeat, .snapshot].contains(kind)
        }
        guard let heard else { return }
        omissions = run.ownWork(in: heard).prefix(Self.handlerLines) + omissions
        addStep(heard, .suspect)
    }

    /// Adds the lines at which goroutines were paused. A pause point is named after its function.
    private mutating func addPauses(of node: NodeID) {
        for index in run.horizon...end {
            for point in run.requests[index].exchange?.answer.paused ?? [] {
                let place = run.last(before: Place(index, .max), since: index) { line, _ in
                    line.waits && point.hasPrefix(line.function.prefix { $0 != "." } + "/")
                }
                add([place], run.requests[index].node == node ? .suspect : .related)
                if let place { pauses.append(place) }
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
            done = [Provenance(run).maker(of: "CommittedEntries", returnedAt: exit).place]
        } else if operation == .apply, done.isEmpty, suspicion.variables.first == .applied {
            // Nothing was ever applied, perhaps because no goroutine was started for that.
            writes += run.distinctLines(before: after) { [run] line, place in
                line.operation == .spawn && run.requests[place.request].isStart
            }
        }
        if operation == .apply, let index = suspicion.appliedIndex {
            let wrong = run.last(before: after, since: own) { line, _ in line.applies(index: index)
            }
            done = [wrong].compactMap(\.self) + done
            writes += done.prefix(Self.writeLimit + 1)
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
        let fields = run.trace(latest.request)?.fields(holding: variable, for: suspicion.peer) ?? []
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
        if isWrong {
            writes += changes.prefix(Self.writeLimit)
            writes += initializers(of: fields, before: after, lastChange: changes.first)
        }
        let isStuck = isWrong && (isStall || !suspicion.records.isEmpty)
        if isWrong {
            // It may have been assigned the value that it had, or never be assigned at all.
            let use = run.last(before: after) { [run] line, place in
                let countsReads =
                    changes.isEmpty && (variable.isForReady || !run.isInReadyLoop(place))
                return (line.writes + (countsReads ? line.reads : [])).contains {
                    fields.contains(where: $0.overlaps)
                }
            }
            add([use], .suspect)
        }
        for name in Set(fields.map(\.lastName)).sorted() {
            for skip in run.skips(of: name, before: after) where !isAboutThirdNode(skip) {
                let isRecent = skip.request >= changes.first?.request ?? 0
                add([skip], isRecent && isStuck ? .suspect : .related)
                if isWrong, skip.request == end, changes.first?.request != end {
                    omissions.append(skip)
                }
            }
        }
    }

    /// The struct literals that have given some fields a value which they still have. A struct is
    /// often filled in before it becomes a part of the node, so that is not traced as a write.
    private func initializers(of fields: [Trace.Value], before after: Place, lastChange: Place?)
        -> [Place]
    {
        let node: NodeID = run.requests[after.request].node
        let birth: Int? = run.requests[...after.request].lastIndex {
            $0.node == node && ($0.isStart || $0.isRestart)
        }
        guard let birth, lastChange?.request ?? 0 <= birth else { return [] }
        let keys: [String] = fields.map { $0.lastName.dropFirst() + ":" }
        return run.distinctLines(before: Place(birth, .max), since: birth) { line, _ in
            !line.reads.isEmpty && !line.isChore && keys.contains { line.text.contains($0) }
        }
    }

    /// A matchIndex left over from an earlier term was correct when it was written. The missing
    /// reset belongs where the new leader sets nextIndex or, failing that, its role.
    private mutating func addMissingReset(before after: Place) {
        guard let promotion = lastChange(of: .role, before: after) else { return }
        let request: Int = promotion.request
        let change: Place? = lastChange(of: .match, for: suspicion.peer, before: after)
        let isLeftOver: Bool = change.map { $0.request < request } ?? true
        guard isLeftOver else { return }
        let nextIndex = run.trace(request)?.fields(holding: .next) ?? []
        // nextIndex often has the right value already, so its assignment need not be a change.
        let reset: Place = firstWrite(of: nextIndex, in: request) ?? promotion
        lines = [(reset, .failure)] + lines.filter { $0.place.request == request }
    }

    private func firstWrite(of fields: [Trace.Value], in request: Int) -> Place? {
        run.lines(before: Place(request, .max), since: request, limit: .max) { line, _ in
            line.writes.contains { fields.contains(where: $0.overlaps) }
        }.min()
    }

    private func lastChange(of variable: RaftVariable, for peer: NodeID? = nil, before after: Place)
        -> Place?
    {
        let latest: Place = run.last(before: after) { _, _ in true } ?? after
        let fields = run.trace(latest.request)?.fields(holding: variable, for: peer) ?? []
        return run.last(before: after) { line, _ in
            line.writes.contains { $0.isChange && fields.contains(where: $0.overlaps) }
        }
    }

    /// Whether a line has run for a message that is no part of the exchange which repeats.
    private func isAboutThirdNode(_ place: Place) -> Bool {
        guard suspicion.repeats, let peer = suspicion.peer,
            let sender = run.requests[place.request].exchange?.delivered?.from
        else { return false }
        return sender != peer
    }

    /// Adds the last messages in both directions, and the node's last tick in which a line ran.
    private mutating func addExchange(of node: NodeID, before after: Place) {
        let recent = (run.horizon...end).reversed()
        func sender(_ index: Int) -> NodeID? { run.requests[index].exchange?.delivered?.from }
        let heard = recent.first { run.requests[$0].node == node && sender($0) != nil }
        let peer = suspicion.peer ?? heard.flatMap(sender)
        let exchange = peer.map { ExchangeCycle(between: node, and: $0, in: run, through: end) }
        for request in exchange?.deliveries ?? [] {
            addStep(request, suspicion.repeats ? .repeating : .step)
        }
        // Otherwise, the messages may be healthy heartbeats.
        let isSilent = suspicion.operations.contains(.send)
        let isAboutVotes = suspicion.variables == [.role]
        if suspicion.repeats || suspicion.peer != nil && !isSilent && !isAboutVotes {
            cycle = exchange?.lines ?? []
        }
        add(cycle, suspicion.repeats ? .suspect : .step)
        if isAboutVotes, !isSilent { add([exchange?.lines.first], .suspect) }
        guard !suspicion.repeats else { return }
        let tick = run.last(before: after) { [run] _, at in
            run.requests[at.request].isTick && !run.isInReadyLoop(at)
        }
        if let tick { addStep(tick.request, .step) }
        if isSilent {
            cycle =
                Array(run.skips(of: "!send", before: after).prefix(2)) + [tick].compactMap(\.self)
        }
        // Without a cause to go by, the new command is what has got nowhere.
        let proposal = recent.first {
            if case .propose = run.requests[$0].exchange?.request.action { true } else { false }
        }
        if let proposal, suspicion.node == nil, suspicion.variables.isEmpty {
            addStep(proposal, .suspect)
        }
    }

    /// Adds what a node decided and changed in one request.
    private mutating func addStep(_ request: Int, _ link: Link, through last: Int? = nil) {
        var seen: Set<[String?]> = []
        // Other goroutines matter only if the failing one depends on them.
        let thread = last.flatMap { run[Place(request, $0)]?.thread }
        let work = run.ownWork(in: request).filter {
            $0.line < last ?? .max && !run[$0].map(\.thread).differs(from: thread)
        }
        add(work.filter { seen.insert([run[$0]?.location, run[$0]?.result]).inserted }, link)
    }

    /// Adds the change, the save and the restore of each variable that a restart has lost.
    private mutating func addLosses(in restart: Int, isOwn: Bool) {
        guard let trace = run.trace(restart, window: 400) else { return }
        for variable in RaftVariable.persistent {
            for field in trace.fields(holding: variable) {
                guard let loss = Provenance(run).loss(of: field, in: restart) else { continue }
                let link: Link =
                    isOwn && (suspicion.variables.contains(variable) || restart == end)
                    ? .suspect : .related
                let ready = Place(restart, .max)
                let restore = run.uses(of: .restore, before: ready, since: restart).first
                let write = run.last(before: ready, since: restart) { line, _ in
                    line.writes.contains(where: field.overlaps)
                }
                // TinyKV's and etcd's raft save by returning a Ready.
                let saved = loss.save.map {
                    Provenance(run).maker(of: variable.readyMember, returnedAt: $0).place
                }
                // A missing assignment belongs with those that follow the decoding.
                let neighbor = run.lines(before: ready, since: restart, limit: .max) {
                    [run] line, place in
                    guard let restore, place > restore else { return false }
                    let isInSameFunction: Bool = line.start == run[restore]?.start
                    return isInSameFunction && line.writes.contains { $0.field != nil }
                }.last
                add([write, restore, loss.change, saved], link)
                if link == .suspect {
                    writes += [write, neighbor, loss.change, saved].compactMap(\.self)
                }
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
                let skips: [Place] = run.skips(of: name, before: save ?? stop, since: request)
                add(skips, link)
                if link == .suspect { omissions += skips.filter { $0 > loss.change } }
            }
        }
    }
}

extension Trace.Line {
    /// Whether it sends the entry or the snapshot with this index on applyCh.
    fileprivate func applies(index: Int) -> Bool {
        let parts: [(name: String, text: String)] = reads.flatMap {
            $0.members + [($0.into ?? "", $0.text)]
        }
        return operation == .apply
            && parts.contains { $0.name.hasSuffix("Index") && $0.text == "\(index)" }
    }
}
