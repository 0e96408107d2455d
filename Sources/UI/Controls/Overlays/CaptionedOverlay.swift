import RaftSim
import TerminalUI
import UIState

/// An inspector that a page has opened. It stays below the caption, and passes most keys on, so
/// that the reader can still turn the page.
package struct CaptionedOverlay: Overlay {
    package private(set) var inspector: AnyMode

    private static let ownKeys: [Key] = [.up, .down, .escape] + "hjkl".map { .character($0) }

    package init(_ inspector: AnyMode) { self.inspector = inspector }

    package var subject: ShownView.Inspected? { inspector.subject }

    package mutating func handle(_ key: Key, in state: ScreenState) -> [Effect]? {
        guard Self.ownKeys.contains(key) else { return [.close, .resend(key)] }
        var shortened: ScreenState = state
        shortened.size = area(in: Rect(state.size), state).size
        guard let answer = inspector.handle(.key(key), shortened) else { return nil }
        inspector = answer.mode
        return answer.effects
    }

    package func hints(in state: ScreenState) -> Hints? { nil }

    package func render(_ state: ScreenState, in screen: Rect, on buffer: inout ScreenBuffer) {
        inspector.render(state, area(in: screen, state), &buffer)
    }

    package var content: OverlayContent? { inspector.content }

    private func area(in screen: Rect, _ state: ScreenState) -> Rect {
        screen.dropFirst(rows: state.layout?.captions.maxY ?? 0)
    }
}
