/// The unit of time that a log uses.
struct LogTimeUnit: Sendable {
    /// The unit in milliseconds, if the log states it.
    var declared: Double?
    /// The shortest time that a server waited before starting an election, in the log's unit.
    var shortestWait: Double?

    var isKnown: Bool { declared != nil || shortestWait != nil }
}

/// Converts a log's times to microseconds. If the log does not state its unit, the unit is inferred
/// from the fact that servers wait a few hundred milliseconds before starting an election.
struct LogClock {
    private let scale: Double
    private var last = 0.0
    /// The time that counts as zero, so that a time of day is not shown as a duration.
    private var origin: Double?
    /// The longest that a run can take, in milliseconds.
    private static let longestRun = 1e7

    init(_ unit: LogTimeUnit) {
        let wait = unit.shortestWait ?? 300
        // Milliseconds, seconds, tenths of milliseconds, microseconds, nanoseconds.
        scale =
            unit.declared ?? [1, 1_000, 0.1, 0.001, 0.000_001].min { one, other in
                LogClock.distance(wait * one) < LogClock.distance(wait * other)
            } ?? 1
    }

    private static func distance(_ wait: Double) -> Double {
        guard wait > 0 else { return 0 }
        return wait > 300 ? wait / 300 : 300 / wait
    }

    /// Microseconds since the origin. A line without a time comes 1 µs after the previous one.
    mutating func time(of location: LogLocation) -> Int {
        let logged = location.time.map { $0 * scale }
        if origin == nil, let logged { origin = logged > LogClock.longestRun ? logged : 0 }
        let time = logged.map { $0 - (origin ?? 0) } ?? last + 0.001
        if time.isFinite, time > last, time < 1e12 { last = time }
        return Int((last * 1_000).rounded())
    }
}

/// Finds a time of day, such as `19:14:38.600399`, anywhere in a log line.
enum TimeOfDay {
    /// Milliseconds since midnight; nil where the line has none.
    static func milliseconds(in line: ArraySlice<UInt8>) -> Double? {
        let colon = UInt8(ascii: ":")
        var index = line.startIndex + 2
        while index + 5 < line.endIndex {
            if line[index] == colon, line[index + 3] == colon,
                let hours = line[(index - 2)..<index].number,
                let minutes = line[(index + 1)..<(index + 3)].number
            {
                let rest = line[(index + 4)...].prefix { $0 == 0x2E || $0.isDigit }
                guard let seconds = rest.decimal else { return nil }
                return (Double(hours * 60 + minutes) * 60 + seconds) * 1_000
            }
            index += 1
        }
        return nil
    }
}
