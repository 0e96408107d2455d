import Narrators
import RaftSim
import TerminalUI
import UIState

/// A page or a list that covers the panes and takes the keys.
package protocol Overlay: Mode {}

extension Overlay {
    package var layer: ModeLayer { .overlay }

    /// A click outside closes it, and the wheel works like the arrow keys.
    package mutating func handle(mouse event: MouseEvent, in state: ScreenState) -> [Effect]? {
        event.isClick ? [.close] : scroll(by: event, in: state)
    }

    mutating func scroll(by event: MouseEvent, in state: ScreenState) -> [Effect] {
        guard let rows = event.scrolledRows else { return [] }
        return handle(rows < 0 ? .up : .down, in: state) ?? []
    }

    package func hints(in state: ScreenState) -> Hints? { .own([.close(state.l10n)]) }
}

/// An overlay that a key opens. Open it in `Model+Actions.swift`.
package protocol KeyedOverlay: Overlay {
    /// The action that opens it.
    static var action: Action { get }
    /// Why it cannot be opened now; nil if it can.
    static func disabledReason(in state: ScreenState) -> String?

    init(in state: ScreenState)
}

extension KeyedOverlay {
    package static func disabledReason(in state: ScreenState) -> String? { nil }
}

extension Action {
    /// Why the overlay that this action opens cannot be opened now; nil if it can, or opens none.
    func overlayDisabledReason(in state: ScreenState) -> String? {
        switch self {
        case BranchTree.action: BranchTree.disabledReason(in: state)
        case HelpOverlay.action: HelpOverlay.disabledReason(in: state)
        case LessonList.action: LessonList.disabledReason(in: state)
        case MenuOverlay.action: MenuOverlay.disabledReason(in: state)
        case ThemePicker.action: ThemePicker.disabledReason(in: state)
        default: nil
        }
    }
}
