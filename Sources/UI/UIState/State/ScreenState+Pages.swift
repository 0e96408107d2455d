import Debugger
import Localization
import Narrators
import RaftSim

extension ScreenState {
    /// Whether the user has typed a caption or a question, and so has something to publish.
    package var hasUserCaptions: Bool { !userCaptions.isEmpty }

    package var userCaptions: [Narrated] {
        runner.narration.filter { $0.line == 0 && $0.narration.isCaption }
    }

    /// The mark whose heading a moment is under.
    package func mark(before place: ExactPlace) -> Narrated? {
        runner.narrationHere.last { item in
            if case .mark = item.narration { !place.isBefore(item.exactPlace) } else { false }
        }
    }

    /// The focus that was typed or turned to at this moment.
    package var shownFocus: PageFocus? {
        lessonState.lastFocus.flatMap { $0.place == history.place ? $0.page.focus : nil }
    }

    /// Whether the author has changed the focus while a caption's page is on the screen.
    package func hasNewFocus(for caption: Narrated) -> Bool {
        guard let shownFocus, let page = visitedPage else { return false }
        return page.captions.last?.order == caption.order && page.focus != shownFocus
    }

    /// Without a text, that is the selected caption, the one last turned to, the one at this
    /// moment, or the newest. Stepping back from a caption shows an earlier one, which isn't meant.
    package func captionToMove(containing text: String) throws(Notice) -> Narrated {
        let all: [Narrated] = runner.narrationHere.filter { $0.narration.isCaption }
        guard !text.isEmpty else {
            let shown: Narrated? = entryToEdit?.narrated
            let meansShown: Bool =
                shown?.exactPlace == history.exactPlace || lessonState.presentation != nil
            let meant: Narrated? =
                selection.entry?.narrated ?? lessonState.visitedPage?.captions.last
                ?? (meansShown ? shown : all.max { $0.order < $1.order })
            if let caption = all.first(where: { $0.order == meant?.order }) { return caption }
            throw .error(l10n.say("whatIf.moveWhich"))
        }
        let found: [Narrated] = all.filter {
            $0.narration.removableText?.lowercased().containsSubstring(text.lowercased()) == true
        }
        guard found.count == 1 else {
            throw .error(l10n.say("whatIf.moveNeedsOne", "count" => found.count, "text" => text))
        }
        return found[0]
    }

    /// The pages on the path to the tip of a branch.
    package func pages(on branch: Branch) -> [ScriptPage] {
        let items: [Narrated] = history.itemsOnPath(runner.narration, on: branch)
        return ScriptPage.pages(of: items.filter { $0.narration.isPresented }, end: nil)
    }

    /// Counts a caption's page as turned to, after a change has rebuilt the pages.
    package mutating func visitPage(with caption: Narrated?) {
        guard let caption else { return }
        lessonState.visitedPage = page(with: caption)
    }

    package func page(with caption: Narrated) -> ScriptPage? {
        pages(on: history.branch).first { page in
            page.captions.contains { $0.order == caption.order }
        }
    }

    /// The page that the author has turned to, while the cursor is still there.
    package var visitedPage: ScriptPage? {
        lessonState.visitedPage.flatMap { $0.moment == history.exactPlace ? $0 : nil }
    }

    /// The place among the captioned pages of the one that an author has gone back to; nil at the
    /// end of the branch, or between two pages.
    package var revisitedPage: Int? {
        guard lessonState.script == nil, lessonState.hasNarratedCaptions, !playback.isPlaying,
            !history.isAtTip
        else { return nil }
        let captioned: [ScriptPage] = pages(on: history.branch).filter { !$0.captions.isEmpty }
        return visitedPage.flatMap(captioned.firstIndex)
            ?? captioned.lastIndex { $0.moment == history.exactPlace }
    }

    /// Continues with the picture that the branch's last caption was written for.
    package mutating func continueWithLastPicture() {
        guard let last = pages(on: history.branch).last(where: { !$0.captions.isEmpty }) else {
            return
        }
        selection.pictures.ofScript = last.view?.picture ?? .rows
    }
}
