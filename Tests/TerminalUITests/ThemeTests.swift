import Localization
import Testing

@testable import TerminalUI

struct StyleRoleTests {
    @Test("the table has one row per role, in case order")
    func tableOrder() {
        #expect(StyleRole.table.map(\.role) == StyleRole.allCases)
    }

    @Test("names and codes are unique, and each name maps back to its role")
    func unique() {
        #expect(Set(StyleRole.allCases.map(\.name)).count == StyleRole.allCases.count)
        #expect(Set(StyleRole.allCases.map(\.code)).count == StyleRole.allCases.count)
        for role in StyleRole.allCases {
            #expect(StyleRole(name: role.name) == role)
            #expect(role.code.isASCII)
        }
    }

    @Test("a role's parent is the longest prefix of its name")
    func parents() {
        #expect(StyleRole.messageReplyOK.parent == .messageReply)
        #expect(StyleRole.messageReply.parent == .message)
        #expect(StyleRole.message.parent == .text)
        #expect(StyleRole.logTerm3.parent == .log)
        #expect(StyleRole.text.parent == nil)
    }

    @Test("terms take eight colors in turn, and term 0 is gray")
    func terms() {
        #expect(StyleRole.term(0) == .textDim)
        #expect(
            (1...9).map(StyleRole.term) == Array(StyleRole.logTerms[1...]) + [.logTerm0, .logTerm1])
    }
}

struct ThemeTests {
    private func resolve(_ toml: String, inheriting bases: [String] = []) -> (
        theme: Theme, problems: [ThemeProblem]
    ) {
        Theme.resolve(.valid(toml), inheriting: bases.map(TOMLTable.valid))
    }

    private func cell(_ role: StyleRole, overlay: StyleRole? = nil) -> Cell {
        var cell = Cell(scalar: "x", width: 1, style: role)
        cell.overlay = overlay
        return cell
    }

    @Test("a role that a theme omits falls back to its parent, then to text")
    func fallback() {
        let (theme, problems) = resolve(
            """
            ui = { text = "white", background = "#101418" }
            raft."msg.reply" = "green"
            """)
        #expect(problems.isEmpty)
        // A plain string sets the foreground, except for the background role.
        #expect(
            theme.style(for: .background, depth: .trueColor)
                == Style(background: .rgb(0x10, 0x14, 0x18)))
        #expect(theme.style(for: .messageReplyOK, depth: .colors16).foreground == .indexed(2))
        #expect(theme.style(of: cell(.message), depth: .colors16).foreground == .indexed(7))
    }

    @Test("a role without a background uses the theme's")
    func background() {
        let (theme, _) = resolve(
            """
            ui.background.bg = "#101418"
            ui.selection.bg = "#333333"
            raft."log.snapshot" = { fg = "#101418", bg = "#aaaaaa" }
            """)
        let plain = theme.style(of: cell(.roleLeader), depth: .trueColor)
        #expect(plain == Style(foreground: .default, background: .rgb(0x10, 0x14, 0x18)))
        let selected = theme.style(of: cell(.roleLeader, overlay: .selection), depth: .trueColor)
        #expect(selected.background == .rgb(0x33, 0x33, 0x33))
        // Dark text meant for a light background would vanish on a dark selection.
        let snapshot = theme.style(of: cell(.logSnapshot, overlay: .selection), depth: .trueColor)
        #expect(snapshot == Style(foreground: .default, background: .rgb(0x33, 0x33, 0x33)))
    }

    @Test("each color depth gets a color that it can show")
    func depths() {
        let (theme, problems) = resolve(
            """
            raft."role.leader" = { fg = "leader", modifiers = ["underlined"] }
            raft."role.down".bg = "leader"
            palette = { leader = "#ffd75f", 16.leader = "light-yellow" }
            """)
        #expect(problems.isEmpty)
        let style = { theme.style(for: .roleLeader, depth: $0) }
        #expect(style(.trueColor).foreground == .rgb(0xFF, 0xD7, 0x5F))
        #expect(style(.colors256).foreground == .indexed(221))
        #expect(style(.colors16).foreground == .indexed(11))
        #expect(style(.colors8) == Style(foreground: .indexed(3), modifiers: [.bold, .underlined]))
        #expect(style(.mono) == Style(modifiers: .underlined))
        #expect(theme.style(for: .roleDown, depth: .mono) == Style(modifiers: .reversed))
    }

    @Test("quantizing to 256 colors never picks one of the user's 16")
    func quantizing() {
        for red in stride(from: 0, through: 255, by: 51) {
            for green in stride(from: 0, through: 255, by: 51) {
                for blue in stride(from: 0, through: 255, by: 51) {
                    let color = Color.rgb(UInt8(red), UInt8(green), UInt8(blue))
                    guard case .indexed(let index) = color.quantizedTo256 else {
                        Issue.record("not quantised")
                        continue
                    }
                    #expect(index >= 16)
                }
            }
        }
        #expect(Color.rgb(0, 0, 0).quantizedTo256 == .indexed(16))
        #expect(Color.rgb(95, 135, 175).quantizedTo256 == .indexed(67))
        #expect(Color.rgb(118, 118, 118).quantizedTo256 == .indexed(243))
        #expect(Color.indexed(3).quantizedTo256 == .indexed(3))
        #expect(Color.rgb(250, 10, 10).quantizedTo16 == .indexed(9))
    }

    @Test("unknown keys are one problem, and the rest still works")
    func problems() {
        let (theme, problems) = resolve(
            """
            ui = { titel = "red", hint = "rde" }
            [raft]
            link = 1
            role.leeder = "red"
            "role.down" = "red"
            "why.rule".modifiers = ["bald"]
            """)
        #expect(
            problems == [
                ThemeProblem(
                    path: "ui.titel", kind: .unknownKeys(["ui.titel", "raft.role.leeder"])),
                ThemeProblem(path: "raft.link", kind: .wrongKind(expected: .colorOrTable)),
                ThemeProblem(
                    path: "raft.why.rule.modifiers",
                    kind: .unknownModifier("bald", nearest: "bold")),
                ThemeProblem(path: "ui.hint.fg", kind: .unknownColor("rde", nearest: "red")),
            ])
        #expect(theme.style(for: .roleDown, depth: .colors16).foreground == .indexed(1))
    }

    @Test("a theme inherits both the palette and the styles of its base")
    func inheritance() {
        let base = """
            raft."role.leader" = "gold"
            raft."role.down" = "gold"
            palette.gold = "#ffd700"
            """
        let (theme, problems) = resolve(
            """
            raft."role.down" = "red"
            palette.gold = "#aa8800"
            """, inheriting: [base])
        #expect(problems.isEmpty)
        #expect(
            theme.style(for: .roleLeader, depth: .trueColor).foreground == .rgb(0xAA, 0x88, 0x00))
        #expect(theme.style(for: .roleDown, depth: .trueColor).foreground == .indexed(1))
    }

    @Test("term colors cycle through the theme's list")
    func termList() {
        let (theme, _) = resolve(
            """
            raft."log.term" = ["red", "blue"]
            """)
        #expect(
            StyleRole.logTerms.map { theme.style(for: $0, depth: .colors16).foreground }
                == [1, 4, 1, 4, 1, 4, 1, 4].map { Color.indexed($0) })
    }

    @Test("mono uses the modifiers that the theme names for it")
    func mono() {
        let (theme, _) = resolve(
            """
            raft."log.conflict" = "red"
            modifiers.mono."log.conflict" = ["reversed", "bold"]
            """)
        #expect(
            theme.style(of: cell(.logConflict), depth: .mono)
                == Style(
                    foreground: .default, background: .default, modifiers: [.reversed, .bold]))
    }

    @Test("contrast follows the WCAG formula")
    func contrast() throws {
        let white = Color.rgb(255, 255, 255)
        #expect(abs(try #require(white.contrast(with: .rgb(0, 0, 0))) - 21) < 0.001)
        #expect(abs(try #require(white.contrast(with: .rgb(119, 119, 119))) - 4.478) < 0.001)
        #expect(white.contrast(with: .default) == nil)
    }
}

extension TOMLTable {
    /// Parses a text, which must have no syntax errors.
    static func valid(_ toml: String) -> TOMLTable {
        let (table, errors) = readSkippingErrors(toml)
        #expect(errors == [])
        return table
    }
}
