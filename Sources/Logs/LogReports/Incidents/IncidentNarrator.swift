import Incidents
import Localization
import Narrators

/// The sentences of an incident, for the text, the screen and the page.
package struct IncidentNarrator: Localizing {
    package typealias Event = Incident.Event

    /// A period without a leader, or a problem that needs fixing.
    package struct Mark {
        package var cause: Event
        package var gap: Incident.Gap?

        package var time: Double { gap?.lastWrite ?? cause.time }
    }

    /// One line of the explanation: a label (a location in a log, or a kind) and its text.
    package struct LabeledRow {
        package var label: String
        package var text: String
        package var isLine: Bool

        package init(label: String, text: String, isLine: Bool = false) {
            (self.label, self.text, self.isLine) = (label, text, isLine)
        }
    }

    package let incident: Incident
    package let l10n: Localizer

    package init(_ incident: Incident, l10n: Localizer) {
        (self.incident, self.l10n) = (incident, l10n)
    }

    package var marks: [Mark] {
        let gaps = incident.gaps.map { Mark(cause: $0.cause, gap: $0) }
        return (gaps + incident.problems.map { Mark(cause: $0) }).sorted { $0.time < $1.time }
    }

    /// The mark to report first. If no leader was ever elected, a misconfiguration is the reason.
    package var worst: Mark? {
        let problem = incident.problems.first.map { Mark(cause: $0) }
        let severe: [Event.Kind?] = [.lostEntries, .corrupted, .diskIsFull, .quotaIsReached]
        let kind = problem?.cause.kind
        if severe.contains(kind)
            || incident.leaderCount == 0 && kind ?? .clockDiffers != .clockDiffers
                && kind != incident.worstGap?.cause.kind
        {
            return problem
        }
        return incident.worstGap.map { Mark(cause: $0.cause, gap: $0) } ?? problem
    }

    /// The event to report if no leader was lost: a member's longest absence, or else a leadership
    /// transfer.
    var notableEvent: Event? {
        let kinds: [Event.Kind] = [
            .killed, .gone, .leaves, .unreachable, .cutOff, .linkFails, .stoodStill, .waitedForDisk,
            .asksInVain, .isLate, .isIgnored,
        ]
        return incident.events.filter { kinds.contains($0.kind) }
            .max {
                $0.seconds ?? ($0.count == nil ? .infinity : 0) < $1.seconds
                    ?? ($1.count == nil ? .infinity : 0)
            } ?? incident.events.last { $0.kind == .handsOver }
    }

    /// The answer as one sentence, without its final period.
    package func answer(_ mark: Mark?) -> String {
        let answer = mark.map(headline) ?? healthyAnswer
        guard let group = incident.group else { return answer }
        return say(
            incident.settings.system == .etcd ? "incident.cluster" : "incident.group",
            "group" => group, "answer" => answer)
    }

    private var healthyAnswer: String {
        if let notableEvent {
            return say(
                "incident.answer.but",
                "time" => timeOfDay(notableEvent.time), "event" => sentence(notableEvent))
        }
        let elections = incident.events.filter { $0.kind == .leads }
        if incident.beginsWithElection, let first = elections.first {
            return say(
                "incident.answer.elected", "who" => list(first.who), "time" => timeOfDay(first.time)
            )
        }
        let leaders = Set(elections.flatMap(\.who))
        return leaders.isEmpty
            ? say("incident.answer.noElection")
            : say("incident.answer.well", "who" => list(leaders.sorted()))
    }

    private func headline(_ mark: Mark) -> String {
        let reason = reason(mark.cause)
        guard let gap = mark.gap else { return reason }
        if gap.occurrences > 1 {
            return say("incident.answer.again", "number" => gap.occurrences, "reason" => reason)
        }
        let time = timeOfDay(gap.lastWrite)
        if gap.end == nil {
            return say(
                gap.isUpperBound ? "incident.answer.unseen" : "incident.answer.open",
                "time" => time, "reason" => reason)
        }
        if !hasLength(gap) {
            return say("incident.answer.change", "time" => time, "reason" => reason)
        }
        return say(
            "incident.answer.gap",
            "seconds" => length(of: gap, from: gap.lastWrite), "reason" => reason)
    }

    func sentence(_ gap: Incident.Gap) -> String {
        let reason = reason(gap.cause)
        guard gap.end != nil else { return say("incident.openGap", "reason" => reason) }
        if !hasLength(gap) { return reason }
        let seconds = length(of: gap, from: gap.start)
        guard gap.start - gap.lastWrite > 0.1 else {
            return say("incident.plainGap", "seconds" => seconds, "reason" => reason)
        }
        let writes = length(of: gap, from: gap.lastWrite)
        return say("incident.gap", "seconds" => seconds, "writes" => writes, "reason" => reason)
    }

    /// Whether the logs show how long the gap lasted.
    private func hasLength(_ gap: Incident.Gap) -> Bool {
        gap.cause.kind != .replaced
            && (gap.cause.kind != .unknown && !gap.isLowerBound
                || gap.seconds(until: incident.end) >= 0.1)
    }

    /// Whether no line shows when a member was killed.
    private func hasUnknownTime(_ event: Event) -> Bool {
        event.kind == .killed && event.latestTime != nil
    }

    /// The last part of an event's message keys.
    private func name(of event: Event) -> String {
        if event.isOneSided { return "majoritySilent" }
        if event.clues.contains(where: { $0.kind == .hasExpired }) { return "expired" }
        let isSealed = !event.parts.isEmpty && event.parts.allSatisfy { $0.kind == .sealed }
        return isSealed ? "majoritySealed" : event.kind.rawValue
    }

    private func length(of gap: Incident.Gap, from start: Double) -> String {
        let seconds = (gap.end ?? incident.end) - start
        if incident.hasWholeSeconds, seconds < 1 { return say("incident.moment") }
        let time = durationText(seconds)
        // The leader may have been silent long before any log mentioned it.
        if gap.cause.kind == .unknown || gap.isLowerBound, !gap.isUpperBound {
            return say("incident.atLeast", "time" => time)
        }
        if gap.isUpperBound, seconds > 0.1 { return say("incident.upTo", "time" => time) }
        return gap.cause.isEstimated || gap.isCoarse
            ? say("incident.about", "time" => time) : time
    }

    // MARK: Events

    func reason(_ event: Event) -> String {
        let name = name(of: event)
        return text(MessageKey(stringLiteral: "incident.reason.\(name)"), event) ?? sentence(event)
    }

    package func sentence(_ event: Event) -> String {
        let name = event.kind == .leads && event.term != nil ? "leadsTerm" : event.kind.rawValue
        return text(MessageKey(stringLiteral: "incident.story.\(name)"), event)
            ?? text(MessageKey(stringLiteral: "incident.reason.\(name)"), event) ?? name
    }

    package func detail(_ event: Event) -> String? {
        if hasUnknownTime(event) { return say("incident.detail.unseen") }
        if event.kind == .killed, let text = event.text { return text }
        guard !event.other.isEmpty || [.killed, .stoodStill, .cutOff].contains(event.kind) else {
            return nil
        }
        return text(MessageKey(stringLiteral: "incident.detail.\(event.kind.rawValue)"), event)
    }

    package func advice(on event: Event) -> LabeledRow? {
        guard !hasUnknownTime(event) else { return nil }
        let name = event.isOneSided ? event.kind.rawValue : name(of: event)
        let other =
            incident.settings.system == .etcd
            ? nil : text(MessageKey(stringLiteral: "incident.generic.\(name)"), event)
        return (other ?? text(MessageKey(stringLiteral: "incident.advice.\(name)"), event)).map {
            LabeledRow(label: say("incident.whatHelps"), text: $0)
        }
    }

    package func row(_ event: Event) -> LabeledRow {
        let text = [sentence(event), detail(event)].compactMap(\.self).joined(separator: ": ")
        return LabeledRow(
            label: timestamp(event.time, isEstimated: event.isEstimated),
            text: "\(text) (\(event.location?.text ?? ""))")
    }

    package func row(_ gap: Incident.Gap) -> LabeledRow {
        LabeledRow(
            label: timestamp(gap.lastWrite, isEstimated: gap.cause.isEstimated),
            text: "\(sentence(gap)) (\(gap.cause.location?.text ?? ""))")
    }

    package func label(of state: Incident.Span.State) -> String {
        say(.member("\(state)", of: "incident.state"))
    }

    /// The log lines that are evidence for an event, and what they leave unknown.
    package func reasons(for event: Event) -> [LabeledRow] {
        var reasons = event.clues.prefix(8).map { clue in
            var detailed = event
            (detailed.who, detailed.other, detailed.seconds) = (
                [clue.who], clue.other.map { [$0] } ?? [], clue.seconds
            )
            detailed.isEstimated = false
            let text = text(
                MessageKey(stringLiteral: "incident.clue.\(clue.kind.rawValue)"), detailed)
            return LabeledRow(
                label: clue.location.text,
                text: text ?? say("incident.clue.said", "who" => clue.who),
                isLine: true)
        }
        let parts = (event.parts.isEmpty ? [event] : event.parts).filter { $0.text == nil }
        for kind in Event.Kind.allCases {
            guard var part = parts.first(where: { $0.kind == kind }) else { continue }
            part.who = parts.filter { $0.kind == kind }.flatMap(\.who).sorted()
            if let open = text(MessageKey(stringLiteral: "incident.open.\(kind.rawValue)"), part) {
                reasons.append(LabeledRow(label: say("incident.notKnown"), text: open))
            }
        }
        let undated = parts.filter(hasUnknownTime).flatMap(\.who).sorted()
        if !undated.isEmpty {
            let text = say("incident.undated", "who" => list(undated))
            reasons.append(LabeledRow(label: say("incident.notKnown"), text: text))
        }
        return reasons
    }

    /// Fills in a message with the event's details; nil if the catalog has no such message.
    private func text(_ phrase: MessageKey, _ event: Event) -> String? {
        let seconds = durationText(event.seconds ?? incident.end - event.time)
        let text = say(
            phrase, count: event.who.count,
            "who" => list(event.who),
            "other" => event.other.isEmpty ? say("incident.others") : list(event.other),
            "seconds" => event.isEstimated ? say("incident.about", "time" => seconds) : seconds,
            "time" => timeOfDay(event.time, tenths: false),
            "number" => event.count ?? 0, "term" => event.term ?? 0,
            "text" => event.text ?? say("incident.withheld"))
        return text == phrase.key ? nil : text
    }

    // MARK: Sizes and times

    package var system: String {
        incident.settings.product
            ?? say(.member(incident.settings.system.rawValue, of: "incident.system"))
    }

    var overview: String {
        let start = "\(date(incident.start)) \(timeOfDay(incident.start, tenths: false))"
        let end =
            (spansDays ? date(incident.end) + " " : "") + timeOfDay(incident.end, tenths: false)
        return say(
            "incident.size", count: incident.members.count,
            "system" => system, "from" => start, "to" => end)
    }

    package var total: String? {
        let seconds = incident.gaps.reduce(0) { $0 + $1.seconds(until: incident.end) }
        guard seconds > 0 else { return nil }
        if incident.gaps.contains(where: \.isUnbounded) {
            return say("incident.unseenGaps", "seconds" => durationText(seconds))
        }
        return say("incident.gaps", count: incident.gaps.count, "seconds" => sum(seconds))
    }

    /// The total time without writes; nil if it equals the time without a leader.
    var totalWithoutWrites: String? {
        guard incident.gaps.contains(where: { $0.start - $0.lastWrite > 0.1 }),
            !incident.gaps.contains(where: \.isUnbounded)
        else { return nil }
        let seconds = incident.gaps.reduce(0) { $0 + $1.secondsWithoutWrites(until: incident.end) }
        return say("incident.allWrites", "seconds" => sum(seconds))
    }

    private func sum(_ seconds: Double) -> String {
        let time = durationText(seconds)
        if incident.gaps.contains(where: \.isUpperBound) {
            return say("incident.upTo", "time" => time)
        }
        if incident.gaps.contains(where: \.isLowerBound) {
            return say("incident.atLeast", "time" => time)
        }
        return incident.gaps.contains(where: \.cause.isEstimated)
            ? say("incident.about", "time" => time) : time
    }

    package func durationText(_ seconds: Double) -> String {
        duration(seconds, hasWholeSeconds: incident.hasWholeSeconds)
    }

    /// The time of day by the log's own clock.
    package func timeOfDay(_ time: Double, tenths: Bool = true) -> String {
        let ticks = Int(
            ((time + incident.utcOffset + 86_400) * 10).rounded(tenths ? .toNearestOrEven : .down))
        let parts = [ticks / 36_000 % 24, ticks / 600 % 60, ticks / 10 % 60]
        let text = parts.map(twoDigits).joined(separator: ":")
        return tenths && !incident.hasWholeSeconds ? text + ".\(ticks % 10)" : text
    }

    /// The timestamp that starts a row of the story.
    package func timestamp(_ time: Double, isEstimated: Bool = false) -> String {
        (isEstimated ? "~" : " ") + (spansDays ? String(date(time).suffix(5)) + " " : "")
            + timeOfDay(time)
    }

    private var spansDays: Bool { date(incident.start) != date(incident.end) }

    package func date(_ time: Double) -> String {
        calendarDate(ofDay: Int(((time + incident.utcOffset) / 86_400).rounded(.down)))
    }
}

extension Incident.Location {
    package var text: String { "\(file):\(line)" }
}

private func twoDigits(_ number: Int) -> String { number < 10 ? "0\(number)" : "\(number)" }

/// A calendar date, computed from the number of days since 1970.
private func calendarDate(ofDay number: Int) -> String {
    let shifted = number + 719_468
    let era = shifted / 146_097
    let ofEra = shifted - era * 146_097
    let yearOfEra = (ofEra - ofEra / 1460 + ofEra / 36_524 - ofEra / 146_096) / 365
    let ofYear = ofEra - (365 * yearOfEra + yearOfEra / 4 - yearOfEra / 100)
    let shiftedMonth = (5 * ofYear + 2) / 153
    let day = ofYear - (153 * shiftedMonth + 2) / 5 + 1
    let month = shiftedMonth < 10 ? shiftedMonth + 3 : shiftedMonth - 9
    let year = yearOfEra + era * 400 + (month < 3 ? 1 : 0)
    let ofYearText = "\(twoDigits(month))-\(twoDigits(day))"
    // The journal's timestamps have no year.
    return year < 1975 ? ofYearText : "\(year)-\(ofYearText)"
}

extension Incident.Gap {
    /// A leader may be missing from the logs, and the outage may also go on after their end.
    fileprivate var isUnbounded: Bool { isUpperBound && end == nil }
}
