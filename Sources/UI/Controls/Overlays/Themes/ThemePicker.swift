import Debugger
import Localization
import Narrators
import TerminalUI
import UIState

/// The list of themes. Moving the selection previews the theme at once.
package struct ThemePicker: KeyedOverlay {
    package static let action = Action.theme

    /// The theme that canceling returns to.
    private var original: Int

    package init(in state: ScreenState) { original = state.preferences.themes.chosen }

    package func handle(_ key: Key, in state: ScreenState) -> [Effect]? {
        let themes = state.preferences.themes
        let cancel: [Effect] = [.showTheme(original), .close]
        switch key {
        case .up, .character("k"), .backTab: return [.showTheme(themes.chosen - 1)]
        case .down, .character("j"), .tab: return [.showTheme(themes.chosen + 1)]
        case .home, .pageUp: return [.showTheme(0)]
        case .end, .pageDown: return [.showTheme(themes.entries.count - 1)]
        case .enter, .character(" "):
            guard themes.chosen != original else { return [.close, .keepTheme] }
            return [.close, .keepTheme, Self.announce(themes.entry.name, in: state)]
        case .escape, .character("q"), .control("c"): return cancel
        default: return state.preferences.keyMap.action(of: key) == Self.action ? cancel : nil
        }
    }

    package func reject(_ key: Key, _ l10n: Localizer) -> [Effect] {
        [.show(.error(l10n.say("theme.doesNothingHereArrows", "name" => key.name)))]
    }

    /// A click previews a theme, and a second one selects it.
    package func handle(item: Int, in state: ScreenState) -> [Effect]? {
        item == state.preferences.themes.chosen ? handle(.enter, in: state) : [.showTheme(item)]
    }

    package mutating func handle(mouse event: MouseEvent, in state: ScreenState) -> [Effect]? {
        event.isClick ? handle(.escape, in: state) : scroll(by: event, in: state)
    }

    package func hints(in state: ScreenState) -> Hints? {
        .own([
            KeyHint(.escape, state.l10n.say("button.cancel")),
            KeyHint(.enter, state.l10n.say("button.select")),
        ])
    }

    package func render(_ state: ScreenState, in screen: Rect, on buffer: inout ScreenBuffer) {
        ThemePickerView(state: state).render(in: screen, on: &buffer)
    }

    package var content: OverlayContent? { .themes }

    // MARK: Other ways to change the theme

    /// `:theme NAME`. Without a name, opens the list.
    /// - Returns: nil if there are several names.
    package static func choose(named names: [String], in state: ScreenState) -> [Effect]? {
        guard let name = names.first else { return [.open(ThemePicker(in: state))] }
        guard names.count == 1 else { return nil }
        do {
            let index = try state.preferences.themes.index(ofTyped: name, state.l10n)
            return [.showTheme(index), .keepTheme, announce(name, in: state)]
        } catch {
            return [.show(error)]
        }
    }

    /// Switches to the default dark or light theme when the terminal's background changes.
    package static func follow(
        background: Theme.Kind, under modes: ModeStack, in state: ScreenState
    ) -> [Effect] {
        let name = background == .light ? "default-light" : "default-dark"
        guard state.preferences.followsBackground,
            let index = state.preferences.themes.position(of: name)
        else { return [] }
        guard var picker = modes.overlay?.unwrapped(as: ThemePicker.self)
        else { return [.showTheme(index)] }
        // Don't interrupt a preview.
        picker.original = index
        return [.open(picker)]
    }

    private static func announce(_ name: String, in state: ScreenState) -> Effect {
        let file: String = state.preferences.configFile
        let text: String =
            state.preferences.host.hasFiles
            ? state.l10n.say("theme.isShownNowTheme", "name" => name, "file" => file)
            : state.l10n.say("host.switchedTheme", "name" => name)
        return .show(Notice(text))
    }
}
