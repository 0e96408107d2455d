import Debugger
import Narrators
import RaftSim
import TerminalUI

/// Starts, follows and ends the tour.
extension Model {
    /// Sets the tour that `:tour` starts.
    package mutating func offer(tour: Tour?) { lessonState.offeredTour = tour }

    /// Begins the tour, with a cluster of its own.
    package mutating func startTour() {
        guard let tour = lessonState.offeredTour else {
            return showError(l10n.say("tour.thereIsNoTour"))
        }
        let isFresh = history.moves == 0 && history.branches.count == 1
        let setup = tour.cluster.setup(defaultSeed: ClusterSetup.defaultSeed)
        if !isFresh || world.setup != setup {
            // A cluster that never ran needs no recording.
            if isFresh { _ = runner.takeRecord() }
            let (old, words) = (playback, l10n.wording)
            restart(tour.cluster)
            prefer(speed: nil, detail: old.detail, words: words)
            playback.tempo = old.tempo
            synchronize()
        }
        lessonState.presentation = nil
        // `restart` may have replaced the model, so set the tour again.
        lessonState.offeredTour = tour
        lessonState.tour = tour
        playback.isPlaying = false
        beginTourPage(0)
    }

    /// Starts the tour for a first-time user, if the screen has room for the usual layout.
    package mutating func beginFirstMinute(on size: Size) {
        self.size = size
        guard arrangement == .rows, lessonState.offeredTour != nil else { return }
        let warning = input.notice
        startTour()
        input.notice = warning
    }

    /// `:tour`, `:tour skip`, `:tour off`.
    /// - Returns: false for any other arguments.
    mutating func runTour(_ words: [String]) -> Bool {
        switch words {
        case []:
            // Opened as a lesson, the tour returns to the user's cluster afterwards.
            if let lesson = lessonState.catalog.lessons.first(where: \.isTour) {
                open(lesson)
            } else {
                startTour()
            }
        case ["skip"]: turnTourPage(forward: true)
        case ["off"]: endTour()
        default: return false
        }
        return true
    }

    mutating func endTour() {
        guard let tour = lessonState.tour else { return showError(l10n.say("tour.noTourIsUnder")) }
        // The last page is in the past, from where playback would repeat the user's actions.
        if tour.isAtEnd { travel(to: history.exactTip) }
        lessonState.tour = nil
        playback.isForecastShown = true
        showNotice(l10n.say("tour.theTourIsOver"))
    }

    var tourProgress: Tour.Progress? { lessonState.tour?.progress(of: player) }

    /// Turns the page if the user has done what it asks for, and hides it if they have strayed.
    mutating func followTour() {
        guard let tour = lessonState.tour else { return }
        let progress: Tour.Progress = tour.progress(of: player)
        if progress == .done {
            if playback.isPlaying { player.halt(l10n) }
            return beginTourPage(tour.stepIndex + 1)
        }
        let isLeft: Bool = progress == .strayed
        guard isLeft != tour.isLeft else { return }
        lessonState.tour?.isLeft = isLeft
        playback.isForecastShown = isLeft
        // After the last page, there is nothing to return to.
        if isLeft, tour.isAtEnd { lessonState.tour = nil }
    }

    /// Goes to the next or the previous page or, if the user has strayed, back to the current one.
    /// The script's own commands lead there, on a new branch.
    mutating func turnTourPage(forward: Bool) {
        guard let tour = lessonState.tour else { return showError(l10n.say("tour.noTourIsUnder")) }
        let change: Int = tourProgress == .strayed ? 0 : forward ? 1 : -1
        let index: Int = max(0, tour.stepIndex + change)
        guard index < tour.steps.count else { return endTour() }
        playback.jumps.leave(history.exactPlace)
        let name: String = history.unusedBranchName("tour", from: 2)
        var commands: [Command] = [
            .branch(.branch(name, from: history.branch.name, at: 0, inputs: 0))
        ]
        for step in tour.steps[..<index] {
            commands += step.commands
            if let goal = step.goal { commands.append(.runUntil(goal, within: Command.patience)) }
        }
        for command in commands where !runOrShowError(command) { return }
        resetView()
        player.halt(l10n)
        beginTourPage(index)
    }

    /// Starts a page with no notice over its keys, and no selection to redirect them.
    private mutating func beginTourPage(_ index: Int) {
        let player: Player = player
        lessonState.tour?.begin(step: index, in: player)
        playback.isForecastShown = false
        (selectedNode, selection.isZoomed) = (nil, false)
        clearNotice()
    }

    /// Counts a key for the current page, before its action is performed.
    mutating func noteTourKey(_ action: Action) {
        guard let step = lessonState.tour?.step, tourProgress != .strayed else { return }
        lessonState.tour?.note(action)
        // Why may cover the table, where the page's action takes effect.
        if step.actions.first == action, action.row.group == .cluster, selection.focus == .why {
            resetView()
        }
    }

    /// The page's headline, while its claim holds.
    var tourTitle: String? {
        guard let tour = lessonState.shownTour, tour.holds(tour.step.condition, player)
        else { return nil }
        return tour.step.title
    }

    /// What the page says now. A single piece is only advice, and goes below the usual headline.
    func captions(of tour: Tour) -> [CaptionView.Piece] {
        let advice: String = Tour.replacingKeys(tour.step.instruction) { "[\(l10n.key($0))]" }
        switch tour.progress(of: player) {
        case .waiting where playback.isPlaying || !tour.step.commands.isEmpty:
            let keys = (play: l10n.key(.playOrPause), tick: l10n.key(.tick))
            let text: String =
                playback.isPlaying
                ? l10n.say("tour.watch")
                : l10n.say("tour.needsTime", ["play": keys.play, "tick": keys.tick])
            return [.init(.narration, text)]
        case .asked, .waiting, .done, .strayed: break
        }
        if tour.isAtEnd { return [.init(.narration, recordingAdvice), .init(.narration, advice)] }
        guard let title = tourTitle, let claim = tour.step.claim else {
            return [.init(.narration, advice)]
        }
        return [.init(.title, title), .init(.narration, claim), .init(.narration, advice)]
    }

    /// How to return to a tour that was left, for linear mode, which has no key hints.
    var wayBackToTour: [CaptionView.Piece] {
        guard let tour = lessonState.tour, tour.isLeft else { return [] }
        let text = l10n.say(
            "tour.strayed", ["key": l10n.key(.nextStop), "page": tour.stepIndex + 1])
        return [.init(.narration, text)]
    }

    /// The keys that the page asks for, and those that lead out of the tour.
    var tourHints: [Action]? {
        guard let tour = lessonState.shownTour else { return nil }
        let own: [Action] = tourProgress == .waiting ? [.playOrPause, .tick] : tour.step.actions
        return (own + [.back, .help] + (tour.isAtEnd ? [] : [.nextStop]) + [.quit]).uniqued()
    }
}
