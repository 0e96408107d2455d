import Narrators
import RaftSim
import TerminalUI

/// A page or a list that covers the panes and takes the keys.
protocol Overlay: Mode {
    /// What linear mode prints instead of drawing it. The overlay is already closed by then.
    func spoken(in app: inout LinearApp) -> [String]
    /// What a caption records in order to open it again; nil if it is not about the cluster.
    var subject: ShownView.Inspected? { get }
}

extension Overlay {
    var layer: ModeLayer { .overlay }
    var subject: ShownView.Inspected? { nil }

    mutating func handle(mouse event: MouseEvent, in model: Model) -> [Effect]? {
        scroll(by: event, in: model)
    }

    /// Treats the wheel like the arrow keys, and ignores a click.
    mutating func scroll(by event: MouseEvent, in model: Model) -> [Effect] {
        guard let rows = event.scrolledRows else { return [] }
        return handle(rows < 0 ? .up : .down, in: model) ?? []
    }

    /// Most keys mean something else in an overlay, which names them in its own frame.
    func hints(in model: Model) -> Hints? {
        .actions([.back], labels: [.back: model.l10n.say("status.close")])
    }
}

/// An overlay that a key opens. List it in `Action.overlays`, and open it in
/// `Model+Actions.swift`.
protocol KeyedOverlay: Overlay {
    /// The action that opens it.
    static var action: Action { get }
    /// Why it cannot be opened now; nil if it can.
    static func disabledReason(in model: Model) -> String?

    init(in model: Model)
}

extension KeyedOverlay {
    static func disabledReason(in model: Model) -> String? { nil }
}

extension Action {
    /// Every overlay that a key opens.
    static let overlays: [any KeyedOverlay.Type] = [
        BranchTree.self,
        HelpOverlay.self,
        LessonList.self,
        MenuOverlay.self,
        ThemePicker.self,
    ]

    /// The overlay that this action opens, if it opens one.
    var overlay: (any KeyedOverlay.Type)? { Action.overlays.first { $0.action == self } }
}
