import TerminalUI

/// Makes the values that a page is about the brightest thing in its side view.
extension ScreenBuffer {
    /// Turns the text in a row into a solid block.
    mutating func spotlight(_ row: Rect) {
        let visible: Rect = row.intersection(bounds)
        guard !visible.isEmpty else { return }
        let written: [Int] = (visible.x..<visible.maxX).filter { !self[$0, visible.y].isBlank }
        guard let first = written.first, let last = written.last else { return }
        let text = Rect(x: first, y: visible.y, width: last - first + 1, height: 1)
        mapStyles(text) { _ in .cursor }
        add([.reversed, .bold], to: text)
    }

    /// Turns all that isn't in a spotlight gray.
    package mutating func recede(_ rect: Rect) {
        mapStyles(rect) { $0 == .cursor ? $0 : .messageLost }
    }
}
