import ContentLibrary
import HelpSearch
import Incidents
import LogChecker
import LogReports

/// The logs of a real system, parsed for incidents while the log checker reads them.
final class IncidentLogs {
    let parser: IncidentLogParser
    /// The help entries for known log messages.
    private let entries: [HelpEntry]
    /// The name of the log, used if there is only one.
    private let name: String
    let isAnonymous: Bool
    private(set) var lineCount = 0

    init(_ paths: [String], isAnonymous: Bool = false) {
        let path = LogRotation.logs(of: paths).first?.last ?? "-"
        name = path == "-" ? "stdin" : path
        self.isAnonymous = isAnonymous
        // Use only symptoms whose title is a log message, and thus longer than `no leader`.
        let symptoms = HelpText.symptoms.filter { $0.title.count > 18 }
        entries = HelpText.ofSystems + symptoms
        parser = IncidentLogParser(
            messages: HelpText.ofSystems.map(\.phrases) + symptoms.map { [$0.title] },
            nameless: say("incident.nameless"))
    }

    var hasRead: Bool { parser.hasRead }

    func parseLine(_ line: ArraySlice<UInt8>, number: Int, file: String?) -> ArraySlice<UInt8>? {
        lineCount += 1
        return parser.read(line, number: number, of: file ?? name)
    }

    /// The first part of the logs that the parser could not read.
    private var exceededLimit: ExceededLimit? {
        if let place = parser.longPrefixLines.first {
            return ExceededLimit(.longPrefix, file: place.file, line: place.line)
        }
        return parser.unrecognizedFiles.first.map { ExceededLimit(.unknownFile, file: $0) }
    }

    /// - Parameter checked: the result of checking the rules against all lines at once.
    func report(checked: RunReport?, isAnonymous: Bool = false) -> IncidentReport {
        let isAnonymous = isAnonymous || self.isAnonymous
        let counted = parser.messages(isAnonymous: isAnonymous).sorted {
            ($1.value.count, $0.key) < ($0.value.count, $1.key)
        }
        let incidents = parser.incidents(isAnonymous: isAnonymous)
        var lives = LogReader()
        for lines in incidents.flatMap(\.incarnations) { lives.read(lines) }
        var worst = RunReport.worst(of: lives.reports) ?? checked
        worst?.note(checked?.exceededLimit)
        if let exceededLimit {
            worst = worst ?? RunReport()
            worst?.note(exceededLimit)
        }
        return IncidentReport(
            incidents: incidents, messages: counted.map { (entries[$0.key], $0.value) },
            checked: worst, lives: lives.reports, isAnonymous: isAnonymous, l10n: l10n,
            columns: TerminalSize.textColumns)
    }
}
