/// The few lines that have most to do with a finding. It does not say which of them is wrong.
///
/// The search starts at the symptoms, and follows what each line depends on, nearest first. Every
/// path to a statement adds to its score, and half as much for each `Link.halving` of its length.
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

    private static let lineLimit = 15
    /// A check's suspect is named only if one of this many best lines is in it.
    private static let supportLimit = 4
    /// How many lines' causes are followed.
    private static let searchLimit = 350
    /// How many requests are searched. A livelock can have a hundred thousand.
    package static let reach = 6_000

    /// - Parameter end: the last request before the finding.
    package init(of finding: AttachFinding, in run: TracedRun, through end: Int) {
        (self.run, isAboutStore) = (run, finding.function != nil)
        run.horizon = max(0, end - Evidence.reach)
        defer { run.horizon = 0 }
        // Before any search, so that each node is replayed only once.
        let traits = LineTraits(run, through: end)
        let symptoms = Symptoms(of: finding, in: run, through: end)
        goroutines = symptoms.goroutines
        let starts = symptoms.lines.filter { isEligible($0.place) }
        let ranked = rank(from: starts, traits)
        if let suspect = finding.function {
            let likely = ranked.prefix(Evidence.supportLimit).first {
                function(at: $0, suspect) == suspect
            }
            focus = starts.first { $0.link == .failure }?.place ?? likely ?? ranked.first
            function = focus.flatMap { function(at: $0, suspect) }
        } else {
            focus = starts.first { $0.link.isDirect }?.place ?? ranked.first
        }
        // A store's many conditions must not crowd out the wrong write or answer itself.
        let deeds = starts.filter { isAboutStore && $0.link == .operation }.map(\.place)
        var statements: Set<String?> = []
        places = ([focus].compactMap(\.self) + deeds + ranked)
            .filter { statements.insert(run[$0]?.statement).inserted }
            .prefix(Evidence.lineLimit).sorted()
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
        var scores: [String: (place: Place, best: Double, sum: Double, count: Double)] = [:]
        while visited.count < Evidence.searchLimit, let distance = queue.keys.min() {
            for next in queue.removeValue(forKey: distance) ?? [] where isEligible(next.place) {
                guard let line = run[next.place] else { continue }
                if let cost = traits.of(next.place)?.map(\.cost).reduce(0, +) {
                    let weight = Link.weight(atDistance: distance + cost)
                    var score = scores[line.statement] ?? (next.place, 0, 0, 0)
                    if weight > score.best { (score.place, score.best) = (next.place, weight) }
                    // A loop must not win by the number of its passes.
                    score.count += 1
                    score.sum += weight / score.count
                    scores[line.statement] = score
                }
                guard visited.insert(next).inserted else { continue }
                for (cause, link) in causes(of: next) {
                    queue[distance + link.length, default: []].append(cause)
                }
            }
        }
        return scores.values.sorted { ($0.sum, $0.place) > ($1.sum, $1.place) }.map(\.place)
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
            run[$0].map { $0.number <= line.number && line.number <= $0.until ?? .max } == true
        }
        add([control], .control)
        if conditions.first != control { add([conditions.first], .precedent) }
        add([provenance.caller(of: place)], .caller)
        if line.thread == 1, line.caller == nil {
            add([provenance.sender(to: place.request)], .trigger)
        }
        if let member = origin.member {
            add(run.skips(of: "." + member, before: place, since: place.request), .skippedLocal)
        }
        var operands = line.reads.filter { $0.into == nil || origin.member ?? $0.into == $0.into }
        for var write in line.writes.prefix(4) {
            guard let old = write.old else { continue }
            write.text = old
            operands.append(write)
        }
        for value in operands where !line.isChore {
            guard let source = provenance.origin(of: value, at: place) else { continue }
            let (from, to) = (run.requests[source.place.request], run.requests[place.request])
            let link: Link =
                switch value {
                case _ where from.isStart: .initial
                case _ where from.node != to.node: .message
                case _ where value.returnedAt != nil: .result
                case _ where value.field == nil: .local
                case _ where value.old != nil: .overwritten
                default: source.place.request == place.request ? .freshField : .field
                }
            causes.append((source, link))
            guard value.returnedAt == nil, from.node == to.node else { continue }
            let skips = run.skips(of: value.lastName, before: place, since: source.place.request)
            let own = skips.filter { value.field != nil || run[$0]?.call == line.call }
            add(own, value.field == nil ? .skippedLocal : .skippedField)
        }
        return causes
    }
}
