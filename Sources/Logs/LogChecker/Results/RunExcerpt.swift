/// The part of a run around its first violation, kept while the log is read. It is enough to show
/// the violation and what led to it, however long the log is.
struct RunExcerpt: Sendable {
    /// One line. It is shared rather than copied, because most lines are soon dropped.
    final class Entry: Sendable {
        /// Nil for a line that is not an event.
        let event: ObservedEvent?
        let location: LogLocation
        /// The line's file, if several were read.
        let file: String?
        /// The line itself. It shares its bytes with the read buffer.
        let text: ArraySlice<UInt8>

        init(
            event: ObservedEvent? = nil, location: LogLocation, file: String? = nil,
            text: ArraySlice<UInt8>
        ) { (self.event, self.location, self.file, self.text) = (event, location, file, text) }
    }

    /// How many lines are kept before the violation, and how many after it.
    static let before = 20_000
    static let after = 5_000

    private(set) var entries: [Entry] = []
    /// The state of each server before the first entry; nil if it had not appeared yet or was down.
    private(set) var states: [ServerID: ServerState] = [:]
    /// Whether lines were dropped before the first entry, or after the last one.
    private(set) var omitsStart = false
    private(set) var omitsEnd = false
    private var room: Int?

    /// Stops dropping old lines, and keeps only a limited number of further ones.
    mutating func hold() {
        guard room == nil else { return }
        if entries.count > RunExcerpt.before { forget(entries.count - RunExcerpt.before) }
        room = RunExcerpt.after
    }

    mutating func append(_ entry: Entry) {
        if let left = room {
            guard left > 0 else {
                omitsEnd = true
                return
            }
            room = left - 1
        }
        entries.append(entry)
        // Drop half of the lines at once, so that most appends cost nothing.
        if room == nil, entries.count > 2 * RunExcerpt.before { forget(RunExcerpt.before) }
    }

    /// The events around a line of the log, without the other lines.
    func events(around line: Int, before: Int, after: Int) -> RunExcerpt {
        var part = self
        part.entries.removeAll { $0.event == nil }
        let count: Int = part.entries.count
        let index: Int = part.entries.firstIndex { $0.location.line >= line } ?? count
        if count > index + after {
            part.entries.removeLast(count - index - after)
            part.omitsEnd = true
        }
        if index > before { part.forget(index - before) }
        return part
    }

    private mutating func forget(_ count: Int) {
        omitsStart = true
        // Keep the latest state of each server.
        var seen: Set<ServerID> = []
        for entry in entries.prefix(count).reversed() {
            guard let event = entry.event, !seen.contains(event.server) else { continue }
            switch event.kind {
            case .state(let state): states[event.server] = state
            case .killed, .booted: states[event.server] = nil
            default: continue
            }
            seen.insert(event.server)
        }
        entries.removeFirst(count)
    }
}

/// Keeps the parts of one run that the user may want to view.
struct RunExcerptRecorder: Sendable {
    /// The lines around the first certain violation, or else the end of the run.
    private var excerpt = RunExcerpt()
    /// The lines around the first doubtful violation.
    private var doubtful: RunExcerpt?

    mutating func record(_ event: ObservedEvent, _ text: ArraySlice<UInt8>, of file: String?) {
        var event = event
        if event.location.time == nil { event.location.time = TimeOfDay.milliseconds(in: text) }
        append(RunExcerpt.Entry(event: event, location: event.location, file: file, text: text))
    }

    /// Keeps the current lines, because a violation was found.
    mutating func hold(isDoubtful: Bool) {
        if doubtful == nil, isDoubtful {
            doubtful = excerpt
            doubtful?.hold()
        }
        if !isDoubtful { excerpt.hold() }
    }

    mutating func note(_ line: LogLineSplitter.Line) {
        let time = LineFields(line.bytes.prefix(40)).leadingTime
        append(
            RunExcerpt.Entry(
                location: LogLocation(line: line.number, time: time), text: line.bytes))
    }

    private mutating func append(_ entry: RunExcerpt.Entry) {
        excerpt.append(entry)
        doubtful?.append(entry)
    }

    func excerpt(around cause: LogFinding?) -> RunExcerpt {
        cause?.isDoubtful == true ? doubtful ?? excerpt : excerpt
    }
}
