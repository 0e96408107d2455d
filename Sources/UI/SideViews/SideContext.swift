import Narrators
import RaftSim
import Scenes
import TerminalUI

/// All that a side view may read.
package struct SideContext {
    @Shared private(set) var history: History
    /// The node that a view of one node shows: the selected one, or else the leader.
    let node: NodeID
    let l10n: Localizer
    let glyphs: Glyphs

    // MARK: What the user has chosen

    package var selectedNode: NodeID?
    package var selectedMessage: Int?
    package var followedRequest: RequestRecord?
    /// The attached store that failed last. The Disk view stays with it.
    package var failedStore: NodeID?
    /// The rows by which the view is scrolled.
    package var offset = 0
    package var isZoomed = false
    package var detail = Detail.story

    // MARK: Where it is shown

    package var showsKeys = true
    package var chrome = Chrome.interactive
    /// Nil outside a focused page.
    package var page: PageFocus?

    // MARK: The last step and the next ones

    package var changes: StepChanges?
    /// The messages that the forecast says will be lost.
    package var predictedLosses: [Int: LossReason] = [:]

    package init(_ history: History, node: NodeID, _ l10n: Localizer, _ glyphs: Glyphs) {
        _history = Shared(wrappedValue: history)
        self.node = node
        self.l10n = l10n
        self.glyphs = glyphs
    }

    /// The values that the page is about; empty if it names none, or the user has zoomed in.
    var subjects: Set<PageFocus.Part> { isZoomed ? [] : page?.parts ?? [] }

    var world: Simulation { history.world }
}
