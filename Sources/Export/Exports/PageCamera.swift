import RaftSim
import TerminalUI
import Visualizer

/// The program's own screen as it follows a script's `look` lines and pages, for an export.
struct PageCamera {
    var model: Model
    private let pages: [ScriptPage]
    private var isOnPage = false

    /// Starts with the `look` lines that are still in effect when a span begins.
    init(_ script: ExportSource, _ span: ExportSource.Span, settings: ScreenAnimation.Settings) {
        pages = script.pages
        var history: History = script.history
        history.go(to: ExactPlace(span.start, later: span.later))
        model = Model(
            showing: SessionRunner(history: history), size: settings.size, glyphs: settings.glyphs)
        model.setCatalog(script.catalog)
        model.preferences.hasTints = settings.hasTints
        for leg in script.legs[..<span.firstLeg] {
            if let item = leg.item { note(item) }
            // Only a focus leaves something behind: what its nodes looked like.
            if let page = leg.page { if page.focus == nil { isOnPage = true } else { show(page) } }
        }
        leavePage()
    }

    /// Applies a `look` line. A focus waits for its page.
    mutating func note(_ item: Narrated) {
        guard case .look(let target) = item.narration, item.narration.focus == nil else { return }
        leavePage()
        go(to: item.exactPlace)
        model.look(at: target)
    }

    mutating func show(_ page: ScriptPage) {
        leavePage()
        go(to: page.moment)
        model.highlightChanges()
        model.enter(page)
        if !page.captions.isEmpty {
            model.lessonState.exportedPage = leadsToQuestion(page) ? .question : .caption
        }
        isOnPage = true
    }

    /// Whether this page or a later one with its picture asks something.
    private func leadsToQuestion(_ page: ScriptPage) -> Bool {
        let index: Int = pages.partitioningIndex { $0.items.lowerBound >= page.items.lowerBound }
        return pages[index...].lazy
            .prefix { $0.moment == page.moment && $0.view == page.view && $0.focus == page.focus }
            .contains { $0.question != nil }
    }

    mutating func leavePage() {
        if isOnPage {
            model.leavePage()
            model.playback.changes = nil
        }
        isOnPage = false
    }

    private mutating func go(to moment: ExactPlace) {
        if model.history.place != moment.place { model.show(moment.place, at: .end, speed: nil) }
        model.show(moment.place, at: model.world.lastStepAt + moment.later, speed: nil)
    }
}
