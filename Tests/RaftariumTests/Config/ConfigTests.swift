import Narrators
import TerminalUI
import Testing
import Visualizer

@testable import raftarium

@Suite("Configuration")
struct ConfigTests {
    @Test("the printed default configuration matches the defaults, commented out or not")
    func printed() {
        let commented = Config.read(Config.commented, file: "c.toml")
        #expect(commented.problems == [])
        #expect(commented.config == Config())
        // A setting follows its # directly; a space after the # starts a comment.
        let lines = Config.commented.split(separator: "\n", omittingEmptySubsequences: false)
        let bare = lines.map { line in
            line.hasPrefix("#") && !line.hasPrefix("# ") ? line.dropFirst() : line
        }
        let (config, problems) = Config.read(bare.joined(separator: "\n"), file: "c.toml")
        #expect(problems == [])
        var wanted = Config()
        wanted.speed = .auto
        wanted.usesMouse = true
        for row in Action.table { wanted.keys[row.action] = row.bindings }
        #expect(config == wanted)
        #expect(KeyMap(config.keys) == KeyMap.standard)
    }

    @Test("the printed configuration lists every setting and every action")
    func whole() {
        for row in ConfigRow.table { #expect(Config.commented.contains("\n#\(row.name) = ")) }
        for action in Action.allCases {
            #expect(Config.commented.contains("\n#\(action.configName) = "))
            #expect(Action(configName: action.configName) == action)
        }
    }

    @Test("settings are read from the file")
    func values() {
        let (config, problems) = Config.read(
            """
            theme = "cvd-dark"
            color = 256
            glyphs = "ascii"
            mouse = false
            layout = "hall"
            words = "tinykv"
            rules = "paper"
            detail = "phases"
            speed = "1/25"
            frames-per-second = 12
            synchronized-output = true
            ask-terminal = false
            [keys]
            step-forward = ["n", "ctrl-n"]
            search-next = "disabled"
            go-start = "gs"
            """, file: "c.toml")
        #expect(problems == [])
        var wanted = Config()
        wanted.theme = "cvd-dark"
        wanted.color = .colors256
        wanted.glyphs = .ascii
        wanted.usesMouse = false
        wanted.layout = .hall
        wanted.words = .tinykv
        wanted.rules = .paper
        wanted.detail = .phases
        wanted.speed = .fraction(25)
        wanted.framesPerSecond = 12
        wanted.isSynchronized = true
        wanted.asksTerminal = false
        wanted.keys = [
            .stepForward: [.key(.character("n")), .key(.control("n"))], .searchNext: [],
            .goStart: [.pair(KeyPair("g", "s"))],
        ]
        #expect(config == wanted)
    }

    @Test(
        "an error gives the file, line, key and closest valid name",
        arguments: [
            ("\nthem = \"mono\"", "c.toml:2: there is no setting them; did you mean theme?"),
            ("mouse = \"on\"", "c.toml:1: mouse takes true or false"),
            (
                "frames-per-second = 100",
                "c.toml:1: frames-per-second takes \"auto\" or a number from 1 to 60"
            ),
            (
                "[keys]\nstep-forwrd = \"n\"",
                "c.toml:2: there is no action step-forwrd; did you mean step-forward?"
            ),
            (
                "[keys]\n\nhelp = \"ctrl-F1\"",
                "c.toml:3: \"ctrl-F1\" is not a key: \(ActionFormatter(Localizer()).keyNames)"
            ),
            ("[keys]\nhelp = 7", "c.toml:2: help takes a key, a list of keys or \"disabled\""),
            ("keys = 7", "c.toml:1: keys must be a table: [keys]"),
            (
                "[keys]\nzoom = \"p\"",
                "c.toml:2: zoom and propose are both bound to p, and zoom wins; "
                    + "set propose to another key or to \"disabled\""
            ),
            (
                "[keys]\nzoom = \"f9\"\nhelp = \"f9\"",
                "c.toml:3: zoom and help are both bound to f9, and zoom wins; "
                    + "set help to another key or to \"disabled\""
            ),
        ])
    func problems(text: String, message: String) {
        #expect(Config.read(text, file: "c.toml").problems.map(\.description) == [message])
    }

    @Test("the default key of a newer action gives way", arguments: ["del", "ins", "ctrl-e"])
    func yieldingKey(key: String) {
        let (config, problems) = Config.read("[keys]\nzoom = \"\(key)\"", file: "c.toml")
        #expect(problems == [])
        #expect(KeyMap(config.keys).clashes.map(\.winner) == [.zoom])
    }

    @Test("an unreadable line is reported, and the settings around it apply")
    func unreadableLine() {
        let text = "mouse = false\ntheme =\u{200B}\"mono\"\nlayout = \"hall\"\n"
        let (config, problems) = Config.read(text, file: "c.toml")
        #expect(config.usesMouse == false && config.theme == nil && config.layout == .hall)
        #expect(problems.count == 1 && problems[0].hasPrefix("c.toml:2: "))
    }
}
