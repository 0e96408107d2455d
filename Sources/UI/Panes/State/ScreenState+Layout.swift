import Debugger
import Localization
import Narrators
import NodeRing
import RaftSim
import Scenes
import SideViews
import TerminalUI
import UIState

extension ScreenState {
    /// Whether the page keys are free to go from caption to caption, as no list needs them.
    package var pageKeysTurnPages: Bool {
        if selection.focus == .nodes { return true }
        if selection.focus == .history {
            return visitedPage?.view?.pane == .history && !isActionListOpen
        }
        if visitedPage != nil || selection.isPageView { return true }
        guard selection.focus == .messages, let area = inside(of: .messages) else { return false }
        switch selection.side {
        case .messages, .request: return false
        default: return pane(of: selection.side).lastOffset(area) == 0
        }
    }

    package var headlineInFigure: Headline? {
        let hasOwnHeadline: Bool = focusedPage?.focus.headline != nil || openModes.hasOverlay
        guard preferences.hasHeadlines, !hasOpenQuestion, !hasOwnHeadline,
            headlineSubject == .thisStep, chrome.captionBeside != .finding
        else { return nil }
        return headline(l10n, tellsNext: false)
    }

    /// The number of rows in one page of the focused pane.
    private var page: Int {
        max(1, (inside(of: selection.focus)?.height ?? 10) - 2)
    }

    /// How many rows down an action moves in the focused pane; nil if it is not such a move.
    package func rowsMoved(by action: Action) -> Int? {
        switch action {
        case .up: -1
        case .down: 1
        case .pageUp: -page
        case .pageDown: page
        case .halfPageUp: -max(1, page / 2)
        case .halfPageDown: max(1, page / 2)
        default: nil
        }
    }

    /// The area inside a pane's frame; nil if the pane is not on the screen.
    package func inside(of pane: PaneName) -> Rect? {
        layout.flatMap { layout in layout.slots.first { $0.pane == pane }.map(layout.inside) }
    }

    /// The positions of everything on the screen; nil if the screen is too small.
    package var layout: ScreenLayout? {
        let screen: Rect = Rect(size).dropLast(columns: SourceView.columns(in: self))
        let needs = ScreenNeeds(of: self, in: screen)
        return ScreenLayout(screen, wish: preferences.layout, needs: needs)
    }

    /// The headline that stands above the picture; nil if something else has its place.
    var headlineAbovePicture: Headline? {
        guard chrome.hasFixedHeight else { return headlineInFigure }
        return HeadlineView(state: self).showsHeadline ? shownHeadline(l10n) : nil
    }

    /// All the facts about a node.
    package func facts(of node: NodeID) -> NodeFacts {
        NodeFacts(node, in: overview, l10n, glyphs)
    }

    /// Whether nothing in History depends on the selected node.
    var hasPlainHistory: Bool {
        selection.focus == .nodes && !selection.isNodeLookedAt && !wantsLadder
            && selectedCampaign == nil
    }
}
