import Localization
import Narrators
import RaftSim
import SideViews
import TerminalUI
import UIState

/// The page of one message, from which keys lead to the other messages.
package struct MessageOverlay: Overlay {
    package let page: MessageInspection
    package let subject: ShownView.Inspected?
    private var offset = 0

    init(_ page: MessageInspection, about subject: ShownView.Inspected) {
        self.page = page
        self.subject = subject
    }

    package mutating func handle(_ key: Key, in state: ScreenState) -> [Effect]? {
        let inspector = Inspector(state: state)
        switch key {
        case .left, .character("h"): return inspector.open(message: page.number - 1)
        case .right, .character("l"): return inspector.open(message: page.number + 1)
        case _ where state.preferences.keyMap.action(of: key) == .copy:
            return [.copy(title: page.title, text: page.lines.joined(separator: "\n"))]
        // The page stays open, so that the action continues from this message.
        case _ where state.preferences.keyMap.action(of: key) == .inspectMessage:
            return [.trigger(.inspectMessage)]
        default:
            guard let new = PageKeys.offset(offset, after: key, on: state.size) else {
                return PageKeys.leave(by: key, about: page.number, in: state)
            }
            offset = min(new, view(state).lastOffset(on: state.size, state.glyphs))
            return []
        }
    }

    package func hints(in state: ScreenState) -> Hints? {
        let l10n: Localizer = state.l10n
        let labels: [Action: String] = [
            .back: l10n.say("status.close"),
            .deliver: l10n.say("status.deliver", "value" => page.number),
            .fault: l10n.say("status.dropAny"),
            .duplicate: ActionFormatter(l10n).hint(.duplicate),
            .menu: ActionFormatter(l10n).hint(.menu),
            .inspectMessage: l10n.say("status.nextInFlight"),
        ]
        let isInFlight: Bool = state.world.network.flight(page.number) != nil
        let copy: [Action] = state.preferences.host.hasButtons ? [.copy] : []
        guard isInFlight else { return .actions([.back, .inspectMessage] + copy, labels: labels) }
        return .actions(
            [.back, .deliver, .fault, .duplicate, .inspectMessage, .menu] + copy, labels: labels)
    }

    package func render(_ state: ScreenState, in screen: Rect, on buffer: inout ScreenBuffer) {
        view(state).render(in: screen, on: &buffer)
        guard buffer.keepsClicks else { return }
        let inside: Rect = view(state).inside(screen, buffer.glyphs)
        let title = Rect(x: inside.x, y: inside.y - 1, width: inside.width, height: 1)
        buffer.offer([.left], named: "h", in: title, withLabel: false)
        buffer.offer([.right], named: "l", in: title, withLabel: true)
    }

    package var content: OverlayContent? { .inspection(page) }

    private func view(_ state: ScreenState) -> InspectorView {
        InspectorView(
            inspection: page, offset: offset, l10n: state.l10n,
            namesKeys: state.chrome.namesKeys)
    }
}
