import PictureParts
import RaftSim
import Scenes
import TerminalUI

/// A packet at its place on a wire.
struct PlacedPacket {
    enum Stretch { case home, upright, peer }

    let pill: Pill
    let route: WireLayout.Route
    let stretch: Stretch
    let area: Rect
}

/// Words above a peer's wire that belong to a packet on it.
struct WireCaption {
    let text: Phrase
    let area: Rect
    /// The number of the message.
    let number: Int
}

/// Finds the places of a conversation's packets.
///
/// A packet's place follows from its progress alone. A request spends the first fifth of its time
/// on the speaker's stretch, the next on the upright one, and the rest on the peer's. A reply goes
/// the other way. On a horizontal stretch it is a pill, and on the upright one an arrowhead.
///
/// The speaker's stretch has one pill, so a broadcast leaves as one. On the peer's stretch, a reply
/// passes above a request. Of two packets that would still meet, the less important one shrinks to
/// its arrowhead, and then gives way.
struct PacketPlacer {
    private struct Traveler {
        let packet: Packet
        let route: WireLayout.Route
        /// How far it is from the speaker's card, in thousandths of its wire.
        let distance: Int

        var isLeaving: Bool { packet.isOutbound && stretch == .home }

        var stretch: PlacedPacket.Stretch {
            if distance < PacketPlacer.uprightStart { return .home }
            return distance < PacketPlacer.peerStart ? .upright : .peer
        }
    }

    private(set) var packets: [PlacedPacket] = []
    private(set) var captions: [WireCaption] = []
    private let layout: WireLayout
    private let scene: Scene
    /// Whether the same request is leaving for every peer.
    private var isBroadcast = false

    private static let uprightStart = 220
    private static let peerStart = 400
    private static let wholeWire = 1000
    /// Where a message rests that is held, lost, or waiting to be delivered.
    private static let restingPlace = 700

    init(_ layout: WireLayout, _ scene: Scene) {
        self.layout = layout
        self.scene = scene
        let travelers: [Traveler] = layout.routes.flatMap { route in
            [route.link.outbound, route.link.inbound].compactMap { $0 }.map {
                Traveler(packet: $0, route: route, distance: distance(of: $0))
            }
        }
        let leaving: [Packet] = travelers.filter { $0.isLeaving && !$0.route.link.isDead }
            .map { $0.packet }
        let isForAll: Bool = leaving.count == layout.routes.count { !$0.link.isDead }
        isBroadcast =
            leaving.count > 1 && isForAll && leaving.allSatisfy { $0.saysTheSame(as: leaving[0]) }
        var silenced: [Traveler] = []
        for traveler in travelers.sorted(by: { precedence(of: $0) > precedence(of: $1) }) {
            let isMerged: Bool = isPartOfBroadcast(traveler)
            let chosen: PlacedPacket? =
                isMerged ? nil : choices(for: traveler, among: travelers).first(where: isClear)
            if let chosen { packets.append(chosen) }
            let isSaid: Bool = chosen?.pill.label.isEmpty == false || isMerged && isBroadcast
            if traveler.packet.hasWords, !isSaid { silenced.append(traveler) }
        }
        for traveler in travelers where traveler.packet.isOutbound {
            addCaption(question(in: traveler), Ink(.roleLeader), for: traveler)
        }
        // A still has to say what each link carries. In motion, the pill is back in a moment.
        for traveler in silenced where !scene.isMoving {
            addCaption(traveler.packet.labels, Ink(traveler.packet.style), for: traveler)
        }
    }

    private func distance(of packet: Packet) -> Int {
        guard packet.state == .flying, scene.hasTravelTimes else { return Self.restingPlace }
        let traveled: Int = packet.progress.perMille
        return packet.isOutbound ? traveled : Self.wholeWire - traveled
    }

    /// Of equals, the one nearest to the speaker comes first. That is the last of a broadcast to
    /// leave and the first reply to arrive, so the pill on the speaker's stretch never jumps ahead.
    private func precedence(of traveler: Traveler) -> (Int, Int, Packet.Meaning, Int) {
        let packet: Packet = traveler.packet
        return (
            packet.isSelected ? 1 : 0, packet.hasWords ? 1 : 0, packet.meaning, -traveler.distance
        )
    }

    private func isPartOfBroadcast(_ traveler: Traveler) -> Bool {
        guard traveler.isLeaving else { return false }
        return packets.contains { $0.stretch == .home && $0.pill.packet.isOutbound }
    }

    /// The speaker's stretch doesn't tell whom a request is for. So a still has its words above the
    /// receiver's wire, unless it is for all.
    private func prefersCaption(_ traveler: Traveler) -> Bool {
        guard traveler.isLeaving, !scene.isMoving, !isBroadcast else { return false }
        let hasRoom: Bool = traveler.route.band.isTall && question(in: traveler).isEmpty
        return hasRoom && !traveler.packet.isSelected
    }

    // MARK: Places

    /// The best first.
    private func choices(for traveler: Traveler, among all: [Traveler]) -> [PlacedPacket] {
        let isOutbound: Bool = traveler.packet.isOutbound
        let route: WireLayout.Route = traveler.route
        switch traveler.stretch {
        case .upright: return [arrowhead(onUprightOf: traveler)]
        case .home:
            let heading: Pill.Heading = isOutbound ? .left : .right
            let hasPill: Bool = packets.contains { $0.stretch == .home && !$0.pill.label.isEmpty }
            let isBare: Bool = hasPill || prefersCaption(traveler)
            let label: Pill? = isBare ? nil : pill(of: traveler, heading, in: layout.home)
            return [label, Pill(traveler.packet, heading: heading)].compactMap { $0 }.map {
                place($0, of: traveler, in: layout.home, layout.band.wire)
            }
        case .peer:
            let heading: Pill.Heading = isOutbound ? .right : .left
            let meetsRequest: Bool = all.contains { other in
                other.route.row == route.row && other.packet.isOutbound && other.packet.hasWords
                    && other.stretch == .peer
            }
            let passes: Bool = !isOutbound && meetsRequest && route.band.isTall
            let track: Range<Int> = passes ? route.track.dropLast() : route.track
            let label: PlacedPacket? = pill(of: traveler, heading, in: track, isPlain: passes).map {
                place($0, of: traveler, in: track, passes ? route.row - 1 : route.row)
            }
            let bare = Pill(traveler.packet, heading: heading)
            return [label, place(bare, of: traveler, in: route.track, route.row)].compactMap { $0 }
        }
    }

    /// A pill leaves some of its wire free, and more in motion, so that it is seen to travel.
    private func pill(
        of traveler: Traveler, _ heading: Pill.Heading, in track: Range<Int>, isPlain: Bool = false
    ) -> Pill? {
        guard traveler.packet.hasWords else { return nil }
        // Blocks in neighboring rows would merge into one shape.
        let look: Pill.Look = isPlain || traveler.route.band.base == nil ? .plain : .filled
        let preferred: Int = scene.isMoving ? track.count * 3 / 5 + 1 : track.count - 2
        return Pill(
            traveler.packet, heading: heading, look: look, preferring: preferred,
            limit: track.count,
            scene.glyphs)
    }

    private func place(_ pill: Pill, of traveler: Traveler, in track: Range<Int>, _ y: Int)
        -> PlacedPacket
    {
        let slack: Int = max(0, track.count - pill.width)
        let offset: Int =
            traveler.stretch == .home
            ? slack - step(among: slack + 1, traveler, from: 0, to: Self.uprightStart)
            : step(among: slack + 1, traveler, from: Self.peerStart, to: Self.wholeWire)
        let area = Rect(x: track.lowerBound + offset, y: y, width: pill.width, height: 1)
        return placed(pill, of: traveler, at: area)
    }

    private func arrowhead(onUprightOf traveler: Traveler) -> PlacedPacket {
        let route: WireLayout.Route = traveler.route
        var rows: [Int] = layout.uprightRows(of: route)
        // Between neighboring rows, there is only the corner.
        if rows.isEmpty { rows = [route.row] }
        let y: Int = rows[
            step(among: rows.count, traveler, from: Self.uprightStart, to: Self.peerStart)]
        let goesDown: Bool = (route.row > layout.band.wire) == traveler.packet.isOutbound
        let pill = Pill(traveler.packet, heading: goesDown ? .down : .up)
        return placed(pill, of: traveler, at: Rect(x: route.lane, y: y, width: 1, height: 1))
    }

    private func placed(_ pill: Pill, of traveler: Traveler, at area: Rect) -> PlacedPacket {
        PlacedPacket(pill: pill, route: traveler.route, stretch: traveler.stretch, area: area)
    }

    /// Which of some equal steps between two distances a packet is at.
    private func step(among count: Int, _ traveler: Traveler, from start: Int, to end: Int) -> Int {
        min(count - 1, (traveler.distance - start) * count / (end - start))
    }

    /// Two arrowheads may be neighbors, but in a row a label needs a blank on each side.
    private func isClear(_ new: PlacedPacket) -> Bool {
        packets.allSatisfy { other in
            let areInRow: Bool = new.stretch != .upright && other.stretch != .upright
            let hasLabel: Bool = !new.pill.label.isEmpty || !other.pill.label.isEmpty
            let gap: Int = areInRow && hasLabel ? 1 : 0
            let isApart: Bool =
                other.area.x >= new.area.maxX + gap || new.area.x >= other.area.maxX + gap
            return other.area.y != new.area.y || isApart
        }
    }

    // MARK: Captions

    /// The forms of what an AppendEntries with entries asks during a repair. A page has that in its
    /// note.
    private func question(in traveler: Traveler) -> [String] {
        let peer: SceneNode = scene[traveler.route.link.peer]
        let hasCaption: Bool =
            traveler.packet.entries != nil && traveler.route.band.isTall && peer.remarks.isEmpty
        return hasCaption ? traveler.packet.question : []
    }

    private mutating func addCaption(_ forms: [String], _ ink: Ink, for traveler: Traveler) {
        let route: WireLayout.Route = traveler.route
        let room: Range<Int> = span(route.lane + 1, layout.home.upperBound - 1)
        let y: Int = route.row - 1
        let isRowTaken: Bool =
            captions.contains { $0.area.y == y }
            || packets.contains { $0.area.y == y && $0.stretch == .peer }
        guard route.band.isTall, !isRowTaken, let text = forms.fitting(room.count, scene.glyphs)
        else { return }
        let width: Int = TextMetrics.width(text, glyphs: scene.glyphs)
        let area = Rect(x: room.upperBound - width, y: y, width: width, height: 1)
        captions.append(
            WireCaption(text: Phrase(text, ink), area: area, number: traveler.packet.number))
        // A routine arrowhead right below would seem to be what these words are about.
        packets.removeAll { placed in
            placed.stretch == .peer && placed.route.row == route.row && !placed.pill.packet.hasWords
        }
    }
}
