import AttachCore

// The numbers in this file decide which lines a report shows. After you change one, the diff of
// the stored runs shows what has moved.

/// Why a line may have to do with a finding, or with another line.
enum Link {
    /// The line has failed, has done what was wrong, or has changed the variable that is wrong.
    case failure, operation, change
    /// It has handled what is wrong or lost, has left out what is missing, or was held up.
    case suspect
    /// It has skipped an operation, has changed another variable, or did either earlier.
    case skipped, related
    /// It ran in the failing step, or in an exchange that repeats.
    case step, repeating
    /// It has made another line run, alone or with others, or is just the condition before it.
    case soleControl, control, precedent
    /// It has made another line's operand, or has kept that from changing.
    case local, result, copied, message, field, initial, skippedLocal, skippedField

    var isDirect: Bool { self == .failure || self == .operation || self == .change }

    /// Shorter is more relevant.
    var length: Int {
        switch self {
        case .failure, .operation, .change: 0
        case .suspect, .soleControl, .local, .result, .skippedLocal: 1
        case .skipped, .precedent, .copied: 2
        case .repeating, .control, .message: 3
        case .field: 4
        case .step: 5
        case .related, .skippedField: 7
        case .initial: 9
        }
    }
}

/// What makes a line worth showing, wherever it is.
struct LineTraits {
    private let run: TracedRun
    private let isStall: Bool
    /// In how many requests each location has run with each outcome.
    private var counts: [String: Int] = [:]

    /// Within this distance, a line has made an operand of a symptom, or has made it run.
    private static let nearDistance = 2
    /// The highest distance plus cost that is shown. Beyond it, hardly any line was the faulty
    /// one in mutants of public solutions.
    private static let highestScore = 3

    init(_ run: TracedRun, through end: Int, isStall: Bool) {
        (self.run, self.isStall) = (run, isStall)
        for request in (run.horizon...end).reversed() {
            let lines = run.trace(request, window: .max)?.lines ?? []
            for key in Set(lines.map(LineTraits.key)) { counts[key, default: 0] += 1 }
        }
    }

    private static func key(_ line: Trace.Line) -> String {
        line.location + (line.isCondition ? line.result ?? "" : "")
    }

    /// Whether a finding depends on a line closely.
    /// - Parameter score: the length of the links that lead to the line, plus its cost.
    func isClose(_ place: TracedRun.Place, score: Int) -> Bool {
        guard let line = run[place], let cost = cost(of: place) else { return false }
        guard score - cost > Self.nearDistance else { return cost <= Self.highestScore }
        // Further away, a line has to decide or to calculate something.
        let lacksFacts: Bool = line.call == nil
        let hasSay: Bool = line.kind == .condition || line.computes || lacksFacts
        return hasSay && !run.requests[place.request].isStart && score <= Self.highestScore
    }

    /// This counts like the length of a link, but not for the line's causes.
    /// - Returns: nil for a line that is never worth showing.
    func cost(of place: TracedRun.Place) -> Int? {
        guard let line = run[place], !run.isRoutine(place) else { return nil }
        let count = counts[LineTraits.key(line)] ?? 0
        let isCondition = line.kind == .condition
        let makesFlag = (line.writes.map(\.text) + [line.result ?? ""]).contains { Bool($0) != nil }
        let declares = line.reads.isEmpty && line.writes.contains { $0.old == nil }
        let costs: [(applies: Bool, cost: Int)] = [
            (isCondition || line.computes && makesFlag, -4),
            (line.writes.contains { $0.field != nil }, -2),
            ((1...2).contains(line.skips.count) && !line.isPassedGuard, -2),  // skips one thing
            (isCondition ? line.result == "true" : line.computes, -1),
            (line.isPassedGuard, 1),
            (isCondition && !line.computes && !line.reads.isEmpty, 2),  // was decided elsewhere
            (line.kind == .branch || declares && !line.computes, 4),
            // What has run with this outcome in many requests has mostly gone well.
            (!isStall, [4, 16, 64].count { count >= $0 }),
        ]
        return costs.filter(\.applies).map(\.cost).reduce(0, +)
    }
}
