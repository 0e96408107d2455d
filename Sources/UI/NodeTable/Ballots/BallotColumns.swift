import Narrators
import RaftSim
import Scenes

/// Which campaigns have a column in the ballot grid, and how wide each is.
///
/// Columns get narrower first. Then past campaigns are folded away, the oldest first, and then the
/// current ones with the worst chances. The campaign under the cursor always has a column, and
/// without a cursor, that of the stop's subject.
package struct BallotColumns {
    package struct Column {
        package let campaign: Campaign
        package let isCurrent: Bool
        /// Whether it is running, and may still succeed.
        package let isOpen: Bool
        package var x = 0
        package var width = BallotColumns.narrowest
        /// The last screen column, where the line to the candidate runs.
        var trunk: Int { x + width - 1 }
        /// Whether it has no blank between itself and its left neighbor.
        var isNarrow = true
    }

    package private(set) var shown: [Column]
    package private(set) var folded: [Campaign] = []

    static let narrowest = 13
    static let usual = 20
    private static let roomy = 30

    init(_ ballots: SceneBallots) {
        shown = ballots.campaigns.map {
            Column(campaign: $0.campaign, isCurrent: $0.isCurrent, isOpen: $0.isOpen)
        }
    }

    package mutating func place(from start: Int, to end: Int, selected: Int?) {
        func priority(_ column: Column) -> (Int, Int, Int, Int) {
            let campaign = column.campaign
            return (
                campaign.id == selected
                    ? 3 : !column.isCurrent ? 0 : column.isOpen || campaign.outcome == .won ? 2 : 1,
                campaign.rank,
                campaign.supporters.count, -campaign.id
            )
        }
        var (spare, kept) = (end - start, Set<Int>())
        // Past campaigns do not squeeze the open ones.
        let reserve = shown.count(where: \.isOpen) * (Self.usual - Self.narrowest)
        for column in shown.sorted(by: { priority($0) > priority($1) }) {
            guard spare >= Self.narrowest + (priority(column).0 > 0 ? 0 : reserve) else { break }
            kept.insert(column.campaign.id)
            spare -= Self.narrowest
        }
        folded = shown.map(\.campaign).filter { !kept.contains($0.id) }
        shown.removeAll { !kept.contains($0.campaign.id) }
        for (isCurrent, limit) in [(true, Self.roomy), (false, Self.usual)] {
            let group = shown.indices.filter { shown[$0].isCurrent == isCurrent }
            let extra = min(limit - Self.narrowest, spare / max(1, group.count))
            for index in group { shown[index].width += extra }
            spare -= extra * group.count
        }
        for index in shown.indices {
            shown[index].x = index > 0 ? shown[index - 1].trunk + 1 : start
            // A column that can spare it starts with a blank.
            guard shown[index].width > Self.narrowest + 2 else { continue }
            shown[index].isNarrow = false
            shown[index].x += 1
            shown[index].width -= 1
        }
    }
}
