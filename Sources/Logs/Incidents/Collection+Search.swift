import RaftCore

/// Binary search in chronological lists: a log may hold a million events.
extension Array {
    func last(upTo limit: Double, by time: (Element) -> Double) -> Element? {
        self[..<partitioningIndex { time($0) > limit }].last
    }

    func between(_ start: Double, _ end: Double, by time: (Element) -> Double) -> SubSequence {
        let first = partitioningIndex { time($0) >= start }
        return self[first..<Swift.max(first, partitioningIndex { time($0) > end })]
    }
}

extension [TimedLogRecord] {
    func between(_ start: Double, _ end: Double = .infinity) -> SubSequence {
        between(start, end, by: \.time)
    }
}

extension BidirectionalCollection<TimedLogRecord> {
    func has(_ kind: LogRecord.Kind) -> Bool { contains { $0.kind == kind } }
    func all(_ kind: LogRecord.Kind) -> [TimedLogRecord] { filter { $0.kind == kind } }
    func earliest(_ kind: LogRecord.Kind) -> TimedLogRecord? { first { $0.kind == kind } }
}
