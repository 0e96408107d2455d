/// The timestamp of a log line, in any of the formats that servers use.
struct LogTimestamp {
    /// Seconds since 1970 in UTC. If the line has no year, 1970 is assumed.
    var time: Double
    /// How many seconds the log's time zone is ahead of UTC.
    var utcOffset = 0.0
    /// Whether it has whole seconds only.
    var isCoarse: Bool
    var range: Range<Int>

    /// How many bytes at the start of a line are searched for the timestamp.
    private static let searchLimit = 240

    init?(_ bytes: ArraySlice<UInt8>) {
        let end = min(bytes.endIndex, bytes.startIndex + LogTimestamp.searchLimit)
        var index = bytes.startIndex
        while index < end {
            if bytes[index] == 0x3A, let stamp = LogTimestamp(around: index, in: bytes) {
                self = stamp
                return
            }
            index += 1
        }
        // In JSON with sorted fields, the time comes late in the line.
        let whole = LogLineBytes(bytes)
        if bytes.first == UInt8(ascii: "{"),
            let late = whole.field("ts") ?? whole.field("timestamp"),
            let stamp = LogTimestamp(late.bytes.prefix(40))
        {
            self = stamp
            return
        }
        guard let text = LogLineBytes(bytes.prefix(LogTimestamp.searchLimit)).field("ts"),
            let seconds = Double(
                String(decoding: text.bytes.prefix { 46...57 ~= $0 }, as: UTF8.self)),
            seconds < 1e11
        else { return nil }
        (time, isCoarse) = (seconds, false)
        range = text.bytes.startIndex..<text.bytes.startIndex
    }

    /// - Parameter colon: the index of the first colon in `15:03:09`.
    private init?(around colon: Int, in bytes: ArraySlice<UInt8>) {
        let start = colon - 2
        func number(_ index: Int, _ count: Int) -> Int? {
            guard index >= bytes.startIndex, index + count <= bytes.endIndex else { return nil }
            var value = 0
            for digit in bytes[index..<(index + count)] {
                // The journal pads a one-digit day with a space: ` 3`.
                if digit == 32, value == 0 { continue }
                guard 48...57 ~= digit else { return nil }
                value = value * 10 + Int(digit - 48)
            }
            return value
        }
        guard start > bytes.startIndex, colon + 6 <= bytes.endIndex, bytes[colon + 3] == 0x3A,
            let hour = number(start, 2), let minute = number(colon + 1, 2),
            let second = number(colon + 4, 2), hour < 24
        else { return nil }
        var end = colon + 6
        var fraction = 0.0
        isCoarse = true
        if end < bytes.endIndex, bytes[end] == 0x2E || bytes[end] == 0x2C {
            var unit = 0.1
            end += 1
            while end < bytes.endIndex, 48...57 ~= bytes[end] {
                fraction += Double(bytes[end] - 48) * unit
                unit /= 10
                end += 1
                isCoarse = false
            }
        }
        var first = start - 11
        let days: Int
        if let year = number(start - 11, 4), let month = number(start - 6, 2),
            let day = number(start - 3, 2), year > 1970
        {
            days = LogTimestamp.days(year, month, day)
        } else if start - 7 >= bytes.startIndex, let day = number(start - 3, 2),
            let month = LogTimestamp.months.firstIndex(of: Array(bytes[(start - 7)..<(start - 4)]))
        {
            days = LogTimestamp.days(1970, month + 1, day)
            first = start - 7
        } else if let month = number(start - 5, 2), let day = number(start - 3, 2), month > 0 {
            // `I260104 12:52:46` with a year, `I0104 12:52:46` without.
            let year = number(start - 7, 2).map { 2000 + $0 }
            days = LogTimestamp.days(year ?? 1970, month, day)
            first = start - (year == nil ? 5 : 7)
        } else {
            return nil
        }
        range = max(first, bytes.startIndex)..<end
        time = Double(days * 86_400 + hour * 3600 + minute * 60 + second) + fraction
        readZone(bytes[end...])
    }

    /// `+08:00`, `+0100` or ` +08:00`.
    private mutating func readZone(_ bytes: ArraySlice<UInt8>) {
        var text = bytes.prefix(7)
        if text.first == 32 { text.removeFirst() }
        guard let sign = text.popFirst(), sign == 0x2B || sign == 0x2D else { return }
        let digits = text.prefix(5).filter { $0 != 0x3A }.prefix(4)
        guard digits.count == 4, let value = Int(String(decoding: digits, as: UTF8.self)) else {
            return
        }
        let hours: Int = value / 100
        let minutes: Int = value % 100
        let seconds: Int = hours * 3600 + minutes * 60
        utcOffset = Double(sign == 0x2D ? -seconds : seconds)
        time -= utcOffset
    }

    /// Moves a time without a year into the year that brings it closest to `other`.
    static func time(_ time: Double, near other: Double) -> Double {
        let year = 1970 + Int(((other - time) / (365.25 * 86_400)).rounded())
        let month = time < Double(days(1970, 3, 1) * 86_400) ? 1 : 3
        return time + Double((days(year, month, 1) - days(1970, month, 1)) * 86_400)
    }

    /// Times before this one have no year.
    static let firstDated = 5.0 * 365 * 86_400

    /// Days since 1970 in the Gregorian calendar.
    private static func days(_ year: Int, _ month: Int, _ day: Int) -> Int {
        let year = month > 2 ? year : year - 1
        let era = year / 400
        let ofEra = year - era * 400
        let ofYear = (153 * (month > 2 ? month - 3 : month + 9) + 2) / 5 + day - 1
        return era * 146_097 + ofEra * 365 + ofEra / 4 - ofEra / 100 + ofYear - 719_468
    }

    private static let months: [[UInt8]] = [
        "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec",
    ].map { Array($0.utf8) }
}
