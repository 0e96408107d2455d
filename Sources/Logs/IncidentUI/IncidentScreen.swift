import Incidents
import Localization
import LogReports
import Narrators
import TerminalUI
import Visualizer

/// The state of the incident screen, and its key handling.
package struct IncidentScreen: Localizing {
    /// What a key asks the surrounding app to do.
    enum Request {
        case quit, suspend
        /// Shows a cluster on the main screen, then returns to this one.
        case open(Model)
        /// Like `open`, but shows the incident as the simulation reproduces it.
        case simulate
        case save(isAnonymous: Bool)
    }

    enum Page { case why, keys }

    /// An extra pane below the reasons.
    struct Panel {
        var title: String
        var note = ""
        var lines: [StyledLine]
        /// Keys for the last row, and what they do.
        var hints: [(key: String, text: String)] = []
    }

    private(set) var report: IncidentReport
    private(set) var narrator: IncidentNarrator
    private(set) var marks: [IncidentNarrator.Mark] = []
    /// The index of the mark that the headline describes.
    private(set) var mark: Int?
    /// The index of the selected event.
    private(set) var cursor = 0
    /// The index of the event on which the last jump to a mark landed.
    private var markedCursor: Int?
    /// How many times the period that the bands show has been halved.
    private(set) var zoom = 0
    private(set) var page: Page?
    private(set) var scroll = 0
    var isLive: Bool
    var notice: String?
    var panel: Panel?
    package var keyMap = KeyMap.standard
    var size = Size(width: 80, height: 24)

    package var l10n: Localizer { report.l10n }
    var incident: Incident { narrator.incident }
    var event: Incident.Event? { incident.events.dropFirst(cursor).first }
    var time: Double { event?.time ?? incident.end }
    package var clusterModel: Model? { IncidentMoment(narrator: narrator, cursor: cursor).model }

    package init(_ report: IncidentReport, isLive: Bool = false) {
        (self.report, self.isLive) = (report, isLive)
        narrator = report.narrator(of: report.reportedIncidents[0])
        show(incident)
        if isLive { go(to: .max) }
    }

    /// Takes an updated report. A cursor on the last event follows the logs; any other stays put.
    mutating func update(_ update: IncidentReport) {
        let (time, kind, isAtEnd) = (time, event?.kind, cursor >= incident.events.count - 1)
        (report, isLive) = (update, true)
        show(
            update.reportedIncidents.first { $0.group == incident.group }
                ?? update.reportedIncidents[0])
        let same = incident.events.firstIndex {
            $0.time > time || $0.time == time && $0.kind == kind
        }
        go(to: isAtEnd ? .max : same ?? .max)
    }

    mutating func handle(_ typed: Key) -> Request? {
        let key = keyMap.boundForm(of: typed)
        notice = nil
        let action = keyMap.action(of: key)
        if key == .endOfInput || key == .control("c") { return .quit }
        if action == .suspend { return .suspend }
        if let distance = distance(of: key) {
            if page == nil {
                go(to: cursor + distance)
            } else {
                scroll = max(0, min(scroll + distance, pageLines.count - size.height + 2))
            }
            return nil
        }
        switch key {
        case .resize, .background, .mouse: break
        case _ where page != nil, .escape: (page, scroll) = (nil, 0)
        case _ where action == .quit: return .quit
        case _ where action == .help: page = .keys
        case _ where action == .nextMark, .character("n"):
            go(toMark: (mark ?? -1) + (isBeforeMark ? 0 : 1))
        case _ where action == .previousMark, .character("N"):
            go(toMark: (mark ?? 0) - (isBeforeMark || isAtMark ? 1 : 0))
        case .character("w"): page = .why
        case .character("+"): zoom = min(zoom + 1, 12)
        case .character("-"): if window != (incident.start, incident.end) { zoom -= 1 }
        case .character("e"), .character("E"): return .save(isAnonymous: key == .character("E"))
        case .character("o"): return .simulate
        case .tab:
            let reported = report.reportedIncidents
            let current = reported.firstIndex { $0.group == incident.group } ?? 0
            show(reported[(current + 1) % reported.count])
        case .enter:
            if let clusterModel { return .open(clusterModel) }
            notice = say("incident.screen.noMoment")
        default: notice = say("incident.screen.noKey", "key" => key.name)
        }
        return nil
    }

    private func distance(of key: Key) -> Int? {
        switch key {
        case .down, .right, .character("j"), .character("s"): 1
        case .up, .left, .character("k"), .character("S"): -1
        case .pageDown: 10
        case .pageUp: -10
        case .end, .character("G"): 1 << 30
        case .home, .character("g"): -(1 << 30)
        case .mouse(let event) where event.kind == .wheelUp: -1
        case .mouse(let event) where event.kind == .wheelDown: 1
        default: nil
        }
    }

    private mutating func show(_ incident: Incident) {
        narrator = report.narrator(of: incident)
        (marks, mark, cursor) = (narrator.marks, nil, 0)
        let worst = narrator.worst
        if let index = marks.firstIndex(where: { $0.time == worst?.time }) { go(toMark: index) }
    }

    private mutating func go(to index: Int) {
        cursor = max(0, min(index, incident.events.count - 1))
        mark = marks.lastIndex { $0.time <= time + IncidentScreen.sameTime } ?? marks.indices.first
    }

    private mutating func go(toMark index: Int) {
        guard marks.indices.contains(index) else {
            notice = say("incident.screen.noMark")
            return
        }
        let (story, target) = (incident.events, marks[index])
        let exact = story.firstIndex {
            $0.kind == target.cause.kind && $0.location == target.cause.location
        }
        go(
            to: exact ?? story.firstIndex {
                $0.time >= target.time - IncidentScreen.sameTime && $0.kind != .leads
                    || $0.time >= target.gap?.end ?? .infinity
            } ?? .max)
        mark = index
        markedCursor = cursor
    }

    /// Members that go down within this many seconds count as one event.
    private static let sameTime = 0.15

    private var isBeforeMark: Bool { !isAtMark && mark.map { time < marks[$0].time } ?? false }

    /// Whether the selected event belongs to the mark that the headline describes.
    var isAtMark: Bool {
        guard let mark = mark.map({ marks[$0] }) else { return false }
        let end = mark.gap.map { $0.end ?? .infinity } ?? mark.time
        return cursor == markedCursor || time >= mark.time - IncidentScreen.sameTime && time <= end
    }

    /// The period that the bands show: the current mark and the time around it.
    var window: (start: Double, end: Double) {
        let gap = mark.flatMap { marks[$0].gap }
        let seconds = gap?.secondsWithoutWrites(until: incident.end) ?? 0
        let usual = min(
            max(30 * incident.settings.likelyElectionTimeout, 3 * seconds),
            incident.end - incident.start)
        let length = usual * Double(sign: .plus, exponent: -zoom, significand: 1)
        guard length < incident.end - incident.start else { return (incident.start, incident.end) }
        var middle = (gap?.lastWrite ?? time) + seconds / 2
        if abs(time - middle) > length / 2 { middle = time }
        let start = max(incident.start, min(middle - length / 2, incident.end - length))
        return (start, start + length)
    }

    /// The reasons for the current mark, or for the selected event if it lies outside that mark.
    var reasons: [IncidentNarrator.LabeledRow] {
        guard isAtMark, let cause = mark.map({ marks[$0].cause }) else {
            return event.map(narrator.reasons) ?? []
        }
        return narrator.reasons(for: cause) + [narrator.advice(on: cause)].compactMap(\.self)
    }

    var pageLines: [String] {
        var blocks: [IncidentReport.Block]
        if page == .keys {
            let rows = say("incident.screen.help").split(separator: "\n").map { line in
                let parts = line.split(separator: "  ").map(String.init)
                return IncidentNarrator.LabeledRow(label: parts.first ?? "", text: parts.last ?? "")
            }
            blocks = [
                .rows(rows + (panel?.hints ?? []).map { .init(label: $0.key, text: $0.text) }),
                .paragraph(say("incident.estimated")),
            ]
        } else {
            let title = isAtMark ? nil : event.map(narrator.sentence)
            blocks = [.paragraph(title ?? narrator.answer(mark.map { marks[$0] })), .rows(reasons)]
            let verdict = report.verdict(isWhole: false).map { block -> IncidentReport.Block in
                guard case .answer(let text) = block else { return block }
                return .paragraph(text)
            }
            blocks.insert(contentsOf: verdict, at: report.isBroken ? 0 : blocks.count)
            blocks += report.messageExplanations
        }
        return IncidentText.text(of: blocks, columns: min(100, size.width - 2)).split(
            separator: "\n", omittingEmptySubsequences: false
        ).map(String.init)
    }
}
