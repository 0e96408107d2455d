import Localization
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Narrators
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Custom keys and themes")
struct PreferencesTests {
    private func model(_ look: Preferences) -> Model {
        var model = Model(setup: ClusterSetup())
        model.preferences = look
        return model
    }

    @Test("the default key map matches the action table")
    func standardKeys() {
        for row in Action.table {
            #expect(KeyMap.standard.bindings(to: row.action) == row.bindings)
            let isPresenting = row.isForPresenting
            for key in row.keys {
                #expect(KeyMap.standard.action(of: key, isPresenting: isPresenting) == row.action)
            }
        }
        #expect(KeyMap([:]).clashes == [])
    }

    @Test("every action can be rebound or unbound")
    func everyAction() {
        for row in sample(10, of: Action.table) {
            let key = Key.function(40)
            let moved = KeyMap([row.action: [.key(key)]])
            #expect(moved.clashes == [])
            #expect(moved.action(of: key, isPresenting: row.isForPresenting) == row.action)
            for old in row.keys {
                let now = moved.action(of: old, isPresenting: row.isForPresenting)
                #expect(now != row.action)
            }
            #expect(KeyMap([row.action: []]).bindings(to: row.action) == [])
        }
    }

    @Test("a custom binding overrides a default one, and the first of two custom ones wins")
    func clashes() {
        let taken = KeyMap([.zoom: [.key(.character("p"))]])
        #expect(taken.action(of: .character("p")) == .zoom)
        #expect(taken.keys(of: .propose) == [])
        #expect(
            taken.clashes == [.init(binding: .key(.character("p")), winner: .zoom, loser: .propose)]
        )
        let two = KeyMap([
            .help: [.key(.function(9))], .zoom: [.key(.function(9)), .key(.function(8))],
        ])
        #expect(two.action(of: .function(9)) == .zoom)
        #expect(two.keys(of: .help) == [])
        #expect(two.clashes == [.init(binding: .key(.function(9)), winner: .zoom, loser: .help)])
        // Presentation mode has its own set of keys.
        #expect(KeyMap([.nextStop: [.key(.character("s"))]]).clashes == [])
    }

    @Test("a rebound key works and appears in its hint, and an unbound action has no hint")
    func changedKeys() {
        var look = Preferences()
        look.keyMap = KeyMap([
            .zoom: [.key(.character("g"))], .playOrPause: [.key(.function(7))], .propose: [],
            .stepBack: [.pair(KeyPair("z", "b"))],
        ])
        var model = model(look)
        model.handle(.character("g"))
        #expect(model.selection.isZoomed)
        let before = model.playback.isPlaying
        model.handle(.character(" "))
        #expect(model.playback.isPlaying == before)
        model.handle(.function(7))
        #expect(model.playback.isPlaying != before)
        var buffer = ScreenBuffer(size: Size(width: 120, height: 40), glyphs: .unicode)
        model.handle(.resize(buffer.size))
        model.state.clearNotice()
        RootView(model).render(in: buffer.bounds, on: &buffer)
        let last = buffer.text.split(separator: "\n").last ?? ""
        #expect(last.contains("f7 "))
        #expect(!last.contains("p propose"))
    }

    private var shelf: ThemeChoices {
        ThemeChoices(
            ["one", "two", "three"].map { name in
                .init(
                    name: name,
                    theme: Theme.resolve(TOMLTable.readSkippingErrors("name = '\(name)'").table)
                        .theme)
            }, broken: [("bad", "bad.toml:2: nonsense")], chosen: "two")
    }

    @Test("the theme picker previews the selection; enter keeps it and esc reverts")
    func picker() {
        var app = App(
            model: model(Preferences(themes: shelf)),
            terminal: InMemoryTerminal(
                size: Size(width: 100, height: 30), keys: [.character("t"), .down, .endOfInput]),
            clock: { 0 })
        app.run()
        #expect(app.terminal.theme?.name == "three")
        #expect(app.terminal.screen?.text.contains("three") == true)
        var model = app.model
        model.handle(.escape)
        #expect(model.preferences.themes.entry.name == "two" && model.modes.overlay == nil)
        for key in [Key.character("t"), .up, .enter] { model.handle(key) }
        #expect(model.preferences.themes.entry.name == "one" && model.modes.overlay == nil)
        for key in [Key.character("t"), .end, .character("t")] { model.handle(key) }
        #expect(model.preferences.themes.entry.name == "one" && model.modes.overlay == nil)
    }

    @Test(":theme accepts and completes a name, and reports errors")
    func command() {
        var model = model(Preferences(themes: shelf))
        model.type("theme three")
        #expect(model.preferences.themes.entry.name == "three")
        model.type("theme bad")
        #expect(model.input.notice?.text.contains("bad.toml:2") == true)
        model.type("theme tree")
        #expect(model.input.notice?.text == "there is no theme named tree; did you mean three?")
        #expect(model.preferences.themes.entry.name == "three")
        #expect(model.preferences.themes.completions(of: "theme t") == ["two", "three"])
        #expect(model.preferences.themes.completions(of: "themes t") == [])
    }

    @Test("a new cluster keeps the theme, key map and ASCII setting")
    func restart() {
        var look = Preferences(themes: shelf)
        look.keyMap = KeyMap([.zoom: [.key(.function(9))]])
        var model = model(look)
        model.glyphs = .ascii
        model.perform("cluster nodes=3")
        #expect(model.world.nodes.count == 3)
        #expect(model.preferences.keyMap == look.keyMap)
        #expect(model.preferences.themes.entry.name == "two")
        #expect(model.glyphs == .ascii)
    }

    @Test("frame statistics are collected only when requested")
    func costs() {
        for isShown in [false, true] {
            var look = Preferences()
            look.showsStats = isShown
            var app = App(
                model: model(look),
                terminal: InMemoryTerminal(
                    size: Size(width: 100, height: 30), keys: [.character("s"), .endOfInput]),
                clock: { 0 })
            app.run()
            #expect((app.stats.unchanged > 0) == isShown)
        }
    }

    @Test("preferences apply unless the script sets the option")
    func preferences() {
        var plain = Model(setup: ClusterSetup())
        plain.state.prefer(speed: .fraction(50), detail: .phases, words: .etcd)
        #expect(plain.playback.speed == .fraction(50))
        #expect(plain.playback.detail == .phases)
        #expect(plain.l10n.wording == .etcd)
        var setup = ClusterSetup()
        setup.options.words = .tinykv
        var told = Model(setup: setup)
        told.state.prefer(speed: nil, detail: nil, words: .etcd)
        #expect(told.l10n.wording == .tinykv)
    }
}

extension Model {
    /// Types a command at the `:` prompt.
    fileprivate mutating func type(_ line: String) {
        handle(.character(":"))
        for character in line { handle(.character(character)) }
        handle(.enter)
    }
}
