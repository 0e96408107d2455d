import Localization
import Narrators
import PictureParts
import RaftSim
import Scenes
import TerminalUI

/// The part of the rows to the left of the cards: one conversation, with its wires and packets.
struct Wiring {
    let layout: WireLayout
    let packets: [PlacedPacket]
    let captions: [WireCaption]
    /// The name of the call, if it has room beside the speaker's card.
    private let call: String?
    /// The forms of what the row above its side says about it.
    let heading: [Phrase]

    init(_ layout: WireLayout, _ scene: Scene) {
        self.layout = layout
        let placer = PacketPlacer(layout, scene)
        packets = placer.packets
        captions = placer.captions
        let conversation: Conversation = layout.conversation
        let names: [String] = conversation.callNames(namesRoutine: !scene.isMoving)
        // Among other calls, the name is only for a pill right below it. In motion, that is brief.
        let below: PlacedPacket? = placer.packets.first {
            $0.stretch == .home && !$0.pill.label.isEmpty && !scene.isMoving
        }
        let own: [String] = names.isEmpty ? below?.pill.packet.callNames ?? [] : names
        call = layout.band.isTall ? own.fitting(layout.home.count, scene.glyphs) : nil
        if conversation.hasRival {
            let forms: [String] = scene.forms("wire.only", "node" => conversation.speaker)
            heading = forms.phrases(Ink(conversation.style))
        } else {
            heading = call == nil ? names.phrases(.dim) : []
        }
    }

    func draw(on canvas: inout Canvas) {
        let lines = WireLines(layout)
        lines.draw(on: &canvas)
        // Where two ways overlap, the more important packet lights it last.
        for placed in packets.reversed() where placed.pill.packet.hasWords {
            if placed.pill.packet.state == .flying { lines.light(behind: placed, on: &canvas) }
        }
        for placed in packets { placed.pill.draw(at: placed.area.origin, on: &canvas) }
        for caption in captions { canvas.put(caption.text, caption.area.x, caption.area.y) }
        guard let call else { return }
        let end: Int = layout.home.upperBound - 1
        let x: Int = max(layout.home.lowerBound, end - canvas.width(call))
        canvas.put(call, x, layout.band.wire - 1, .dim)
    }

    /// Where each message in flight is drawn, its words included.
    var places: [(number: Int, area: Rect)] {
        let flying: [PlacedPacket] = packets.filter { $0.pill.packet.state != .lost }
        let lost: [Int] = packets.filter { $0.pill.packet.state == .lost }.map {
            $0.pill.packet.number
        }
        return flying.map { ($0.pill.packet.number, $0.area) }
            + captions.filter { !lost.contains($0.number) }.map { ($0.number, $0.area) }
    }
}
