import Localization
import Narrators
import RaftSim
import TerminalUI
import UIState

/// The list of lessons by group: typing searches, enter opens the selected one.
struct LessonListView: View, StateLocalizing {
    @Shared var state: ScreenState
    /// The index of the selected lesson among those that match the filter.
    let selected: Int
    let filter: String

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let catalog = state.lessonState.catalog.listed(filter)
        let lessons = catalog.lessons
        let name = lessons.indices.contains(selected) ? lessons[selected].name : ""
        let frame = PageFrame(
            title: say("lessons.title"),
            note: filter.isEmpty
                ? say("lessons.keys", "lesson" => name)
                : say("help.page.opens", "filter" => filter, "lesson" => name),
            maxColumns: 110, rows: rect.height - 2,
            noteBeforeCursor: filter.isEmpty ? "" : say("help.page.searching", "filter" => filter))
        let rows = LessonListRows(
            catalog, selected: selected, isSearch: !filter.isEmpty,
            columns: frame.columns(in: rect),
            buffer.glyphs, l10n)
        var lines: [StyledLine] = rows.lines
        if lines.isEmpty { lines = [StyledLine(say("lessons.notFound"), .textDim)] }
        if filter.isEmpty, state.lessonState.catalog.groups.contains(where: { $0.style == .search })
        {
            lines.append(StyledLine(say("lessons.labTest"), .titleFocus, .bold))
        }
        // The last row inside the frame describes the selected lesson.
        let height: Int = max(1, rect.height - 5)
        let first: Int = max(0, min(rows.selectedLine - height / 2, lines.count - height))
        var shown = Array(lines.dropFirst(first).prefix(height))
        shown += Array(repeating: StyledLine(), count: height - shown.count)
        if lessons.indices.contains(selected) {
            shown.append(StyledLine(lessons[selected].summary, .textDim))
        }
        frame.render(
            shown, offset: 0, selected: lessons.isEmpty ? nil : rows.selectedLine - first,
            selectedColumns: rows.selectedColumns, in: rect, on: &buffer)
    }
}
