import Narrators
import RaftSim
import Scenes
import TerminalUI

/// A leader or a campaign, with its column to the right of the logs. From its port, one wire runs
/// to each other node.
package struct Hub {
    package let node: NodeID
    package let campaign: SceneCampaign?
    /// Whether it is the node's present role, rather than one that the node has left or lost.
    let isActive: Bool
    /// False if there is nothing but words in its column.
    let hasWires: Bool
    /// The screen columns that it has in the rows of its side of a partition.
    package fileprivate(set) var columns: Range<Int> = 0..<0
    /// Whether its wires begin at the ends of the logs. If not, each begins at its node's name.
    fileprivate(set) var startsAtLogs = false

    /// Whether it is a campaign that no longer matters.
    var isPast: Bool { campaign?.isCurrent == false }
}

/// Chooses the hubs of one side of a partition, and shares the width among them.
///
/// Columns get narrower first. Then past campaigns are left out, the oldest first, and then the
/// current ones with the worst chances. The campaign under the cursor always has a column, and
/// without a cursor, the campaign that the stop is about does.
struct HubPlanner {
    let side: NodeSet
    /// From left to right.
    private(set) var hubs: [Hub] = []
    /// The campaigns that have no column.
    private(set) var omitted: [Campaign] = []
    /// The columns for the race of the election timers; empty if somebody leads or campaigns.
    private(set) var race: Range<Int> = 0..<0
    private let selected: Int?

    /// A port, and a wire on which `no` can travel.
    static let narrowest = 13
    /// A wire on which `no: voted n3` can travel.
    static let leastWithReasons = 18
    /// What a wire keeps beside past campaigns.
    private static let roomy = 26
    /// A campaign without wires needs no more.
    private static let widestWords = 21

    /// - Parameter shown: the nodes that have a row.
    init(_ scene: Scene, side: NodeSet, shown: NodeSet) {
        self.side = side
        selected = scene.cursor.ballot?.campaign ?? scene.ballots?.subject
        let campaigns: [SceneCampaign] = (scene.ballots?.campaigns ?? []).filter {
            side.contains($0.campaign.candidate)
        }
        var rivals: [Hub] = campaigns.map { Self.hub(of: $0, in: scene) }
        let others: [Hub] = side.intersection(shown).filter { id in
            scene[id].leadsOrCampaigns
                && !rivals.contains { $0.node == id && $0.isActive }
        }.map { Hub(node: $0, campaign: nil, isActive: true, hasWires: scene.messages != nil) }
        // Beside a leader that is at work, failed campaigns are of no interest.
        let hasLeader: Bool =
            others.contains { scene.leaders.contains($0.node) && $0.hasWires }
            || rivals.contains { $0.isActive && Self.hasCaveat($0.node, in: scene) }
        rivals.removeAll { hub in
            let id: Int? = hub.campaign?.campaign.id
            let hasReturned: Bool =
                Self.hasReturned(hub, in: scene) && id != scene.cursor.ballot?.campaign
            return hasLeader && (hub.isPast && id != selected || hasReturned)
        }
        // Below a wall, the titles share their row with its words, so past campaigns have none.
        let isBelowWall: Bool = side != scene.sides.first
        let kept: Int? = selected
        func lacksRoom(_ hub: Hub) -> Bool {
            !shown.contains(hub.node)
                || isBelowWall && hub.isPast && hub.campaign?.campaign.id != kept
        }
        omitted = rivals.filter(lacksRoom).compactMap(\.campaign?.campaign)
        rivals.removeAll(where: lacksRoom)
        let wanted: [Hub] = others.filter {
            $0.hasWires || rivals.isEmpty && scene.leaders.contains($0.node)
        }
        hubs = rivals.filter(\.isPast) + wanted + rivals.filter { !$0.isPast }

        // A node that has crashed or stepped down keeps its wires while messages are on them.
        guard !hubs.contains(where: \.hasWires) else { return }
        let sender: NodeID? = scene.messages?.inFlight.map(\.flight.ends.hub).first {
            side.contains($0) && shown.contains($0)
        }
        if let sender {
            hubs.append(Hub(node: sender, campaign: nil, isActive: false, hasWires: true))
        }
    }

    private static func hub(of shown: SceneCampaign, in scene: Scene) -> Hub {
        let campaign: Campaign = shown.campaign
        let status: NodeState = scene[campaign.candidate].status
        let leads: Bool =
            campaign.outcome == .won && !campaign.isPreVote && status.role == .leader
            && status.term == campaign.term
        let isActive: Bool = leads || campaign.outcome == .running
        let hasMessages: Bool = scene.nodes.contains { node in
            campaign[node.id].messages.contains { $0.fate == .inFlight }
        }
        return Hub(
            node: campaign.candidate, campaign: shown, isActive: isActive,
            hasWires: isActive || hasMessages && shown.isCurrent)
    }

    /// Whether it leads, and needs room to say what prevents a commit.
    private static func hasCaveat(_ node: NodeID, in scene: Scene) -> Bool {
        scene.leaders.contains(node) && scene.tally(ofLeader: node)?.caveats.isEmpty == false
    }

    /// Whether it is a pre-vote whose node has given up, and follows a leader again.
    private static func hasReturned(_ hub: Hub, in scene: Scene) -> Bool {
        let follows: Bool = scene[hub.node].status.leader.map { $0 != .none } ?? false
        return hub.campaign?.campaign.isPreVote == true && !hub.hasWires && follows
    }

    /// How many hubs the logs have to leave room for.
    var activeCount: Int { hubs.count { $0.isActive && $0.hasWires } }

    /// - Parameter hasTimers: whether the side has only followers, whose timers could race.
    mutating func place(in room: Range<Int>, hasTimers: Bool) {
        let hasWires: Bool = hubs.contains(where: \.hasWires)
        let hasRace: Bool = hasTimers && !hasWires
        keepThoseThatFit(in: room.count, reserved: hasRace ? TimerRace.usualWidth : 0)

        // While any has wires, the current campaigns keep their shares, so that no port moves.
        func isWide(_ hub: Hub) -> Bool { hub.isActive || hasWires && !hub.isPast }
        let wideCount: Int = hubs.count(where: isWide)
        let kept: Int = hasRace ? TimerRace.usualWidth : wideCount * Self.roomy
        let narrow: Int = min(
            Self.widestWords,
            max(Self.narrowest, (room.count - kept) / max(1, hubs.count - wideCount)))
        var shared: Int = room.count - narrow * (hubs.count - wideCount)
        var sharers: Int = wideCount
        var x: Int = room.lowerBound
        for index in hubs.indices {
            var width: Int = narrow
            if isWide(hubs[index]) {
                width = shared / sharers
                shared -= width
                sharers -= 1
            }
            hubs[index].columns = span(x, min(x + width, room.upperBound))
            x = hubs[index].columns.upperBound
        }
        if !hubs.isEmpty { hubs[0].startsAtLogs = hubs[0].hasWires || hubs[0].campaign == nil }
        if hasRace { race = span(x, room.upperBound) }
    }

    /// - Parameter reserved: the width that past campaigns must leave for other things.
    private mutating func keepThoseThatFit(in width: Int, reserved: Int) {
        let byImportance: [Int] = hubs.indices.sorted { priority(hubs[$0]) > priority(hubs[$1]) }
        let forCurrent: Int = hubs.count { $0.hasWires } * (Self.roomy - Self.narrowest)
        var spare: Int = width
        var kept: Set<Int> = []
        for index in byImportance {
            let isOptional: Bool = standing(of: hubs[index]) == .past
            // A leader alone makes do with any width that has room for its port.
            let least: Int = kept.isEmpty ? Self.narrowest / 2 : Self.narrowest
            guard spare >= (isOptional ? Self.narrowest + forCurrent + reserved : least) else {
                break
            }
            kept.insert(index)
            spare -= Self.narrowest
        }
        omitted += hubs.indices.filter { !kept.contains($0) }.compactMap {
            hubs[$0].campaign?.campaign
        }
        hubs = hubs.indices.filter(kept.contains).map { hubs[$0] }
    }

    /// A hub's claim to a column.
    private enum Standing: Comparable { case past, hopeless, open, leader, selected }

    private func standing(of hub: Hub) -> Standing {
        guard let shown = hub.campaign else { return .leader }
        if shown.campaign.id == selected { return .selected }
        if hub.isPast { return .past }
        return shown.isOpen || shown.campaign.outcome == .won ? .open : .hopeless
    }

    /// Of equal standing, the later term comes first, then the most votes, then the earlier start.
    private func priority(_ hub: Hub) -> (Standing, Int, Int, Int) {
        guard let campaign = hub.campaign?.campaign else {
            return (standing(of: hub), 0, 0, -hub.node.arrayIndex)
        }
        return (standing(of: hub), campaign.rank, campaign.supporters.count, -campaign.id)
    }
}
