import AttachCore
import AttachReports
import AttachTrials
import Localization
import Narrators
import RaftSim
import TerminalUI
import UIState
import Visualizer

/// What the Source pane, the node's card and the message inspector show.
extension SourceDebugger {
    package func listing(in state: ScreenState) -> SourceListing {
        follow(state)
        let (l10n, format, arrow) = (state.l10n, SourceFormatter(state.l10n), state.glyphs.arrow)
        let omissions = driver?.code.tracer.omissions(l10n) ?? []
        guard let trace, !trace.lines.isEmpty, problem(in: state) == nil else {
            let note = l10n.say(trace?.isCut == true ? "source.leftOut" : "source.noLines")
            return SourceListing(
                note: problem(in: state) ?? ([note] + omissions).joined(separator: " "))
        }
        var listing = SourceListing(
            note: trace.isCut ? l10n.say("source.cut") : omissions.first ?? "")
        listing.title = format.heading(run.requests[cursor.request])
        listing.values = showsFields ? [] : values.map { format.text($0, arrow: arrow) }
        listing.selectedValue = operand
        if showsFields {
            listing.rows = zip(fields(after: cursor.request, state), 0...).map {
                SourceListing.Row(code: $0.text, isChange: $0.isChanged, isSelected: $1 == operand)
            }
        } else {
            listing.rows = trace.rows(folding: folded, at: cursor.line, breakpoints, format, arrow)
            listing.code =
                run[cursor].map { PrintedOutput.line("\($0.location)  \($0.text)", limit: 300) }
                ?? ""
        }
        return listing
    }

    /// The node's fields, with the old values of those that a request of the current step changed.
    private func fields(after request: Int, _ state: ScreenState) -> [(
        text: String, isChanged: Bool
    )] {
        let trace = run.trace(request)
        let writes =
            run.requests[request].step == state.history.stepCount
            ? trace?.lines.flatMap(\.writes) ?? [] : []
        return (trace?.fields ?? []).map { field in
            var field = field
            field.old = writes.first { $0.field == field.name }?.old ?? field.text
            let text = SourceFormatter(state.l10n).text(field, arrow: state.glyphs.arrow)
            return (text, field.old != field.text)
        }
    }

    package func fields(of node: NodeID, in state: ScreenState) -> [(text: String, isChanged: Bool)]
    {
        update(state)
        let own = run.requests.indices.filter {
            run.requests[$0].node == node && run.requests[$0].step <= state.history.stepCount
        }
        let current = own.last {
            run.requests[$0].step == state.history.stepCount && !run.requests[$0].isQuiet
        }
        guard let request = current ?? own.last,
            run.requests[request].exchange?.request.action != .crash
        else { return [] }
        return fields(after: request, state)
    }

    package func fields(ofMessage number: Int, in state: ScreenState) -> [(
        name: String, value: String
    )] {
        update(state)
        guard let request = run.requests.lastIndex(where: { $0.sent.contains(number) }),
            let offset = run.requests[request].sent.firstIndex(of: number),
            let sent = run.trace(request)?.sent, sent.count == run.requests[request].sent.count
        else { return [] }
        return sent[offset].map {
            (PrintedOutput.word($0.name), PrintedOutput.line($0.text, limit: 400))
        }
    }
}

extension Trace {
    /// The lines outside the folded calls. A folded goroutine keeps its first line.
    func visibleLines(folding folded: Set<Int>) -> [Int] {
        lines.indices.filter { index in
            lines[index].caller == nil && lines[index].start == index
                || !([index] + callers(of: index)).contains { folded.contains(lines[$0].start) }
        }
    }

    func rows(
        folding folded: Set<Int>, at cursor: Int?, _ breakpoints: [Breakpoint],
        _ format: SourceFormatter, _ arrow: Character
    ) -> [SourceListing.Row] {
        let visible = visibleLines(folding: folded)
        // What a folded call has changed is shown on the line that stands for it.
        var (hidden, shown): ([Int: [Value]], Set<Int>) = ([:], Set(visible))
        for index in lines.indices where !shown.contains(index) {
            let owner =
                callers(of: index).first(where: shown.contains)
                ?? lines[callers(of: index).last ?? index].start
            hidden[owner, default: []] += lines[index].writes.filter(\.isChange)
        }
        return zip([nil] + visible.map(Optional.init), visible).flatMap { before, index in
            let line = lines[index]
            let writes = hidden[index, default: []] + line.writes
            var row = SourceListing.Row(
                code: String(repeating: " ", count: min(callers(of: index).count, 8))
                    + PrintedOutput.line(line.text, limit: 250),
                isChange: writes.contains(where: \.isChange), isSelected: index == cursor)
            (row.number, row.isFolded) = (line.number, hidden[index] != nil)
            row.hasBreakpoint = breakpoints.contains(.line(location: line.location))
            row.values =
                ([format.outcome(of: line)].compactMap(\.self)
                + (writes + line.reads).map { format.text($0, arrow: arrow) }).joined(
                    separator: ", ")
            if let last = before.map({ lines[$0] }), last.thread == line.thread,
                last.file == line.file, line.kind == .call || line.start != index
            {
                return [row]
            }
            var heading = SourceListing.Row(code: "", isChange: false, isSelected: false)
            heading.heading = PrintedOutput.line(
                format.l10n.say(
                    "source.goroutine",
                    "number" => line.thread, "function" => line.function, "file" => line.file),
                limit: 200)
            return [heading, row]
        }
    }
}
