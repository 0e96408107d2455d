/// A viewable part of a run, whatever log it comes from.
package struct RunWindow: Sendable {
    package struct Line: Sendable {
        /// The line's file, if several were read.
        package var file: String?
        package var observed: ObservedLine

        /// The line number in the log.
        package var number: Int { observed.number }
    }

    /// The names of the servers in the order in which they are shown.
    package private(set) var servers: [String] = []
    /// The same servers, as the trace lines name them.
    package let traceNames: [String]
    /// The states known before the first line, followed by the lines themselves.
    package private(set) var lines: [Line] = []
    /// Whether the log has more before the first line, and after the last one.
    package let omitsStart: Bool
    package let omitsEnd: Bool
    package internal(set) var report: RunReport
    private let excerpt: RunExcerpt
    let unit: LogTimeUnit

    /// The events around the first violation, or else the last ones. The log's other lines are
    /// left out, because they may be private.
    package func publicPart(before: Int, after: Int) -> RunWindow {
        let line = report.cause?.line ?? .max
        return RunWindow(
            excerpt.events(around: line, before: before, after: after), report, unit: unit)
    }

    /// The index of the last line at or before a finding; nil if it is outside the window.
    package func index(of finding: LogFinding) -> Int? {
        let index = lines.lastIndex { $0.number <= finding.line && $0.file == finding.file }
        return omitsEnd && index == lines.count - 1 ? nil : index
    }

    init(_ excerpt: RunExcerpt, _ report: RunReport, unit: LogTimeUnit) {
        self.report = report
        self.excerpt = excerpt
        self.unit = unit
        omitsStart = excerpt.omitsStart
        omitsEnd = excerpt.omitsEnd
        servers = RunWindow.members(of: excerpt).map(report.name(of:))
            .sorted { ($0.count, $0) < ($1.count, $1) }
        let traceNames = ServerNames.inTrace(servers)
        self.traceNames = traceNames
        let ids = report.names.map { servers.firstIndex(of: $0) }
        let text = TraceFormatter(names: traceNames)
        // The logs of several servers were read one after another, so sort them by time.
        let entries = excerpt.entries.sorted { ($0.location.time ?? 0) < ($1.location.time ?? 0) }
        let hasManyFiles = excerpt.entries.first?.file != excerpt.entries.last?.file
        let sorted = hasManyFiles ? entries : excerpt.entries
        var clock = LogClock(unit)
        let first = sorted.first?.location ?? LogLocation()
        let start = clock.time(of: first)
        func line(_ event: ObservedEvent?, at time: Int, _ entry: RunExcerpt.Entry) -> Line {
            let event = event?.renumbered { ids.indices.contains($0) ? ids[$0] ?? -1 : -1 }
            let command = event?.command(in: entry.text).map { String($0.prefix(24)) }
            return Line(
                file: entry.file,
                observed: ObservedLine(
                    number: entry.location.line, time: Int64(time),
                    text: event.map { text.line($0, command, from: entry.text) }
                        ?? TraceFormatter.note(entry.text),
                    meaning: event.map { .event($0, command: command) } ?? .note))
        }
        for (server, state) in excerpt.states.sorted(by: { $0.key < $1.key }) {
            let event = ObservedEvent(server: server, location: first, kind: .state(state))
            lines.append(
                line(event, at: start, RunExcerpt.Entry(location: state.location, text: [])))
        }
        lines += sorted.map { line($0.event, at: clock.time(of: $0.location), $0) }
    }

    /// All servers that the excerpt mentions.
    private static func members(of excerpt: RunExcerpt) -> Set<ServerID> {
        var members = Set(excerpt.states.keys)
        for entry in excerpt.entries {
            guard let event = entry.event else { continue }
            switch event.kind {
            case .cluster: continue
            case .sent(let message), .received(let message):
                members.formUnion([message.from, message.to])
            case .state(let state): if let vote = state.vote?.server { members.insert(vote) }
            default: break
            }
            members.insert(event.server)
        }
        return members
    }
}
