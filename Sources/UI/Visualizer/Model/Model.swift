import Debugger
import Localization
import Narrators
import NodeRing
import RaftSim
import Scenes
import SideViews
import TerminalUI

/// The state of the whole program: everything that the screen shows and the keys change.
///
/// The parts own their logic. `Model` composes them: it routes input to the modes (`handle`) and
/// applies their effects, and it routes actions (`update`) and commands (`perform`) to the parts.
/// After any change, `synchronize` brings the dependent parts up to date.
///
/// Every pane has a copy, so copying is cheap: copies share the storage of each part.
package struct Model: Sendable {
    var player: Player
    package var backend: any ClusterBackend = BuiltInBackend()
    @Versioned package internal(set) var l10n: Localizer
    @Versioned package internal(set) var selection = Selection() {
        didSet { if selection.focus != .history, input.isActionListOpen { close(.actionList) } }
    }
    @Versioned package var lessonState = LessonState()
    @Versioned var why = WhyState()
    @Versioned package internal(set) var input = InputState()
    var recording = RecordingState()
    @Shared package var searches = SearchController()
    @Versioned package var preferences = Preferences() {
        didSet { l10n.keyMap = preferences.keyMap }
    }

    package internal(set) var size: Size
    /// The glyphs that the terminal can show.
    package internal(set) var glyphs = Glyphs.unicode
    /// Set only in the copy that a frame of an animation is drawn from.
    package var glide: SeatGlide?
    package internal(set) var hasQuit = false
    package internal(set) var wantsSuspend = false
    /// Nil unless the cluster is attached.
    package var source: (any SourcePane)?
    var guest: Guest?
    /// Where the history of typed logs ends; nil if the cluster didn't start from any.
    var givenLogs: Place?
    /// Whether other logs have been typed since, and refused.
    var hasRefusedLogs = false
    /// The arguments of an export that the user has asked for, until the program takes them.
    package var exportRequest: String?

    package init(setup: ClusterSetup = ClusterSetup(), size: Size = Size(width: 80, height: 24)) {
        self.size = size
        player = Player(setup: setup)
        l10n = Localizer(wording: setup.options.words)
        l10n.names = setup.displayNames
    }

    /// Continues a session that has been run, or starts from `setup` if it created no cluster.
    package init(runner: SessionRunner, otherwise setup: ClusterSetup) {
        self.init(setup: runner.history?.world.setup ?? setup)
        if runner.history != nil {
            self.runner = runner
            l10n.source = world.source
            findGivenLogs(in: runner.narration)
            playback.isPlaying = false
            synchronize()
        }
    }

    /// Opens a script that has been run.
    /// - Parameter startsPresentation: whether it begins at the start, in presentation mode if
    ///   the script has pages.
    package init(
        walkthrough: Walkthrough, size: Size = Size(width: 80, height: 24),
        startsPresentation: Bool = false
    ) {
        self.init(runner: walkthrough.runner, otherwise: ClusterSetup())
        self.size = size
        lessonState.load(walkthrough, ranTo: history)
        if startsPresentation, lessonState.script?.hasPages == true {
            startPresentation()
        } else if startsPresentation {
            travel(to: Place(branch: history.current, moves: 0))
        }
        synchronize()
    }

    /// Replaces the simulation with a new cluster.
    mutating func restart(_ plan: ClusterPlan) {
        let setup = plan.setup(defaultSeed: ClusterSetup.defaultSeed)
        runner.noteProgress(now: true)
        let lines = runner.takeRecord()
        let old = self
        self = Model(setup: setup, size: size)
        keepUserSettings(of: old)
        playback.isPlaying = old.playback.isPlaying
        lessonState.suspended = old.lessonState.suspended
        lessonState.lessonsOpened = old.lessonState.lessonsOpened
        input.hasReceivedKey = old.input.hasReceivedKey
        recording = old.recording
        recording.restart(after: lines)
        if old.recordsNewClusters { runner.beginRecord() }
        var notice = l10n.say("notice.newCluster", count: setup.nodeCount)
        if old.lessonState.tour != nil { notice += "; " + l10n.say("tour.theTourIsOver") }
        let rules = setup.options.rules
        let named = RuleSetFormatter(l10n).name(rules)
        showNotice(
            rules == .default && preferences.rules == nil
                ? notice : l10n.say("notice.underRules", "notice" => notice, "rules" => named))
    }

    /// Copies from the old model what belongs to the user rather than to a cluster.
    mutating func keepUserSettings(of old: Model) {
        (preferences, glyphs, searches) = (old.preferences, old.glyphs, old.searches)
        selection.pictures.inFreePlay = old.selection.pictures.inFreePlay
        input.commandHistory = old.input.commandHistory
        lessonState.readTour = old.lessonState.readTour
        lessonState.catalog = old.lessonState.catalog
        l10n.listsSteps = old.l10n.listsSteps
        setCatalog(old.l10n.catalog)
    }

    // MARK: The session, borrowed rather than copied

    package internal(set) var runner: SessionRunner {
        _read { yield player.runner }
        _modify { yield &player.runner }
    }

    package var playback: Playback {
        _read { yield player.playback }
        _modify { yield &player.playback }
    }

    package var history: History { _read { yield player.history } }
    package var world: Simulation { _read { yield player.world } }
    var chrome: Chrome { preferences.chrome }
    var latest: EventList { _read { yield player.latest } }
    var timeline: Timeline { _read { yield player.timeline } }

    // MARK: Keeping the parts up to date

    /// Brings the rest of the model up to date after the cursor or the simulation has changed.
    mutating func synchronize() {
        player.skipUnstartedNodes()
        player.updateRows(l10n)
        followSelectedRow()
        if let number = selection.message, !history.lists(message: number) {
            selection.message = nil
        }
        keepChoice()
        if world.verdict.isStopped { playback.isPlaying = false }
        showAnswer()
        findAwaited()
        followLesson()
        if !playback.isPlaying { findSubject() }
    }

    /// A page's caption is about the story's last event, and not about a small change after it.
    mutating func findSubject() {
        player.findSubject()
        let isAtPage: Bool =
            chrome.captionBeside != nil
            || isOnScript && lessonState.presentation?.isAtStop == true
        if isAtPage, let subject = player.subject, subject.news == nil { player.ignoreSubject() }
    }

    /// Finds what to tell at the cursor, and updates the forecast, with as many rows as
    /// the History pane may have room for.
    mutating func updateForecast() {
        if !playback.isPlaying {
            findSubject()
        } else if chrome.hasCommentary {
            player.followCursor()
        }
        let isTall = size.height >= 30 || selection.isZoomed
        // Why and the list of messages read further ahead than History's `next:` line does.
        let showsOnlyNext: Bool = arrangement == .rows && selection.focus == .nodes && !wantsLadder
        player.updateForecast(rows: isTall && !showsOnlyNext ? HistoryView.maxForecastRows : 1)
    }

    /// Scans the next part of a long branch for the timeline. Called once per frame or key.
    mutating func scanBranch() {
        guard timeline.isBehind else { return }
        player.scanBranch(l10n)
        followSelectedRow()
    }

    /// Scans the rest of the branch at once, for callers that need the whole timeline now.
    package mutating func scanWholeBranch() { while timeline.isBehind { scanBranch() } }

    /// Finds the selected row again after the rows were renumbered, and caches its surroundings so
    /// that they are not rebuilt for every frame.
    mutating func followSelectedRow() {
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

    /// Finds the moments of lines such as `@when (leader) mark "elected"`. That replays the last
    /// moves, so while playing it is done only now and then.
    private mutating func findAwaited() {
        guard runner.awaitsMoments,
            let failure = runner.findAwaited(after: playback.isPlaying ? 256 : 0)
        else { return }
        playback.isPlaying = false
        showError(ErrorFormatter(l10n).message(failure))
    }

    /// Shows the outcome of the user's last request.
    private mutating func showAnswer() {
        guard let number = why.request, input.prompt == nil else { return }
        guard let record = world.requests.record(number) else {
            why.request = nil
            return
        }
        guard !record.isOpen else { return }
        why.request = nil
        guard lessonState.shownTour == nil else { return }
        let request = RequestViewModel(record, in: world, l10n)
        showNotice(
            request.outcome, of: CommandFormatter(l10n).full(record.payload),
            isError: !request.isSuccess)
        // The picture has the reply, but may cut a value short.
        input.notice?.isEcho = request.isSuccess && !UserRequest(record).hasValue
    }

    /// Applies the changed options that concern the screen.
    mutating func applyOptions(changedFrom old: Options) {
        let new = world.options
        if new.words != old.words { l10n.wording = new.words }
        if new.speed != old.speed { playback.speed = new.speed }
        if new.detail != old.detail { playback.detail = new.detail }
    }

    // MARK: Settings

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

    // MARK: Notices

    /// Shows a notice in the last row, until the next key.
    mutating func showNotice(_ notice: Notice?) {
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

    package mutating func clearNotice() { input.notice = nil }

    // MARK: Recording

    /// Records everything up to the present moment, with a digest.
    package mutating func recordProgress() { runner.noteProgress(now: true) }

    /// Returns the script lines recorded since the last call.
    package mutating func takeRecord() -> [String] {
        let lines = player.takeRecord(isFinal: hasQuit)
        return recording.takeLines(adding: lines)
    }

    /// Like `takeRecord`, but with one chunk for each recording that has new lines.
    package mutating func takeRecordingChunks() -> [RecordingChunk] {
        let lines = player.takeRecord(isFinal: hasQuit)
        return recording.takeChunks(adding: lines)
    }

    /// Notes whether recording works, and shows a notice when that changes.
    package mutating func noteRecording(problem: String?) {
        guard problem != recording.problem else { return }
        recording.problem = problem
        showNotice(
            problem.map { l10n.say("notice.notRecorded", "problem" => $0) }
                ?? l10n.say("notice.recordedAgain"), isError: problem != nil)
    }
}
