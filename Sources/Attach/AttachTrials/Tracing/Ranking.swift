import AttachCore

/// Finds and orders the lines that a finding depends on closely, beyond the rule of `Evidence`.
struct Ranking {
    typealias Place = TracedRun.Place
    typealias Origin = Provenance.Origin

    let run: TracedRun
    let traits: LineTraits
    let isEligible: (Place) -> Bool

    /// How many lines' causes are followed.
    private static let searchLimit = 300
    /// How many of the best lines are kept however far they are. A missing statement has no line,
    /// and these show its surroundings.
    private static let fewestLines = 6

    /// The nearest place of each statement, best first.
    func rank(from starts: [(place: Place, link: Link)]) -> [Place] {
        // The lines to visit, by their distance.
        var queue: [Int: [Origin]] = Dictionary(grouping: starts, by: \.link.length)
            .mapValues { $0.map { Origin(place: $0.place) } }
        var visited: Set<Origin> = []
        var best: [String: (place: Place, distance: Int, order: Int)] = [:]
        while visited.count < Self.searchLimit, let distance = queue.keys.min() {
            for next in queue.removeValue(forKey: distance) ?? [] where isEligible(next.place) {
                guard let line = run[next.place], visited.insert(next).inserted else { continue }
                if let cost = traits.cost(of: next.place),
                    distance + cost < best[line.statement]?.distance ?? .max
                {
                    best[line.statement] = (next.place, distance + cost, visited.count)
                }
                for (cause, link) in causes(of: next) {
                    queue[distance + link.length, default: []].append(cause)
                }
            }
        }
        let all = best.values.sorted { ($0.distance, $0.order) < ($1.distance, $1.order) }
        let close = all.dropFirst(Self.fewestLines).filter {
            traits.isClose($0.place, score: $0.distance)
        }
        // One function must not fill the report, so each of its lines makes the next a bit worse.
        var counts: [String?: Int] = [:]
        return (Array(all.prefix(Self.fewestLines)) + close).map {
            let function = run[$0.place]?.function
            counts[function, default: 0] += 1
            return (score: 3 * $0.distance + counts[function, default: 0], place: $0.place)
        }.sorted { $0.score < $1.score }.map(\.place)
    }

    /// What made a line run, and what made its operands or could have changed them.
    private func causes(of origin: Origin) -> [(Origin, Link)] {
        let (place, provenance) = (origin.place, Provenance(run))
        guard let line = run[place] else { return [] }
        var causes: [(Origin, Link)] = []
        func add(_ places: [Place?], _ link: Link) {
            causes += places.compactMap { place in place.map { (Origin(place: $0), link) } }
        }
        let conditions = Lineage(run).conditions(before: place)
        let control = conditions.first {
            guard let other = run[$0], !other.isPassedGuard else { return false }
            return other.governs(line: line.number)
        }
        add([control], .control)
        add([conditions.first], .precedent)
        add([provenance.caller(of: place)], control == nil ? .soleControl : .control)
        if let member = origin.member {
            add(run.skips(of: "." + member, before: place, since: place.request), .skippedLocal)
        }
        add([provenance.put(takenAt: place)], .soleControl)
        for value in line.operands(for: origin.member) {
            let source = provenance.origin(of: value, at: place)
            let link = source.map { self.link(for: value, from: $0.place, to: place) }
            if let source, let link { causes.append((source, link)) }
            guard link != .message, value.returnedAt == nil, source != nil || value.field != nil
            else { continue }
            let skips = run.skips(
                of: value.lastName, before: place, since: source?.place.request ?? 0)
            let own = skips.filter { value.field != nil || run[$0]?.call == line.call }
            add(own, value.field == nil ? .skippedLocal : .skippedField)
        }
        return causes
    }

    private func link(for value: Trace.Value, from source: Place, to place: Place) -> Link {
        if run.requests[source.request].isStart { return .initial }
        if run.requests[source.request].node != run.requests[place.request].node { return .message }
        if value.field == nil { return value.returnedAt == nil ? .local : .result }
        let results: [String?] = run[place].map { $0.writes.map(\.text) + [$0.result] } ?? []
        return value.old == nil && results.contains(value.text) ? .copied : .field
    }
}
