import Localization
import Narrators
import RaftSim
import SideViews
import TerminalUI

/// The page of one message, from which keys lead to the other messages.
struct MessageOverlay: Overlay {
    let page: MessageInspection
    let subject: ShownView.Inspected?
    private var offset = 0

    init(_ page: MessageInspection, about subject: ShownView.Inspected) {
        self.page = page
        self.subject = subject
    }

    mutating func handle(_ key: Key, in model: Model) -> [Effect]? {
        let inspector = Inspector(model: model)
        switch key {
        case .left, .character("h"): return inspector.open(message: page.number - 1)
        case .right, .character("l"): return inspector.open(message: page.number + 1)
        // The page stays open, so that the action continues from this message.
        case _ where model.preferences.keyMap.action(of: key) == .inspectMessage:
            return [.trigger(.inspectMessage)]
        default:
            guard let new = PageKeys.offset(offset, after: key, on: model.size) else {
                return PageKeys.leave(by: key, about: page.number, in: model)
            }
            offset = min(new, view(model).lastOffset(on: model.size, model.glyphs))
            return []
        }
    }

    func hints(in model: Model) -> Hints? {
        let l10n: Localizer = model.l10n
        let labels: [Action: String] = [
            .back: l10n.say("status.close"),
            .deliver: l10n.say("status.deliver", "value" => page.number),
            .fault: l10n.say("status.dropAny"),
            .duplicate: ActionFormatter(l10n).hint(.duplicate),
            .menu: ActionFormatter(l10n).hint(.menu),
            .inspectMessage: l10n.say("status.nextInFlight"),
        ]
        let isInFlight: Bool = model.world.network.flight(page.number) != nil
        guard isInFlight else { return .actions([.back, .inspectMessage], labels: labels) }
        return .actions(
            [.back, .deliver, .fault, .duplicate, .inspectMessage, .menu], labels: labels)
    }

    func render(_ model: Model, in screen: Rect, on buffer: inout ScreenBuffer) {
        view(model).render(in: screen, on: &buffer)
    }

    func spoken(in app: inout LinearApp) -> [String] { app.format.inspection(page) }

    private func view(_ model: Model) -> InspectorView {
        InspectorView(
            inspection: page, offset: offset, l10n: model.l10n,
            namesKeys: model.chrome.namesKeys)
    }
}
