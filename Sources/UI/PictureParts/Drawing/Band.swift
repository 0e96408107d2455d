/// The rows of one node, counted from the top of the screen.
package struct Band {
    /// The row of its upper edge, which is half a row high.
    package let top: Int?
    package let text: Range<Int>
    /// The row of its lower edge, which shows its timer.
    package let base: Int?

    /// Whether it has several lines of text.
    package var isTall: Bool { text.count > 1 }
    /// The row of its wire.
    package var wire: Int { text.lowerBound + text.count / 2 }
    package var lastRow: Int { base ?? text.upperBound - 1 }
    package var rows: Range<Int> { (top ?? text.lowerBound)..<lastRow + 1 }

    package init(top: Int?, text: Range<Int>, base: Int?) {
        self.top = top
        self.text = text
        self.base = base
    }

    /// A band of a single row.
    package init(row y: Int) { self.init(top: nil, text: y..<y + 1, base: nil) }
}
