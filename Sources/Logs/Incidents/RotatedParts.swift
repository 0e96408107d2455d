/// The older parts of rotated logs. A log's lines are counted across its parts, but a report cites
/// the file that has the line.
package struct RotatedParts: Sendable {
    /// By the name of the log, oldest first. The suffix of `etcd.log.2.gz` is `.2.gz`.
    private var parts: [String: [(suffix: String, lineCount: Int)]] = [:]

    package init() {}

    package mutating func append(suffix: String, lineCount: Int, to log: String) {
        parts[log, default: []].append((suffix, lineCount))
    }

    package func isRotated(_ log: String) -> Bool { parts[log] != nil }

    /// - Parameter name: what the report calls the log.
    package func location(ofLine line: Int, in log: String, named name: String)
        -> Incident.Location
    {
        var line = line
        for part in parts[log] ?? [] {
            if line <= part.lineCount {
                return Incident.Location(file: name + part.suffix, line: line)
            }
            line -= part.lineCount
        }
        return Incident.Location(file: name, line: line)
    }
}
