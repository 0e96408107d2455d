import PictureParts
import Scenes
import TerminalUI

/// Draws the wires of a `WireLayout`, and lights the way that a packet has come. A dashed wire is
/// dead.
struct WireLines {
    /// One column of upright stretches.
    private struct Lane {
        var rows: ClosedRange<Int>
        /// The part that a wire passes which isn't dead.
        var liveRows: ClosedRange<Int>
        /// The rows at which a peer's stretch leaves it.
        var corners: Set<Int> = []
    }

    private let layout: WireLayout
    private var lanes: [Int: Lane] = [:]
    private let outermost: Int

    init(_ layout: WireLayout) {
        self.layout = layout
        let home: Int = layout.band.wire
        outermost = layout.routes.map { $0.lane }.min() ?? 0
        for route in layout.routes {
            var lane: Lane = lanes[route.lane] ?? Lane(rows: home...home, liveRows: home...home)
            lane.rows = lane.rows.reaching(route.row)
            if !route.link.isDead { lane.liveRows = lane.liveRows.reaching(route.row) }
            lane.corners.insert(route.row)
            lanes[route.lane] = lane
        }
    }

    func draw(on canvas: inout Canvas) {
        let glyphs: Glyphs = canvas.glyphs
        let live: Ink = canvas.hasTints ? Ink(layout.conversation.style, .deep).edge : .line
        canvas.fill(glyphs.wire, layout.home, layout.band.wire, live)
        for (x, lane) in lanes {
            for y in lane.rows {
                let isLive: Bool = lane.liveRows.contains(y)
                let symbol: Character = symbol(at: x, y, isLive: isLive, glyphs)
                canvas.put(symbol, at: x, y, isLive ? live : .line)
            }
        }
        for route in layout.routes {
            guard route.link.isDead else {
                canvas.fill(glyphs.wire, route.track, route.row, live)
                continue
            }
            canvas.fill(glyphs.dashedLine, route.track, route.row, .line)
            // A peer that is only cut off from sending still gets what is sent to it.
            let isOpen: Bool = route.link.cut == .fromNode && !route.link.isPeerDown
            let end: Character = isOpen ? glyphs.arrowRight : glyphs.wall
            canvas.put(end, at: route.track.upperBound, route.row, isOpen ? .line : Ink(.linkCut))
        }
    }

    /// Lights a packet's wire from its sender's card up to where it is.
    func light(behind placed: PlacedPacket, on canvas: inout Canvas) {
        let route: WireLayout.Route = placed.route
        let ink = Ink(placed.pill.packet.style)
        let glyphs: Glyphs = canvas.glyphs
        let line: Character = glyphs == .unicode ? glyphs.heavyLine : glyphs.wire
        let homeRow: Int = layout.band.wire
        let area: Rect = placed.area
        var home: Range<Int> = layout.home
        var track: Range<Int> = route.track
        var upright: ClosedRange<Int>? = (homeRow...homeRow).reaching(route.row)
        switch (placed.stretch, placed.pill.packet.isOutbound) {
        case (.home, true):
            home = span(area.maxX, home.upperBound)
            track = 0..<0
            upright = nil
        case (.upright, true):
            track = 0..<0
            upright = (homeRow...homeRow).reaching(area.y)
        case (.peer, true): track = span(track.lowerBound, area.x)
        case (.peer, false):
            track = span(area.maxX, track.upperBound)
            home = 0..<0
            upright = nil
        case (.upright, false):
            home = 0..<0
            upright = (area.y...area.y).reaching(route.row)
        case (.home, false): home = span(home.lowerBound, area.x)
        }
        canvas.fill(line, home, homeRow, ink)
        canvas.fill(line, track, route.row, ink)
        guard let upright else { return }
        for y in upright {
            canvas.put(symbol(at: route.lane, y, isLive: true, glyphs), at: route.lane, y, ink)
        }
        guard upright.contains(homeRow) else { return }
        for x in span(route.lane + 1, layout.home.lowerBound) {
            canvas.put(symbol(at: x, homeRow, isLive: true, glyphs), at: x, homeRow, ink)
        }
    }

    private func symbol(at x: Int, _ y: Int, isLive: Bool, _ glyphs: Glyphs) -> Character {
        guard let lane = lanes[x] else { return glyphs.wire }
        let isHome: Bool = y == layout.band.wire
        guard isHome || lane.corners.contains(y) else {
            return isLive ? glyphs.lane : glyphs.dashedLane
        }
        guard glyphs == .unicode else { return "+" }
        let goesLeft: Bool = isHome && x > outermost
        switch (y > lane.rows.lowerBound, y < lane.rows.upperBound) {
        case (true, true): return goesLeft ? "┼" : "├"
        case (true, false): return goesLeft ? "┴" : "╰"
        case (false, _): return goesLeft ? "┬" : "╭"
        }
    }
}

extension ClosedRange<Int> {
    fileprivate func reaching(_ value: Int) -> ClosedRange<Int> {
        Swift.min(lowerBound, value)...Swift.max(upperBound, value)
    }
}
