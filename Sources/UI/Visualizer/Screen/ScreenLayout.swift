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
    /// At most two lines per node, and the timeline in one row.
    case small = "80x24"
    /// At most three lines per node; History beside Why.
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
    fileprivate var maxLines: Int {
        switch self {
        case .small, .onePane, .panes: 2
        case .medium: 3
        case .rows, .hall, .large: 4
        }
    }
}

extension Size {
    /// Whether `other` fits inside this size.
    fileprivate func fits(_ other: Size) -> Bool {
        width >= other.width && height >= other.height
    }
}

/// The positions of everything on the screen. They depend on its size, the number of nodes, and
/// what the user has pinned, zoomed and focused.
package struct ScreenLayout: Sendable {
    /// A pane and its rectangle, including its title.
    package struct Slot: Hashable, Sendable {
        package let pane: PaneName
        package let rect: Rect
    }

    package let arrangement: Arrangement
    package let status: Rect
    /// The row of pane names, used when one pane is shown at a time.
    package let tabs: Rect
    /// The text to read first. In the `hall` arrangement it is below the large letters.
    package let captions: Rect
    let largeHeadline: Rect
    /// The row that ends with the badge. Beside a caption, it would be read as part of the text.
    let badge: Rect
    package let bottom: Rect
    /// The panes that are shown. The table of nodes counts as `nodes`, with or without its grid.
    package private(set) var slots: [Slot] = []
    /// The panes that the tab key cycles through, visible or not.
    package let reachable: [PaneName]
    private(set) var legend: Rect
    let metrics: NodeTableMetrics
    let parts: NodeTableView.Parts

    /// What the layout has to find room for.
    struct Needs {
        var nodes: Int
        /// Groups of nodes between which no message passes.
        var groups = 1
        var captionRows: Int
        var focus: PaneName
        var isZoomed: Bool
        var hasLegend = true
        /// Whether the ballot grid's tallies or a page's footnote take a row of the legend.
        var hasTallies = false
        var lesson: LessonExtent?
        /// Whether a focused page has the timeline; nil without one.
        var wantsTimeline: Bool?

        var isTableFocused: Bool { focus == .nodes || focus == .log }
    }

    /// The minimum useful height of a pane, including its title.
    private static let minPaneHeight = 4

    /// - Returns: nil where the screen is too small for anything.
    init?(_ rect: Rect, wish: Arrangement, needs: Needs) {
        guard let arrangement = Arrangement.fitting(rect.size, wish: wish) else { return nil }
        self.arrangement = arrangement
        // On a short screen, the large letters make room for a pane below the table.
        let hasRoom =
            needs.focus == .nodes || needs.lesson != nil && (needs.isZoomed || needs.focus == .why)
        let hasLetters = arrangement == .hall && (hasRoom || rect.height >= 30)
        let letters = hasLetters ? LargeHeadline.rows(on: rect.size) : 0
        let top = letters + max(needs.captionRows, rect.height < 16 ? 0 : 2)
        status = rect.row(top)
        bottom = rect.row(rect.height - 1)
        let isOne = arrangement == .onePane
        tabs = isOne ? rect.row(top + 1) : rect.prefix(rows: 0)
        let body = rect.dropFirst(rows: top + (isOne ? 2 : 1)).dropLast(rows: 1)
        (self.largeHeadline, captions) = (
            rect.prefix(rows: letters), rect.prefix(rows: top).dropFirst(rows: letters)
        )
        badge = needs.captionRows > 0 || captions.isEmpty ? status : captions.row(0)
        legend = rect.prefix(rows: 0)
        reachable = ScreenLayout.order(arrangement)
        let isAlone = needs.isZoomed || isOne
        let showsLog = needs.focus == .log
        parts =
            switch (isOne, showsLog) {
            case (true, true): .namesAndGrid
            case (true, false): .withoutGrid
            case (false, true) where needs.isZoomed: .withoutWires
            case (false, _): .all
            }
        // The history and Why may be on the screen anyway; moving the focus there changes nothing.
        let isWide = arrangement == .medium || arrangement == .rows && rect.width >= 160
        let isUsual =
            needs.isTableFocused || arrangement == .large && needs.focus != .time
            || needs.focus == .why && isWide
            || needs.focus == .history
        // A lesson's logs get a line for their commands even on a narrow screen.
        let isTall =
            needs.lesson.map { $0.longestLog > 0 && rect.width >= 80 } ?? (rect.width >= 100)
        metrics = NodeTableMetrics(
            nodes: needs.nodes, walls: needs.groups - 1, rows: body.height,
            isAlone: needs.isZoomed || arrangement == .hall,
            maxLines: isTall ? arrangement.maxLines : 2,
            reserved: isAlone || needs.isTableFocused ? 0 : ScreenLayout.minPaneHeight)
        if isAlone, !needs.isTableFocused {
            slots = [Slot(pane: needs.focus, rect: body)]
        } else {
            slots = [Slot(pane: .nodes, rect: body.prefix(rows: metrics.height))]
            let rest = body.dropFirst(rows: metrics.height)
            let isCramped = rest.height < ScreenLayout.minPaneHeight + 2 || arrangement == .hall
            let isAsked = !isUsual || isCramped && !needs.isTableFocused
            placeBelowTable(in: rest, needs, isAsked: isAsked, isWide: isWide)
        }
    }

    private static func order(_ arrangement: Arrangement) -> [PaneName] {
        switch arrangement {
        case .rows, .hall:
            [.nodes, .messages, .log, .history, .why, .time, .snapshots, .invariants]
        case .panes, .onePane: [.nodes, .log, .history, .messages, .why, .time, .invariants]
        case .small: [.nodes, .log, .history, .messages, .why]
        case .medium: [.nodes, .messages, .log, .history, .why, .time]
        case .large: [.nodes, .messages, .snapshots, .log, .history, .why, .invariants, .time]
        }
    }

    /// The pane at a point of the screen.
    package func slot(at point: Point) -> Slot? {
        slots.last { $0.rect.contains(point) }
    }

    package func rect(of pane: PaneName) -> Rect? {
        slots.first { $0.pane == pane }?.rect
    }

    /// The table of nodes, if it is shown.
    var table: Rect? { rect(of: .nodes) }

    /// Whether a pane has a title row. The table and the timeline draw their own headings.
    func isTitled(_ pane: PaneName) -> Bool { pane != .nodes && pane != .time }

    /// A pane's rectangle without its title.
    package func inside(_ slot: Slot) -> Rect {
        isTitled(slot.pane) ? slot.rect.dropFirst(rows: 1) : slot.rect
    }

    // MARK: Below the table

    /// Places the legend, the timeline and the panes. A pane that the user has asked for has
    /// priority; otherwise the history is dropped first, then the legend, then the timeline.
    private mutating func placeBelowTable(
        in rect: Rect, _ needs: Needs, isAsked: Bool, isWide: Bool
    ) {
        var rest = rect
        let spare = rest.height - (isAsked ? 10 : 0)
        let hasPanes = !needs.isZoomed && (arrangement != .hall || needs.focus != .nodes)
        let room =
            spare >= (hasPanes && needs.lesson == nil ? 7 : hasPanes ? 6 : 2)
            ? 2 : spare >= (hasPanes ? 2 : 1) ? 1 : 0
        let legendRows = needs.hasLegend ? room : 0
        legend = rest.prefix(rows: legendRows)
        let hasFootnotes =
            needs.lesson?.fields.isDisjoint(with: [.ballots, .client, .config]) != true
        if needs.hasTallies, legendRows > (hasFootnotes ? 0 : 1), let table {
            let rect = Rect(x: table.x, y: table.y, width: table.width, height: table.height + 1)
            (slots[0], legend) = (Slot(pane: .nodes, rect: rect), legend.dropFirst(rows: 1))
        }
        rest = rest.dropFirst(rows: legendRows)
        if needs.wantsTimeline == true, !hasPanes, !rest.isEmpty {
            slots.append(Slot(pane: .time, rect: rest.prefix(rows: 1)))
        }
        guard hasPanes, !rest.isEmpty else { return }
        if needs.focus == .time { return slots.append(Slot(pane: .time, rect: rest)) }
        let lanes = needs.nodes + 1
        let hasTimeline = arrangement != .hall && needs.wantsTimeline != false
        let hasLanes =
            needs.lesson == nil && rect.width >= 100
            && [.rows, .medium, .large].contains(arrangement)
        if hasLanes, rest.height >= lanes + (isAsked ? 14 : 3) {
            slots.append(Slot(pane: .time, rect: rest.prefix(rows: lanes)))
            rest = rest.dropFirst(rows: lanes)
        } else if hasTimeline, spare > legendRows {
            slots.append(Slot(pane: .time, rect: rest.suffix(rows: 1)))
            rest = rest.dropLast(rows: 1)
        }
        if rest.height > 1 {
            placePanes(in: rest, needs.isTableFocused ? .history : needs.focus, isWide: isWide)
        }
    }

    /// Places the history or the focused pane, with others beside it as the arrangement says.
    private mutating func placePanes(in rect: Rect, _ pane: PaneName, isWide: Bool) {
        if arrangement == .large, rect.height >= 2 * ScreenLayout.minPaneHeight {
            let columns = rect.columns([36, 36, 28], gap: 1)
            let right = columns[2].rows([55, 45])
            slots += [
                Slot(pane: .history, rect: columns[0]),
                Slot(pane: pane == .snapshots ? pane : .messages, rect: columns[1]),
                Slot(pane: .why, rect: right[0]), Slot(pane: .invariants, rect: right[1]),
            ]
        } else if isWide {
            let columns = rect.columns([62, 38], gap: 1)
            slots += [
                Slot(pane: pane == .why ? .history : pane, rect: columns[0]),
                Slot(pane: .why, rect: columns[1]),
            ]
        } else {
            slots.append(Slot(pane: pane, rect: rect))
        }
    }
}
