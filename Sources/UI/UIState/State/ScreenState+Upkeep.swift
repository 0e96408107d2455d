import Debugger
import Localization
import Narrators
import NodeRing
import RaftSim
import Scenes
import SideViews
import TerminalUI

extension ScreenState {
    /// A page's caption is about the story's last event, and not about a small change after it.
    package mutating func findSubject() {
        player.findSubject()
        let isAtPage: Bool =
            chrome.captionBeside != nil
            || isOnScript && lessonState.presentation?.isAtStop == true
        if isAtPage, let subject = player.subject, subject.news == nil { player.ignoreSubject() }
    }

    /// Scans the next part of a long branch for the timeline. Called once per frame or key.
    package mutating func scanBranch() {
        guard timeline.isBehind else { return }
        player.scanBranch(l10n)
        followSelectedRow()
    }

    /// Scans the rest of the branch at once, for callers that need the whole timeline now.
    package mutating func scanWholeBranch() { while timeline.isBehind { scanBranch() } }

    /// Finds the selected row again after the rows were renumbered, and caches its surroundings so
    /// that they are not rebuilt for every frame.
    package mutating func followSelectedRow() {
        if let selectedKey = selection.rowKey, let row = selectedRow,
            player.key(ofRow: row) != selectedKey
        {
            (selectedRow, selection.entry) = (player.row(selectedKey), selection.entry)
        }
        let recollection = explainedRowNumber.flatMap {
            player.replayedEvents(ofRow: $0, cached: why.replayedEvents)
        }
        if recollection?.key != why.replayedEvents?.key
            || recollection?.branch != why.replayedEvents?.branch
        {
            why.replayedEvents = recollection
        }
    }

    /// Applies the changed options that concern the screen.
    package mutating func applyOptions(changedFrom old: Options) {
        let new = world.options
        if new.words != old.words { l10n.wording = new.words }
        if new.speed != old.speed { playback.speed = new.speed }
        if new.detail != old.detail { playback.detail = new.detail }
    }

    /// Switches to another language.
    package mutating func setCatalog(_ catalog: MessageCatalog) { l10n.catalog = catalog }

    /// Applies the user's preferences to the options that the open script leaves at their defaults.
    package mutating func prefer(speed: Speed?, detail: Detail?, words: Wording?) {
        let (options, defaults) = (world.options, Options(rules: world.options.rules))
        if let speed, options.speed == defaults.speed { self.playback.speed = speed }
        if let detail, options.detail == defaults.detail { self.playback.detail = detail }
        if let words, options.words == defaults.words { self.l10n.wording = words }
    }

    /// Pins an arrangement, which is then used whenever it fits.
    package mutating func pin(_ arrangement: Arrangement) { preferences.layout = arrangement }

    /// In the hall layout, hides the forecast.
    package mutating func applyHallLayout() {
        guard arrangement == .hall else { return }
        // The class may be asked who campaigns next; the forecast key reveals the answer.
        playback.isForecastShown = false
    }

    /// Shows a notice in the last row, until the next key.
    package mutating func showNotice(_ notice: Notice?) {
        guard var notice = notice else { return }
        // An echo is a script line.
        if !notice.isEcho { notice.text = l10n.typeset(notice.text) }
        input.show(notice)
    }

    package mutating func showNotice(_ text: String, isError: Bool = false) {
        input.show(Notice(l10n.typeset(text), isError: isError))
    }

    package mutating func showError(_ text: String) { input.show(.error(l10n.typeset(text))) }

    /// Shows a typed line with its result. A long line is shortened to leave room for the result.
    package mutating func showNotice(_ result: String, of line: String, isError: Bool = false) {
        let room = size.width - TextMetrics.width(result, glyphs: glyphs) - 4
        let echo = TextMetrics.truncated(line, columns: max(20, room), glyphs: glyphs)
        let text: String = result.isEmpty ? line : "\(echo): \(l10n.typeset(result))"
        input.show(Notice(text, isError: isError))
    }

    /// Puts a text on the clipboard with the next frame.
    package mutating func copy(_ text: String, titled title: String) {
        input.clipboard = text
        let lines: Int = text.split(separator: "\n").count
        showNotice(
            l10n.say(
                preferences.host.hasFiles ? "screen.linesCopiedWhereThe" : "host.copied",
                "title" => title, "lines" => lines))
    }

    package mutating func clearNotice() { input.notice = nil }

    /// Records everything up to the present moment, with a digest.
    package mutating func recordProgress() { runner.noteProgress(now: true) }

    /// Notes whether recording works, and shows a notice when that changes.
    package mutating func noteRecording(problem: String?) {
        guard problem != recording.problem else { return }
        recording.problem = problem
        showNotice(
            problem.map { l10n.say("notice.notRecorded", "problem" => $0) }
                ?? l10n.say("notice.recordedAgain"), isError: problem != nil)
    }

    /// Says why no step was taken.
    package mutating func showNotice(_ reason: NoStop) {
        let play = l10n.key(.playOrPause)
        let forms =
            switch reason {
            case _ where world.pace == .manual: world.adviceAtManualPace(l10n)
            case _ where reason != .onlyDetails && world.awaitsManualTimeout:
                l10n.forms("manual.notice", "key" => l10n.key(.campaign))
            case .nothingLeft: l10n.forms("notice.nothingHappens")
            case .idle:
                l10n.forms(
                    "notice.onlyHeartbeats",
                    "propose" => l10n.key(.propose), "crash" => l10n.key(.fault), "play" => play)
            case .unchanged(let span):
                l10n.forms("notice.unchanged", "span" => span.roundedDown, "play" => play)
            case .onlyDetails: l10n.forms("notice.stillChanging", "play" => play)
            }
        showNotice(TextMetrics.fitting(forms, columns: size.width - 2, glyphs: glyphs))
    }
}
