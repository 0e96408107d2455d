import AttachCore

/// Follows a value back to the line that made it: into the caller, across goroutines, through a
/// message to its sender, and through a restart.
package struct Provenance {
    package typealias Place = TracedRun.Place

    package struct Origin: Hashable {
        package let place: Place
        /// If the line has made a struct, the member that was asked for.
        package var member: String?
    }

    private let run: TracedRun
    private let guessesSends: Bool

    /// - Parameter guessesSends: whether to go on from a channel's receive. A send of the same
    ///   value is likely to be its source, but need not be.
    package init(_ run: TracedRun, guessesSends: Bool = true) {
        (self.run, self.guessesSends) = (run, guessesSends)
    }

    /// The line that made a value which another line has read.
    /// - Parameter hops: how often a struct may be passed on. A recording may have cycles.
    package func origin(of value: Trace.Value, at place: Place, hops: Int = 50) -> Origin? {
        if let line = value.returnedAt {
            let exit = Place(place.request, line)
            guard let member = Trace.Value().member(containing: value) else {
                return Origin(place: exit)
            }
            return maker(of: run[exit]?.result ?? "", member, at: exit, hops)
        }
        guard let (found, write) = lastWrite(of: value, before: place), let line = run[found]
        else { return nil }
        let member = write.member(containing: value)
        if write.field == nil, let sender = sender(of: write, at: found) {
            return maker(of: write.text, member, at: sender, hops)
        }
        var source = found
        if line.kind == .call {
            source = caller(of: found) ?? found
        } else if line.operation == .take {
            guard guessesSends else { return Origin(place: found, member: member) }
            source = put(takenAt: found) ?? found
        }
        return source == found && member == nil
            ? Origin(place: found) : maker(of: write.text, member, at: source, hops)
    }

    /// The line that has sent what another line takes from a channel. Traces don't identify
    /// channels, so the value has to tell, or else the channel's name.
    func put(takenAt place: Place) -> Place? {
        guard let take = run[place], take.operation == .take else { return nil }
        let values: [String] = take.writes.map(\.text)
        let words: [Substring] = take.text.split { !$0.isLetter && !$0.isNumber && $0 != "_" }
        return run.last(before: place) { line, at in
            guard line.operation == .put else { return false }
            if line.reads.contains(where: { values.contains($0.text) }) { return true }
            // A constant or the result of a comparison is no operand.
            let isSignal = values.allSatisfy { Bool($0) != nil || line.text.hasSuffix($0) }
            let channel = line.text.prefix { $0 != "<" }.split { $0 == " " || $0 == "." }.last
            return isSignal && at.request == place.request && channel.map(words.contains) == true
        }
    }

    /// For the last line of a call of `Ready`, where a member of its result was made.
    func maker(of member: String, returnedAt exit: Place) -> Origin {
        origin(of: Trace.Value(returnedAt: exit.line).selecting(member), at: exit)
            ?? Origin(place: exit)
    }

    private func lastWrite(of value: Trace.Value, before place: Place) -> (Place, Trace.Value)? {
        guard !value.path.isEmpty, let trace = run.trace(place.request) else { return nil }
        // The lines that are waiting for this call have not written anything yet.
        let waiting = place.line < trace.lines.count ? trace.callers(of: place.line) : []
        func part(_ write: Trace.Value) -> Trace.Value {
            write.member(containing: value).map(write.selecting) ?? write
        }
        func write(_ line: Trace.Line?) -> Trace.Value? {
            line?.writes.last { $0.overlaps(value) && ($0.field == nil || part($0).isChange) }
        }
        let key: Trace.Key? = value.field?.contains(".") == false ? nil : .write(value.root)
        let found = run.last(before: place, with: key) { line, at in
            write(line) != nil && !(at.request == place.request && waiting.contains(at.line))
        }
        guard let found, let last = write(run[found]) else { return nil }
        if part(last).path != value.path || part(last).text == value.text
            || value.name.hasPrefix("len(") || value.text.isEmpty
        {
            return (found, last)
        }
        // A write may be missing from the traces, and then the one before it is not the answer.
        if value.field != nil { return value.members.isEmpty ? nil : (found, last) }
        // Each pass of a loop has its own variable, which a goroutine may read much later.
        let pass = run.last(before: found, since: found.request) { line, _ in
            line.number == run[found]?.number && write(line).map(part)?.text == value.text
        }
        return (pass ?? found, write(run[pass ?? found]) ?? last)
    }

    /// Where a struct that a line has in hand, or one of its members, was made.
    private func maker(of whole: String, _ member: String?, at place: Place, _ hops: Int) -> Origin
    {
        let here = Origin(place: place, member: member)
        guard whole.hasPrefix("{"), hops > 0, let line = run[place],
            let trace = run.trace(place.request)
        else { return here }
        if let read = line.reads.first(where: { $0.text == whole }),
            let found = origin(of: member.map(read.selecting) ?? read, at: place, hops: hops - 1)
        {
            return found
        }
        // A handler fills in its reply through a pointer, and so may a helper.
        let isReply = line.operation != .send && !line.receivers.isEmpty || line.call == nil
        let setter = trace.lines.indices.last { index in
            member != nil && trace.lines[index].thread == line.thread
                && trace.lines[index].writes.contains {
                    $0.local != nil && $0.lastName.dropFirst() == member ?? ""
                }
                && (isReply && index <= place.line || trace.callers(of: index).contains(place.line))
        }
        return setter.map { Origin(place: Place(place.request, $0)) } ?? here
    }

    /// The line that made a line's call or started its goroutine, perhaps many requests earlier.
    func caller(of place: Place) -> Place? {
        guard let line = run[place] else { return nil }
        if let caller = line.caller { return Place(place.request, caller) }
        if line.start != place.line { return caller(of: Place(place.request, line.start)) }
        if line.kind != .call, let call = line.call {
            return run.last(before: place, with: .entry(call)) { other, _ in
                other.call == call && other.kind == .call
            }.flatMap(caller)
        }
        guard let location = line.startedAt else { return nil }
        let starts = run.lines(before: place, since: place.request, limit: 9) { other, _ in
            other.operation == .spawn && other.location == location
        }
        let arguments = Set(line.writes.map(\.text))
        return starts.first { arguments.isSubset(of: run[$0]?.reads.map(\.text) ?? []) }
            ?? starts.first
    }

    /// The line that sent a struct, if a line has got it from the network.
    private func sender(of value: Trace.Value, at place: Place) -> Place? {
        guard run[place]?.start == place.line, !value.members.isEmpty,
            let sender = sender(to: place.request, text: value.text),
            let sent = run.trace(sender.request)?.sent
        else { return nil }
        let isSent = sent.contains { fields in
            value.members.allSatisfy { name, text in
                fields.contains { $0.name == name && ($0.text == text || text.hasPrefix("{")) }
            }
        }
        return isSent || sent.isEmpty && place.line == 0 ? sender : nil
    }

    /// The line that sent the message which a request delivered.
    func sender(to request: Int, text: String? = nil) -> Place? {
        guard let number = run.requests[request].delivered,
            let source = run.requests[..<request].lastIndex(where: { $0.sent.contains(number) }),
            source >= run.horizon, let lines = run.trace(source, window: 400)?.lines
        else { return nil }
        let receiver = Int(run.requests[request].node.rawValue)
        let sends = lines.indices.filter { lines[$0].receivers.contains(receiver) }
        let reader = (sends.isEmpty ? Array(lines.indices) : sends).last { index in
            lines[index].reads.contains { $0.text == text }
        }
        return (reader ?? sends.last ?? lines.lastIndex { $0.thread == 1 }).map {
            Place(source, $0)
        }
    }

    /// For a term, a vote, a log or a snapshot that is not the same after a restart: its last
    /// change before that restart, and the last save.
    package func loss(of value: Trace.Value, in request: Int) -> (change: Place, save: Place?)? {
        let start = Place(request, 0)
        guard run.requests[request].isRestart, let trace = run.trace(request),
            let restored = RaftVariable.persistent.flatMap(trace.fields(holding:)).last(where: {
                $0.field == value.field
            }),
            let change = run.last(
                before: start,
                where: { line, _ in line.writes.contains { $0.field == value.field && $0.isChange }
                }
            ),
            run[change]?.writes.last(where: { $0.field == value.field })?.text != restored.text
        else { return nil }
        return (change, run.last(before: start) { line, _ in line.operation == .save })
    }

    /// The line that scheduled the background task which a request runs.
    package func scheduler(of request: Int) -> Place? {
        let (node, name) = (run.requests[request].node, run.requests[request].store?.ran?.name)
        // The requests that have scheduled the waiting tasks of that kind, oldest first.
        var queue: [Int] = []
        for index in 0..<request where run.requests[index].node == node {
            guard let store = run.requests[index].store else { continue }
            if store.ran?.name == name { queue = Array(queue.dropFirst()) }
            let count = store.tasks.count { $0 == name }
            queue = queue.suffix(count) + repeatElement(index, count: max(0, count - queue.count))
        }
        return run.last(before: Place(queue.first ?? request, .max)) { line, _ in
            line.operation == .schedule
        }
    }
}
