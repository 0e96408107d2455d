import AttachCore

/// What has made a line do what it did: the writes that feed it, and the condition that led to it.
struct Lineage {
    typealias Place = TracedRun.Place
    typealias Origin = Provenance.Origin

    private let run: TracedRun

    /// Through how many lines a value is traced back to a field.
    private static let searchLimit = 60
    /// How many of a call's conditions are looked at.
    private static let conditionLimit = 30

    init(_ run: TracedRun) { self.run = run }

    /// The last write of each of the node's fields whose value reaches a line, and the lines of any
    /// node that calculate its operands. The nearest is first.
    func feeders(of place: Place) -> (writes: [Place], calculations: [Place]) {
        let (origin, node) = (Origin(place: place), run.requests[place.request].node)
        var (writes, calculations): ([Place], [Place]) = ([], [])
        var (queue, visited): (ArraySlice<Origin>, Set<Origin>) = ([origin], [])
        while visited.count < Self.searchLimit, let next = queue.popFirst() {
            guard let line = run[next.place], visited.insert(next).inserted else { continue }
            if next != origin, line.computes, !line.isLoopHeader, !run.isRoutine(next.place) {
                calculations.append(next.place)
            }
            // A constant or an error comes from the condition that chose it.
            let isChosen =
                line.reads.isEmpty || line.kind == .return && line.text.lowercased().contains("err")
            if next != origin, isChosen, let choice = ownCondition(leadingTo: next.place) {
                queue.append(Origin(place: choice))
            }
            for value in line.operands(for: next.member) {
                guard let source = Provenance(run).origin(of: value, at: next.place) else {
                    continue
                }
                let request = run.requests[source.place.request]
                // An initial value explains only a failure during that same startup.
                let isEarlierStart: Bool = request.isStart && source.place.request != place.request
                if value.field == nil {
                    queue.append(source)
                } else if request.node == node, !isEarlierStart {
                    writes.append(source.place)
                }
            }
        }
        return (writes, calculations)
    }

    /// The calls that have passed a line its operands as arguments, innermost first.
    func passers(to place: Place) -> [Place] {
        let provenance = Provenance(run)
        guard let line = run[place], let caller = provenance.caller(of: place) else { return [] }
        var (queue, visited): (ArraySlice<Place>, Set<Place>) = ([place], [])
        while visited.count < Self.searchLimit, let next = queue.popFirst() {
            guard visited.insert(next).inserted else { continue }
            for value in run[next]?.plainOperands ?? [] {
                guard let source = provenance.origin(of: value, at: next)?.place else { continue }
                if source == caller { return [caller] + passers(to: caller) }
                if source.request == place.request, run[source]?.start == line.start {
                    queue.append(source)
                }
            }
        }
        return []
    }

    /// The conditions that a line's call has checked before it, latest first.
    func conditions(before place: Place) -> [Place] {
        guard let line = run[place] else { return [] }
        let isResumed = line.call != nil && run[Place(place.request, line.start)]?.kind != .call
        let birth = isResumed ? Provenance(run).caller(of: place)?.request ?? 0 : place.request
        return run.lines(
            before: place, since: birth, with: line.call.map(Trace.Key.call),
            limit: Self.conditionLimit
        ) { other, _ in
            other.isCondition && (isResumed ? other.call == line.call : other.start == line.start)
        }
    }

    /// The nearest condition that could have kept a line from running, here or in a caller.
    func condition(leadingTo place: Place) -> Place? {
        let stack = sequence(first: place, next: Provenance(run).caller)
        guard let found = stack.lazy.compactMap(ownCondition).first(where: { _ in true }) else {
            return nil
        }
        // What arrives on a channel was decided by its sender.
        return Provenance(run).put(takenAt: found).flatMap(condition) ?? found
    }

    private func ownCondition(leadingTo place: Place) -> Place? {
        let number = run[place]?.number ?? 0
        return conditions(before: place).first {
            guard let other = run[$0], other.governs(line: number) else { return false }
            return other.isDecision || other.operation == .take
        }
    }
}

extension Trace.Line {
    /// The variables whose own values it uses. A message that is handed on, or the number of the
    /// peer whose field is written, is rarely what is wrong.
    fileprivate var plainOperands: [Trace.Value] {
        reads.filter { value in
            let isStruct: Bool = value.name.contains(".") || !value.members.isEmpty
            let selectsTarget: Bool = writes.contains { $0.name.contains("[\(value.name)]") }
            return value.field == nil && !isStruct && !selectsTarget
        }
    }
}
