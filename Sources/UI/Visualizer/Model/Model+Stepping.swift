import Debugger
import Localization
import Narrators
import RaftSim
import TerminalUI

/// The keys that take one step, and what they say about it.
extension Model {
    /// Steps at the current level of detail, optionally only to the events of one node.
    package mutating func step(forward: Bool, at node: NodeID? = nil) {
        let detail = playback.detail
        step(forward: forward, to: node == nil ? StepTarget(detail) : .rows(detail, of: node))
    }

    /// Goes to where the stop condition becomes true, or else to the story's neighboring row.
    mutating func continueStory(forward: Bool) {
        guard let condition = runner.stopCondition else {
            return step(forward: forward, to: .rows(.story))
        }
        if forward { backend.run(until: condition, in: &self) } else { goBack(to: condition) }
    }

    package mutating func tick(forward: Bool) {
        guard forward else { return step { $0.player.tickBack($0.l10n) } }
        if state.isClockStoppedAtTip { return state.showNotice(NoStop.nothingLeft) }
        step { $0.perform(Command.step(count: 1, .tick)) }
        if !input.hasError, lessonState.shownTour == nil {
            state.showNotice(player.nextTimeoutNotice(l10n))
        }
    }

    mutating func changeSpeed(isFaster: Bool) {
        var notice: Notice = playback.changeSpeed(isFaster: isFaster, l10n)
        // A lesson's page has no speed in its status line.
        if state.focusedPage != nil { notice.isEcho = false }
        state.showNotice(notice)
    }

    mutating func cycleDetail() {
        player.cycleDetail()
        state.selectedRow = nil
        state.showNotice(l10n.say("notice.detail", "detail" => playback.detail.name(l10n)))
    }

    private mutating func step(forward: Bool, to target: StepTarget) {
        step { model in
            if forward {
                model.backend.step(to: target, in: &model)
            } else {
                model.player.stepBack(to: target, model.l10n)
            }
        }
    }

    /// Pauses, takes a step and highlights what it changed. If it went far, a notice says how far.
    package mutating func step(_ body: (inout Model) -> Void) {
        state.pause()
        state.selectedRow = nil
        let (start, moves, notice) = (world.now, history.moves, input.notice)
        let changes = StepChanges(before: world)
        allowingInterruption(body)
        if history.moves >= moves { playback.changes = changes }
        guard let span = player.longSpan(since: start, l10n), input.notice == notice else {
            return
        }
        state.showNotice(
            world.now > start
                ? l10n.say("notice.skippedAhead", "span" => span, "key" => l10n.key(.stepBack))
                : l10n.say("notice.skippedBack", "span" => span))
    }

    /// Ends playback where only the user can make something happen.
    mutating func haltAtManualPace() {
        guard playback.isPlaying, world.pace == .manual, history.isAtTip, !state.isOnScript else {
            return
        }
        player.halt(l10n)
        state.findSubject()
        state.showNotice(NoStop.nothingLeft)
    }

    /// Makes a stop at the cursor the headline, and selects its message or node.
    /// - Parameter span: how long it has taken to get there, if that is worth saying.
    package mutating func show(_ stop: ConditionStop, after span: String? = nil) {
        playback.watchpointStop = (history.exactPlace, stop)
        if let number = stop.message, history.lists(message: number) {
            selection.show(side: .messages)
            selection.message = number
        } else if let node = stop.node {
            state.selectedNode = node
        }
        // A client's reply on the way has its notice now, and not in place of this one.
        synchronize()
        var notice: Notice = StopFormatter(l10n).notice(stop, after: span)
        // A caption or a violation can take the headline's place.
        notice.isEcho = !lessonState.hasCaptions && !world.verdict.isStopped
        state.showNotice(notice)
    }
}
