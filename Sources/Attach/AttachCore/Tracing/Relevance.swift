// The numbers in this file decide which lines a report shows. After you change one, the diff of
// the stored runs shows what has moved.

/// Why a line may have to do with a finding, or with another line.
enum Link: CaseIterable {
    /// The line has failed, has done what was wrong, or has staged or saved a wrong record.
    case failure, operation, record
    /// It has changed the variable that is wrong, or has kept it from changing.
    case change, skippedChange, stalledChange, stalledSkip, skippedOperation, omitted
    /// The same for an earlier change or another variable, and for another node.
    case related, relatedSkip, elsewhere
    /// It ran in the failing step or its sender's, or in the last exchanges and ticks of a stall.
    case step, sent, senderStep, repeating, exchange, heartbeat, idle, wait
    /// It has changed, saved or restored what a restart lost.
    case loss, otherLoss, staged
    /// It has made another line run, or is just the condition before it.
    case control, caller, trigger, precedent
    /// It has made another line's operand, or has kept that from changing.
    case local, result, message, freshField, field, overwritten, initial, skippedLocal, skippedField

    var isDirect: Bool { self == .failure || self == .operation || self == .change }

    /// Shorter is more relevant.
    var length: Int {
        switch self {
        case .failure, .operation, .change: 0
        case .record, .stalledSkip, .omitted, .repeating, .loss, .staged: 1
        case .precedent, .local, .result: 1
        case .skippedOperation, .skippedLocal: 2
        case .stalledChange, .control, .caller: 3
        case .sent, .wait, .otherLoss, .freshField, .field, .overwritten, .message: 4
        case .step, .exchange, .trigger: 5
        case .skippedChange, .related, .relatedSkip: 6
        case .heartbeat, .idle, .skippedField: 7
        case .elsewhere, .initial: 9
        case .senderStep: 11
        }
    }

    static let halving = 2

    static func weight(atDistance distance: Int) -> Double {
        let (halvings, rest) = (distance + 100).quotientAndRemainder(dividingBy: halving)
        return Double(sign: .plus, exponent: -halvings, significand: rest == 0 ? 1 : 0.7)
    }
}

/// What makes a line worth showing, wherever it is.
struct LineTraits {
    enum Trait: CaseIterable {
        case decides, computes, changes, operates, returns, branches
        /// It has no effect of its own, or is a condition that only guards printing.
        case forwards, inert
        /// It declares a variable without a value, or sets a field of a message.
        case declares, fills
        /// It is a condition that was true.
        case holds
        /// It only picks the passes of a loop, as `peer != rf.me` does, or ran in a first start.
        case filters, setsUp
        /// It is in an accessor.
        case minor
        /// It has run with this outcome in many requests, which have mostly gone well.
        case familiar

        /// This counts like the length of a link, but not for the line's causes.
        var cost: Int {
            switch self {
            case .decides, .fills: -2
            case .computes, .holds: -1
            case .changes, .returns, .operates, .familiar, .minor: 1
            case .forwards: 2
            case .branches, .declares, .setsUp: 4
            case .inert, .filters: 6
            }
        }
    }

    private let run: TracedRun
    /// In how many requests each location has run with each outcome.
    private var counts: [String: Int] = [:]
    /// The fields that have changed since their node started.
    private var changing: Set<String?> = []

    init(_ run: TracedRun, through end: Int) {
        self.run = run
        for request in (run.horizon...end).reversed() {
            let lines = run.trace(request, window: .max)?.lines ?? []
            for key in Set(lines.map(LineTraits.key)) { counts[key, default: 0] += 1 }
            guard !run.requests[request].isStart, !run.requests[request].isRestart else { continue }
            for line in lines { changing.formUnion(line.writes.lazy.map(\.field)) }
        }
    }

    private static func key(_ line: Trace.Line) -> String {
        line.location + (line.isCondition ? line.result ?? "" : "")
    }

    /// - Returns: nil for a line that is never worth showing.
    func of(_ place: TracedRun.Place) -> [Trait]? {
        guard let line = run[place], line.kind != .call, let trace = run.trace(place.request),
            !([place.line] + trace.callers(of: place.line)).contains(where: {
                trace.lines[$0].operation == .print
            })
        else { return nil }
        let hasEffect = !line.writes.isEmpty || line.result != nil || line.operation != nil
        let own = trace.lines[line.start...].prefix(5).prefix { $0.depth >= line.depth }
        let setsFlag = line.writes.contains { Bool($0.text) != nil }
        let count = counts[LineTraits.key(line)] ?? 0
        let opposite = counts[line.location + (line.result == "true" ? "false" : "true")]
        let isFixed = line.reads.count { !changing.contains($0.field) && $0.field != nil } == 1
        let traits: [(Trait, Bool)] = [
            (
                .declares,
                line.reads.isEmpty && !line.computes && line.writes.contains { $0.old == nil }
            ),
            (.fills, line.writes.contains { $0.local?.contains(".") == true }),
            (.holds, line.isCondition && line.result == "true"),
            (
                .filters,
                line.kind == .condition && isFixed && line.reads.count == 2 && opposite == count
            ),
            (.setsUp, run.requests[place.request].isStart),
            (.decides, line.kind == .condition || line.computes && setsFlag),
            (.branches, line.kind == .branch),
            (.computes, line.computes), (.changes, line.writes.contains(where: \.isChange)),
            (.operates, line.operation != nil), (.returns, line.kind == .return),
            (.forwards, !hasEffect && !line.isCondition),
            (.inert, line.result == "false" && line.until != nil && line.skips.isEmpty),
            (
                .minor,
                line.caller != nil && own.count { $0.start == line.start } <= 3 && own.count < 5
            ),
        ]
        return traits.filter(\.1).map(\.0)
            + [4, 16, 64].filter { count >= $0 }.map { _ in .familiar }
    }
}
