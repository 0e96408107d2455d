import RaftSim
import Scenes

/// Shares the width to the right of the nodes' summaries:
///
///     summary | logs | aside | wires
///
/// The aside holds the ballots or, where a band has only one line, the words that would be below
/// the log. The wires and the aside claim their widths first, and the logs may use the rest
/// (`logRoom`). What the logs leave goes to the aside and then to the wires (`wires(besideLogs:)`).
struct TableWidths {
    /// The width that a part wants.
    struct Claim {
        /// What it keeps if a lesson needs the rest to give every entry a cell.
        var least = 0
        /// What it keeps beside long logs.
        var usual = 0
        /// What it has beside short ones.
        var preferred = 0

        static func exactly(_ width: Int) -> Claim {
            Claim(least: width, usual: width, preferred: width)
        }
    }

    private let total: Int
    /// What the logs keep however many campaigns there are: room for their last entries.
    private let logFloor: Int
    private var wireClaim: Claim
    private var asideClaim = Claim()
    /// The widths that the wires can have, longest first. They are few, so that the wires don't
    /// move with every new entry.
    private var wireStops: [Int]

    /// An arrow and the trunk.
    static let shortestWires = 6
    private static let wireStep = 10
    /// On a wide screen, the wires leave this much to short logs, for their data and notes.
    private static let shortLogs = 35
    private static let floorEntries = 3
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
        logFloor =
            min(scene.lastIndex, Self.floorEntries) * ColumnWidth.narrowCell + LogAxis.slot + 1
        wireClaim = hasWires ? Self.wireClaim(inTableOf: tableWidth) : Claim()
        if wireClaim.usual > wireClaim.least, lines > 1, scene.hasSnapshots {
            // A snapshot starts as a tile on its sender's wire.
            wireClaim.usual = max(wireClaim.usual, WireHead.tileWidth + 1)
        }
        wireStops = [wireClaim.preferred, wireClaim.usual]
        if scene.isFocused, ballots == nil || scene.messages == nil {
            reserveForAllPages(of: scene, tableWidth: tableWidth)
        } else if let ballots {
            makeRoom(for: ballots, in: scene)
        } else {
            if lines == 1 { asideClaim = Self.claimOfWords(in: scene, tableWidth: tableWidth) }
            let longest = hasWires ? max(wireClaim.preferred, total - Self.shortLogs) : 0
            wireStops = stride(from: wireClaim.usual, through: longest, by: Self.wireStep)
                .reversed()
        }
    }

    var logRoom: LogAxis.Room {
        func rest(_ wires: Int, _ aside: Int) -> Int {
            let shared = total - wires
            return max(1, max(shared - aside, min(logFloor, shared)) - LogAxis.slot)
        }
        return LogAxis.Room(
            modest: rest(wireClaim.preferred, asideClaim.preferred),
            usual: rest(wireClaim.usual, asideClaim.usual),
            utmost: rest(wireClaim.least, asideClaim.least))
    }

    /// The width of the wires, once the logs' width is known.
    func wires(besideLogs logs: Int) -> Int {
        wireStops.first { logs + asideClaim.preferred + $0 <= total } ?? wireClaim.least
    }

    /// The usual width has room for a message's arrow below 80 columns, then for its contents, and
    /// from 100 columns for its name too.
    static func wireClaim(inTableOf width: Int) -> Claim {
        switch width {
        case ..<80: Claim(least: shortestWires, usual: shortestWires, preferred: 16)
        case ..<100: Claim(least: shortestWires, usual: 12, preferred: 22)
        case ..<160: Claim(least: 14, usual: 24, preferred: width * 3 / 10)
        default: Claim(least: 24, usual: 34, preferred: width * 3 / 10)
        }
    }

    /// On a lesson's pages, ballots and wires take turns in one place, so the cells hold still.
    private mutating func reserveForAllPages(of scene: Scene, tableWidth: Int) {
        wireClaim = Self.wireClaim(inTableOf: tableWidth)
        if scene.ballots == nil, !scene.reservation.hasMessages {
            wireClaim.usual = wireClaim.least
        } else {
            wireClaim.usual = wireClaim.preferred * 2 / 3
            wireClaim.least = BallotColumns.narrowest
        }
        wireStops = scene.messages == nil ? [0] : [wireClaim.preferred, wireClaim.usual]
    }

    /// The ballots show the messages of an election, so the wires give way before the logs do.
    private mutating func makeRoom(for ballots: BallotColumns, in scene: Scene) {
        let arrows = min(Self.shortestWires, wireClaim.least)
        guard total > logFloor + BallotColumns.narrowest + arrows else { return }
        wireStops.append(wireClaim.least)
        wireClaim = Claim(least: arrows, usual: wireClaim.least, preferred: wireClaim.least)
        asideClaim = ballots.claim
        // A leader's logs are changing, which matters more than a campaign on the side.
        if scene.ballots?.isBesideLeader == true, !scene.entriesOfInterest.includesAll {
            asideClaim = .exactly(BallotColumns.narrowest + 1)
        }
    }

    private static func claimOfWords(in scene: Scene, tableWidth: Int) -> Claim {
        let hasData = scene.nodes.contains { $0.data?.map.isEmpty == false }
        let data = hasData ? DataLine.columnWidth(in: tableWidth) : 0
        let width = max(data, scene.nodes.contains(where: \.isUnderRepair) ? checkSummary : 0)
        return Claim(least: 0, usual: width, preferred: width)
    }
}
