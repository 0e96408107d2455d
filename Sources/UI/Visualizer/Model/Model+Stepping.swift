import Debugger
import Localization
import Narrators
import RaftSim
import TerminalUI

/// The keys that take one step, and what they say about it.
extension Model {
    /// Steps at the current level of detail, optionally only to the events of one node.
    mutating func step(forward: Bool, at node: NodeID? = nil) {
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

    mutating func tick(forward: Bool) {
        guard forward else { return step { $0.player.tickBack($0.l10n) } }
        if isClockStoppedAtTip { return showNotice(NoStop.nothingLeft) }
        step { $0.perform(Command.step(count: 1, .tick)) }
        if !input.hasError, lessonState.shownTour == nil {
            showNotice(player.nextTimeoutNotice(l10n))
        }
    }

    mutating func changeSpeed(isFaster: Bool) {
        var notice: Notice = playback.changeSpeed(isFaster: isFaster, l10n)
        // A lesson's page has no speed in its status line.
        if focusedPage != nil { notice.isEcho = false }
        showNotice(notice)
    }

    mutating func cycleDetail() {
        player.cycleDetail()
        selectedRow = nil
        showNotice(l10n.say("notice.detail", "detail" => playback.detail.name(l10n)))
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
    mutating func step(_ body: (inout Model) -> Void) {
        pause()
        selectedRow = nil
        let (start, moves, notice) = (world.now, history.moves, input.notice)
        let changes = StepChanges(before: world)
        allowingInterruption(body)
        if history.moves >= moves { playback.changes = changes }
        guard let span = player.longSpan(since: start, l10n), input.notice == notice else {
            return
        }
        showNotice(
            world.now > start
                ? l10n.say("notice.skippedAhead", "span" => span, "key" => l10n.key(.stepBack))
                : l10n.say("notice.skippedBack", "span" => span))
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
