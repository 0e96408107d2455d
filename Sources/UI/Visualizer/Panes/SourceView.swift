import Debugger
import Narrators
import RaftSim
import SideViews
import TerminalUI

/// The lines of the user's code behind an attached cluster. Only the main loop calls it.
package protocol SourcePane: AnyObject, Sendable {
    var isOpen: Bool { get }
    /// Through this, all work with the user's code shows its progress.
    var longTask: LongTask { get }
    /// - Returns: false if the action does not concern the source.
    func perform(_ action: Action, in model: inout Model) -> Bool
    /// Sets or removes a breakpoint on a place, a function or a field; `off` removes all.
    func toggleBreakpoint(_ name: String?, in model: inout Model)
    /// Stops at a breakpoint in the step that has just been played.
    func stopsPlayback(in model: inout Model) -> Bool
    func listing(in model: Model) -> SourceListing
    /// The fields of the user's own structs; empty if they are unknown.
    func fields(of node: NodeID, in model: Model) -> [(text: String, isChanged: Bool)]
    func fields(ofMessage number: Int, in model: Model) -> [(name: String, value: String)]
}

/// What the Source pane shows.
package struct SourceListing {
    /// A line of code, a field, or a heading.
    package struct Row {
        package let code: String
        package let isChange: Bool
        let isSelected: Bool
        package var (number, values, heading): (Int?, String, String?) = (nil, "", nil)
        package var (isFolded, hasBreakpoint) = (false, false)

        package init(code: String, isChange: Bool, isSelected: Bool) {
            (self.code, self.isChange, self.isSelected) = (code, isChange, isSelected)
        }
    }

    package var (title, rows): (String, [Row]) = ("", [])
    /// The selected line in full, and its values.
    package var (code, values, selectedValue): (String, [String], Int) = ("", [], 0)
    let note: String

    package init(note: String) { self.note = note }

    var spoken: [String] {
        let lines = rows.map { $0.heading ?? "\($0.number ?? 0) \($0.code); \($0.values)" }
        return ([title, note] + lines).filter { !$0.isEmpty }
    }
}

/// The Source pane. It is beside the other panes on a wide screen, and covers some on a narrow one.
struct SourceView: ModelLocalizing {
    let model: Model

    /// The columns that it takes from the rest of the screen.
    static func columns(in model: Model) -> Int {
        model.source?.isOpen == true && model.size.width >= 160 ? model.size.width / 2 : 0
    }

    func render(_ layout: ScreenLayout, on buffer: inout ScreenBuffer) {
        guard let source = model.source, source.isOpen else { return }
        var rect = Rect(model.size).dropLast(rows: 1)
        if case let columns = SourceView.columns(in: model), columns > 0 {
            rect = rect.suffix(columns: columns - 1)
        } else {
            let tableEnd: Int = layout.table?.maxY ?? rect.height
            let below = rect.dropFirst(rows: max(tableEnd, layout.status.maxY))
            rect = below.height >= 18 ? below : rect.below(layout.captions)
        }
        let listing = source.listing(in: model)
        let title = [say("source.title"), listing.title].filter { !$0.isEmpty }.joined(
            separator: ": ")
        buffer.fill(rect)
        rect = PaneFrame(
            title, note: listing.rows.isEmpty ? "" : listing.note, isFocused: true, isBoxed: false
        ).render(in: rect, on: &buffer)
        guard !listing.rows.isEmpty else {
            return ParagraphView(listing.note, .textDim).render(in: rect, on: &buffer)
        }
        let details =
            listing.code.isEmpty
            ? [] : Array(details(listing, rect.width).prefix(rect.height / 3 + 1))
        let room = max(1, rect.height - (details.isEmpty ? 0 : max(4, details.count)))
        let selected = listing.rows.firstIndex { $0.isSelected } ?? 0
        let first = max(0, min(selected - room * 2 / 3, listing.rows.count - room))
        buffer.write(
            listing.rows.dropFirst(first).prefix(room).map { line($0, rect.width) }, in: rect)
        buffer.write(details, in: rect.dropFirst(rows: room))
    }

    private func line(_ row: SourceListing.Row, _ width: Int) -> StyledLine {
        if let heading = row.heading { return StyledLine(heading, .title, .bold) }
        let (glyphs, style) = (model.glyphs, row.isSelected ? StyleRole.selection : .text)
        let number = row.number.map(String.init) ?? ""
        var line = StyledLine(row.hasBreakpoint ? String(glyphs.dot) : " ", .noticeError)
        line.append(row.isSelected ? String(glyphs.now) : " ", .titleFocus, .bold)
        line.append(String(repeating: " ", count: max(0, 4 - number.count)) + number, .textDim)
        line.append(row.isFolded ? " + " : "   ", .hintKey)
        let wanted = max(
            width / 2 - 9, min(row.code.count, width - 11 - min(row.values.count, width / 3)))
        let code = TextMetrics.truncated(row.code, columns: wanted, glyphs: glyphs)
        line.append(
            TextMetrics.pad(code, columns: wanted, glyphs: glyphs), style, row.isChange ? .bold : []
        )
        line.append("  " + row.values, row.isChange ? .noticeWarning : .textDim)
        return line
    }

    /// A rule, the selected line, and its values with the one that `w` follows in brackets.
    private func details(_ listing: SourceListing, _ width: Int) -> [StyledLine] {
        var lines = [StyledLine(String(repeating: model.glyphs.wire, count: width), .border)]
        lines += TextMetrics.wrap(listing.code, columns: width, glyphs: model.glyphs).prefix(2).map
        { StyledLine($0) }
        var values = [StyledLine()]
        for (index, value) in listing.values.enumerated() {
            let isSelected = index == listing.selectedValue
            for piece in TextMetrics.wrap(
                isSelected ? "[\(value)]" : value, columns: width - 2, glyphs: model.glyphs)
            {
                if (values.last?.width(model.glyphs) ?? 0) + piece.count > width - 2 {
                    // Rows before the selected value make room for it.
                    values =
                        (index <= listing.selectedValue ? values.suffix(1) : values) + [
                            StyledLine()
                        ]
                }
                values[values.count - 1].append(
                    piece + "  ", isSelected ? .hintKey : .text, isSelected ? .bold : [])
            }
        }
        return lines + values
    }
}

extension Model {
    /// Pauses, and goes to a step of the current branch.
    package mutating func show(step: Int) {
        pause()
        travel(to: Place(branch: history.current, moves: history.branch.moves(atStep: step)))
        synchronize()
        updateForecast()
    }

    /// Has the main loop hand the terminal to another program.
    /// - Parameter program: returns what went wrong, if anything.
    package mutating func leaveScreen(for program: @escaping () -> String?) {
        guest = Guest(run: program)
    }

    /// A program that uses the terminal for a while. Only the main loop runs it.
    struct Guest: @unchecked Sendable { let run: () -> String? }

    /// A message's page with the fields of the user's own struct at its end.
    func withOwnFields(_ inspection: MessageInspection) -> MessageInspection {
        var page = inspection
        let fields = source?.fields(ofMessage: page.number, in: self) ?? []
        if !fields.isEmpty { page.rows.append(.heading(l10n.say("source.ownMessage"))) }
        page.rows += fields.map { .field($0.name, $0.value, "") }
        return page
    }

    /// The node's own fields as lines of a page, with a mark on those that this step changed.
    func ownFields(of node: NodeID) -> [String] {
        (source?.fields(of: node, in: self) ?? []).map {
            ($0.isChanged ? "\(glyphs.now) " : "") + $0.text
        }
    }
}
