/// Merges the traces of one cluster, one file for each server, into one log in time order.
package struct ServerLogMerger {
    private struct Source {
        var lines: LogLineSplitter
        var next: LogLineSplitter.Line?
        /// When the next line was written. A line without a time inherits the previous line's.
        var time = -Double.infinity
        /// The number of the file's current run. A server start with a time long before the
        /// previous line's begins the next run.
        var run = 0
        /// How far the file's clock is ahead of the first file's.
        var clockOffset = 0.0

        mutating func advance() {
            next = lines.next()
            next?.clockOffset = clockOffset
            guard let next, let (verb, logged) = TraceReader.head(of: LineFields(next.bytes)),
                let time = logged.map({ $0 - clockOffset })
            else { return }
            if verb == TraceKeyword.boot, LogLocation.startsNextRun(time, after: self.time) {
                run += 1
            }
            self.time = time
        }
    }

    /// The indexes of the logs that are merged. The others begin without any server's event.
    package let mergedLogs: [Int]
    private var sources: [Source]
    private var count = 0
    /// Where the line that was returned last comes from.
    private var origin = (file: 0, line: 0)
    /// How many lines are read to find out which server a file belongs to.
    private static let firstLines = 5_000

    /// - Returns: nil if a file covers several servers, two files cover the same one, a file has
    ///   no times, or there is only one server. The files are then read as separate logs, and no
    ///   lines are lost.
    package init?(_ logs: inout [LogLineSplitter]) {
        guard logs.count > 1 else { return nil }
        var names = ServerNames()
        var known: Set<ServerID> = []
        var merged: [Int] = []
        var clocks = ClockOffsetEstimator(count: logs.count)
        for index in logs.indices {
            var reader = TraceReader()
            var own: Set<ServerID> = []
            for line in logs[index].peek(ServerLogMerger.firstLines) {
                guard let event = reader.read(LineFields(line.bytes), line, &names) else {
                    continue
                }
                if case .cluster = event.kind { continue }
                if case .limits = event.kind { continue }
                guard event.location.time != nil else { return nil }
                own.insert(event.server)
                clocks.note(event, in: index)
            }
            if own.isEmpty { continue }
            guard own.count == 1, known.isDisjoint(with: own) else { return nil }
            known.formUnion(own)
            merged.append(index)
        }
        guard merged.count > 1 else { return nil }
        let offsets: [Double] = clocks.offsets()
        mergedLogs = merged
        sources = merged.map { [logs] in Source(lines: logs[$0], clockOffset: offsets[$0]) }
        for index in sources.indices { sources[index].advance() }
    }

    /// Reads on to find where lines of the merged log come from: the file's index, and the line
    /// number in that file.
    package mutating func origins(of lines: Set<Int>) -> [Int: (file: Int, line: Int)] {
        var found: [Int: (file: Int, line: Int)] = [:]
        while found.count < lines.count, next() != nil {
            if lines.contains(count) { found[count] = origin }
        }
        return found
    }

    /// The earliest remaining line; in a tie, the one from the first file.
    mutating func next() -> LogLineSplitter.Line? {
        let open = sources.indices.filter { sources[$0].next != nil }
        guard
            let index = open.min(by: {
                (sources[$0].run, sources[$0].time) < (sources[$1].run, sources[$1].time)
            }), let line = sources[index].next
        else { return nil }
        sources[index].advance()
        count += 1
        origin = (mergedLogs[index], line.number)
        return LogLineSplitter.Line(
            number: count, bytes: line.bytes, isCut: line.isCut, clockOffset: line.clockOffset)
    }
}
