import Scenes
import TerminalUI

/// What was drawn that needs explaining.
package struct DrawnMarks {
    /// A message that had no room for its name.
    struct Message {
        let symbol: LegendSymbol
        let name: String
        /// How it looks on its wire.
        let sample: [StyledLine.Span]
        /// Whether it shows its contents, rather than a dot.
        let hasHead: Bool
    }

    var symbols: Set<LegendSymbol>
    var messages: [Message]

    /// Including the kinds of the messages.
    package var allSymbols: Set<LegendSymbol> { symbols.union(messages.map(\.symbol)) }
}

extension DrawnMarks {
    package init(_ parts: [DrawnMarks] = []) {
        self.init(symbols: Set(parts.flatMap(\.symbols)), messages: parts.flatMap(\.messages))
    }
}
