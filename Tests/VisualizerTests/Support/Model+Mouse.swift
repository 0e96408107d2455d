import TerminalUI
import Testing

@testable import Visualizer

extension Model {
    mutating func mouse(_ kind: MouseEvent.Kind, at point: Point) {
        handle(.mouse(MouseEvent(kind, at: point)))
    }

    /// Uses the mouse where the screen shows these words.
    mutating func mouse(
        _ kind: MouseEvent.Kind, on text: String, sourceLocation: SourceLocation = #_sourceLocation
    ) throws {
        let place: Point? = point(of: text, in: self)
        mouse(
            kind,
            at: try #require(
                place, "no \(text) in\n\(screen(of: self).text)", sourceLocation: sourceLocation))
    }
}
