import Localization
import Narrators
import PictureParts
import RaftSim
import TerminalUI
import UIState

/// The few actions that apply to a node or a message now, beside it. Playback waits meanwhile.
struct ShortMenu: Overlay {
    let anchor: Point
    /// Nil for the selected message.
    private let node: NodeID?
    private let wasPlaying: Bool

    /// Besides "more".
    private static let mostItems = 7

    /// Selects the node or the message under the pointer, and opens its menu.
    static func open(for target: PointerTarget?, at point: Point, in state: ScreenState) -> [Effect]
    {
        guard case .cluster(let subject)? = target else { return [] }
        var chosen: ScreenState = state
        var node: NodeID?
        switch subject {
        case .message(let number):
            guard state.world.network.flight(number) != nil else {
                return [
                    .show(.error(state.l10n.say("disabled.messageIsGone", "message" => number)))
                ]
            }
            chosen.selection.show(side: .messages)
            chosen.selection.message = number
        case .node(let id), .entry(let id, _), .ballot(let id, _):
            node = id
            chosen.selectedNode = id
            if chosen.isAmongMessages { chosen.selection.show(side: nil) }
            if !chosen.isChoosing { chosen.selection.focus = .nodes }
        }
        let menu = ShortMenu(anchor: point, node: node, wasPlaying: state.playback.isPlaying)
        return [.setSelection(chosen.selection), .open(menu)]
    }

    var effectsOfOpening: [Effect] { [.setPlaying(false)] }
    var effectsOfClosing: [Effect] { [.setPlaying(wasPlaying)] }

    func title(in state: ScreenState) -> String {
        node.map(state.l10n.name) ?? "m\(state.selection.message ?? 0)"
    }

    func items(in state: ScreenState) -> [KeyHint] {
        var aimed: ScreenState = state
        aimed.input.chosenNode = node
        let wanted: [(action: Action, title: String)] =
            node.map { Self.offers(at: $0, in: state) } ?? Self.offersAtMessage(state.l10n)
        let enabled = wanted.filter { $0.action.disabledReason(in: aimed) == nil }
        let all =
            enabled.prefix(Self.mostItems) + [
                (action: .menu, title: state.l10n.say("shortMenu.more"))
            ]
        return all.compactMap { KeyHint($0.action, label: $0.title, in: aimed) }
    }

    private static func offers(at node: NodeID, in state: ScreenState) -> [(
        action: Action, title: String
    )] {
        let (l10n, world) = (state.l10n, state.world)
        let leads: Bool = world.leaders.contains { $0.id == node }
        let isUp: Bool = world.node(node)?.isUp == true
        var offers: [(action: Action, title: String)] = [
            (.fault, l10n.say("shortMenu.crash")), (.undo, l10n.say("shortMenu.restart")),
            (.thaw, l10n.say("shortMenu.thaw")), (.propose, l10n.say("shortMenu.propose")),
        ]
        if !leads { offers.append((.campaign, l10n.say("shortMenu.campaign"))) }
        offers.append(
            (
                .isolate,
                l10n.say(world.isIsolated(node) ? "shortMenu.reconnect" : "shortMenu.isolate")
            ))
        if state.selectedLoser != nil {
            offers.append((.why, l10n.say("shortMenu.whyLost")))
        } else if isUp, !leads {
            offers.append((.whyNot, l10n.say("shortMenu.whyNotLeader")))
        }
        return offers + [(.inspect, l10n.say("shortMenu.inspect"))]
    }

    private static func offersAtMessage(_ l10n: Localizer) -> [(action: Action, title: String)] {
        [
            (.fault, l10n.say("shortMenu.drop")), (.deliver, l10n.say("shortMenu.deliver")),
            (.duplicate, l10n.say("shortMenu.duplicate")),
            (.inspect, l10n.say("shortMenu.inspect")),
        ]
    }

    /// Any other key closes the menu, and does what it usually does.
    func handle(_ key: Key, in state: ScreenState) -> [Effect]? {
        if key == .escape || key == .control("c") { return [.close] }
        guard let node, items(in: state).contains(where: { $0.keys.first == key }) else {
            return [.close, .resend(key)]
        }
        return [.close, .click(.cluster(.node(node))), .resend(key)]
    }

    func handle(mouse event: MouseEvent, in state: ScreenState) -> [Effect]? {
        event.kind == .rightClick
            ? [.close, .resend(.mouse(event))] : event.isClick ? [.close] : []
    }

    func render(_ state: ScreenState, in screen: Rect, on buffer: inout ScreenBuffer) {
        guard !state.preferences.host.hasButtons else { return }
        let items: [KeyHint] = items(in: state)
        let keyWidth: Int = items.map { TextMetrics.width($0.key) }.max() ?? 0
        let labelWidth: Int =
            items.map { TextMetrics.width($0.label, glyphs: buffer.glyphs) }.max() ?? 0
        let box: Rect = box(
            of: Size(width: labelWidth + keyWidth + 6, height: items.count + 2),
            in: screen.dropLast(rows: 1))
        let inside: Rect = buffer.drawPopup(title(in: state), note: "", in: box)
        for (row, item) in items.enumerated() {
            buffer.write(" " + item.label, .menu, in: inside.row(row))
            let keyColumns: Int = TextMetrics.width(item.key) + 1
            buffer.write(item.key, .hintKey, .bold, in: inside.row(row).suffix(columns: keyColumns))
            buffer.offer(.keys(item.keys), in: inside.row(row))
        }
        buffer.overlay(box, style: .menu, replacing: false)
    }

    /// To the right of the pointer, or to its left if there is no room.
    private func box(of size: Size, in room: Rect) -> Rect {
        let gap = 2
        let fitsRight: Bool = anchor.x + gap + size.width <= room.maxX
        let x: Int = fitsRight ? anchor.x + gap : max(room.x, anchor.x - gap - size.width)
        let y: Int = max(room.y, min(anchor.y, room.maxY - size.height))
        return Rect(x: x, y: y, width: size.width, height: size.height).intersection(room)
    }
}
