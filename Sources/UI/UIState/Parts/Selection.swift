import Debugger
import Narrators
import RaftSim
import SideViews

/// What the user has selected, focused and scrolled to.
package struct Selection: Equatable, Sendable {
    package var focus = PaneName.nodes {
        didSet { if focus != .history { entry = nil } }
    }
    package var isZoomed = false
    /// The picture that is wanted. The rows take the ring's place wherever that can't be drawn.
    /// Setting it is the user's own choice, which replaces that of a script or a caption.
    package var picture: PictureKind {
        get { pictures.wanted }
        set { pictures.wanted = newValue }
    }
    package var pictures = PictureChoice()
    /// What the pane beside the nodes shows.
    package var side = SideView.messages
    package var node: NodeID? { didSet { isNodeLookedAt = false } }
    /// Whether a script has drawn attention to that node, so that its card replaces History.
    package private(set) var isNodeLookedAt = false
    /// The attached store that failed last. The Disk view stays with it.
    package var failedStore: NodeID?
    /// Whether that node was selected for being the leader.
    package var isLeaderChosen = false
    package var message: Int?
    /// The request that is followed; nil follows the newest.
    package var request: Int?
    /// Rows by which a list beside the nodes is scrolled.
    package var sideOffset = 0
    /// The same for the Snapshots pane.
    package var snapshotsOffset = 0
    /// The selected row of the history: its number, and the key that finds it when rows move.
    package var row: Int?
    package var rowKey: RowKey?
    /// The selected action or caption, if it is a line of its own after `row`.
    package var entry: PastEntry?
    package var filter = HistoryFilter()
    /// How many entries the log grid is scrolled back from the end, if it has to leave some out.
    package internal(set) var logOffset = 0
    /// The log index under the cursor, in the row of the selected node.
    package var logCursor: LogIndex? {
        didSet {
            if logCursor != nil { campaign = nil }
            isLogLookedAt = false
        }
    }
    /// Whether a script has put that cursor there, and not the user.
    package private(set) var isLogLookedAt = false
    /// The ID of the campaign under the cursor, once that has moved past the end of the logs.
    package private(set) var campaign: Int?

    /// The view that returns when the page turns, while a page shows its own.
    private var covered: CoveredView?

    private struct CoveredView: Equatable {
        let node: NodeID?
        let isNodeLookedAt: Bool
        let focus: PaneName
        let side: SideView
        let isZoomed: Bool
        let logCursor: LogIndex?
    }

    /// Whether a page has chosen the view.
    package var isPageView: Bool { covered != nil }

    package init(request: Int? = nil, pictures: PictureChoice = PictureChoice()) {
        self.request = request
        self.pictures = pictures
        self.pictures.ofPage = nil
    }

    /// Whether the fault keys act on messages rather than nodes, even if no message is selected.
    package var isAmongMessages: Bool { focus == .messages && side == .messages }

    package var isAmongLinks: Bool { focus == .messages && side == .network }

    /// The selected node; nil while it does not exist, as before it was added.
    package func node(in world: Simulation) -> NodeID? {
        node.flatMap { world.hasNode(Int($0.rawValue)) ? $0 : nil }
    }

    /// The selected campaign; nil while the ballot grid lacks it, or the focus is elsewhere.
    package func campaign(in world: Simulation) -> Campaign? {
        focus == .log ? world.campaigns.all.first { $0.id == campaign } : nil
    }

    package mutating func select(campaign id: Int) {
        (focus, logCursor, campaign) = (.log, nil, id)
    }

    /// The request that the Request pane follows: the selected one, or else the newest that is
    /// open, or else the newest.
    package func followedRequest(in world: Simulation) -> RequestRecord? {
        request.flatMap { world.requests.record($0) } ?? world.requests.newest
    }

    /// The index that keeps a cell however long the logs are: the one under the cursor, or the one
    /// that the user has scrolled back to.
    package func logIndexInFocus(in world: Simulation) -> LogIndex? {
        if focus == .log, let logCursor { return logCursor }
        return logOffset > 0 ? max(1, world.longestLog - logOffset) : nil
    }

    // MARK: Focus

    /// Moves the focus. In the log, the cursor starts at the newest entry.
    package mutating func focus(on pane: PaneName, in world: Simulation) {
        focus = pane
        logCursor = pane == .log && world.longestLog > 0 ? logCursor ?? world.longestLog : nil
    }

    package mutating func moveFocus(by change: Int, among panes: [PaneName], in world: Simulation) {
        let index = panes.firstIndex(of: focus) ?? 0
        focus(on: panes[(index + change + panes.count) % panes.count], in: world)
    }

    /// Shows the next or previous side view. If the side pane is hidden, first brings back the view
    /// that was shown last. After the last view, History returns if the views have replaced it.
    package mutating func cycleSide(
        by change: Int, isHidden: Bool, replacesHistory: Bool, in world: Simulation
    ) {
        if isHidden { focus = .messages }
        side = isHidden ? side : side.moved(by: change, in: world)
        sideOffset = 0
        let hasPassedLast = !isHidden && change > 0 && side == .first
        if hasPassedLast, replacesHistory { (focus, isZoomed) = (.nodes, false) }
    }

    /// Shows a side view, or for nil, History below the nodes.
    package mutating func show(side view: SideView?) {
        guard let view else {
            (focus, isZoomed) = (.nodes, false)
            return
        }
        (focus, side, sideOffset) = (.messages, view, 0)
    }

    /// Applies a script's `look` command.
    package mutating func look(at target: LookTarget, in world: Simulation) {
        switch target {
        case .node(let reference):
            if let id = world.resolve(reference), world.node(id) != nil {
                node = id
                isNodeLookedAt = true
            }
        case .log(let index):
            logCursor = index
            focus(on: .log, in: world)
        case .pane(let pane):
            isZoomed = false
            focus(onPaneNamed: pane.rawValue, in: world)
        case .zoom(let pane):
            isZoomed = pane != nil
            if let pane { focus(onPaneNamed: pane.rawValue, in: world) }
        case .picture(let picture):
            (pictures.ofScript, pictures.ofPage) = (picture, nil)
            return
        case .branches, .focus: break
        }
        isLogLookedAt = focus == .log
    }

    /// Shows what a caption's author saw, until `leavePage`.
    package mutating func show(_ view: ShownView, in world: Simulation) {
        covered =
            covered
            ?? CoveredView(
                node: node, isNodeLookedAt: isNodeLookedAt, focus: focus, side: side,
                isZoomed: isZoomed, logCursor: logCursor)
        if node != view.node { (node, isLeaderChosen) = (view.node, false) }
        isZoomed = view.isZoomed
        pictures.ofPage = view.picture ?? pictures.ofPage
        focus(onPaneNamed: view.pane.rawValue, in: world)
        switch (view.pane, view.number) {
        case (.messages, _): message = view.number
        case (.request, _): request = view.number
        case (.log, let index?): logCursor = max(1, index)
        case (.ballots, let column):
            let shown: Campaign? = world.campaigns.inOrder.prefix(column ?? .max).last
            if let shown { select(campaign: shown.id) }
        default: break
        }
        isLogLookedAt = focus == .log
    }

    /// Undoes `show`, and closes Why, whose explanation was about the page's moment.
    package mutating func leavePage() {
        pictures.ofPage = nil
        if let old = covered.take() {
            (node, focus, side, isZoomed) = (old.node, old.focus, old.side, old.isZoomed)
            isNodeLookedAt = old.isNodeLookedAt
            (message, request, row, rowKey, campaign) = (nil, nil, nil, nil, nil)
            logCursor = old.logCursor
            isLogLookedAt = focus == .log
        }
        if focus == .why { _ = stepOut() }
    }

    /// `name` names either a side view or a pane.
    private mutating func focus(onPaneNamed name: String, in world: Simulation) {
        if let view = SideView(rawValue: name) {
            (focus, side, sideOffset) = (.messages, view, 0)
        } else if let pane = PaneName(rawValue: name) {
            focus(on: pane, in: world)
        }
    }

    /// Backs out one level: out of another pane, out of the zoom, or out of the selected items.
    /// - Returns: false if there was nothing to back out of.
    package mutating func stepOut() -> Bool {
        if focus == .nodes, isZoomed {
            isZoomed = false
            return true
        }
        guard focus != .nodes || row != nil || message != nil || logCursor != nil else {
            return false
        }
        (row, rowKey, message, logCursor, campaign) = (nil, nil, nil, nil, nil)
        (focus, isZoomed) = (.nodes, false)
        return true
    }

    // MARK: Moving

    package mutating func moveNode(by change: Int, in world: Simulation) {
        let count = world.nodes.count
        let next = node(in: world).map { Int($0.rawValue) + change } ?? (change > 0 ? 1 : count)
        (node, isLeaderChosen) = (NodeID(min(max(next, 1), count)), false)
    }

    /// Moves the log cursor if the log has the focus, and otherwise scrolls the log. Past the end
    /// of the logs, the cursor moves through the campaigns.
    mutating func moveInLog(by change: Int, in world: Simulation) {
        let columns = world.campaigns.inOrder.map { $0.id }
        if focus == .log, let index = columns.firstIndex(where: { $0 == campaign }) {
            if index + change >= 0 || world.longestLog == 0 {
                return select(campaign: columns[min(max(0, index + change), columns.count - 1)])
            }
        } else if change > 0, let first = columns.first, let last = columns.last {
            if focus == .nodes, logOffset == 0 { return select(campaign: last) }
            if focus == .log, logCursor ?? 0 >= world.longestLog { return select(campaign: first) }
        }
        guard focus == .log else { return scrollLog(by: change, in: world) }
        let last = max(1, world.longestLog)
        logCursor = logCursor.map { min(max(1, $0 + change), last) } ?? last
    }

    package mutating func scrollLog(by change: Int, in world: Simulation) {
        logOffset = min(max(0, logOffset - change), max(0, world.longestLog - 1))
    }

    /// Scrolls the log to its start, or back to its end.
    package mutating func toggleLogStart(in world: Simulation) {
        logOffset = logOffset == 0 ? max(0, world.longestLog - 1) : 0
    }

}

extension Simulation {
    /// The highest last index among the nodes' logs.
    package var longestLog: Int { states.compactMap { $0.lastIndex }.max() ?? 0 }
}
