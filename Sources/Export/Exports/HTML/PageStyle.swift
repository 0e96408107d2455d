import TerminalUI

/// Writes the colors of the screen's themes as CSS.
enum PageStyle {
    /// The colors that fill a shape, and so need a class. The others only color text and lines.
    private static let filledColors: [PageColor] =
        [.dim, .leader, .candidate, .secondCandidate, .thirdCandidate, .preCandidate]
        + [.yes, .conflict] + StyleRole.logTerms.map(PageColor.init)

    /// - Parameter chosen: a theme that everybody sees; printouts stay light.
    static func colors(dark: Theme, light: Theme, chosen: Theme?) -> String {
        if let chosen, chosen.kind == .light { return rules(of: chosen, in: ":root") }
        return rules(of: light, in: ":root")
            + (chosen == nil ? "@media screen and (prefers-color-scheme: dark)" : "@media screen")
            + " {\n\(rules(of: chosen ?? dark, in: ":root:not(.light)"))}"
    }

    private static func rules(of theme: Theme, in root: String) -> String {
        var text = "\(root) {\(variables(of: theme)) }\n"
        for color in filledColors {
            // A deep gray would be the lightest part of a crashed node.
            let isPale: Bool = color == .dim && theme.hasColors
            let solid = theme.hexColors(of: isPale ? .pale : .deep, for: color.role)
            let bright = theme.hexColors(of: .bright, for: color.role)
            // `:where` lets any other class override these.
            text += ":where(\(root)) .\(color.cssClass) { --own: var(--\(color.rawValue));"
            text += " --solid: \(solid.ground); --on-solid: \(solid.ink);"
            text += " --bright: \(bright.ground); --on-bright: \(bright.ink); }\n"
        }
        return text
    }

    private static func variables(of theme: Theme) -> String {
        func background(_ role: StyleRole) -> String {
            theme.style(for: role, depth: .trueColor).background?.hex ?? theme.hexBackground
        }
        var text = " --paper: \(theme.hexBackground); --chosen: \(background(.selection));"
        text += " --raised: \(background(.menu)); color-scheme: \(theme.kind);"
        text +=
            theme.kind == .dark
            ? " --if-dark: block; --if-light: none;" : " --if-dark: none; --if-light: block;"
        for color in PageColor.allCases {
            text += " --\(color.rawValue): \(theme.hexColor(color.role));"
        }
        return text
    }
}

extension Theme {
    /// A fill, and the text on it. A theme without colors has reverse video instead.
    fileprivate func hexColors(of fill: Modifiers, for role: StyleRole)
        -> (ground: String, ink: String)
    {
        var cell = Cell.blank
        cell.style = role
        cell.modifiers = fill
        let filled: Style = style(of: cell, depth: .trueColor)
        let ground: String = filled.background?.hex ?? hexBackground
        let ink: String = filled.foreground?.hex ?? hexColor(.text)
        return filled.modifiers.contains(.reversed) ? (ink, ground) : (ground, ink)
    }
}
