import Narrators
import TerminalUI
import UIState

/// The lines of the list of lessons, and where the selected lesson is among them.
struct LessonListRows {
    private(set) var lines: [StyledLine] = []
    private(set) var selectedLine = 0
    /// Nil if the lesson has its line to itself.
    private(set) var selectedColumns: Range<Int>?

    private let columns: Int
    private let glyphs: Glyphs
    private let l10n: Localizer

    /// A group, the index of its first lesson, and the selection's index relative to that.
    private typealias Section = (group: LessonGroup, start: Int, selected: Int)

    private static let gap = 3

    init(
        _ catalog: LessonCatalog, selected: Int, isSearch: Bool, columns: Int, _ glyphs: Glyphs,
        _ l10n: Localizer
    ) {
        (self.columns, self.glyphs, self.l10n) = (columns, glyphs, l10n)
        let sections: [Section] = zip(catalog.groups, catalog.starts).map {
            ($0, $1, selected - $1)
        }
        let courses: [Section] = sections.filter { $0.group.style == .course }
        for section in sections {
            switch isSearch ? .search : section.group.style {
            case .row: addRow(section)
            case .course: if section.group.name == courses[0].group.name { addCourses(courses) }
            case .shelf:
                addShelf(section, isOpen: section.group.lessons.indices.contains(section.selected))
            case .search: addShelf(section, isOpen: true)
            }
        }
    }

    private mutating func addRow(_ section: Section) {
        let texts: [String] = [section.group.summary] + section.group.lessons.map { $0.title }
        guard texts.reduce(0, { $0 + TextMetrics.width($1) + Self.gap }) <= columns else {
            return addShelf(section, isOpen: true)
        }
        var line = StyledLine(section.group.summary, .titleFocus, .bold)
        for (index, lesson) in section.group.lessons.enumerated() {
            line.append(String(repeating: " ", count: Self.gap), .menu)
            if index == section.selected { select(lesson.title, after: line) }
            line.append(
                lesson.title, .menu, index == section.selected ? .bold : [],
                click: .item(section.start + index))
        }
        lines += [line, StyledLine()]
    }

    /// Adds courses side by side, or one below the other if they don't fit.
    private mutating func addCourses(_ courses: [Section]) {
        let cells: [[String]] = courses.map { course in
            [course.group.summary]
                + course.group.lessons.enumerated().map { "\($0 + 1) \($1.title)" }
        }
        let width: Int = columns / courses.count
        if courses.count > 1, cells.joined().contains(where: { TextMetrics.width($0) >= width }) {
            for course in courses { addCourses([course]) }
            return
        }
        for row in 0..<(cells.map { $0.count }.max() ?? 0) {
            var line = StyledLine()
            for (course, texts) in zip(courses, cells) {
                let text: String = row < texts.count ? texts[row] : ""
                let isSelected: Bool = (1..<texts.count).contains(row) && row - 1 == course.selected
                if isSelected { select(text, after: line) }
                line.append(
                    TextMetrics.pad(text, columns: width), row == 0 ? .titleFocus : .menu,
                    row == 0 || isSelected ? .bold : [],
                    click: row < texts.count
                        ? .item(row == 0 ? ~course.start : course.start + row - 1) : nil)
            }
            lines.append(line)
        }
        lines.append(StyledLine())
    }

    private mutating func select(_ text: String, after line: StyledLine) {
        let start: Int = line.width(glyphs)
        (selectedLine, selectedColumns) = (lines.count, start..<start + TextMetrics.width(text))
    }

    /// Adds a heading and, if open, the titles, with their summaries if all of them fit.
    private mutating func addShelf(_ section: Section, isOpen: Bool) {
        let lessons: [Lesson] = section.group.lessons
        let sign = isOpen ? glyphs.nowMarker : glyphs.now
        var heading = StyledLine("\(sign) \(section.group.summary)", .titleFocus, .bold)
        if !isOpen {
            heading.append("  " + l10n.say("lessons.count", count: lessons.count), .textDim)
        }
        lines.append(heading.offering(.item(~section.start)))
        guard isOpen else { return }
        if lessons.indices.contains(section.selected) {
            selectedLine = lines.count + section.selected
        }
        let titles: [String] = lessons.map { $0.firstChapter ?? $0.title }
        let width: Int = (titles.map { TextMetrics.width($0) }.max() ?? 0) + 2
        let fits: Bool = lessons.allSatisfy { 2 + width + TextMetrics.width($0.summary) <= columns }
        for (index, lesson) in lessons.enumerated() {
            var line = StyledLine(
                "  " + TextMetrics.pad(titles[index], columns: width), .menu,
                index == section.selected ? .bold : [])
            if fits { line.append(lesson.summary, .textDim) }
            lines.append(line.offering(.item(section.start + index)))
        }
    }
}
