import Narrators
import TerminalUI

/// The list of lessons. Typing searches it, and enter opens the selected lesson.
struct LessonList: KeyedOverlay {
    static let action = Action.lessons

    private(set) var filter: String {
        didSet { selected = 0 }
    }
    /// The index of the selected lesson among those that match the filter.
    private(set) var selected = 0

    init(filter: String) { self.filter = filter }
    init(in model: Model) { self.init(filter: "") }

    static func disabledReason(in model: Model) -> String? {
        model.lessonState.catalog.groups.isEmpty ? model.l10n.say("disabled.noLessons") : nil
    }

    mutating func handle(_ key: Key, in model: Model) -> [Effect]? {
        switch key {
        case .escape where !filter.isEmpty: filter = ""
        case .escape, .control("c"): return [.close]
        case .control("u"): filter = ""
        case .backspace: filter = String(filter.dropLast())
        case .character(let character): filter.append(character)
        case .enter:
            let found = model.lessonState.catalog.listed(filter).lessons
            if found.indices.contains(selected) { return [.openLesson(found[selected])] }
        default:
            let found = model.lessonState.catalog.listed(filter)
            guard let index = index(after: key, in: found, on: model.size) else { return nil }
            selected = max(0, min(index, found.lessons.count - 1))
        }
        return []
    }

    /// Where a key moves the selection, possibly past an end. Left and right move by groups.
    private func index(after key: Key, in found: LessonCatalog, on size: Size) -> Int? {
        let page = max(1, size.height / 2)
        return switch key {
        case .up, .backTab: selected - 1
        case .down, .tab: selected + 1
        case .pageUp: selected - page
        case .pageDown: selected + page
        case .home: 0
        case .end: .max
        case .left: beside(-1, in: found) ?? found.starts.last { $0 < selected } ?? selected
        case .right: beside(1, in: found) ?? found.starts.first { $0 > selected } ?? selected
        default: nil
        }
    }

    /// The lesson with the same number in the next or the previous course.
    private func beside(_ change: Int, in found: LessonCatalog) -> Int? {
        let (groups, starts) = (found.groups, found.starts)
        guard filter.isEmpty, let here = starts.lastIndex(where: { $0 <= selected }) else {
            return nil
        }
        let there: Int = here + change
        guard groups.indices.contains(there), groups[here].style == .course,
            groups[there].style == .course
        else { return nil }
        return starts[there] + min(selected - starts[here], groups[there].lessons.count - 1)
    }

    mutating func handle(paste text: String, in model: Model) -> [Effect]? {
        filter += text.withPlainSpaces.replacing("\n", with: " ")
        return []
    }

    func render(_ model: Model, in screen: Rect, on buffer: inout ScreenBuffer) {
        LessonListView(model: model, selected: selected, filter: filter)
            .render(in: screen, on: &buffer)
    }

    func spoken(in app: inout LinearApp) -> [String] { app.offerLessons(filter) }
}
