/// A color as a terminal understands it.
package enum Color: Hashable, Sendable {
    /// The terminal's own foreground or background.
    case `default`
    /// A palette index: 0...15 are the user's, 16...255 are fixed by convention.
    case indexed(UInt8)
    case rgb(UInt8, UInt8, UInt8)
}

/// The colors and modifiers of a cell. A nil color shows the layer below.
package struct Style: Hashable, Sendable {
    package var foreground: Color?
    package var background: Color?
    package var modifiers: Modifiers

    package init(foreground: Color? = nil, background: Color? = nil, modifiers: Modifiers = []) {
        self.foreground = foreground
        self.background = background
        self.modifiers = modifiers
    }

    /// Whether a blank looks the same in both styles; it shows a background but no text color.
    /// (Italics count, because a terminal without them underlines instead.)
    package func isSameForBlanks(as other: Style) -> Bool {
        let seen: Modifiers = [.underlined, .reversed, .italic]
        return background == other.background
            && modifiers.union(other.modifiers).isDisjoint(with: seen)
    }

    /// The color by which a reader knows it; nil if that is the terminal's own, which is unknown.
    var ownColor: Color? { background?.components == nil ? foreground?.known : background }

    /// The style for part of a shape: in the background color if there is one, and without the
    /// modifiers that would break it apart.
    var asShape: Style {
        Style(
            foreground: background ?? foreground,
            modifiers: modifiers.subtracting([.underlined, .reversed, .italic]))
    }

    /// This style with another one laid over it.
    func patched(with upper: Style) -> Style {
        Style(
            foreground: upper.foreground ?? foreground,
            background: upper.background ?? background,
            modifiers: modifiers.union(upper.modifiers))
    }
}

extension Style {
    /// The same style with another text color if a small palette made text and background equal.
    func readable(_ text: Color?) -> Style {
        guard foreground == background, foreground != .default else { return self }
        var style = self
        style.foreground = text ?? .default
        if style.foreground == background { style.foreground = background?.opposite }
        return style
    }
}

extension Color {
    fileprivate var known: Color? { self == .default ? nil : self }

    /// Black on light colors and white on dark ones.
    fileprivate var opposite: Color {
        Theme.Kind(background: self) == .light ? .indexed(0) : .indexed(7)
    }
}
