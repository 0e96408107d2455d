import Narrators
import RaftSim
import TerminalUI
import UIState

/// What a mode is asked to handle.
package enum ModeInput {
    case key(Key)
    case mouse(MouseEvent)
    case paste(String)
    case item(Int)
    case action(Action)
}

/// Stands in for `any Mode`, which the browser engine's compiler allows only for classes.
package struct AnyMode: Sendable {
    package let layer: ModeLayer
    package let subject: ShownView.Inspected?
    package let effectsOfOpening: [Effect]
    package let effectsOfClosing: [Effect]
    /// Closures would do too, but Swift 6.3 miscompiles one that only calls a method of its
    /// argument.
    private let box: any ModeBox

    package init(_ mode: some Mode) {
        layer = mode.layer
        subject = mode.subject
        effectsOfOpening = mode.effectsOfOpening
        effectsOfClosing = mode.effectsOfClosing
        box = TypedModeBox(mode)
    }

    /// Returns the mode's next state and its effects; nil if the input is not for this mode.
    package func handle(_ input: ModeInput, _ state: ScreenState) -> (
        mode: AnyMode, effects: [Effect]
    )? {
        box.handle(input, state)
    }

    package func reject(_ key: Key, _ l10n: Localizer) -> [Effect] { box.reject(key, l10n) }
    package func hints(_ state: ScreenState) -> Hints? { box.hints(state) }
    package var content: OverlayContent? { box.content }

    package func render(_ state: ScreenState, _ screen: Rect, _ buffer: inout ScreenBuffer) {
        box.render(state, screen, &buffer)
    }

    /// The mode, if it has this type.
    package func unwrapped<Wrapped: Mode>(as _: Wrapped.Type) -> Wrapped? {
        (box as? TypedModeBox<Wrapped>)?.mode
    }
}

extension Mode {
    fileprivate mutating func handle(input: ModeInput, in state: ScreenState) -> [Effect]? {
        switch input {
        case .key(let key): handle(key, in: state)
        case .mouse(let event): handle(mouse: event, in: state)
        case .paste(let text): handle(paste: text, in: state)
        case .item(let index): handle(item: index, in: state)
        case .action(let action): handle(action: action, in: state)
        }
    }
}

private protocol ModeBox: AnyObject, Sendable {
    func handle(_ input: ModeInput, _ state: ScreenState) -> (mode: AnyMode, effects: [Effect])?
    func reject(_ key: Key, _ l10n: Localizer) -> [Effect]
    func hints(_ state: ScreenState) -> Hints?
    var content: OverlayContent? { get }
    func render(_ state: ScreenState, _ screen: Rect, _ buffer: inout ScreenBuffer)
}

private final class TypedModeBox<Wrapped: Mode>: ModeBox {
    let mode: Wrapped

    init(_ mode: Wrapped) { self.mode = mode }

    func handle(_ input: ModeInput, _ state: ScreenState) -> (mode: AnyMode, effects: [Effect])? {
        var next: Wrapped = mode
        return next.handle(input: input, in: state).map { (AnyMode(next), $0) }
    }

    func reject(_ key: Key, _ l10n: Localizer) -> [Effect] { mode.reject(key, l10n) }
    func hints(_ state: ScreenState) -> Hints? { mode.hints(in: state) }
    var content: OverlayContent? { mode.content }

    func render(_ state: ScreenState, _ screen: Rect, _ buffer: inout ScreenBuffer) {
        mode.render(state, in: screen, on: &buffer)
    }
}
