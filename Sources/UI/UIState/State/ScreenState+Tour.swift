import Debugger
import Localization
import Narrators
import RaftSim
import TerminalUI

extension ScreenState {
    /// Sets the tour that `:tour` starts. It is read only then, so that the first frame needn't
    /// wait for it.
    package mutating func offerTour(_ read: @escaping @Sendable () -> Tour?) {
        lessonState.readTour = read
    }

    package var tourProgress: Tour.Progress? { lessonState.tour?.progress(of: player) }

    /// The page's headline, while its claim holds.
    package var tourTitle: String? {
        guard let tour = lessonState.shownTour, tour.holds(tour.step.condition, player)
        else { return nil }
        return tour.step.title
    }

    /// What the tour says now.
    package func text(of tour: Tour) -> TourText {
        func key(_ action: Action) -> String { "[\(l10n.key(action))]" }
        let instruction: String = Tour.replacingKeys(tour.step.instruction, key)
        let (note, play) = (tour.step.note, key(.playOrPause))
        switch tour.progress(of: player) {
        case .strayed where tour.isLeft:
            let page: Int = tour.stepIndex + 1
            return TourText(
                instruction: l10n.say("tour.goOn", "key" => key(.nextStop), "page" => page))
        case .waiting where playback.isPlaying:
            return TourText(note: note, instruction: l10n.say("tour.plays"))
        case .waiting where tour.step.actions.contains(.tick):
            let keys: String = l10n.say("tour.ticks", "tick" => key(.tick), "play" => play)
            return TourText(note: note, instruction: keys)
        case .waiting where !tour.step.commands.isEmpty:
            return TourText(note: note, instruction: l10n.say("tour.needsPlay", "play" => play))
        case .asked, .waiting, .done, .strayed: break
        }
        if tour.isAtEnd {
            return TourText(
                title: l10n.say("tour.end"), claim: recordingAdvice, instruction: instruction)
        }
        // While the user steps through a page, the headline tells each step.
        let hasBegun: Bool = tour.step.commands.isEmpty && tour.hasMovedOn(in: history)
        guard let title = tourTitle, !hasBegun else {
            return TourText(note: note, instruction: instruction)
        }
        let tellsOfClicks: Bool = tour.stepIndex == 0 && preferences.host.hasButtons
        let advice: String = tellsOfClicks ? " " + l10n.say("tour.clickKeys") : ""
        return TourText(title: title, claim: tour.step.claim, instruction: instruction + advice)
    }

    /// How to return to a tour that was left, for linear mode.
    package var wayBackToTour: [CaptionPiece] {
        guard let tour = lessonState.tour, tour.isLeft else { return [] }
        return text(of: tour).pieces
    }

    /// The keys that the page asks for, and those that lead out of the tour.
    package var tourHints: [Action]? {
        guard let tour = lessonState.shownTour else { return nil }
        let usesClock: Bool = tour.step.goal != nil || playback.isPlaying
        let own: [Action] = tour.step.actions + (usesClock ? [.playOrPause] : [])
        return (own + [.back, .help] + (tour.isAtEnd ? [] : [.nextStop]) + [.quit]).uniqued()
    }
}
