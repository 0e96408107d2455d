import PictureParts
import RaftSim
import Scenes
import TerminalUI

/// The course of one conversation's wires, to the left of the cards.
///
///     ╭──────────── n1     Each wire has three stretches: the speaker's, which all wires share,
///     │╭─────────── n2     an upright one in a lane, and the peer's own. The farthest peer has
///     ├┴─────────── n3     the outermost lane, so that no wires cross. With many nodes or little
///     ╰──────────── n4     room, there is only one lane.
struct WireLayout {
    struct Route {
        let link: Conversation.Link
        /// The peer's rows.
        let band: Band
        let lane: Int
        /// The peer's stretch, without a cross that ends it.
        let track: Range<Int>

        var row: Int { band.wire }
    }

    let conversation: Conversation
    /// The speaker's rows.
    let band: Band
    /// The speaker's stretch.
    let home: Range<Int>
    let routes: [Route]

    /// With more peers than this, parallel lanes would be a clutter.
    private static let mostLanes = 4
    /// The least width that leaves a pill some way to travel beside parallel lanes.
    private static let widthForLanes = 18

    /// - Returns: nil if the speaker has no row, or no links.
    init?(
        _ conversation: Conversation, in columns: Range<Int>, _ rows: NodeTableLayout,
        _ glyphs: Glyphs
    ) {
        guard let band = rows.band(of: conversation.speaker), !conversation.links.isEmpty else {
            return nil
        }
        self.conversation = conversation
        self.band = band
        let peers: [(link: Conversation.Link, band: Band)] = conversation.links.compactMap { link in
            rows.band(of: link.peer).map { (link, $0) }
        }
        let hasLanes: Bool =
            glyphs == .unicode && rows.nodes.count - 1 <= Self.mostLanes
            && columns.count >= Self.widthForLanes
        let above = peers.filter { $0.band.wire < band.wire }.sorted { $0.band.wire < $1.band.wire }
        let below = peers.filter { $0.band.wire > band.wire }.sorted { $0.band.wire > $1.band.wire }
        routes = [above, below].flatMap { farthestFirst in
            farthestFirst.enumerated().map { position, peer in
                let lane: Int = columns.lowerBound + (hasLanes ? position : 0)
                let track: Range<Int> = span(lane + 1, columns.upperBound)
                return Route(
                    link: peer.link, band: peer.band, lane: lane,
                    track: peer.link.isDead ? track.dropLast() : track)
            }
        }
        let innermost: Int = routes.map { $0.lane }.max() ?? columns.lowerBound
        home = span(innermost + 1, columns.upperBound)
    }

    /// The rows of a route's upright stretch between its two corners, from the speaker to the peer.
    func uprightRows(of route: Route) -> [Int] {
        let step: Int = route.row > band.wire ? 1 : -1
        return Array(stride(from: band.wire + step, to: route.row, by: step))
    }
}
