import RaftCore

/// The few lines that have most to do with a finding: where it showed, what decided to go there,
/// and what wrote the values that were used. It does not say which of them is wrong.
package struct Evidence {
    package typealias Place = TracedRun.Place

    /// The line at which the finding showed; nil if no line ran.
    package private(set) var focus: Place?
    private let run: TracedRun
    /// The lines that may be shown, each with its distance from the finding.
    private var candidates: [(place: Place, distance: Int)] = []

    private let horizon: Int
    /// Whether the finding is about what a store did with its Readys, whatever Raft put into them.
    private let isAboutStore: Bool

    private static let lineLimit = 15
    /// How many requests are searched. A livelock can have a hundred thousand.
    package static let reach = 6_000

    /// - Parameter end: the last request before the finding.
    package init(of finding: AttachFinding, in run: TracedRun, through end: Int) {
        (self.run, isAboutStore) = (run, finding.function != nil)
        horizon = max(0, end - Evidence.reach)
        run.horizon = horizon
        defer { run.horizon = 0 }
        let (node, peer) =
            finding.stall?.causes.lazy.compactMap(\.nodes).first ?? (finding.node, nil)
        let own =
            run.requests[...end].lastIndex { $0.node == node ?? $0.node && !$0.isQuiet } ?? end
        let after = Place(run.requests[...end].lastIndex { $0.node == node } ?? own, .max)
        for location in finding.locations {
            add(run.last(before: after) { line, _ in line.location == location }, at: 0)
        }
        if let task = finding.failedTask {
            add(run.last(before: after) { line, _ in line.text.contains(task) }, at: 0)
        }
        if finding.isAboutLock { addLockHolder(before: after) }
        if let (name, distance) = finding.wrongResult {
            add(run.last(before: after) { line, _ in line.function == name }, at: distance)
        }
        if case .store(let violation, let function) = finding.kind {
            candidates += StoreEvidence(violation, in: function, run: run).lines(before: after)
        }
        if finding.isAboutApplying { addSends(before: after, in: own) }
        let subjects = finding.subjects
        addChanges(of: subjects, before: after, in: own, isStall: finding.stall != nil)
        for (from, to) in [(peer, node), (node, peer)] where peer != nil {
            // Two requests can take turns, such as a snapshot and a rejected AppendEntries.
            let requests = (0...end).reversed().lazy.filter {
                run.requests[$0].node == to && run.requests[$0].exchange?.delivered?.from == from
            }
            for (age, request) in requests.prefix(2).enumerated() {
                add(lastDecision(in: request), at: (to == node ? 1 : 3) + age)
            }
        }
        let isExplained = candidates.contains { $0.distance == 0 }
        if !isExplained { add(lastDecision(in: own), at: 1) }
        focus = candidates.min { $0.distance < $1.distance }?.place
        guard !isAboutStore, let focus, let lines = run.trace(focus.request)?.lines
        else { return }
        // What else the node wrote on its way there, except its timers and its outbox.
        let chores = ["time", "elapsed", "beat", "elect", "msgs"]
        for (index, line) in lines.prefix(isExplained ? focus.line : .max).enumerated()
        where !line.isInStore
            && line.writes.contains(where: {
                $0.isNamed(subjects) || $0.isChange && !$0.isNamed(chores)
            })
        {
            add(Place(focus.request, index), at: 7)
        }
        // What the latest restarts lost, on any node.
        let restarts = (0...end).filter { run.requests[$0].isRestart }
        for restart in restarts.suffix(2) {
            let line = run.trace(restart)?.lines.lastIndex { line in
                line.writes.contains { run.loss(of: $0, in: restart) != nil }
            }
            add(line.map { Place(restart, $0) }, at: 4)
        }
    }

    /// Adds the latest changes of the variable that the rule is about. If the cluster is stuck,
    /// what the node decided after them matters more.
    private mutating func addChanges(
        of subjects: [String], before end: Place, in own: Int, isStall: Bool
    ) {
        var (before, distance) = (end, isStall ? 2 : 0)
        func changes(_ line: Trace.Line, _: Place) -> Bool {
            !line.isInStore
                && line.writes.contains { $0.isChange && $0.isNamed(subjects) && $0.old != nil }
        }
        while distance < 9, !subjects.isEmpty, let change = run.last(before: before, where: changes)
        {
            add(change, at: distance + (change.request == own ? 0 : 2))
            if isStall, let lines = run.trace(change.request)?.lines {
                let reader = lines.last { $0.reads.contains { $0.isNamed(subjects) } }
                let check = lines.lastIndex { $0.isCondition && $0.start == reader?.start }
                add(lastDecision(in: change.request), at: distance - 2)
                add(check.map { Place(change.request, $0) }, at: distance - 2)
            }
            (before, distance) = (change, distance + 4)
        }
    }

    /// The nearest lines, in the order in which they ran.
    package var places: [Place] {
        var (search, seen): (Evidence, Set<Place>) = (self, [])
        var shown: [Place] = []
        run.horizon = horizon
        defer { run.horizon = 0 }
        while shown.count < Evidence.lineLimit, seen.count < 200,
            let next = search.candidates.indices.min(by: {
                search.candidates[$0].distance < search.candidates[$1].distance
            })
        {
            let (place, distance) = search.candidates.remove(at: next)
            guard seen.insert(place).inserted, let line = run[place] else { continue }
            if isAboutStore, !line.isInStore, place != focus { continue }
            // A loop, or a function that ran in many steps, must not take all the room.
            let same = shown.filter { run[$0]?.location == line.location }
            let isRepeated =
                same.count > 1
                || same.contains { $0.request == place.request || line.writes.isEmpty }
            if place == focus || line.kind != "call" && !isRepeated && !line.onlyDispatches {
                shown.append(place)
            }
            search.addCauses(of: line, at: place, distance + (isRepeated ? 2 : 0))
        }
        return shown.sorted()
    }

    private mutating func add(_ place: Place?, at distance: Int) {
        if let place { candidates.append((place, distance)) }
    }

    private mutating func addCauses(of line: Trace.Line, at place: Place, _ distance: Int) {
        guard let trace = run.trace(place.request) else { return }
        // The way to the finding itself matters more than the way to an earlier write.
        let stride = place.request == focus?.request ? 1 : 2
        let first = trace.lines[line.start]
        let started = trace.lines[..<line.start].lastIndex { other in
            guard other.text.hasPrefix("go "), first.kind == "call" else { return false }
            return line.thread > 1
                && Set(first.writes.map(\.text)).isSubset(of: other.reads.map(\.text))
        }
        add((line.caller ?? started).map { Place(place.request, $0) }, at: distance + stride)
        let decision = trace.lines[..<place.line].lastIndex {
            $0.start == line.start && $0.isCondition && $0.number != line.number
        }
        add(decision.map { Place(place.request, $0) }, at: distance + 2)
        for value in line.reads {
            guard let origin = run.origin(of: value, at: place) else { continue }
            let isNear = origin.request == place.request
            if !isNear, case .start = run.requests[origin.request].exchange?.request.action {
                continue
            }
            let cost = value.returnedAt != nil ? 5 : isNear ? 3 : value.field == nil ? 8 : 5
            add(origin, at: distance + cost)
        }
        for loss in line.writes.compactMap({ run.loss(of: $0, in: place.request) }).prefix(2) {
            add(loss.change, at: distance + 1)
            add(loss.save, at: distance + 2)
        }
    }

    /// Adds the latest sends to the service, if the step of the finding has one.
    private mutating func addSends(before end: Place, in own: Int) {
        func sends(_ line: Trace.Line, _: Place) -> Bool {
            line.text.contains("<-") && line.text.lowercased().contains("appl")
        }
        guard run.trace(own)?.lines.contains(where: { sends($0, end) }) == true else { return }
        var before = end
        for distance in 0..<3 {
            guard let send = run.last(before: before, where: sends) else { return }
            add(send, at: distance)
            before = send
        }
    }

    /// Adds the last line that took a lock, and how far its goroutine has come since.
    private mutating func addLockHolder(before end: Place) {
        var last: Int?
        let taken = run.last(before: end) { [run] line, place in
            last = run.trace(place.request)?.lines.lastIndex { $0.thread == line.thread }
            return line.text.hasSuffix("Lock()") && last != place.line
        }
        guard let taken, let last else { return }
        add(Place(taken.request, last), at: 0)
        add(taken, at: 1)
    }

    /// The last condition of the function that handled a request.
    private func lastDecision(in request: Int) -> Place? {
        guard let trace = run.trace(request) else { return nil }
        let minor = trace.minorCalls(isTick: run.requests[request].isTick)
        let end = trace.lines.indices.dropFirst().first {
            trace.lines[$0].kind == "call" && trace.lines[$0].depth == 1
        }
        let line = trace.lines.indices.prefix(end ?? .max).last { index in
            trace.lines[index].isCondition && trace.lines[index].thread == 1
                && !([index] + trace.callers(of: index)).contains {
                    minor.contains(trace.lines[$0].start)
                }
        }
        return (line ?? trace.lines.indices.last).map { Place(request, $0) }
    }
}

extension TracedRun {
    /// For a term, a vote or a log that is not the same after a restart: its last change before
    /// that restart, and the last save.
    package func loss(of value: Trace.Value, in request: Int) -> (change: Place, save: Place?)? {
        guard requests[request].isRestart, let field = value.field,
            value.isNamed(["term", "vote", "log", "entries", "snapshot", "data"]),
            let change = last(
                before: Place(request, 0),
                where: { line, _ in line.writes.contains { $0.field == field && $0.isChange } }),
            self[change]?.writes.last(where: { $0.field == field })?.text
                != trace(request)?.fields.first(where: { $0.name == field })?.text
        else { return nil }
        return (change, last(before: Place(request, 0)) { line, _ in line.kind == "save" })
    }
}

extension Trace.Value {
    /// Whether it is a field whose own name contains one of these words, and not an old copy.
    /// A list of entries, such as `[t1 t2]` or `[6:t2]`, counts as "log" under any name.
    fileprivate func isNamed(_ words: [String]) -> Bool {
        let isLog = [text, old ?? ""].contains { list in
            list.hasPrefix("[") && !list.contains("true")
                && list.drop { "[:".contains($0) || $0.isNumber }.hasPrefix("t")
        }
        let name = isLog ? "log" : field?.split(separator: ".").last?.lowercased() ?? ""
        return words.contains { name.contains($0) } && !name.contains("votes")
            && field?.contains("prev") == false
    }
}

extension Trace.Line {
    /// Whether it is in TinyKV's raftstore, and not in the raft package.
    var isInStore: Bool { file.hasPrefix("kv/") }

    /// Whether it only selects a handler, passes a message to one, or finds nothing amiss.
    fileprivate var onlyDispatches: Bool {
        if file == "rawnode.go" && function == "Step" { return true }
        if text == "if err != nil" && result == "false" || text == "if d.stopped" { return true }
        if kind == "branch" { return reads.contains { $0.name.hasSuffix("Type") } }
        return !isCondition && kind != "save" && writes.isEmpty && !text.contains("<-")
            && !text.contains(".Call(") && (result ?? "nil") == "nil"
            && (!reads.isEmpty || result != nil)
            && reads.allSatisfy { $0.text.hasPrefix("{") || $0.text == "nil" }
    }
}
