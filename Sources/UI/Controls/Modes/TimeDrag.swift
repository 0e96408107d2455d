import Panes
import TerminalUI
import UIState

/// Follows the pointer along the timeline. A click there begins it, and other input ends it.
struct TimeDrag: Mode {
    let layer = ModeLayer.drag
    /// The scale when the drag began.
    private let scale: TimelineScale

    init(_ scale: TimelineScale) { self.scale = scale }

    var end: TimelineEnd { TimelineEnd(position: scale.last, move: scale.lastMove) }

    func handle(mouse event: MouseEvent, in state: ScreenState) -> [Effect]? {
        guard event.kind == .drag,
            case .moment(let moves, let time) = scale.moment(at: event.point.x, in: state.history)
        else { return nil }
        return [.slide(toMove: moves, time: time)]
    }
}
