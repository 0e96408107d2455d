import RaftSim
import Scenes

/// Shares the width to the right of the nodes' summaries:
///
///     summary | logs | aside | wires
///
/// The aside holds the ballots or, where a band has only one line, the words that would be below
/// the log. Wires and ballots share one margin, and the logs may use the rest (`logRoom`). What
/// the logs leave goes to the aside, and then to the wires (`wires(besideLogs:)`).
struct TableWidths {
    /// The width that the aside and the wires keep together.
    private struct Margin {
        /// If the entries that must have cells need the rest.
        var least = 0
        /// Beside long logs.
        var usual = 0
        /// Before cells get wider.
        var preferred = 0
    }

    private let total: Int
    private let tableWidth: Int
    private var margin = Margin()
    /// What the aside gets before the wires grow.
    private var aside = 0
    /// The widths that the wires can have, longest first. They are few, so that the wires don't
    /// move with every new entry.
    private var wireStops: [Int] = []

    /// An arrow and the trunk.
    static let shortestWires = 6
    /// A command such as `x=1` has some way to travel.
    private static let shortWires = 14
    /// How many past campaigns matter more than long wires.
    private static let mostPastCampaigns = 2
    /// `12: missing`, with a blank on each side.
    private static let checkSummary = 13

    /// - Parameters:
    ///   - total: the width to share.
    ///   - lines: the lines of a node's band.
    ///   - hasWires: false if the wires are hidden, or have nothing to show during an election.
    init(
        _ scene: Scene, total: Int, tableWidth: Int, lines: Int, ballots: BallotColumns?,
        hasWires: Bool
    ) {
        self.total = total
        self.tableWidth = tableWidth
        if scene.isFocused, ballots == nil || scene.messages == nil {
            reserveForAllPages(of: scene)
            return
        }
        // The margin stays while ballots replace the wires, so that the cells hold still.
        var usual: Int = hasWires || ballots != nil ? Self.margin(inTableOf: tableWidth) : 0
        if usual > Self.shortestWires, lines > 1, scene.hasSnapshots {
            // A snapshot starts as a tile on its sender's wire.
            usual = max(usual, WireHead.tileWidth + 1)
        }
        if hasWires {
            // On a narrow screen, messages need more than the margin to be seen traveling.
            let longest: Int = tableWidth < 100 ? longWires : usual
            wireStops = [longest, usual, min(usual, Self.shortWires), Self.shortestWires]
        }
        margin = Margin(least: wireStops.last ?? 0, usual: usual, preferred: usual)
        if let ballots {
            makeRoom(for: ballots, in: scene)
        } else if lines == 1 {
            aside = Self.widthOfWords(in: scene, tableWidth: tableWidth)
            margin.usual += aside
            margin.preferred += aside
        }
    }

    var logRoom: LogAxis.Room {
        func rest(_ margin: Int) -> Int { max(1, total - margin) }
        return LogAxis.Room(
            modest: rest(margin.preferred), usual: rest(margin.usual), utmost: rest(margin.least),
            besideLongWires: rest(max(margin.preferred, wireStops.first ?? 0)),
            wideCell: ColumnWidth.wideCell(inTableOf: tableWidth))
    }

    /// The width of the wires, once the logs' width is known.
    func wires(besideLogs logs: Int) -> Int {
        wireStops.first { logs + aside + $0 <= total } ?? wireStops.last ?? 0
    }

    /// Room for a message's arrow below 80 columns, then for its contents, and from 100 columns for
    /// its name too.
    static func margin(inTableOf width: Int) -> Int {
        switch width {
        case ..<80: shortestWires
        case ..<100: 11
        case ..<120: 23
        case ..<160: 28
        default: 40
        }
    }

    /// The wires' width beside short logs, on a focused page or a narrow screen.
    private var longWires: Int {
        switch tableWidth {
        case ..<80: 16
        case ..<100: 22
        default: tableWidth * 3 / 10
        }
    }

    /// On a lesson's pages, ballots and wires take turns in one place, so the cells hold still.
    private mutating func reserveForAllPages(of scene: Scene) {
        let isUsed: Bool = scene.ballots != nil || scene.reservation.hasMessages
        let unused: Int = tableWidth < 100 ? Self.shortestWires : Self.shortWires
        let usual: Int = isUsed ? longWires * 2 / 3 : unused
        let least: Int = isUsed ? BallotColumns.narrowest : unused
        margin = Margin(
            least: least + LogAxis.slot, usual: usual + LogAxis.slot,
            preferred: longWires + LogAxis.slot)
        if scene.messages != nil { wireStops = [longWires, usual, least] }
    }

    /// The ballots show the messages of an election, so the wires give way before the logs do.
    private mutating func makeRoom(for ballots: BallotColumns, in scene: Scene) {
        // A blank separates them from the wires.
        let arrows: Int = wireStops.last.map { $0 + 1 } ?? 0
        let newestEntry: Int = 2 * ColumnWidth.narrowCell
        guard total >= newestEntry + BallotColumns.narrowest + arrows else { return }
        // A leader's logs are changing, which matters more than a campaign that cannot win.
        let isAside: Bool = scene.ballots?.isBesideLeader == true && !scene.isFocused
        let count: Int = ballots.shown.count(where: isAside ? \.isOpen : \.isCurrent)
        let reserved: Int = count > 1 ? 2 * BallotColumns.narrowest : BallotColumns.usual
        margin.least = BallotColumns.narrowest + arrows
        margin.usual = max(margin.usual, reserved)
        margin.preferred = max(margin.usual, count * BallotColumns.narrowest + arrows)
        let past: Int = isAside ? 0 : min(Self.mostPastCampaigns, ballots.shown.count - count)
        aside = max(
            count * BallotColumns.usual + past * BallotColumns.narrowest,
            BallotColumns.narrowest + 1)
        guard scene.isFocused else { return }
        // A page that shows ballots is about them.
        margin.usual = max(1, count) * BallotColumns.usual + arrows
        margin.preferred = margin.usual
        margin.least += LogAxis.slot
    }

    private static func widthOfWords(in scene: Scene, tableWidth: Int) -> Int {
        let hasData = scene.nodes.contains { $0.data?.map.isEmpty == false }
        let data = hasData ? DataLine.columnWidth(in: tableWidth) : 0
        return max(data, scene.nodes.contains(where: \.isUnderRepair) ? checkSummary : 0)
    }
}
