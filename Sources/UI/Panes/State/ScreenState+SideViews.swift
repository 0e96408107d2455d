import Debugger
import RaftSim
import SideViews
import UIState

extension ScreenState {
    package var sideContext: SideContext {
        var context = SideContext(history, node: target, l10n, glyphs)
        context.selectedNode = selectedNode
        context.selectedMessage = selection.message
        context.followedRequest = followedRequest
        context.failedStore = selection.failedStore
        context.offset = selection.sideOffset
        context.isZoomed = selection.isZoomed
        context.detail = playback.detail
        context.showsKeys = preferences.showsKeys
        context.chrome = preferences.chrome
        context.page = focusedPage?.focus
        context.changes = playback.changes
        context.predictedLosses = playback.predictedLosses
        return context
    }

    /// - Parameter offset: for a pane that scrolls apart from the current side view.
    package func pane(of view: SideView, offset: Int? = nil) -> AnySidePane {
        var context: SideContext = sideContext
        if let offset { context.offset = offset }
        return view.pane(in: context)
    }
}
