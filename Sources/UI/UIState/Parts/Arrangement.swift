import TerminalUI

/// A preset of the screen's frame: how many lines a node may take, which panes are below the table,
/// and the order in which the tab key visits them. Some are named after a screen size.
package enum Arrangement: String, Sendable, CaseIterable {
    /// The table, the timeline and the history, each as large as the screen allows.
    case rows
    /// Only requested, never drawn: stands for `large`, `medium` or `small`, whichever fits.
    case panes
    /// One pane at a time; tab switches to the next.
    case onePane = "one"
    /// Large letters and no dim text, so that it is readable from the back of a lecture hall.
    case hall
    /// At most three lines per node, and the timeline in one row.
    case small = "80x24"
    /// At most four lines per node; History beside Why.
    case medium = "120x40"
    /// History beside the messages, and Why over the invariants.
    case large = "200x60"

    /// The smallest screen on which this arrangement is used.
    package var smallest: Size {
        switch self {
        case .rows, .small: Size(width: 60, height: 16)
        case .panes, .onePane: Size(width: 40, height: 12)
        case .hall: Size(width: 70, height: 20)
        case .medium: Size(width: 100, height: 30)
        case .large: Size(width: 160, height: 50)
        }
    }

    /// Chooses the arrangement for a screen size.
    /// - Parameter wish: the arrangement that the user pinned; ignored if it does not fit.
    /// - Returns: nil if nothing fits.
    package static func fitting(_ size: Size, wish: Arrangement = .panes) -> Arrangement? {
        if wish != .panes, size.fits(wish.smallest) { return wish }
        return [.large, .medium, .small, .onePane].first { size.fits($0.smallest) }
    }

    /// The most lines that a node may take.
    package var maxLines: Int {
        switch self {
        case .onePane, .panes: 2
        case .small: 3
        case .medium: 4
        case .rows, .large: 6
        case .hall: 9
        }
    }

    /// Whether a tall screen gives the timeline a lane for each node.
    package var hasLanes: Bool { self == .rows || hasColumns }

    /// Whether other panes stand beside History.
    package var hasColumns: Bool { self == .medium || self == .large }

    /// The rows that these panes need beyond those of a single one: the views' names have a row of
    /// their own, and Why is above the invariants.
    package var extraPaneRows: Int {
        switch self {
        case .rows, .panes, .onePane, .hall, .small: 0
        case .medium: 1
        case .large: 5
        }
    }

    package var tabOrder: [PaneName] {
        switch self {
        case .rows, .hall:
            [.nodes, .messages, .log, .history, .why, .time, .snapshots, .invariants]
        case .panes, .onePane: [.nodes, .log, .history, .messages, .why, .time, .invariants]
        case .small: [.nodes, .log, .history, .messages, .why]
        case .medium: [.nodes, .messages, .log, .history, .why, .time]
        case .large: [.nodes, .messages, .snapshots, .log, .history, .why, .invariants, .time]
        }
    }
}

extension Size {
    /// Whether `other` fits inside this size.
    fileprivate func fits(_ other: Size) -> Bool {
        width >= other.width && height >= other.height
    }
}
