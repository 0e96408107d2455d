import TerminalUI

/// A terminal that both the main loop and a `LongTask` draw on.
final class SharedTerminal<Screen: Terminal> {
    var screen: Screen
    var lastFrame: ScreenBuffer?

    init(_ screen: Screen) { self.screen = screen }

    /// Replaces the bottom line of the last frame, and returns a waiting key.
    func show(progress: String) -> Key? {
        if var frame = lastFrame, frame.size == screen.size {
            let row = frame.bounds.row(frame.size.height - 1)
            frame.fill(row)
            frame.write(" " + progress, .noticeWarning, in: row)
            screen.draw(frame, cursor: nil)
        }
        return screen.pendingKey()
    }
}
