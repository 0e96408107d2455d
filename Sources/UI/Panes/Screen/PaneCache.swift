import Debugger
import Narrators
import NodeRing
import RaftSim
import Scenes
import TerminalUI
import UIState

/// A cache of the last frame's panes, so that the next frame redraws only those that changed.
package struct PaneCache {
    package struct Entry {
        package let slot: ScreenLayout.Slot
        package let key: PaneCacheKey
        /// What the Why pane says, and the question that it offers to answer.
        package let why: WhyViewModel?
        package let question: WhyQuestion?
        package let symbols: Set<LegendSymbol>
    }

    private var key: ScreenCacheKey?
    private var panes: [Entry] = []
    /// The last frame before its overlays were drawn.
    package private(set) var screen: ScreenBuffer?
    /// The last frame, including its overlays.
    package var shown: ScreenBuffer?
    /// The panes that the last frame had to draw.
    private(set) var redrawn: Set<PaneName> = []

    package init() {}

    /// Clears the cache if `key` has changed, because then any pane may look different.
    package mutating func validate(at key: ScreenCacheKey) {
        guard self.key != key else { return }
        self.key = key
        panes = []
        screen = nil
        redrawn = []
    }

    /// The cached pane, if the part of the selection that it shows is unchanged.
    package func pane(at slot: ScreenLayout.Slot, key: PaneCacheKey) -> Entry? {
        panes.first { $0.slot == slot && $0.key == key }
    }

    /// The symbols that the table and the timeline have drawn.
    package var symbols: Set<LegendSymbol> {
        panes.reduce(into: []) { $0.formUnion($1.symbols) }
    }

    /// Caches a frame, before any overlays are drawn on it.
    package mutating func store(_ panes: [Entry], new: Set<PaneName>, on screen: ScreenBuffer) {
        self.panes = panes
        self.redrawn = new
        self.screen = screen
    }
}

/// Everything that the panes and the first row are drawn from, except the selection. While it stays
/// the same, a pane changes only if the part of the selection that it shows changes.
///
/// Everything a pane reads must be in here or in `PaneCacheKey`, or the pane would show stale
/// contents. A test compares cached panes with freshly drawn ones after random key presses.
package struct ScreenCacheKey: Equatable {
    private let buffer: Size
    private let size: Size
    private let glyphs: Glyphs
    private let modelGlyphs: Glyphs
    private let arrangement: Arrangement
    private let slots: [ScreenLayout.Slot]
    private let legend: Rect
    /// The pane that the tab row highlights.
    private let focus: PaneName?
    private let search: String
    private let isActionListOpen: Bool
    private let isRecorded: Bool
    private let glide: SeatGlide?
    private let draggedEnd: TimelineEnd?
    private let picture: Revision
    private let runner: Revision
    private let latest: Revision
    private let timeline: Revision
    private let l10n: Revision
    private let playback: Revision
    private let lessonState: Revision
    private let why: Revision
    private let preferences: Revision

    package init(_ state: ScreenState, _ layout: ScreenLayout, on buffer: ScreenBuffer) {
        (self.buffer, size) = (buffer.size, state.size)
        (glyphs, modelGlyphs) = (buffer.glyphs, state.glyphs)
        (arrangement, slots) = (layout.arrangement, layout.slots)
        legend = layout.legend
        focus = layout.tabs.isEmpty ? nil : state.selection.focus
        search = state.input.search
        isActionListOpen = state.isActionListOpen
        picture = state.pictured.player.$runner
        glide = state.glide
        draggedEnd = state.openModes.draggedEnd
        isRecorded = state.recording.problem == nil
        (runner, latest, timeline) = (
            state.player.$runner, state.player.$latest, state.player.$timeline
        )
        (l10n, preferences) = (state.$l10n, state.$preferences)
        (playback, lessonState, why) = (state.player.$playback, state.$lessonState, state.$why)
    }
}

/// The part of the selection that one pane shows.
package struct PaneCacheKey: Equatable {
    private var selection: Selection

    init(of pane: PaneName, in state: ScreenState) {
        selection = state.selection
        switch pane {
        case .nodes:
            (selection.row, selection.rowKey, selection.sideOffset) = (nil, nil, 0)
            selection.entry = nil
        // With the focus, the timeline scrolls to the lane of the selected node.
        case .time where selection.focus == .time: break
        case .time, .invariants:
            selection = Selection()
            selection.focus = state.selection.focus
        case .why where selection.focus != .log: selection.node = nil
        case .messages where selection.side == .messages:
            (selection.node, selection.row, selection.rowKey) = (nil, nil, nil)
        case .history where state.hasPlainHistory: selection.node = nil
        case .why, .messages, .snapshots, .history, .log: break
        }
    }
}
