/// Keeps fills even and text readable on a terminal with 16 or 8 colors.
///
/// Those colors belong to the user, so they are judged by xterm's defaults. Like many terminals,
/// xterm draws bold text in the bright version of its color. In reverse video that color is the
/// fill, so a bold word would be a lighter patch on its card:
///
///     cyan, reversed          " t2  "   white on cyan
///     cyan, reversed, bold    " y=2 "   white on bright cyan
///
/// A fill is therefore a background color, which no modifier changes, under black or white text.
struct BasicPalette {
    private let isDark: Bool
    private let hasBrightColors: Bool

    private static let black = Color.indexed(0)
    private static let lightGray = Color.indexed(7)
    private static let gray = Color.indexed(8)
    private static let white = Color.indexed(15)
    /// Just under 4.5, to admit xterm's bright blue on black.
    private static let leastContrast = 4.4

    /// Nil at any other depth.
    init?(depth: ColorDepth, kind: Theme.Kind) {
        guard depth == .colors8 || depth == .colors16 else { return nil }
        isDark = kind == .dark
        hasBrightColors = depth == .colors16
    }

    /// A cell's style with a deep or bright fill.
    /// - Parameter color: the role's color among the 16; nil if it is the terminal's own.
    func filled(_ style: Style, with fill: Fill, of color: Color?, isShape: Bool) -> Style {
        var filled: Style = style
        guard let color, let index = color.basicIndex else {
            filled.modifiers = style.modifiers.subtracting([.bold, .dim])
            if !isShape { filled.modifiers.insert(.reversed) }
            return filled
        }
        var ground: Color = self.color(of: fill, for: index)
        // With 8 colors, a light theme paints the screen in the only gray that there is.
        if ground == self.ground(of: style) { ground = isDark ? Self.lightGray : Self.black }
        if isShape {
            filled.foreground = ground
            filled.modifiers = style.modifiers.subtracting([.bold, .dim])
            return filled
        }
        filled.foreground = Self.text(on: ground)
        filled.background = ground
        filled.modifiers = style.modifiers.subtracting(.dim)
        return legible(shown(filled))
    }

    /// The same style without reverse video of a color, and with another text color if its own is
    /// hard to read, as yellow is on white.
    func legible(_ given: Style) -> Style {
        let style: Style = withoutReverseVideo(given)
        guard !style.modifiers.contains(.reversed), !isReadable(style) else { return style }
        var other: Style = style
        if style.foreground == Self.gray {
            other.modifiers.insert(.dim)
        } else if let index = style.foreground?.basicIndex {
            other.modifiers.remove(.bold)
            for sameHue in [index % 8, index % 8 + 8] {
                other.foreground = .indexed(sameHue)
                if isReadable(other) { return shown(other) }
            }
            other.modifiers = style.modifiers
        }
        guard let ground = style.background, ground != .default else {
            other.foreground = .default
            return other
        }
        other.foreground = Self.text(on: ground)
        // Bold black is gray.
        if other.foreground == Self.black { other.modifiers.remove(.bold) }
        return shown(other)
    }

    private func color(of fill: Fill, for index: UInt8) -> Color {
        let color = Color.indexed(index)
        if color == Self.gray || color == Self.lightGray {
            return hasBrightColors && fill == .deep ? Self.gray : Self.lightGray
        }
        guard hasBrightColors, fill == .bright else { return .indexed(index % 8) }
        // The colors of a light theme are dark, because they are meant for text.
        return isDark || color == Self.black ? color : .indexed(index % 8 + 8)
    }

    private func withoutReverseVideo(_ style: Style) -> Style {
        guard style.modifiers.contains(.reversed) else { return style }
        var swapped: Style = style
        swapped.modifiers.remove(.dim)
        guard let ground = style.foreground, ground.basicIndex != nil else { return swapped }
        swapped.modifiers.remove(.reversed)
        swapped.background = ground
        swapped.foreground = style.background == .default ? Self.text(on: ground) : style.background
        return shown(swapped)
    }

    private func isReadable(_ style: Style) -> Bool {
        var text: Color = style.foreground ?? .default
        if let index = text.basicIndex, style.modifiers.contains(.bold) {
            text = .indexed(index % 8 + 8)
        }
        if text == .default { text = isDark ? Self.lightGray : Self.black }
        return text.contrast(to: ground(of: style)) >= Self.leastContrast
    }

    private func ground(of style: Style) -> Color {
        if let own = style.background, own != .default { return own }
        return isDark ? Self.black : Self.white
    }

    private func shown(_ style: Style) -> Style { hasBrightColors ? style : style.quantizedTo8 }

    /// Black or white, whichever is easier to read.
    private static func text(on ground: Color) -> Color {
        ground.contrast(to: white) > ground.contrast(to: black) ? white : black
    }
}

extension Color {
    /// Its number, if it is one of the 16 colors that belong to the user.
    fileprivate var basicIndex: UInt8? {
        guard case .indexed(let index) = self, index < 16 else { return nil }
        return index
    }
}
