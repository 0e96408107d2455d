import TerminalUI

extension ClosedRange<Int> {
    /// A range of indices, such as `4–9`, or a single index.
    package func text(_ glyphs: Glyphs) -> String {
        count == 1
            ? "\(lowerBound)" : "\(lowerBound)\(glyphs.dash)\(upperBound)"
    }
}
