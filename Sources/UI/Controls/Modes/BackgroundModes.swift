import Narrators
import TerminalUI
import UIState

/// Lasts while a search or a what-if replay runs. It can only be ended: all other input is ignored,
/// so that the simulation does not change under it.
struct SearchMode: Mode {
    let layer = ModeLayer.search

    func handle(_ key: Key, in state: ScreenState) -> [Effect]? {
        [.escape, .control("c"), .character("q")].contains(key) ? [.endSearch] : nil
    }

    func handle(mouse event: MouseEvent, in state: ScreenState) -> [Effect]? { [] }
    func handle(paste text: String, in state: ScreenState) -> [Effect]? { [] }
    func reject(_ key: Key, _ l10n: Localizer) -> [Effect] { [] }

    func hints(in state: ScreenState) -> Hints? {
        .own([KeyHint(.escape, state.l10n.say("button.cancel"))])
    }
}

/// Lasts while the user's code is being built. It takes only the keys that cancel the build.
struct BuildMode: Mode {
    let layer = ModeLayer.build

    func handle(_ key: Key, in state: ScreenState) -> [Effect]? {
        let hasSomethingToClose = state.openModes.hasPrompt || state.openModes.hasOverlay
        switch key {
        case .control("c"): return [.cancelBuild]
        case .escape where !hasSomethingToClose: return [.cancelBuild]
        default: return nil
        }
    }
}
