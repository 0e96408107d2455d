/// Detects torn lines: those that were cut off or printed into another line.
///
/// The last value of a cut line may lack its last digits, so it counts as unknown whenever the
/// earlier lines make that likely.
package struct TornLineDetector: Sendable {
    /// Whether the last line was torn.
    package var isTorn = false
    /// How many digits the last time had.
    var timeLength = 0
    /// The standard fields that each server's last complete state had, as a bit mask.
    private var fieldMasks = ByServer<Int>()
    /// How many states there were, and how many of them ended early after the same field.
    private var stateCount = 0
    private var shortForms: [Int: Int] = [:]
    /// The last state of each server as it was written.
    private var lines = ByServer<ArraySlice<UInt8>>()
    /// The lengths of the longest data and command hashes. Complete hashes are all equally long.
    private var longestData = 0
    private var longestCommand = 0

    /// Whether a state ends too early, so that its last field is unreliable.
    /// - Parameter mask: the standard fields that this state has.
    mutating func isCut(
        _ mask: Int, _ fields: LineFields, _ rest: Range<Int>, of server: ServerID
    ) -> Bool {
        guard !isTorn else { return false }
        let before = fieldMasks[server] ?? 0
        stateCount += 1
        // A state that has only the first fields of the previous one counts as torn, unless many
        // lines look like that.
        let isPrefix =
            mask != before
            && mask == before & ((1 << (Int.bitWidth - mask.leadingZeroBitCount)) - 1)
        if isPrefix { shortForms[mask, default: 0] += 1 }
        if isPrefix, shortForms[mask, default: 0] * 5 <= stateCount {
            isTorn = true
            return !rest.isEmpty
        }
        if !isPrefix { fieldMasks[server] = mask }
        guard let last = rest.last, let value = fields.value(last) else { return false }
        let line = lines[server]
        lines[server] = fields.bytes
        if !isWhole(fields, last) { return true }
        guard let line, fields.bytes.count < line.count,
            let known = line.value(of: fields.name(last)), known.count > value.count
        else { return false }
        return known.starts(with: value)
    }

    /// Whether a hash is as long as the others.
    mutating func isWhole(_ fields: LineFields, _ index: Int) -> Bool {
        let key = fields.key(index)
        guard key == TraceKeyword.data || key == TraceKeyword.kept || key == TraceKeyword.command,
            let value = fields.value(index)
        else { return true }
        // `kept` has an index before its hash.
        let count =
            value.splitOnce(at: UInt8(ascii: "/"))?.1.count
            ?? (key == TraceKeyword.kept ? 0 : value.count)
        if key == TraceKeyword.command {
            longestCommand = max(longestCommand, count)
            return count == longestCommand
        }
        // `data` and `kept` are the same kind of hash.
        longestData = max(longestData, count)
        return count == longestData
    }

    /// Splits two lines that were printed without a line break between them.
    package func split(_ fields: LineFields) -> (ArraySlice<UInt8>, ArraySlice<UInt8>)? {
        let verbs = fields.indices.dropLast().filter {
            fields.range($0).count < 8
                && TraceKeyword.begins(fields.word($0), before: fields[$0 + 1])
        }
        guard verbs.count > 1, verbs[1] > 1 else { return nil }
        let time = fields.range(verbs[1] - 1)
        let digits = fields.bytes[time].reversed().prefix { $0.isDigit || $0 == 0x2E }
        guard digits.count >= timeLength, timeLength > 0 else { return nil }
        let start = time.upperBound - timeLength
        return (fields.bytes[..<start], fields.bytes[start...])
    }
}

extension LineFields {
    /// Whether this line may be the wrapped rest of the previous one: it begins inside a state.
    package var isRestOfTrace: Bool {
        guard count > 0 else { return false }
        return count == 1 && self[0].number != nil
            || value(count - 1) != nil && indices.dropFirst().allSatisfy { value($0) != nil }
    }
}

extension ArraySlice<UInt8> {
    /// The value after ` name=`.
    fileprivate func value(of name: ArraySlice<UInt8>) -> ArraySlice<UInt8>? {
        var index = startIndex
        while let space = self[index...].firstIndex(of: 0x20) {
            index = space + 1
            let part = self[index...]
            guard part.count > name.count, part.starts(with: name),
                part[index + name.count] == UInt8(ascii: "=")
            else { continue }
            return part.dropFirst(name.count + 1).prefix { $0 > 0x20 }
        }
        return nil
    }
}
