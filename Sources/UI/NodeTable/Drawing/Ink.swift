import TerminalUI

/// A style role together with its modifiers.
struct Ink: Equatable {
    let style: StyleRole
    let modifiers: Modifiers

    init(_ style: StyleRole, _ modifiers: Modifiers = []) {
        self.style = style
        self.modifiers = modifiers
    }

    static let text = Ink(.text)
    static let soft = Ink(.logUncommitted)
    static let dim = Ink(.textDim)
    static let line = Ink(.border)
    static let cursor = Ink(.cursor, [.solid, .bold])
    /// For a crashed node, and for what a page is not about. Unlike dim text, it stays gray in a
    /// lecture hall.
    static let gray = Ink(.messageLost)

    var bold: Ink { with(.bold) }
    /// For a block character that continues this ink's fill.
    var edge: Ink { with(.shape) }

    func with(_ more: Modifiers) -> Ink { Ink(style, modifiers.union(more)) }
}
