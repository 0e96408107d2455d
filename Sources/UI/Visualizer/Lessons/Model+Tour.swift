import Debugger
import Localization
import Narrators
import RaftSim
import TerminalUI
import UIState

/// Starts, follows and ends the tour.
extension Model {
    /// Begins the tour, with a cluster of its own.
    package mutating func startTour() {
        guard let readTour = lessonState.readTour, let tour = readTour() else {
            return state.showError(l10n.say("tour.thereIsNoTour"))
        }
        let isFresh = history.moves == 0 && history.branches.count == 1
        let setup = tour.cluster.setup(defaultSeed: ClusterSetup.defaultSeed)
        if !isFresh || world.setup != setup {
            // A cluster that never ran needs no recording.
            if isFresh { _ = runner.takeRecord() }
            let (old, words) = (playback, l10n.wording)
            restart(tour.cluster)
            state.prefer(speed: nil, detail: old.detail, words: words)
            playback.tempo = old.tempo
            synchronize()
        }
        lessonState.presentation = nil
        // `restart` may have replaced the model, so set the tour again.
        lessonState.readTour = readTour
        lessonState.tour = tour
        state.beginLessonPictures()
        playback.isPlaying = false
        beginTourPage(0)
    }

    /// Continues the tour at a page, if this is the tour's cluster.
    mutating func resumeTour(at index: Int) {
        guard let tour = lessonState.readTour?(), tour.steps.indices.contains(index),
            world.setup.nodeCount == tour.cluster.nodes
        else { return }
        lessonState.tour = tour
        state.beginLessonPictures()
        beginTourPage(index)
    }

    /// Opened as a lesson, the tour returns to the user's cluster afterward. From the first screen,
    /// there is nothing to return to, so the user keeps the tour's cluster.
    mutating func openTour() {
        guard !state.isOpening, let lesson = lessonState.catalog.lessons.first(where: { $0.isTour })
        else {
            return startTour()
        }
        open(lesson)
    }

    /// `:tour`, `:tour skip`, `:tour off`.
    /// - Returns: false for any other arguments.
    mutating func runTour(_ words: [String]) -> Bool {
        switch words {
        case []: openTour()
        case ["skip"]: turnTourPage(forward: true)
        case ["off"]: endTour()
        default: return false
        }
        return true
    }

    mutating func endTour() {
        guard lessonState.tour != nil else {
            return state.showError(l10n.say("tour.noTourIsUnder"))
        }
        lessonState.tour = nil
        state.endTourPictures()
        playback.isForecastShown = true
        state.showNotice(l10n.say("tour.theTourIsOver"))
    }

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
        guard isLeft, tour.isAtEnd else { return }
        lessonState.tour = nil
        state.endTourPictures()
    }

    /// Goes to the next or the previous page or, if the user has strayed, back to the current one.
    /// The script's own commands lead there, on a new branch.
    mutating func turnTourPage(forward: Bool) {
        guard let tour = lessonState.tour else {
            return state.showError(l10n.say("tour.noTourIsUnder"))
        }
        let change: Int = state.tourProgress == .strayed ? 0 : forward ? 1 : -1
        let index: Int = max(0, tour.stepIndex + change)
        guard index < tour.steps.count else { return endTour() }
        playback.jumps.leave(history.exactPlace)
        let name: String = history.unusedBranchName("tour", from: 2)
        let start: Command = .branch(.branch(name, from: history.branch.name, at: 0, inputs: 0))
        guard runOrShowError(start) else { return }
        // On the way, the tour must not take its own steps for the user's.
        lessonState.tour = nil
        let hasArrived: Bool = tour.steps[..<index].allSatisfy { replay($0) }
        lessonState.tour = tour
        guard hasArrived else { return }
        state.resetView()
        player.halt(l10n)
        if index > 0, tour.steps[index - 1].onlyAction == .why { dispatch(.why) }
        beginTourPage(index)
    }

    /// Does what a page asks of the user, as far as that changes the cluster.
    private mutating func replay(_ step: Tour.Step) -> Bool {
        if step.onlyAction == .stepBack {
            synchronize()
            dispatch(.stepBack)
        }
        let wait: [Command] = step.goal.map { [.runUntil($0, within: Command.patience)] } ?? []
        return (step.commands + wait).allSatisfy { runOrShowError($0) }
    }

    /// Starts a page with no notice over its keys, and no selection to redirect them.
    private mutating func beginTourPage(_ index: Int) {
        let player: Player = player
        let former: PictureKind? = index == 0 ? nil : lessonState.tour?.step.picture
        lessonState.tour?.begin(step: index, in: player)
        // The user's own choice lasts until the tour changes its picture.
        if let picture = lessonState.tour?.step.picture, picture != former {
            selection.pictures.ofScript = picture
        }
        lessonState.tourBranch = history.current
        playback.isForecastShown = false
        (state.selectedNode, selection.isZoomed) = (nil, false)
        state.clearNotice()
    }

    /// Counts a key for the current page, before its action is performed.
    mutating func noteTourKey(_ action: Action) {
        guard let step = lessonState.tour?.step, state.tourProgress != .strayed else { return }
        lessonState.tour?.note(action)
        // Why may cover the table, where the page's action takes effect.
        if step.actions.first == action, action.row.group == .cluster, selection.focus == .why {
            state.resetView()
        }
    }
}
