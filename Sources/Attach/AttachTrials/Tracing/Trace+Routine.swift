import AttachCore

/// Telling the lines that decide something about Raft from those that any program has.
extension Trace.Line {
    /// Functions for numbers, sorting and stopping, and helpers of TinyKV's skeleton that run for
    /// every message. The names are in lowercase.
    private static let helpers: Set<String> = [
        "min", "max", "minint", "maxint", "less", "swap", "len", "islocalmsg", "isresponsemsg",
        "isemptysnap", "isemptyhardstate", "ishardstateequal", "anynewpeercatchup",
        "collectpendingpeers", "heartbeatscheduler", "insertpeercache", "getpeerfromcache",
        "peerid", "storeid", "isinitialized",
    ]
    /// The skeleton's filters for messages, which matter only where a condition holds.
    private static let filters: Set<String> = [
        "onRaftMsg", "validateRaftMessage", "checkMessage", "sendRaftMessage",
    ]

    var givesUp: Bool {
        let callee = text.prefix { $0 != "(" }.lowercased()
        return callee.contains("panic") || callee.contains("fatal")
    }

    var makesReady: Bool { text.contains("Ready{") }

    var isLoopHeader: Bool { text.hasPrefix("for ") }

    /// Whether it is a condition that is worth showing.
    var isDecision: Bool { kind == .condition && !isRoutine }

    /// Whether it would be the same in any run of any Raft.
    var isRoutine: Bool {
        let isPassedFilter =
            file.hasPrefix("kv/") && Self.filters.contains(function)
            && !(isCondition && result == "true")
        let isAlive = function == "killed" && result == "false"
        return kind == .call || Self.helpers.contains(function.lowercased()) || isPassedFilter
            || isAlive || isRoutineCondition
    }

    private var isRoutineCondition: Bool {
        guard isCondition, operation == nil, !writes.contains(where: \.isChange) else {
            return false
        }
        let names: [String] = reads.map(\.name)
        let hasNoError = names == ["err"] && reads[0].text == "nil"
        let isAlive =
            names == ["killed()"] && reads[0].text == "false" && (skips.isEmpty || isPassedGuard)
        let onlyPrints = result == "false" && until != nil && skips.isEmpty
        let visitsPeers =
            isLoopHeader && names.contains { $0.hasSuffix("peers)") || $0.hasSuffix(".peers") }
        let skipsSelf =
            reads.count == 2 && reads.contains { [".me", ".id"].contains($0.lastName) }
            && reads.contains { $0.field == nil }
        // TinyKV's skeleton and etcd check each message that they are given.
        let checksMessage =
            text.contains("!IsResponseMsg(") && result == "true"
        return checksMessage || hasNoError || isAlive || onlyPrints || visitsPeers || skipsSelf
    }

    /// Whether this condition decides if another line of its function runs.
    func governs(line other: Int) -> Bool { number <= other && other <= until ?? .max }

    /// The values that it has read or replaced.
    /// - Parameter member: if it makes a struct, the only member of interest.
    func operands(for member: String?) -> [Trace.Value] {
        guard !isChore else { return [] }
        return reads.filter { $0.into == nil || member ?? $0.into == $0.into }
            + writes.prefix(4).filter { $0.old != nil }.map(\.replaced)
    }
}

extension TracedRun {
    /// Whether a line has run for the application's calls that follow each step of a RawNode.
    func isInReadyLoop(_ place: Place) -> Bool {
        guard let trace = trace(place.request) else { return false }
        return ([place.line] + trace.callers(of: place.line)).contains {
            ["HasReady", "Ready", "Advance"].contains(trace.lines[$0].function)
        }
    }

    /// Whether a line is routine, or has run on behalf of a logger or a sort.
    func isRoutine(_ place: Place) -> Bool {
        guard let line = self[place], let trace = trace(place.request) else { return true }
        if line.writes.contains(where: \.isChange), line.kind == .statement, !line.isRoutine {
            return false
        }
        let callers: [Trace.Line] = trace.callers(of: place.line).map { trace.lines[$0] }
        return line.isRoutine || line.operation == .print
            || callers.contains { $0.operation == .print || $0.text.lowercased().contains("sort") }
    }

    /// What a node has decided and changed in a request, latest first. What accessors and the ready
    /// loop do is left out: it matters only if another line depends on it.
    func ownWork(in request: Int) -> [Place] {
        guard let trace = trace(request) else { return [] }
        let helpers = trace.minorCalls(isTick: false)
        return trace.lines.indices.reversed().filter { index in
            let line = trace.lines[index]
            guard line.isCondition || line.writes.contains(where: { $0.old != nil }) else {
                return false
            }
            return !([index] + trace.callers(of: index)).map { trace.lines[$0] }.contains {
                $0.caller != nil && helpers.contains($0.start)
            }
        }.map { Place(request, $0) }.filter { !isRoutine($0) && !isInReadyLoop($0) }
    }
}
