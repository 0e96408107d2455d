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
        package var isRestart = false
        /// Nil in a recording, which has the trace instead.
        package private(set) var exchange: NodeStep?
        fileprivate var trace: Trace?

        package init(_ exchange: NodeStep, step: Int = 0) {
            (node, self.exchange, self.step) = (exchange.node, exchange, step)
            (delivered, sent) = (exchange.delivered?.number, exchange.sent.map(\.number))
            let answer = exchange.answer
            isTick = exchange.request.action == .tick
            isRestart = exchange.request.action == .restart
            isQuiet =
                isTick && sent.isEmpty && answer.state == nil && answer.applied.isEmpty
                && answer.problems.isEmpty
        }

        package init(node: NodeID, trace: Trace) { (self.node, self.trace) = (node, trace) }
    }

    package var requests: [Request] = []
    /// Whether a traced replay has answered differently, so that no trace can be trusted.
    package private(set) var hasDeparted = false
    /// The first request that a search reaches. Each 400 requests back cost a replay of the node.
    var horizon = 0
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
        guard requests.indices.contains(request), !hasDeparted else { return nil }
        if requests[request].trace == nil, let adapter {
            // Go's own randomness may cause a difference that the next attempt doesn't have.
            hasDeparted = !(0..<3).contains { _ in replay(through: request, window, on: adapter) }
        }
        return requests[request].trace
    }

    /// - Returns: false if the node answered differently than in the run.
    private func replay(through last: Int, _ window: Int, on adapter: any Adapter) -> Bool {
        let (node, known) = (requests[last].node, hosted.removeValue(forKey: requests[last].node))
        let first = known.map {
            $0.generation == adapter.generation && $0.request < last ? $0.request + 1 : 0
        }
        var rest = ((first ?? 0)...last).filter { requests[$0].node == node }[...]
        var announced = 0
        func request(_ index: Int, _ offset: Int) -> NodeRequest? {
            guard let old = requests[index].exchange else { return nil }
            var request = old.request
            // The adapter finds the node's struct while the node starts.
            request.isTraced = rest.count - offset <= window || old.request.action.startsNode
            request.isLast = old.answer.isFatal
            return request
        }
        while let index = rest.first, let next = request(index, 0),
            let old = requests[index].exchange
        {
            if announced == 0 {
                // The last request may be fatal, and a departure wastes the rest of its batch.
                let batch = rest.dropLast().prefix(24)
                adapter.announce(batch.enumerated().compactMap { request($1, $0) })
                announced = max(1, batch.count)
            }
            let answer = adapter.ask(next)
            guard next.isLast ? answer.isFatal : answer.agrees(with: old.answer) else {
                return false
            }
            if next.isTraced { requests[index].trace = Trace(json: answer.trace) }
            if next.isLast { adapter.stop() }
            (rest, announced) = (rest.dropFirst(), announced - 1)
        }
        hosted[node] = (last, adapter.generation)
        return true
    }

    /// The node's last line before a place that meets a condition.
    package func last(before place: Place, where matches: (Trace.Line, Place) -> Bool) -> Place? {
        for request in stride(from: place.request, through: horizon, by: -1)
        where requests[request].node == requests[place.request].node {
            let lines = trace(request, window: 400)?.lines ?? []
            let found = lines.indices.prefix(request == place.request ? place.line : .max).last {
                matches(lines[$0], Place(request, $0))
            }
            if let found { return Place(request, found) }
        }
        return nil
    }

    /// The line that last changed a value which a line has read. It follows a parameter to its
    /// caller, and a message to its sender.
    package func origin(of value: Trace.Value, at place: Place) -> Place? {
        if let line = value.returnedAt { return Place(place.request, line) }
        guard value.overlaps(value), let trace = trace(place.request) else { return nil }
        // The lines that are waiting for this call have not written anything yet.
        let waiting = place.line < trace.lines.count ? trace.callers(of: place.line) : []
        var write: Trace.Value?
        let found = last(before: place) { line, at in
            write = line.writes.last {
                $0.overlaps(value) && ($0.isChange || $0.field == nil) && !$0.keeps(value)
            }
            return write != nil && !(at.request == place.request && waiting.contains(at.line))
        }
        guard let found, let write, let line = self[found] else { return nil }
        // A write may be missing from the traces, and then the one before it is not the answer.
        let isWhole = (write.field ?? write.local) == (value.field ?? value.local)
        if isWhole, write.text != value.text, value.field != nil, !value.name.hasPrefix("len(") {
            return nil
        }
        if line.kind == "call", let caller = line.caller.map({ Place(found.request, $0) }) {
            let passed = self[caller]?.reads.first {
                $0.text == write.text && $0.text.hasPrefix("{")
            }
            return passed.flatMap { origin(of: $0, at: caller) } ?? caller
        }
        return found.line == 0 && write.text.hasPrefix("{")
            ? sender(to: found, write.text) ?? found : found
    }

    /// The line of another node that last handled the message which a request delivered.
    private func sender(to place: Place, _ text: String) -> Place? {
        guard let number = requests[place.request].delivered,
            let request = requests[..<place.request].lastIndex(where: { $0.sent.contains(number) }),
            let lines = trace(request)?.lines
        else { return nil }
        let line =
            lines.lastIndex { $0.kind != "call" && $0.reads.contains { $0.text == text } }
            ?? lines.lastIndex { $0.writes.contains { $0.name.lowercased().hasPrefix("repl") } }
        return line.map { Place(request, $0) }
    }
}

extension NodeRequest.Action {
    package var startsNode: Bool { if case .start = self { true } else { self == .restart } }
}
