import Localization
import Testing

@testable import TerminalUI

struct ShippedThemeTests {
    @Test("every built-in theme is valid and has the name of its file")
    func problems() {
        for (name, _) in BuiltInThemes.all {
            let (theme, problems) = Theme.shipped(name)
            #expect(problems == [])
            #expect(theme.name == name)
        }
    }

    /// Roles that are drawn as lines and shapes, never as words.
    private static let lines: Set<StyleRole> = [.border, .progressRest]
    /// The style roles that views use as overlays.
    private static let overlays: [StyleRole?] = [nil, .selection, .menu, .match]

    /// Likely terminal backgrounds for a theme that does not set its own.
    private static func grounds(_ theme: Theme) -> [Color] {
        switch theme.kind {
        case .dark: [theme.paper.background, .rgb(0, 0, 0), .rgb(0x28, 0x28, 0x28)]
        case .light: [theme.paper.background, .rgb(0xFD, 0xF6, 0xE3), .rgb(0xEE, 0xEE, 0xEE)]
        }
    }

    @Test(
        "text has enough contrast with every background that it is drawn on",
        arguments: Theme.colored,
        [ColorDepth.trueColor, .colors256])
    func contrast(name: String, depth: ColorDepth) throws {
        let theme = Theme.shipped(name).theme
        let isHigh = theme.accessibility.isHighContrast
        for role in StyleRole.allCases where role != .background {
            let needed = isHigh ? 7 : Self.lines.contains(role) ? 3 : 4.5
            for overlay in Self.overlays {
                var cell = Cell(scalar: "x", width: 1, style: role)
                cell.overlay = overlay
                let style = theme.style(of: cell, depth: depth)
                let letters = try #require(style.foreground)
                let own = try #require(style.background)
                for ground in own == .default ? Self.grounds(theme) : [own] {
                    let found = try #require(letters.contrast(with: ground), "\(role)")
                    // Lines may be fainter on a background that the theme was not designed for.
                    let isForeign = ground != own && ground != theme.paper.background
                    let limit = isForeign && needed == 3 ? 2.3 : needed
                    #expect(
                        found >= limit,
                        "\(name) \(role.name) on \(ground) under \(overlay?.name ?? "-")")
                }
            }
        }
    }

    @Test(
        "with 16 or 8 colors, no text has the color of its background",
        arguments: BuiltInThemes.all.map(\.name), [ColorDepth.colors16, .colors8])
    func few(name: String, depth: ColorDepth) {
        let theme = Theme.shipped(name).theme
        let other: Theme.Kind = theme.kind == .dark ? .light : .dark
        for shown in [theme, theme.fitted(to: other)] {
            for role in StyleRole.allCases where role != .background {
                for overlay in Self.overlays {
                    var cell = Cell(scalar: "x", width: 1, style: role)
                    cell.overlay = overlay
                    let style = shown.style(of: cell, depth: depth)
                    let isOwn = style.foreground == .default && style.background == .default
                    #expect(
                        isOwn || style.foreground != style.background,
                        "\(name) \(role.name) under \(overlay?.name ?? "-")")
                }
            }
        }
    }

    /// The minimum difference between two colors in a theme for color vision deficiency: more than
    /// ten times the just-noticeable difference.
    private static let promised = 30.0
    /// The minimum for every other theme, with normal color vision.
    private static let usual = 20.0

    private static let verdicts: [StyleRole] = [
        .roleLeader, .roleCandidate, .rolePreCandidate, .roleFollower, .messageReplyOK,
        .messageReplyNo,
    ]

    @Test(
        "roles, replies and terms are distinguishable for every color vision a theme supports",
        arguments: Theme.colored,
        [ColorDepth.trueColor, .colors256])
    func colorVision(name: String, depth: ColorDepth) throws {
        let theme = Theme.shipped(name).theme
        let visions: [ColorVision?] = [nil] + theme.accessibility.colorVisions
        #expect(name.hasPrefix("cvd") == false || visions.count == 4)
        let limit = visions.count > 1 ? Self.promised : Self.usual
        // A theme for color vision deficiency has six term colors, all distinguishable. In other
        // themes, any two terms that are at most two apart must be.
        let terms =
            visions.count > 1
            ? [Array(StyleRole.logTerms[..<6])] : (1...8).map { ($0...$0 + 2).map(StyleRole.term) }
        for group in [Self.verdicts] + terms {
            for vision in visions {
                let seen = try group.map { role in
                    let color = try #require(theme.style(for: role, depth: depth).foreground)
                    return try #require(SeenColor(color, by: vision))
                }
                for (place, one) in seen.enumerated() {
                    for other in place + 1..<seen.count {
                        let difference = one.difference(from: seen[other])
                        let pair = "\(group[place]) and \(group[other])"
                        #expect(
                            difference >= limit, "\(name): \(pair) for \(vision?.rawValue ?? "all")"
                        )
                    }
                }
            }
        }
    }

    @Test(
        "text on every fill and plate has the contrast that the theme promises",
        arguments: Theme.colored,
        [ColorDepth.trueColor, .colors256])
    func fills(name: String, depth: ColorDepth) throws {
        let theme = Theme.shipped(name).theme
        let cards: [StyleRole] = [.roleLeader, .roleCandidate]
        let others: [StyleRole] = [
            .rolePreCandidate, .messageReplyOK, .messageReplyNo, .logConflict, .messageVote,
            .notice, .messageSnapshot, .messageDelayed, .logUncommitted,
        ]
        var cells: [Cell] = (StyleRole.logTerms + cards + others + [.messageLost]).flatMap { role in
            [Modifiers.pale, .deep, .bright].map {
                Cell(scalar: "1", width: 1, style: role, modifiers: $0)
            }
        }
        for plate in StyleRole.plates {
            for role in StyleRole.allCases {
                cells.append(Cell(scalar: "1", width: 1, style: role))
                cells[cells.count - 1].overlay = plate
            }
        }
        for cell in cells {
            let style = theme.style(of: cell, depth: depth)
            let (text, ground) = (try #require(style.foreground), try #require(style.background))
            let least = theme.accessibility.isHighContrast ? 7 : 4.5
            #expect(try #require(text.contrast(with: ground)) >= least, "\(name) \(cell)")
            #expect(ground != theme.paper.background, "\(name) \(cell)")
        }
    }

    @Test(
        "in a dark theme, the leader's card is lighter than any entry, and so is an entry's base",
        arguments: ["default-dark", "cvd-dark", "high-contrast"],
        [ColorDepth.trueColor, .colors256])
    func brightness(name: String, depth: ColorDepth) throws {
        let theme = Theme.shipped(name).theme
        func light(_ role: StyleRole, _ fill: Modifiers) throws -> Double {
            let cell = Cell(scalar: " ", width: 1, style: role, modifiers: fill)
            return try #require(
                theme.style(of: cell, depth: depth).background?.contrast(with: .rgb(0, 0, 0)))
        }
        for term in StyleRole.logTerms {
            #expect(try light(.roleLeader, .bright) > 2 * light(term, .deep), "\(term)")
            #expect(try light(term, .bright) > 1.4 * light(term, .deep), "\(term)")
        }
    }

    @Test(
        "neighboring terms differ at every depth, also as fills",
        arguments: Theme.colored)
    func neighbors(name: String) throws {
        let theme = Theme.shipped(name).theme
        for term in 1...8 {
            let cells = [term, term + 1].map {
                Cell(scalar: "1", width: 1, style: .term($0), modifiers: .deep)
            }
            for depth in [ColorDepth.colors16, .colors256] {
                let colors = cells.map { theme.style(for: $0.style, depth: depth).foreground }
                #expect(colors[0] != colors[1], "\(name) term \(term) \(depth)")
            }
            for depth in [ColorDepth.colors256, .trueColor] {
                let fills = try cells.map { cell in
                    let fill = try #require(theme.style(of: cell, depth: depth).background)
                    return try #require(SeenColor(fill, by: nil))
                }
                #expect(fills[0].difference(from: fills[1]) >= 15, "\(name) term \(term) \(depth)")
            }
        }
    }

    @Test("a theme with the older role and palette names still loads and colors terms")
    func olderTheme() throws {
        let base = BuiltInThemes.all.filter { ["default-dark", "mono"].contains($0.name) }
            .sorted { $0.name < $1.name }.map { TOMLTable.valid($0.toml) }
        let toml = """
            [raft]
            "log.ground" = { bg = "done" }
            "log.boundary" = "accent"
            "log.term" = ["t0", "t1", "t2", "t3", "t4", "t5"]
            "timer.low" = "ok"
            "role.follower" = "follower"
            [palette]
            t1 = "#123456"
            """
        let (theme, problems) = Theme.resolve(TOMLTable.valid(toml), inheriting: base)
        #expect(problems.map(\.kind) == [.unknownKeys(["raft.log.boundary", "raft.log.ground"])])
        #expect(theme.style(for: .term(1), depth: .trueColor).foreground == .rgb(0x12, 0x34, 0x56))
        let entry = Cell(scalar: "1", width: 1, style: .term(1), modifiers: .deep)
        let fill = try #require(theme.style(of: entry, depth: .trueColor).background?.components)
        #expect(fill.red < fill.green && fill.green < fill.blue, "its fill has its own hue")
    }

    @Test("a theme keeps a background of its own kind, and paints over one of the opposite kind")
    func fitted() {
        let dark = Theme.shipped("default-dark").theme
        let blank = Cell(scalar: " ", width: 1, style: .background)
        for depth in ColorDepth.allCases {
            #expect(dark.fitted(to: .dark).style(of: blank, depth: depth).background == .default)
        }
        let painted = dark.fitted(to: .light)
        #expect(painted.style(of: blank, depth: .trueColor).background == dark.paper.background)
        #expect(painted.style(of: blank, depth: .colors8).background == .indexed(0))
        #expect(painted.style(of: blank, depth: .mono) == dark.style(of: blank, depth: .mono))
        let mono = Theme.shipped("mono").theme
        #expect(mono.fitted(to: .light) == mono)
    }

    @Test("a theme with colors paints a background that is unknown", arguments: Theme.colored)
    func unknownBackground(name: String) {
        let theme: Theme = Theme.shipped(name).theme.fitted(to: nil)
        for depth in ColorDepth.allCases where depth != .mono {
            for role in StyleRole.allCases {
                let style: Style = theme.style(role, at: depth)
                #expect(style.foreground != .default, "\(role) \(depth)")
                #expect(style.background != .default, "\(role) \(depth)")
            }
        }
    }

    @Test("the mono theme looks the same on every terminal, and paints nothing")
    func monoTheme() {
        let theme: Theme = Theme.shipped("mono").theme.fitted(to: nil)
        for depth in ColorDepth.allCases {
            for role in StyleRole.allCases {
                #expect(theme.style(role, at: depth) == theme.style(role, at: .mono), "\(role)")
            }
        }
    }

    @Test("without color, roles with different meanings still look different")
    func mono() {
        for (name, _) in BuiltInThemes.all {
            let theme = Theme.shipped(name).theme
            let looks = { (role: StyleRole) in theme.style(for: role, depth: .mono).modifiers }
            let roles: [StyleRole] = [
                .roleLeader, .roleCandidate, .rolePreCandidate, .roleFollower,
            ]
            #expect(Set(roles.map { looks($0).rawValue }).count == roles.count)
            #expect(looks(.logConflict) != looks(.logCommitted))
            #expect(looks(.selection) != [])
        }
    }
}
