/// Finds the lines of a store that are relevant to a violation, by the skeleton's names in them.
struct StoreEvidence {
    typealias Place = TracedRun.Place

    private let function: LabFunction
    private let clues: [String]
    private let run: TracedRun

    init(_ violation: StoreViolation, in function: LabFunction, run: TracedRun) {
        (self.function, self.run) = (function, run)
        clues = violation.clues + (function == .compactLog ? ["CompactIndex", "CompactLog("] : [])
    }

    /// The lines with their distances from the finding. Those of the responsible function come
    /// first, even if a background task has exposed their mistake many steps later.
    func lines(before end: Place) -> [(place: Place, distance: Int)] {
        let own = latest(before: end) { isClue($0, at: $1) && isInFunction($1) }
        return own
            + latest(before: end, where: isClue).map { ($0, $1 + (own.isEmpty ? 0 : 1)) }
    }

    /// The matching lines of the last two requests that have any.
    private func latest(before end: Place, where matches: (Trace.Line, Place) -> Bool)
        -> [(place: Place, distance: Int)]
    {
        var (found, requests): ([(place: Place, distance: Int)], Set<Int>) = ([], [])
        while found.count < 60,
            let place = run.last(before: found.last?.place ?? end, where: matches)
        {
            requests.insert(place.request)
            guard requests.count <= 2 else { break }
            // A step that has waited for the region worker continues in the next request.
            let waits = run.requests[place.request].exchange?.answer.store?.waits == true
            let isSkip = run[place]?.result == "false"
            found.append((place, requests.count > 1 && !waits ? 6 : isSkip ? 1 : 0))
        }
        return found
    }

    private func isClue(_ line: Trace.Line, at place: Place) -> Bool {
        // Accessors, Raft's reads of its storage and the skeleton's sending decide nothing.
        guard line.kind != "call", line.kind != "return" || line.text.contains("("),
            !stack(at: place).contains(where: {
                !$0.isInStore || $0.function == "Send"
            })
        else { return false }
        if clues.contains(where: { line.text.contains($0) }) { return true }
        guard function != .handleRaftReady, line.function == function.rawValue, line.isCondition
        else { return false }
        // A line that is missing shows only in the condition that has skipped it.
        let next = run.trace(place.request)?.lines[(place.line + 1)...].first {
            $0.start == line.start
        }
        return line.result == "false" ? !line.text.contains("err") : next?.kind == "return"
    }

    private func isInFunction(_ place: Place) -> Bool {
        let names: [String] = stack(at: place).map(\.function)
        guard [.handleRaftReady, .compactLog].contains(function) else {
            return names.contains(function.rawValue)
        }
        // The functions that apply entries have the student's own names.
        guard !names.contains(LabFunction.saveReadyState.rawValue) else { return false }
        return function == .handleRaftReady
            || run.trace(place.request)?.lines.contains {
                $0.text.contains("CompactIndex") && !$0.text.contains("CompactIndex:")
            } == true
    }

    /// A line and the lines that have called it.
    private func stack(at place: Place) -> [Trace.Line] {
        guard let trace = run.trace(place.request) else { return [] }
        return ([place.line] + trace.callers(of: place.line)).map { trace.lines[$0] }
    }
}

extension StoreViolation {
    /// Names from the skeleton that the relevant lines contain.
    fileprivate var clues: [String] {
        let log = ["SetMeta(", "DeleteMeta(", "LastIndex =", "LastTerm =", "WriteToDB("]
        let truncation = ["TruncatedState", "ScheduleCompactLog(", "AppliedIndex ="]
        let data = ["SetCF(", "DeleteCF(", "WriteToDB(", "Reset(", "AppliedIndex =", "<-"]
        switch self {
        case .recordMissing: return ["StateKey(", "RegionState(", "clearMeta(", "WriteToDB("]
        case .entryMissing, .wrongLastTerm, .staleTail, .entryNotWritten, .entriesNotSaved:
            return log
        case .appliedBeyondLast: return log + truncation
        case .truncatedBeyondApplied, .truncatedWentBack, .wrongTruncatedTerm: return truncation
        case .termNotSaved, .voteNotSaved: return ["HardState", "StateKey(", "WriteToDB(", "Send("]
        case .wrongData, .appliedNotSaved: return data + ["ApplyStateKey("]
        case .wrongColumnFamily: return ["CF(", "Cf"]
        case .staleRead: return data + ["GetCF", ".Txn", ".Done("]
        case .incompleteAnswer: return [".Done(", ".Txn", "Response"]
        case .successWithoutCommit, .answerToAnother, .neverAnswered, .answeredTwice,
            .errorAfterApply:
            return [".Done(", "proposals", ".index", ".term"]
        }
    }
}
