import Localization
import Narrators
import TerminalUI
import UIState

/// What can be done now, for a host with buttons of its own. They come from the modes' hints.
package struct HostButtons {
    /// The short menu of a node or a message.
    package struct Menu {
        package let anchor: Point
        package let title: String
        package let items: [KeyHint]
    }

    package let bar: [KeyHint]
    package let menu: Menu?

    /// In free play, these keep their places, so that no button moves away under a finger.
    private static let fixed: [Action] = [
        .playOrPause, .stepForward, .stepBack, .slower, .faster, .why, .propose, .fault, .undo,
        .partition, .healAll,
    ]
    private static let others: [Action] = [
        .lessons, .tour, .help, .menu, .visitedBack, .picture, .whyNot, .command,
    ]

    package init(_ state: ScreenState, modes: ModeStack) {
        switch modes.hints(in: state) {
        case .usual(let last):
            let copy: [Action] = state.selection.focus == .why ? [.copy] : []
            bar = Self.hints(for: Self.fixed + last + copy + Self.others, in: state)
        case .actions(let actions, let labels):
            // The tour's buttons change with the page. Its way out mustn't take another's place.
            let isTour: Bool = state.lessonState.shownTour != nil
            let ordered: [Action] = isTour ? actions.filter { $0 != .back } + [.back] : actions
            bar = Self.hints(for: ordered, labels: labels, in: state)
        case .own(let own): bar = own
        }
        menu = modes.overlay?.unwrapped(as: ShortMenu.self).map {
            Menu(anchor: $0.anchor, title: $0.title(in: state), items: $0.items(in: state))
        }
    }

    private static func hints(
        for actions: [Action], labels: [Action: String] = [:], in state: ScreenState
    ) -> [KeyHint] {
        // A page can't quit.
        actions.uniqued().filter { $0 != .quit }.compactMap {
            KeyHint($0, label: labels[$0], namesNode: false, in: state)
        }
    }
}
