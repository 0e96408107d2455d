import RaftSim
import TerminalUI

/// The list of lessons by group: typing searches, enter opens the selected one. A group is folded
/// until the selection enters it.
struct LessonListView: View, ModelLocalizing {
    @Shared var model: Model
    /// The index of the selected lesson among those that match the filter.
    let selected: Int
    let filter: String

    /// The number of groups at the top that are never folded, because newcomers begin there.
    private static let openGroups = 2

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let catalog = model.lessonState.catalog.filtered(filter)
        let lessons = catalog.lessons
        let name = lessons.indices.contains(selected) ? lessons[selected].name : ""
        let frame = PageFrame(
            title: say("lessons.title"),
            note: filter.isEmpty
                ? say("lessons.keys", ["lesson": name])
                : say("help.page.opens", ["filter": filter, "lesson": name]),
            maxColumns: 110, rows: rect.height - 2,
            noteBeforeCursor: filter.isEmpty ? "" : say("help.page.searching", ["filter": filter]))
        var lines: [StyledLine] = []
        var selectedLine: Int?
        for (number, (group, start)) in zip(catalog.groups, catalog.starts).enumerated() {
            let isChosen = group.lessons.indices.contains(selected - start)
            let isOpen = isChosen || !filter.isEmpty || number < LessonListView.openGroups
            let sign = isOpen ? buffer.glyphs.nowMarker : buffer.glyphs.now
            var heading = StyledLine("\(sign) \(group.summary)", .titleFocus, .bold)
            if !isOpen {
                heading.append("  " + say("lessons.count", count: group.lessons.count), .textDim)
            }
            lines.append(heading)
            if isChosen { selectedLine = lines.count + selected - start }
            if isOpen { lines += rows(of: group, columns: frame.columns(in: rect)) }
        }
        if lines.isEmpty { lines = [StyledLine(say("lessons.notFound"), .textDim)] }
        frame.render(
            lines, offset: max(0, (selectedLine ?? 0) - rect.height / 2), selected: selectedLine,
            in: rect, on: &buffer)
    }

    /// The titles of a group's lessons, with their summaries if all of them fit.
    private func rows(of group: LessonGroup, columns: Int) -> [StyledLine] {
        let width = (group.lessons.map { TextMetrics.width($0.title) }.max() ?? 0) + 2
        let fits = group.lessons.allSatisfy { 2 + width + TextMetrics.width($0.summary) <= columns }
        return group.lessons.map { lesson in
            var line = StyledLine(
                "  " + TextMetrics.pad(lesson.title, columns: width), .menu, .bold)
            if fits { line.append(lesson.summary, .textDim) }
            return line
        }
    }
}
