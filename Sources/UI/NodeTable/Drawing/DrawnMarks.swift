import Scenes
import TerminalUI

/// What was drawn on a canvas, for the legend and for the mouse.
package struct DrawnMarks {
    package var symbols: Set<LegendSymbol> = []
    /// Where each message in flight is drawn.
    package internal(set) var messages: [(number: Int, place: Rect)] = []
    /// The messages in flight that appear only in a count.
    package internal(set) var countedMessages: [Int] = []
    /// The part of the heading row that is left for the legend.
    package internal(set) var legendRoom: Rect?
    /// Whether a heading says what the timers are.
    package internal(set) var isTimerNamed = false
    /// Where text has covered other text, or was cut off at the edge. The table must have none.
    package internal(set) var collisions: [Point] = []

    package init() {}
}
