import Testing

@testable import TerminalUI

@Suite("Themes in an xterm with 16 or 8 colors")
struct FewColorsTests {
    private static let depths: [ColorDepth] = [.colors16, .colors8]

    /// The colors that xterm draws: bold brightens the foreground, before reverse video swaps it.
    private struct Drawn {
        let text: Color
        let ground: Color

        init(_ style: Style, on background: Theme.Kind) {
            var front: Color = style.foreground ?? .default
            var back: Color = style.background ?? .default
            if case .indexed(let index) = front, index < 8, style.modifiers.contains(.bold) {
                front = .indexed(index + 8)
            }
            if front == .default { front = .indexed(background == .dark ? 7 : 0) }
            if back == .default { back = .indexed(background == .dark ? 0 : 15) }
            let isReversed: Bool = style.modifiers.contains(.reversed)
            text = isReversed ? back : front
            ground = isReversed ? front : back
        }
    }

    /// Calls `body` with the theme as it is fitted to a dark terminal, and to a light one.
    private func onEachBackground(_ name: String, _ body: (Theme, Theme.Kind) throws -> Void)
        rethrows
    {
        let theme: Theme = Theme.shipped(name).theme
        for background in Theme.Kind.allCases { try body(theme.fitted(to: background), background) }
    }

    @Test(
        "a fill has one color under plain, bold and dim text, and in its half blocks",
        arguments: Theme.colored, depths)
    func evenFills(name: String, depth: ColorDepth) {
        onEachBackground(name) { theme, background in
            let page = Drawn(theme.style(.background, at: depth), on: background).ground
            for role in StyleRole.allCases where role != .background {
                for fill in [Modifiers.deep, .bright] {
                    let ground = Drawn(theme.style(role, fill, at: depth), on: background).ground
                    #expect(ground != page, "\(role)")
                    for extra in [Modifiers(), .bold, .dim] {
                        let text: Style = theme.style(role, [fill, extra], at: depth)
                        let shape: Style = theme.style(role, [fill, extra, .shape], at: depth)
                        #expect(Drawn(text, on: background).ground == ground, "\(role)")
                        #expect(Drawn(shape, on: background).text == ground, "\(role)")
                        #expect(!text.modifiers.union(shape.modifiers).contains(.dim), "\(role)")
                    }
                }
            }
        }
    }

    @Test("bold doesn't change the color of reverse video", arguments: Theme.colored, depths)
    func evenReverseVideo(name: String, depth: ColorDepth) {
        onEachBackground(name) { theme, background in
            for role in StyleRole.allCases where role != .background {
                let plain = Drawn(theme.style(role, .reversed, at: depth), on: background)
                let bold = Drawn(theme.style(role, [.reversed, .bold], at: depth), on: background)
                #expect(plain.ground == bold.ground, "\(role)")
            }
        }
    }

    @Test(
        "all text is readable, also on fills and under overlays", arguments: Theme.colored, depths)
    func contrast(name: String, depth: ColorDepth) throws {
        let looks: [Modifiers] = [[], .bold, [.deep, .bold], .bright, [.reversed, .bold]]
        let overlays: [StyleRole?] = [nil, .selection, .menu, .match, .border]
        try onEachBackground(name) { theme, background in
            for role in StyleRole.allCases where role != .background {
                for modifiers in looks {
                    for overlay in overlays {
                        let style: Style = theme.style(role, modifiers, under: overlay, at: depth)
                        let drawn = Drawn(style, on: background)
                        let contrast = try #require(drawn.text.contrast(with: drawn.ground))
                        #expect(contrast >= 4.4, "\(role) \(style) on \(background)")
                    }
                }
            }
        }
    }

    @Test("with 8 colors, no style has one of the bright 8", arguments: Theme.colored)
    func eight(name: String) {
        let allowed: [Color?] = [.default] + (0..<8).map { Color.indexed($0) }
        let looks: [Modifiers] = [.bold, .deep, .bright, [.bright, .shape], .reversed]
        onEachBackground(name) { theme, _ in
            for role in StyleRole.allCases {
                for modifiers in looks {
                    let style: Style = theme.style(role, modifiers, at: .colors8)
                    #expect(allowed.contains(style.foreground), "\(role)")
                    #expect(allowed.contains(style.background), "\(role)")
                }
            }
        }
    }

    @Test("consecutive terms have different fills", arguments: Theme.colored, depths)
    func terms(name: String, depth: ColorDepth) {
        let theme: Theme = Theme.shipped(name).theme
        for term in 1...8 {
            let one: Style = theme.style(.term(term), .deep, at: depth)
            let next: Style = theme.style(.term(term + 1), .deep, at: depth)
            #expect(one.background != next.background, "term \(term)")
        }
    }

    @Test(
        "five candidates, the leader and a violation have seven different cards",
        arguments: Theme.colored, depths)
    func cards(name: String, depth: ColorDepth) {
        let theme: Theme = Theme.shipped(name).theme
        let roles: [StyleRole] = StyleRole.rivalCandidates + [.roleLeader, .logConflict]
        let grounds: [Color] = roles.map {
            Drawn(theme.style($0, .bright, at: depth), on: theme.kind).ground
        }
        // The high-contrast theme avoids blue on black, and so has one color too few.
        let isShort: Bool = name == "high-contrast" && depth == .colors8
        #expect(Set(grounds).count == (isShort ? 6 : 7))
        #expect(grounds.last == .indexed(depth == .colors8 ? 1 : 9))
    }
}
