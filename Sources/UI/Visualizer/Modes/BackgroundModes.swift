import Narrators
import TerminalUI

/// Lasts while a search or a what-if replay runs. It can only be ended: all other input is ignored,
/// so that the simulation does not change under it.
struct SearchMode: Mode {
    let layer = ModeLayer.search

    func handle(_ key: Key, in model: Model) -> [Effect]? {
        [.escape, .control("c"), .character("q")].contains(key) ? [.endSearch] : nil
    }

    func handle(mouse event: MouseEvent, in model: Model) -> [Effect]? { [] }
    func handle(paste text: String, in model: Model) -> [Effect]? { [] }
    func reject(_ key: Key, _ l10n: Localizer) -> [Effect] { [] }
}

/// Lasts while the user's code is being built. It takes only the keys that cancel the build.
struct BuildMode: Mode {
    let layer = ModeLayer.build

    func handle(_ key: Key, in model: Model) -> [Effect]? {
        let hasSomethingToClose = model.input.prompt != nil || model.input.overlay != nil
        switch key {
        case .control("c"): return [.cancelBuild]
        case .escape where !hasSomethingToClose: return [.cancelBuild]
        default: return nil
        }
    }
}
