import Controls
import Localization
import Narrators
import NodeRing
import Panes
import RaftSim
import Scenes
import SideViews
import TerminalUI
import UIState

extension Model {
    var pageInspector: AnyMode? {
        modes.overlay?.unwrapped(as: CaptionedOverlay.self)?.inspector
    }

    var paneInWords: String? {
        let inspected: String? =
            pageInspector?.unwrapped(as: PageOverlay.self)?.page.title
            ?? pageInspector?.unwrapped(as: MessageOverlay.self)?.page.title
        guard inspected != nil || state.paneInFigure != nil else { return nil }
        let title: String = inspected ?? selection.focus.title(side: selection.side, l10n)
        return l10n.say("export.figureView", "view" => title)
    }

    /// A digest of what the page shows, whatever the language, the symbols and the size.
    package var sceneDigest: UInt64 {
        var plain: Model = self
        plain.state.setCatalog(Localizer().catalog)
        plain.glyphs = .unicode
        return PageOutline(of: plain).digest
    }
}
