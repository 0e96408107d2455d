import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The packets on one line between a node, at the left, and a leader, at the right.
///
/// A packet's name trails its head, and both move with the elapsed fraction of its flight. When
/// space is short, names get shorter, then heads lose their text, then names are dropped. While
/// the cluster plays, the names go first, so that a third of the wire stays free to travel on.
struct Wire {
    struct Placed {
        let packet: Packet
        var head = ""
        var name = ""
        var x = 0
        /// The arrowhead, the head with a blank on each side, and the name with one on each side.
        var width = 2
    }

    let y: Int
    private(set) var placed: [Placed] = []
    /// How many packets found no room.
    private(set) var hidden = 0
    private let start: Int
    private let end: Int

    init(_ packets: [Packet], _ start: Int, _ end: Int, _ y: Int, _ glyphs: Glyphs, isMoving: Bool)
    {
        (self.start, self.end, self.y) = (start, end, y)
        let order = packets.enumerated().sorted {
            ($1.element.rank, $0.offset) < ($0.element.rank, $1.offset)
        }
        placed = order.prefix(max(1, (end - start) / 3)).map { Placed(packet: $0.element) }
        hidden = packets.count - placed.count
        let room = end - start - (hidden > 0 ? 3 : 0)
        assignLabels(in: room, glyphs, isMoving: isMoving)
        spread(to: start + room)
    }

    /// Allocates the space: first heads, then a short name for each, then the longest names.
    private mutating func assignLabels(in room: Int, _ glyphs: Glyphs, isMoving: Bool) {
        let travel: Int = isMoving ? (room + 2) / 3 : 0
        var spare = room - placed.reduce(0) { $0 + $1.width }
        func take(_ index: Int, head: String, name: String, keeping reserve: Int = 0) -> Bool {
            // A packet that never has a head has a dot instead.
            let bare = name.isEmpty || placed[index].packet.head.isEmpty ? 2 : 1
            let width =
                (head.isEmpty ? bare : TextMetrics.width(head, glyphs: glyphs) + 3)
                + (name.isEmpty ? 0 : TextMetrics.width(name, glyphs: glyphs) + 2)
            guard width - placed[index].width <= spare - reserve else { return false }
            spare -= width - placed[index].width
            (placed[index].head, placed[index].name, placed[index].width) = (head, name, width)
            return true
        }
        for index in placed.indices { _ = take(index, head: placed[index].packet.head, name: "") }
        for index in placed.indices {
            let name = placed[index].packet.names.last ?? ""
            guard !take(index, head: placed[index].head, name: name, keeping: travel), !isMoving
            else { continue }
            // A request's name says more than its head, but a reply's head is the answer.
            if placed[index].packet.isOutbound { _ = take(index, head: "", name: name) }
        }
        for index in placed.indices where !placed[index].name.isEmpty {
            // Some of the wire stays free, so that the packet is seen to move.
            let reserve = max(travel, placed[index].packet.rank == .heartbeat ? room / 4 : 2)
            _ = placed[index].packet.names.first {
                take(index, head: placed[index].head, name: $0, keeping: reserve)
            }
        }
    }

    /// Puts each packet as close to its true position as it can be without covering another.
    private mutating func spread(to end: Int) {
        for index in placed.indices {
            let slack = max(0, end - start - placed[index].width)
            let offset = placed[index].packet.progress.head(in: slack + 1)
            placed[index].x = start + (placed[index].packet.isOutbound ? slack - offset : offset)
        }
        placed.sort { ($0.x, $0.packet.number) < ($1.x, $1.packet.number) }
        var edge = start
        for index in placed.indices {
            placed[index].x = max(placed[index].x, edge)
            edge = placed[index].x + placed[index].width
        }
        edge = end
        for index in placed.indices.reversed() {
            placed[index].x = max(start, min(placed[index].x, edge - placed[index].width))
            edge = placed[index].x
        }
    }

    func draw(chosen: Int?, on canvas: inout Canvas) {
        let glyphs = canvas.glyphs
        canvas.fill(glyphs.wire, start, end, y, .border)
        // The wire is lit from the sender to the packet.
        for item in placed where item.packet.state != .lost {
            let isOutbound = item.packet.isOutbound
            canvas.fill(
                glyphs.wire, isOutbound ? item.x : start, isOutbound ? end : item.x, y,
                item.packet.style)
        }
        for item in placed { draw(item, isChosen: item.packet.number == chosen, on: &canvas) }
        if hidden > 0 {
            canvas.put("+\(min(hidden, 99))", before: end, y, .text, .bold)
            canvas.symbols.insert(.moreMessages)
        }
    }

    private func draw(_ item: Placed, isChosen: Bool, on canvas: inout Canvas) {
        let (packet, glyphs) = (item.packet, canvas.glyphs)
        let style = isChosen ? .cursor : packet.style
        let tip: Character =
            switch packet.state {
            case .flying: packet.isOutbound ? glyphs.arrowLeft : glyphs.arrowRight
            case .held: glyphs.paused
            case .lost: glyphs.times
            }
        let name = item.name.isEmpty ? "" : " \(item.name) "
        let hasDot = item.head.isEmpty && item.width - canvas.width(name) > 1
        let isChunks = item.head.first == glyphs.boxFull
        var parts: [(text: String, modifiers: Modifiers)] = [
            (String(tip), .bold),
            item.head.isEmpty
                ? (hasDot ? String(glyphs.dot) : "", [])
                : (" \(item.head) ", isChunks ? [] : [.solid, .bold]),
            (name, isChosen ? .solid : []),
        ]
        if !packet.isOutbound { parts.reverse() }
        var x = item.x
        for part in parts { x = canvas.put(part.text, x, y, style, part.modifiers) }
        canvas.keepWhole(item.x..<max(item.x, x), y)
        let isHeld = packet.state == .held
        guard name.isEmpty else {
            // A name doesn't say what the dot or the boxes beside it mean.
            let isEmptyAppend: Bool = packet.symbol == .noEntries && packet.rank != .heartbeat
            canvas.symbols.insert(
                isHeld ? .held : isChunks || isEmptyAppend ? packet.symbol : .message)
            return
        }
        let sample = parts.map {
            StyledLine.Span(
                $0.text.split(separator: " ").joined(separator: " "), packet.style, $0.modifiers)
        }
        canvas.unnamedMessages.append(
            DrawnMarks.Message(
                symbol: isHeld ? .held : packet.symbol, name: packet.kindName, sample: sample,
                hasHead: !item.head.isEmpty))
    }
}
