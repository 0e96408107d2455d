import AttachCore
import AttachTrials
import Localization
import Narrators

/// Writes lines of the user's code with their values.
package struct SourceFormatter: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// Such as `rf.commitIndex 0 → 2`.
    package func text(_ value: Trace.Value, arrow: Character = "→") -> String {
        let old = value.old.flatMap { $0 == value.text ? nil : "\($0) \(arrow) " }
        return PrintedOutput.line("\(value.name) \(old ?? "")\(value.text)", limit: 400)
    }

    /// The outcome of a condition, or what a function returned.
    package func outcome(of line: Trace.Line) -> String? {
        if line.waits, line.result == nil { return say("source.waits") }
        return line.result.map { line.isCondition ? $0 : say("source.returns", "value" => $0) }
            .map { PrintedOutput.line($0, limit: 400) }
    }

    /// What a line decided, wrote and read. A constructor's many fields are cut short.
    /// - Parameter shown: the structs that earlier lines have shown, which are left out.
    func values(of line: Trace.Line, shown: inout Set<String>) -> String {
        shown.formUnion([line.result ?? ""] + line.writes.map(\.text))
        let reads = line.reads.filter { !$0.text.hasPrefix("{") || shown.insert($0.text).inserted }
        // A struct has changed if one of its fields has.
        let writes = line.writes.filter { whole in
            !line.writes.contains { $0.name.hasPrefix(whole.name + ".") }
        }
        let all = (writes.prefix(4) + reads.prefix(8)).map { text($0) }
        return [outcome(of: line) ?? "", all.joined(separator: ", ")].filter { !$0.isEmpty }
            .joined(separator: "; ")
    }

    package func sentence(_ obstacle: TracedRun.Obstacle) -> String {
        switch obstacle {
        case .departure: say("source.departs")
        case .overload: say("source.overload")
        }
    }

    /// What a node was doing.
    package func heading(_ request: TracedRun.Request) -> String {
        let node = "\(request.node)"
        if let flight = request.exchange?.delivered {
            let message = MessageDescription(l10n: l10n).text(flight.message)
            return say(
                "source.receives", "node" => node, "sender" => "\(flight.from)",
                "message" => message)
        }
        return switch request.exchange?.request.action {
        case .start: say("source.starts", "node" => node)
        case _ where request.isRestart: say("source.restarts", "node" => node)
        case .propose: say("source.proposal", "node" => node)
        case .resume: say("source.resumes", "node" => node)
        case .task: say("source.task", "node" => node)
        case _ where request.isTick: say("source.tick", "node" => node)
        default: say("source.runs", "node" => node)
        }
    }

    /// Such as `raft.go:61 in Start: rf.persist()`.
    func text(of line: Trace.Line, in folder: String) -> String {
        let at = say("source.place", "place" => folder + line.location, "function" => line.function)
        return PrintedOutput.line("\(at): \(line.text)", limit: 500)
    }

    /// Who holds each lock, and then how many goroutines wait at each line.
    func sentences(_ goroutines: Goroutines, in run: TracedRun, _ folder: String) -> [String] {
        func describe(_ place: TracedRun.Place) -> String {
            run[place].map { text(of: $0, in: folder) } ?? ""
        }
        let locks = Dictionary(grouping: goroutines.locks, by: \.holder)
        let waits = goroutines.waits.filter { locks[$0] == nil }.map(describe)
        let node = "\(goroutines.node)"
        return locks.keys.sorted().map { holder in
            let names: [String] = locks[holder, default: []].map {
                let place = PrintedOutput.line(folder + (run[$0.taken]?.location ?? ""), limit: 400)
                return say("source.lockFrom", "place" => place)
            }
            return say(
                run[holder]?.waits == true ? "source.holds" : "source.heldAtExit",
                "node" => node, "lock" => l10n.series(names), "place" => describe(holder))
        }
            + Set(waits).sorted().map { place in
                say(
                    "source.waiting", count: waits.count { $0 == place },
                    "node" => node, "place" => place)
            }
    }

    /// Lines under `file:line` headings, with their values beside them or else below them.
    func listing(_ lines: [AttachReport.SourceLine], columns: Int) -> String {
        var rows = [say("source.evidence").wrapped(columns: columns, indent: "  ", first: "  ")]
        // The terminal would break a long path, perhaps within its line number.
        let isTooWide = lines.contains { "    \($0.path):\($0.number)".count > columns }
        if isTooWide, let folder = lines.first?.folder, !folder.isEmpty {
            let note = say("source.folder", "folder" => folder)
            rows.append(note.wrapped(columns: columns, indent: "  ", first: "  "))
        }
        for (before, item) in zip([nil] + lines.map(Optional.init), lines) {
            if item.request != before?.request {
                let heading = item.during + ":"
                rows += ["", heading.wrapped(columns: columns, indent: "  ", first: "  ")]
            }
            if item.request != before?.request || item.function != before?.function
                || item.path != before?.path
            {
                let at = "\(isTooWide ? item.file : item.path):\(item.number)"
                rows.append(
                    "    " + say("source.place", "place" => at, "function" => item.function))
            }
            let label =
                String(repeating: " ", count: max(1, 9 - "\(item.number)".count))
                + "\(item.number)  "
            let code =
                label.count + item.code.count <= columns
                ? label + item.code
                : item.code.wrapped(
                    columns: columns, indent: String(repeating: " ", count: 13), first: label)
            let gap = max(2, columns / 2 + 8 - code.count)
            let indent = String(repeating: " ", count: 15) + "// "
            let fits = code.count + gap + 3 + item.values.count <= columns
            let note =
                fits
                ? String(repeating: " ", count: gap) + "// " + item.values
                : "\n" + item.values.wrapped(columns: columns, indent: indent, first: indent)
            rows.append(code + (item.values.isEmpty ? "" : note))
        }
        return rows.joined(separator: "\n")
    }
}

extension AttachReport {
    /// A line of a failure's evidence.
    struct SourceLine {
        let request, number: Int
        let node, during, folder, file, function, code, values: String

        var path: String { folder + file }
    }
}

extension AttachReport.Case {
    /// Repeats the run with tracing on, and keeps the lines that concern the failure.
    package mutating func addEvidence(from tracer: Tracer, _ l10n: Localizer) {
        let (run, format) = (TracedRun(on: tracer.adapter), SourceFormatter(l10n))
        run.requests = FailureAccount.steps(before: failing.finding, in: events).map {
            TracedRun.Request($0)
        }
        // With long logs, nearly all traced lines would be passes of loops over the entries.
        run.isBrief = failing.schedule.commands.contains {
            if case .burst(_, let count) = $0 { count >= 50 } else { false }
        }
        let evidence =
            run.requests.isEmpty
            ? nil : Evidence(of: failing.finding, in: run, through: run.requests.count - 1)
        let problems =
            [tracer.problem, run.obstacle.map(format.sentence)].compactMap(\.self)
            + tracer.omissions(l10n)
        sourceProblem = problems.isEmpty ? nil : problems.joined(separator: " ")
        guard let evidence, evidence.focus.flatMap({ run[$0] }) != nil else { return }
        if let wrong = evidence.write, let line = run[wrong.place] {
            write = l10n.say(
                "attach.writtenAt",
                "field" => PrintedOutput.line(wrong.field, limit: 80),
                "place" => format.text(of: line, in: tracer.folder))
        }
        function = evidence.function
        goroutines = evidence.goroutines.map { format.sentences($0, in: run, tracer.folder) } ?? []
        var shown: Set<String> = []
        source = evidence.places.compactMap { place in
            let request = run.requests[place.request]
            return run[place].map { line in
                AttachReport.SourceLine(
                    request: place.request, number: line.number, node: "\(request.node)",
                    during: format.heading(request),
                    folder: PrintedOutput.line(tracer.folder, limit: 400),
                    file: PrintedOutput.line(line.file, limit: 400),
                    function: PrintedOutput.word(line.function),
                    code: PrintedOutput.line(line.text, limit: 410),
                    values: format.values(of: line, shown: &shown))
            }
        }
    }
}

/// A process of the user's code that reports its lines, or the reason why there is none.
package struct Tracer {
    package var adapter: (any Adapter)?
    package var problem: String?
    /// What leads from the current folder to the files: nothing, or a path with a final slash.
    package var folder = ""
    /// Nil unless Raftarium has instrumented the code.
    package var map: SourceMap?

    package init() {}

    /// A sentence for each function that is not traced.
    package func omissions(_ l10n: Localizer) -> [String] {
        (map?.omissions ?? []).map {
            let message = PrintedOutput.line(folder + $0.message, limit: 300)
            return l10n.say("source.omitted", "function" => $0.function, "message" => message)
        }
    }
}
