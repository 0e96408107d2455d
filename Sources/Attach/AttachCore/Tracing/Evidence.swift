/// The few lines that have most to do with a finding. It does not say which of them is wrong.
///
/// The search starts at the symptoms, and follows what each line depends on, nearest first.
package struct Evidence {
    package typealias Place = TracedRun.Place
    typealias Origin = Provenance.Origin

    /// The line at which the finding showed; nil if no line ran.
    package private(set) var focus: Place?
    /// The best lines, in the order in which they ran.
    package private(set) var places: [Place] = []
    /// The part of a store that `focus` is in.
    package private(set) var function: LabFunction?
    /// Nil unless a node is stuck.
    package let goroutines: Goroutines?
    private let run: TracedRun
    /// Whether the finding is about what a store did with its Readys, whatever Raft put into them.
    private let isAboutStore: Bool

    private static let storageHelpers: Set<Substring> = [
        "ClearMeta", "clearMeta", "clearExtraData", "clearRange", "validateSnap", "checkRange",
    ]
    private static let lineLimit = 15
    /// A check's suspect is named only if one of this many best lines is in it.
    private static let supportLimit = 4
    /// How many lines' causes are followed.
    private static let searchLimit = 300
    /// How many requests are searched. A livelock can have a hundred thousand.
    package static let reach = 6_000

    /// - Parameter end: the last request before the finding.
    package init(of finding: AttachFinding, in run: TracedRun, through end: Int) {
        (self.run, isAboutStore) = (run, finding.function != nil)
        run.horizon = max(0, end - Evidence.reach)
        defer { run.horizon = 0 }
        // Before any search, so that each node is replayed only once.
        let traits = LineTraits(run, through: end, isStall: finding.stall != nil)
        let symptoms = Symptoms(of: finding, in: run, through: end)
        goroutines = symptoms.goroutines
        let starts = symptoms.lines.filter { isEligible($0.place) }
        let ranked = rank(from: starts, traits)
        if let suspect = finding.function {
            let likely = ranked.prefix(Evidence.supportLimit).first {
                function(at: $0, suspect) == suspect
            }
            var direct = starts.first { $0.link == .failure }
            if case .store(.wrongLastTerm, _) = finding.kind {
                // Solutions set LastTerm in Append or in its caller.
                direct = direct ?? starts.first { $0.link == .change }
            }
            focus = (direct?.place ?? likely ?? ranked.first).map(outsideSkeleton)
            function = focus.flatMap { function(at: $0, suspect) }
        } else {
            focus = starts.first { $0.link.isDirect }?.place ?? ranked.first
        }
        // A store's many conditions must not crowd out the wrong write or answer itself.
        let save = run.uses(of: .save, before: Place(end, .max), since: end).prefix(1)
        let deeds = (starts.filter { $0.link == .operation }.map(\.place) + save)
            .filter { isAboutStore && isEligible($0) }
        var statements: Set<String?> = []
        places = ([focus].compactMap(\.self) + deeds + ranked)
            .filter { statements.insert(run[$0]?.statement).inserted }
            .prefix(Evidence.lineLimit).sorted()
    }

    /// For a line in one of the skeleton's storage helpers, the line that has called the helper.
    private func outsideSkeleton(_ place: Place) -> Place {
        sequence(first: place, next: Provenance(run).caller).first {
            let name = run[$0]?.function.prefix { $0 != "." } ?? ""
            return !Evidence.storageHelpers.contains(name)
        } ?? place
    }

    /// The part of a store that a line is in: the suspect if that fits, or else the innermost.
    private func function(at place: Place, _ suspect: LabFunction) -> LabFunction? {
        let stack = sequence(first: place, next: Provenance(run).caller).compactMap {
            run[$0].flatMap { LabFunction(rawValue: $0.function) }
        }
        // The functions that apply CompactLog have the student's own names.
        let fits = stack.contains(suspect) || suspect == .compactLog && stack == [.handleRaftReady]
        return fits ? suspect : stack.first
    }

    private func isEligible(_ place: Place) -> Bool {
        !isAboutStore || run[place]?.file.hasPrefix("kv/") == true
    }

    /// The nearest place of each statement, best first.
    private func rank(from starts: [(place: Place, link: Link)], _ traits: LineTraits) -> [Place] {
        // The lines to visit, by their distance.
        var queue: [Int: [Origin]] = Dictionary(grouping: starts, by: \.link.length)
            .mapValues { $0.map { Origin(place: $0.place) } }
        var visited: Set<Origin> = []
        var best: [String: (place: Place, distance: Int, order: Int)] = [:]
        while visited.count < Evidence.searchLimit, let distance = queue.keys.min() {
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
        // One function must not fill the report, so each of its lines makes the next a bit worse.
        var counts: [String?: Int] = [:]
        return best.values.sorted { ($0.distance, $0.order) < ($1.distance, $1.order) }.map {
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
        let isResumed = line.call != nil && run[Place(place.request, line.start)]?.kind != .call
        let birth = isResumed ? provenance.caller(of: place)?.request ?? 0 : place.request
        let conditions = run.lines(
            before: place, since: birth, with: line.call.map(Trace.Key.call), limit: 30
        ) { other, _ in
            other.isCondition && (isResumed ? other.call == line.call : other.start == line.start)
        }
        let control = conditions.first {
            guard let other = run[$0], !other.isPassedGuard else { return false }
            return other.number <= line.number && line.number <= other.until ?? .max
        }
        add([control], .control)
        add([conditions.first], .precedent)
        add([provenance.caller(of: place)], control == nil ? .soleControl : .control)
        if let member = origin.member {
            add(run.skips(of: "." + member, before: place, since: place.request), .skippedLocal)
        }
        let operands =
            line.reads.filter { $0.into == nil || origin.member ?? $0.into == $0.into }
            + line.writes.prefix(4).filter { $0.old != nil }.map(\.replaced)
        for value in operands where !line.isChore {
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
        let results = run[place].map { $0.writes.map(\.text) + [$0.result] } ?? []
        return value.old == nil && results.contains(value.text) ? .copied : .field
    }
}
