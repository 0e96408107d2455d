import TerminalUI

/// One way to lay out the screen. All have the same parts; they differ in how many lines a node may
/// take and in which panes are below the table. Some are named after the size they were made for.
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
    var maxLines: Int {
        switch self {
        case .onePane, .panes: 2
        case .small: 3
        case .medium: 4
        case .rows, .large: 6
        case .hall: 9
        }
    }
}

extension Size {
    /// Whether `other` fits inside this size.
    fileprivate func fits(_ other: Size) -> Bool {
        width >= other.width && height >= other.height
    }
}
