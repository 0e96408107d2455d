import Scenes
import TerminalUI

/// What was drawn on a canvas, for the legend and the tests.
package struct DrawnMarks {
    package var symbols: Set<LegendSymbol> = []
    /// Where text has covered or touched other text, or was cut off at the edge. A picture must
    /// have none.
    package internal(set) var collisions: [Point] = []

    package init() {}

    package mutating func add(_ other: DrawnMarks) {
        symbols.formUnion(other.symbols)
        collisions += other.collisions
    }
}
