import Foundation
import TerminalUI
import TestSupport
import Testing

@testable import raftarium

@Suite("The theme library")
struct ThemeLibraryTests {
    /// A library with the given user theme files, by name and contents.
    private func library(_ files: [String: String]) throws -> ThemeLibrary {
        let folder = try TemporaryFolder()
        for (name, text) in files { try folder.write(text, to: "\(name).toml") }
        return ThemeLibrary(folder: folder.url)
    }

    /// Strips the temporary folder, whose name varies, from the paths in messages.
    private func plain(_ texts: [String]) -> [String] {
        texts.map { text in
            text.range(of: "/", options: .backwards).map { String(text[$0.upperBound...]) } ?? text
        }
    }

    /// The theme that Configuration.md gives as an example.
    private func example() throws -> String {
        let text = try Repository.text("Sources/Documentation/Guide/Configuration.md")
        let start = try #require(text.range(of: "```toml\n"))
        let end = try #require(text.range(of: "\n```", range: start.upperBound..<text.endIndex))
        return String(text[start.upperBound..<end.lowerBound])
    }

    @Test("the built-in themes load without problems")
    func shipped() {
        let library = ThemeLibrary()
        #expect(library.problems == [])
        #expect(library.broken.isEmpty)
        #expect(
            library.names == [
                "default-dark", "default-light", "cvd-dark", "cvd-light", "high-contrast", "mono",
            ])
    }

    @Test("the example in Configuration.md is a complete theme of about thirty lines")
    func nord() throws {
        let text = try example()
        #expect(text.split(separator: "\n").count <= 32)
        let library = try library(["nord": text])
        #expect(library.problems == [])
        let nord = try #require(library.named("nord"))
        #expect(nord.isOwn && nord.theme.kind == .dark)
        let leader = nord.theme.style(for: .roleLeader, depth: .trueColor)
        #expect(leader.foreground == .rgb(0xEB, 0xCB, 0x8B))
        #expect(leader.modifiers.contains(.bold))
        for role in StyleRole.allCases where role != .background {
            let cell = nord.theme.style(for: role, depth: .trueColor)
            let hasOwn = cell != TerminalUI.Style() || role.parent != nil
            #expect(hasOwn, "\(role) has no style of its own")
        }
    }

    @Test("a user theme overrides the built-in theme of the same name, and may inherit from it")
    func override() throws {
        let library = try library([
            "mono": "inherits = \"mono\"\n[modifiers.mono]\n\"log.conflict\" = [\"bold\"]"
        ])
        #expect(library.problems == [])
        #expect(library.names.filter { $0 == "mono" } == ["mono"])
        let mono = try #require(library.named("mono"))
        #expect(mono.theme.style(for: .logConflict, depth: .mono).modifiers == .bold)
        #expect(mono.theme.style(for: .selection, depth: .mono).modifiers == .underlined)
    }

    @Test("an invalid theme is reported with its line, and the others still load")
    func broken() throws {
        let library = try library([
            "bad": "\nno theme at all\n", "odd": "kind = \"drak\"\n[ui]\ntitel = \"red\"\n",
            "lost": "\ninherits = \"cvd-drak\"",
        ])
        #expect(library.broken.map(\.name) == ["bad"])
        #expect(plain(library.broken.map(\.reason)).first?.hasPrefix("bad.toml:2: ") == true)
        #expect(
            plain(library.problems).sorted() == [
                "lost.toml:2: inherits: there is no theme \"cvd-drak\" to inherit from; "
                    + "did you mean \"cvd-dark\"?",
                "odd.toml:1: kind: \"drak\" is not one of dark, light; did you mean \"dark\"?",
                "odd.toml:3: ui.titel: unknown key; did you mean \"title\"?",
            ])
        #expect(library.names.count == 8)
        #expect(
            library.errorMessage("defalt-dark")
                == "there is no theme \"defalt-dark\"; did you mean default-dark?")
    }

    @Test("an unreadable line is reported, and the rest of the theme works, also as a base")
    func unreadableLine() throws {
        let library = try library([
            "own": "name = own\nkind = \"light\"\n[palette]\nfg = \"#010203\"\n",
            "heir": "inherits = \"own\"",
            "plain": "kind = \"light\"\n[palette]\nfg = \"#010203\"\n",
        ])
        #expect(plain(library.problems).map { $0.prefix(11) } == ["own.toml:1:"])
        let styles = ["plain", "own", "heir"].map {
            library.named($0)?.theme.style(for: .text, depth: .trueColor)
        }
        #expect(styles[0] != nil && styles[1] == styles[0] && styles[2] == styles[0])
    }

    // The limit also counts the time in which the test waits for a core.
    @Test("an inheritance cycle is reported and does not hang", .timeLimit(.minutes(15)))
    func circle() throws {
        let library = try library(["a": "inherits = \"b\"", "b": "inherits = \"a\""])
        #expect(library.names.suffix(2) == ["a", "b"])
        #expect(library.problems.count == 2)
    }
}
