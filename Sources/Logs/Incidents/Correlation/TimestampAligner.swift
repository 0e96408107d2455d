/// Refines timestamps by comparing logs: what several servers log about one election happened at
/// the same moment.
enum TimestampAligner {
    /// - Parameter records: in the order in which they were written.
    /// - Returns: a record for each clock that was corrected.
    static func align(_ records: [TimedLogRecord]) -> [TimedLogRecord] {
        let sightings = records.filter {
            ($0.kind == .leader || $0.kind == .follows) && $0.content.number != nil
        }
        let elections = Dictionary(grouping: sightings) {
            [$0.incarnation, $0.content.number ?? 0]
        }
        .sorted { $0.key.lexicographicallyPrecedes($1.key) }.map(\.value)
        let clocks = correctClocks(of: records, by: elections)
        guard records.contains(where: { $0.slack > 0 }) else { return clocks }
        for election in elections {
            guard let won = election.earliest(.leader) else { continue }
            // A member that was down learns of the election later. The margin keeps rounding errors
            // from making two consecutive seconds overlap.
            let near = election.filter { abs($0.time - won.time) < $0.slack + won.slack - 1e-6 }
            guard let earliest = near.map({ $0.time - $0.slack }).max(),
                let latest = near.map({ $0.time + $0.slack }).min(), earliest <= latest
            else { continue }
            for record in near {
                (record.time, record.slack) = ((earliest + latest) / 2, (latest - earliest) / 2)
            }
        }
        keepOrder(records)
        return clocks
    }

    /// Corrects each clock that differs from the others by the same offset in most elections.
    private static func correctClocks(
        of records: [TimedLogRecord], by elections: [[TimedLogRecord]]
    ) -> [TimedLogRecord] {
        var offsets: [String: [(seconds: Double, record: TimedLogRecord)]] = [:]
        for election in elections {
            var seen: Set<String> = []
            let firsts = election.filter { seen.insert($0.writer).inserted }
            guard firsts.count > 2 else { continue }
            let middle = firsts.map(\.time).sorted()[(firsts.count - 1) / 2]
            for record in firsts {
                offsets[record.writer, default: []].append((record.time - middle, record))
            }
        }
        var found: [TimedLogRecord] = []
        for (writer, all) in offsets.sorted(by: { $0.key < $1.key }) {
            let (clockOffset, record) = all.sorted { $0.seconds < $1.seconds }[(all.count - 1) / 2]
            let tolerance = all.contains { $0.record.slack > 0 } ? 1 : 0.05
            let same = all.count { abs($0.seconds - clockOffset) <= tolerance }
            // If a server's time matches the others' even once, its clock is not to blame.
            guard same > 1, 2 * same >= all.count,
                all.allSatisfy({ abs($0.seconds) > 4 * tolerance })
            else { continue }
            for own in records where own.writer == writer { own.time -= clockOffset }
            found.append(
                TimedLogRecord(
                    LogRecord(.clockDiffers, seconds: abs(clockOffset)), time: record.time,
                    source: record.source, line: record.line))
            found.last?.writer = writer
        }
        return found
    }

    /// Adjusts times so that a later line of a log is not dated before an earlier one.
    private static func keepOrder(_ records: [TimedLogRecord]) {
        let pairs = zip(records, records.dropFirst()).filter {
            $0.source === $1.source && abs($0.time - $1.time) < 1
        }
        for (record, next) in pairs.reversed()
        where record.slack > next.slack && record.time > next.time {
            (record.time, record.slack) = (next.time, next.slack)
        }
        for (record, next) in pairs where next.slack > 0 { next.time = max(record.time, next.time) }
    }
}
