import AttachCore
import AttachReports
import AttachTrials
import Localization
import Narrators
import RaftSim
import UIState
import Visualizer

/// Writes the parts of recorded steps that hold their source. AttachedSessions.md describes them.
package final class SourceRecorder {
    /// The steps that lack a trace, and those whose traces lack some lines.
    private var (missing, shortened): (Set<Int>, Set<Int>) = ([], [])
    private let run: TracedRun
    private var packing = TracePacking()
    /// The rest of the recording needs room too.
    private var totalRoom = SessionLimits.textBytes / 2

    package init(on adapter: (any Adapter)?) {
        run = TracedRun(on: adapter)
        run.isBrief = true
    }

    func parts(of requests: [NodeStep], _ finding: AttachFinding?, step: Int) -> [String] {
        let first = run.requests.count
        run.requests += requests.map { TracedRun.Request($0) }
        // A line of a script is limited, and quoting may make it twice as long.
        let limit = min(totalRoom, SessionLimits.lineBytes / 4)
        var (parts, used): ([String], Int) = ([], 0)
        for (request, index) in zip(run.requests[first...], first...) {
            let json = run.json(ofTrace: index)
            let (packed, templates) = packing.pack(json ?? [])
            let size = packed.utf8.count + templates.joined().count
            let cause: Int =
                request.isQuiet
                ? -3 : request.isRestart ? -2 : request.isTick ? -1 : request.delivered ?? 0
            let numbers: [Int] = [Int(request.node.rawValue), cause] + request.sent
            let head = "TRACE " + numbers.map(String.init).joined(separator: ",") + " "
            // Idle ticks must not take the room of what follows them.
            guard let json, used + size < (request.isQuiet ? limit / 2 : limit) else {
                missing.insert(step)
                parts.append(head + RecordedSource.gap)
                continue
            }
            if Trace(json: json, skipsLines: true).isCut { shortened.insert(step) }
            for template in templates { packing.define(template) }
            parts +=
                templates.map { "TEXT " + String(decoding: $0, as: UTF8.self) } + [head + packed]
            used += size
        }
        totalRoom -= used
        let focus = finding.flatMap {
            Evidence(of: $0, in: run, through: run.requests.count - 1).focus
        }
        return parts + (focus.map { ["FOCUS \($0.request),\($0.line)"] } ?? [])
    }

    /// Says which steps lack source.
    package func notes(_ l10n: Localizer) -> [String] {
        let starts = missing.filter { !missing.contains($0 - 1) }.sorted()
        let ends = missing.filter { !missing.contains($0 + 1) }.sorted()
        let steps = l10n.series(zip(starts, ends).map { $0 == $1 ? "\($0)" : "\($0)-\($1)" })
        let notes: [(Bool, String)] = [
            (run.trace(0) == nil, l10n.say("source.notSaved")),
            (!missing.isEmpty, l10n.say("source.missing", count: missing.count, "steps" => steps)),
            (!shortened.isEmpty, l10n.say("source.shortened", count: shortened.count)),
        ]
        return notes.filter(\.0).map(\.1)
    }
}

/// Reads the source back from a recording's steps.
package struct RecordedSource: Sendable {
    /// Stands for a trace that was left out.
    fileprivate static let gap = "-"
    private var packing = TracePacking()

    package init(_ history: History?) {
        guard let history else { return }
        for step in stride(from: 1, through: history.tipStepCount, by: 1) {
            guard let text = history.world.logLine(ofStep: step)?.text else { break }
            for template in RecordedStep(text).values(of: "TEXT") { packing.define(template.utf8) }
        }
    }

    private static func numbers(in part: Substring) -> [Int] {
        part.prefix { $0 != " " }.split(separator: ",").compactMap { Int($0) }
    }

    func requests(in text: String, step: Int) -> [TracedRun.Request] {
        ["SOURCE", "TRACE"].flatMap(RecordedStep(text).values).compactMap { part in
            let numbers = RecordedSource.numbers(in: part)
            let rest = part.drop { $0 != " " }.dropFirst()
            guard numbers.count >= 2, (1...AttachSetup.nodeCounts.upperBound).contains(numbers[0])
            else { return nil }
            var request = TracedRun.Request(node: NodeID(numbers[0])) {
                if rest == RecordedSource.gap || rest == "{}" {
                    return Array(#"{"cut":true}"#.utf8)
                }
                return rest.first?.isNumber == true ? packing.unpack(rest) : Array(rest.utf8)
            }
            (request.step, request.isQuiet) = (step, numbers[1] == -3)
            (request.isTick, request.isRestart) = ([-1, -3].contains(numbers[1]), numbers[1] == -2)
            (request.delivered, request.sent) = (numbers[1], Array(numbers[2...]))
            return request
        }
    }

    static func focus(in text: String) -> TracedRun.Place? {
        RecordedStep(text).values(of: "FOCUS").map(numbers).first { $0.count >= 2 }.map {
            TracedRun.Place(max(0, $0[0]), max(0, $0[1]))
        }
    }

    /// The lines of a recorded step for an export; empty if it was saved without them.
    package func rows(in text: String, _ l10n: Localizer) -> [SourceListing.Row] {
        let run = TracedRun(on: nil)
        run.requests = requests(in: text, step: 0).filter { !$0.isQuiet }.suffix(1)
        guard let trace = run.trace(0) else { return [] }
        let folded = trace.minorCalls(isTick: run.requests[0].isTick)
        return trace.rows(folding: folded, at: nil, [], SourceFormatter(l10n), "→")
    }
}
