import Scenes
import TerminalUI

/// A packet as it is drawn: a label on a block of its color, and an arrowhead in front. Without a
/// label, it is the bare arrowhead.
package struct Pill {
    /// Clockwise from the top.
    package enum Heading: CaseIterable {
        case up, upRight, right, downRight, down, downLeft, left, upLeft

        fileprivate var isLeftward: Bool { self == .downLeft || self == .left || self == .upLeft }

        fileprivate var arrow: Character {
            switch self {
            case .up: "↑"
            case .upRight: "↗"
            case .right: "→"
            case .downRight: "↘"
            case .down: "↓"
            case .downLeft: "↙"
            case .left: "←"
            case .upLeft: "↖"
            }
        }
    }

    package enum Look {
        case filled
        /// For a row whose neighbors are too near for blocks, and for words beside a wire.
        case plain
        /// Filled, with a thin arrow inside, which can point in any direction.
        case enclosing
    }

    package let packet: Packet
    package let heading: Heading
    /// Including its padding; empty for a bare arrowhead.
    package let label: String
    package let width: Int
    private let look: Look

    /// A bare arrowhead.
    package init(_ packet: Packet, heading: Heading) {
        self.packet = packet
        self.heading = heading
        label = ""
        width = 1
        look = .plain
    }

    /// A pill with the longest label that is no wider than it should be, or else with the shortest.
    /// - Returns: nil if even that is wider than `limit`.
    package init?(
        _ packet: Packet, heading: Heading, look: Look, preferring preferred: Int, limit: Int,
        _ glyphs: Glyphs
    ) {
        let labels: [String] = packet.labels
        let padded: [String] = labels.map { " \($0) " }
        let tipWidth = 1
        let comfortable: String? =
            zip(padded, labels).flatMap { [$0, $1] }.fitting(preferred - tipWidth, glyphs)
        guard let text = comfortable ?? labels.reversed().fitting(limit - tipWidth, glyphs) else {
            return nil
        }
        self.packet = packet
        self.heading = heading
        self.look = look
        label = text
        width = TextMetrics.width(text, glyphs: glyphs) + tipWidth
    }

    /// A pill for a link that may be slanted. It needs Unicode.
    package init(_ packet: Packet, heading: Heading, enclosing text: String, _ glyphs: Glyphs) {
        self.packet = packet
        self.heading = heading
        look = .enclosing
        let arrow: Character =
            packet.state == .flying ? heading.arrow : Self.tip(packet, heading, glyphs)
        let words: String = heading.isLeftward ? "\(arrow) \(text)" : "\(text) \(arrow)"
        label = packet.isEmphatic ? " \(words) " : words
        width = TextMetrics.width(label, glyphs: glyphs)
    }

    package func draw(at origin: Point, on canvas: inout Canvas) {
        canvas.marks.symbols.insert(packet.state == .held ? .held : .message)
        guard look != .enclosing else {
            return canvas.put(Phrase(label, labelInk), origin.x, origin.y)
        }
        let symbol: Character = Self.tip(packet, heading, canvas.glyphs)
        guard !label.isEmpty else { return canvas.put(symbol, at: origin.x, origin.y, tipInk) }
        let tip = Phrase(String(symbol), tipInk)
        let words = Phrase(label, labelInk)
        canvas.put(heading == .right ? words + tip : tip + words, origin.x, origin.y)
    }

    private static func tip(_ packet: Packet, _ heading: Heading, _ glyphs: Glyphs) -> Character {
        switch (packet.state, heading) {
        case (.held, _): glyphs.paused
        case (.lost, _): glyphs.times
        case (.flying, .left), (.flying, .upLeft), (.flying, .downLeft): glyphs.arrowLeft
        case (.flying, .right), (.flying, .upRight), (.flying, .downRight): glyphs.arrowRight
        case (.flying, .up): glyphs.arrowUp
        case (.flying, .down): glyphs.arrowDown
        }
    }

    private var tipInk: Ink { packet.isSelected ? Ink(.cursor, .bold) : Ink(packet.style) }

    private var labelInk: Ink {
        if packet.isSelected { return .cursor }
        let color = Ink(packet.style)
        guard packet.isEmphatic else { return color }
        guard look != .plain, packet.style != .textDim else { return color.bold }
        return color.with(.bright).bold
    }
}
