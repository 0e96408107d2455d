import AttachCore
import RaftCore

/// The requests of one run, whose traces are obtained on demand by repeating them with tracing on.
package final class TracedRun {
    /// One line of one request.
    package struct Place: Hashable, Comparable {
        package var request, line: Int

        package init(_ request: Int, _ line: Int) { (self.request, self.line) = (request, line) }

        package static func < (one: Place, other: Place) -> Bool {
            (one.request, one.line) < (other.request, other.line)
        }
    }

    package struct Request {
        package let node: NodeID
        /// The step on the screen that it belongs to.
        package var step = 0
        /// The numbers of the message that it delivered, and of those that it sent.
        package var (delivered, sent): (Int?, [Int]) = (nil, [])
        /// Whether it is a tick, and whether it had no visible effect either.
        package var (isTick, isQuiet) = (false, false)
        package var (isStart, isRestart, isTask) = (false, false, false)
        /// Nil in a recording, which has the trace instead.
        package private(set) var exchange: NodeStep?
        fileprivate var recorded: (() -> [UInt8])?

        var store: StoreReport? { exchange?.answer.store }

        package init(_ exchange: NodeStep, step: Int = 0) {
            (node, self.exchange, self.step) = (exchange.node, exchange, step)
            (delivered, sent) = (exchange.delivered?.number, exchange.sent.map(\.number))
            let answer = exchange.answer
            isTick = exchange.request.action == .tick
            isRestart = exchange.request.action == .restart
            isStart = exchange.request.action.startsNode && !isRestart
            isTask = exchange.request.action == .task
            isQuiet =
                isTick && sent.isEmpty && answer.state == nil && answer.applied.isEmpty
                && answer.problems.isEmpty
        }

        package init(node: NodeID, json: @escaping () -> [UInt8]) {
            (self.node, recorded) = (node, json)
        }
    }

    /// Why no trace can be had or trusted.
    package enum Obstacle {
        /// A traced replay has answered differently.
        case departure
        /// A traced replay has run out of time or memory, which says nothing about the code.
        case overload
    }

    package var requests: [Request] = []
    package private(set) var obstacle: Obstacle?
    /// Whether to ask for traces without the later passes of long loops.
    package var isBrief = false
    /// Is told the step that is being traced, and returns false to give up.
    package var proceeds: (_ step: Int) -> Bool = { _ in true }
    /// The first request that a search reaches.
    var horizon = 0
    /// The requests that a search passes over without tracing them.
    var skipped: Set<Int> = []
    private var traces: [Int: Trace] = [:]
    private var keys: [Int: Set<Trace.Key>] = [:]
    private let adapter: (any Adapter)?
    /// The last request that each of the adapter's nodes has had, and in which of its processes.
    private var hosted: [NodeID: (request: Int, generation: Int)] = [:]

    /// - Parameter adapter: one that can trace, and that nothing else uses meanwhile.
    package init(on adapter: (any Adapter)?) { self.adapter = adapter }

    package subscript(place: Place) -> Trace.Line? {
        trace(place.request)?.lines.dropFirst(place.line).first
    }

    /// - Parameter window: how many of the node's requests up to this one are worth tracing.
    package func trace(_ request: Int, window: Int = 8) -> Trace? {
        if skipped.contains(request) { return Trace(json: []) }
        if let known = traces[request] { return known }
        guard let json = json(ofTrace: request, window: window) else { return nil }
        // A recording's traces are quickly read again, and take far more memory than its text.
        if adapter == nil, traces.count > 200 { traces = [:] }
        traces[request] = Trace(json: json)
        return traces[request]
    }

    /// A trace as the adapter sends it. Only the earlier ones in the window are kept.
    package func json(ofTrace request: Int, window: Int = 1) -> [UInt8]? {
        for _ in 0..<3 {  // Go's own randomness may cause a difference that the next attempt lacks.
            guard requests.indices.contains(request), obstacle == nil,
                proceeds(requests[request].step)
            else { return nil }
            guard let adapter else { return requests[request].recorded?() }
            if let json = replay(through: request, window, on: adapter) { return json }
        }
        if obstacle == nil, proceeds(requests[request].step) {
            (obstacle, traces) = (.departure, [:])
        }
        return nil
    }

    /// - Returns: nil if the node answered differently than in the run, or the user gave up.
    private func replay(through last: Int, _ window: Int, on adapter: any Adapter) -> [UInt8]? {
        let (node, known) = (requests[last].node, hosted.removeValue(forKey: requests[last].node))
        let first = known.map {
            $0.generation == adapter.generation && $0.request < last ? $0.request + 1 : 0
        }
        var rest = ((first ?? 0)...last).filter { requests[$0].node == node }[...]
        var (announced, json): (Int, [UInt8]) = (0, [])
        func request(_ index: Int, _ offset: Int) -> NodeRequest? {
            guard let old = requests[index].exchange else { return nil }
            var request = old.request
            let isWanted =
                rest.count - offset <= window && index >= horizon && traces[index] == nil
                && !skipped.contains(index)
            // The adapter finds the node's struct while the node starts.
            request.isTraced = isWanted || index == last || old.request.action.startsNode
            request.isBrief = isBrief
            request.isLast = old.answer.isFatal
            return request
        }
        while let index = rest.first, let next = request(index, 0),
            let old = requests[index].exchange
        {
            if announced == 0 {
                guard proceeds(requests[index].step) else { return nil }
                // The last request may be fatal, and a departure wastes the rest of its batch.
                let batch = rest.dropLast().prefix(24)
                adapter.announce(batch.enumerated().compactMap { request($1, $0) })
                announced = max(1, batch.count)
            }
            let answer = adapter.ask(next)
            guard next.isLast ? answer.isFatal : answer.agrees(with: old.answer) else {
                if answer.problems.contains(where: \.kind.isRunaway) { obstacle = .overload }
                return nil
            }
            json = answer.trace
            if next.isTraced, index < last { traces[index] = Trace(json: json) }
            if next.isLast { adapter.stop() }
            (rest, announced) = (rest.dropFirst(), announced - 1)
        }
        hosted[node] = (last, adapter.generation)
        return json
    }

    // MARK: Searching backward

    /// The window for a search that has come this many requests back. Each window costs a replay
    /// from the start, so they must grow quickly.
    package static func window(after distance: Int) -> Int { max(400, 16 * distance) }

    /// The node's lines before a place that meet a condition, latest first.
    func lines(
        before place: Place, since first: Int = 0, with key: Trace.Key? = nil, limit: Int,
        where matches: (Trace.Line, Place) -> Bool
    ) -> [Place] {
        var found: [Place] = []
        for request in stride(from: place.request, through: max(first, horizon), by: -1)
        where requests[request].node == requests[place.request].node && !skipped.contains(request) {
            if let key, keys[request]?.contains(key) == false { continue }
            let window = TracedRun.window(after: place.request - request)
            guard let trace = trace(request, window: window) else { break }
            if key != nil, keys[request] == nil { keys[request] = trace.keys }
            let indices = trace.lines.indices.prefix(request == place.request ? place.line : .max)
            for index in indices.reversed() where matches(trace.lines[index], Place(request, index))
            {
                found.append(Place(request, index))
                if found.count == limit { return found }
            }
        }
        return found
    }

    func last(
        before place: Place, since first: Int = 0, with key: Trace.Key? = nil,
        where matches: (Trace.Line, Place) -> Bool
    ) -> Place? {
        lines(before: place, since: first, with: key, limit: 1, where: matches).first
    }

    /// The latest run of each of the last few lines that meet a condition. A setter's line counts
    /// once for each caller.
    func distinctLines(
        before place: Place, since first: Int = 0, with key: Trace.Key? = nil,
        where matches: (Trace.Line, Place) -> Bool
    ) -> [Place] {
        var locations: Set<String> = []
        return lines(before: place, since: first, with: key, limit: 12) { line, at in
            guard matches(line, at) else { return false }
            let caller = line.caller.flatMap { self[Place(at.request, $0)] }
            return locations.insert(line.location + (caller?.location ?? "")).inserted
        }
    }

    func uses(of operation: Trace.Operation, before place: Place, since first: Int = 0) -> [Place] {
        distinctLines(before: place, since: first) { line, _ in line.operation == operation }
    }

    /// The conditions whose other branch would have had an effect, as `Trace.Line.skips` names it.
    func skips(of effect: String, before place: Place, since first: Int = 0) -> [Place] {
        distinctLines(before: place, since: first, with: .skip(effect)) { line, _ in
            line.skips.contains(effect)
        }
    }
}

extension NodeRequest.Action {
    package var startsNode: Bool { if case .start = self { true } else { self == .restart } }
}
