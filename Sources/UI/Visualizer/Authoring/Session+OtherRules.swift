import Narrators
import RaftSim
import TerminalUI
import UIState

extension Session {
    /// Labels the captions that may be false because this script runs under other rules than it was
    /// written for. A caption stays unlabeled only if its page shows the same in both runs. An
    /// answer tells what comes next, so a question also needs the same on all later pages.
    /// - Parameter original: the script as it was written, with the same lines.
    package mutating func labelCaptions(writtenFor original: Session, limits: HistoryLimits) {
        guard plan != original.plan, lines.contains(where: { $0.isCaption }) else { return }
        let written = OutlinedPages(of: original, limits: limits)
        let present = OutlinedPages(of: self, limits: limits)
        var unchanged: Set<Int> = []
        var isRestUnchanged: Bool = written.pages.count == present.pages.count
        for (old, new) in zip(written.pages, present.pages).reversed() {
            let isSame: Bool = old.outline == new.outline && old.lines == new.lines
            isRestUnchanged = isRestUnchanged && isSame
            if new.hasQuestion ? isRestUnchanged : isSame { unchanged.formUnion(new.lines) }
        }
        for index in lines.indices where lines[index].isCaption {
            if !unchanged.contains(lines[index].number) { lines[index].isUnchecked = true }
        }
    }
}

/// What each page of a script shows. There is none if the script doesn't run to its end.
private struct OutlinedPages {
    struct Page {
        /// The line numbers of its captions.
        let lines: [Int]
        let hasQuestion: Bool
        let outline: PageOutline
    }

    private(set) var pages: [Page] = []

    init(of session: Session, limits: HistoryLimits) {
        guard let walkthrough = try? Walkthrough(session, limits: limits),
            let history = walkthrough.runner.history
        else { return }
        let runner = SessionRunner(history: history.unlimited(on: history.current))
        var model = Model(showing: runner, size: Arrangement.rows.smallest, glyphs: .unicode)
        // A rule set may have other names for the same messages.
        model.l10n.wording = .paper
        let items: [Narrated] = walkthrough.presentedItems.filter { $0.narration.isPresented }
        for page in ScriptPage.pages(of: items, end: history.exactTip) {
            model.go(to: page)
            model.show(page.view)
            pages.append(
                Page(
                    lines: page.captions.map { $0.line }, hasQuestion: page.question != nil,
                    outline: PageOutline(of: model)))
        }
    }
}

extension SessionLine {
    fileprivate var isCaption: Bool {
        if case .narration(let narration) = command { narration.isCaption } else { false }
    }
}
