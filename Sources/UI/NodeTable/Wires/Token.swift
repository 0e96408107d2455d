import Narrators
import RaftSim
import Scenes
import TerminalUI

/// A packet as it is drawn: an arrowhead, and a label that trails it.
struct Token {
    /// The first to arrive is first.
    let messages: [SceneMessage]
    var packet: Packet
    let isSelected: Bool
    /// Whether its label is worth all of its wire, as the reason for a refusal is.
    var needsWholeLabel = false

    /// Groups the messages of one wire, the most important first. The selected one travels alone.
    static func bundles(of messages: [SceneMessage], in scene: Scene) -> [Token] {
        guard !messages.isEmpty, let namer = scene.traffic else { return [] }
        let selected: Int? = scene.cursor.message
        var groups: [[SceneMessage]] = []
        let byArrival: [SceneMessage] = messages.sorted {
            ($0.flight.arrivesAt, $0.flight.number) < ($1.flight.arrivesAt, $1.flight.number)
        }
        for message in byArrival {
            let alike: Int? = groups.firstIndex {
                $0[0].flight.number != selected && $0[0].flight.isAlike(message.flight)
            }
            if let alike, message.flight.number != selected {
                groups[alike].append(message)
            } else {
                groups.append([message])
            }
        }
        let tokens: [Token] = groups.map {
            Token(
                messages: $0, packet: namer.packet(of: $0),
                isSelected: $0[0].flight.number == selected)
        }
        return tokens.filter(\.isSelected)
            + tokens.filter { !$0.isSelected }.sorted { $0.packet.rank > $1.packet.rank }
    }

    var standsOut: Bool { packet.rank == .other && packet.state != .lost }
    var color: Ink { Ink(packet.style) }

    /// The forms of its name, with the number of its messages if there are several.
    var names: [String] { packet.countedNames }

    /// The same without a bare "reply", which says nothing that its arrow doesn't.
    var tellingNames: [String] {
        packet.isOutbound || names.count == 1 ? names : Array(names.dropLast())
    }

    /// The forms of its label.
    /// - Parameter hasCaption: whether its name can appear beside the wire.
    func labels(hasCaption: Bool) -> [String] {
        guard !packet.contents.isEmpty else { return names + packet.names.suffix(1) }
        guard !hasCaption || packet.needsName else { return packet.contents }
        let named: [String] = packet.contents.flatMap { text in
            tellingNames.map { "\($0): \(text)" }
        }
        return named + packet.contents
    }

    /// Where something of a width is, if it has come as far along some columns as a message has.
    func place(of width: Int, _ progress: FlightProgress, in columns: Range<Int>) -> Int {
        let slack: Int = max(0, columns.count - width)
        let offset: Int = progress.head(in: slack + 1)
        return columns.lowerBound + (packet.isOutbound ? slack - offset : offset)
    }

    /// Draws it with the longest label that leaves it some way to travel.
    /// - Parameter isFilled: whether a packet that stands out is a block of its color.
    /// - Returns: where it is, and with which label; nil if no label has room.
    func draw(
        _ labels: [String], in columns: Range<Int>, _ y: Int, isFilled: Bool,
        on canvas: inout Canvas
    ) -> (columns: Range<Int>, label: String)? {
        let travel: Int = needsWholeLabel ? 0 : columns.count / 4
        let padded: [(label: String, text: String)] = labels.map { ($0, " \($0) ") }
        let tight: [(label: String, text: String)] = labels.map { ($0, $0) }
        let choices: [(label: String, text: String)] =
            needsWholeLabel
            ? zip(padded, tight).flatMap { [$0, $1] }
            : padded.filter { canvas.width($0.text) + 1 + travel <= columns.count }
                + padded.suffix(1) + tight.suffix(1)
        for (label, text) in choices {
            let width: Int = canvas.width(text) + 1
            let wanted: Int = place(of: width, packet.progress, in: columns)
            guard let x = canvas.freePlace(of: width, in: columns, y, near: wanted) else {
                continue
            }
            drawTip(at: packet.isOutbound ? x : x + width - 1, y, on: &canvas)
            canvas.put(text, packet.isOutbound ? x + 1 : x, y, labelInk(isFilled: isFilled))
            if packet.state != .lost {
                canvas.marks.messages.append(
                    (packet.number, Rect(x: x, y: y, width: width, height: 1)))
            }
            return (x..<x + width, label)
        }
        return nil
    }

    /// Draws one of its messages as a bare arrowhead, as near to its true place as there is room.
    func drawArrowhead(
        of message: SceneMessage, in columns: Range<Int>, _ y: Int, on canvas: inout Canvas
    )
        -> Bool
    {
        let wanted: Int = place(of: 1, message.progress, in: columns)
        guard let x = canvas.freePlace(of: 1, in: columns, y, near: wanted) else { return false }
        drawTip(at: x, y, on: &canvas)
        canvas.marks.messages.append((message.flight.number, Rect(x: x, y: y, width: 1, height: 1)))
        return true
    }

    private func drawTip(at x: Int, _ y: Int, on canvas: inout Canvas) {
        let glyphs: Glyphs = canvas.glyphs
        let tip: Character =
            switch packet.state {
            case .flying: packet.isOutbound ? glyphs.arrowLeft : glyphs.arrowRight
            case .held: glyphs.paused
            case .lost: glyphs.times
            }
        canvas.put(String(tip), x, y, isSelected ? Ink(.cursor, .bold) : color)
        canvas.marks.symbols.insert(packet.state == .held ? .held : .message)
    }

    private func labelInk(isFilled: Bool) -> Ink {
        if isSelected { return .cursor }
        guard standsOut else { return color }
        guard isFilled else { return color.bold }
        return switch packet.style {
        case .messageReplyOK, .messageReplyNo: color.with(.deep).bold
        case .messageSnapshot, .textDim: Ink(.logUncommitted, [.solid, .bold])
        default: color.with(.bright).bold
        }
    }
}
