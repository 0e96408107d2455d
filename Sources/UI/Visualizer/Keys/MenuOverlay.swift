import Narrators
import TerminalUI

/// The menu of actions for the selection. Playback pauses while it is open, so that the items do
/// not change while the user chooses.
struct MenuOverlay: KeyedOverlay {
    static let action = Action.menu
    /// The letters that move in the menu, or close it.
    static let ownKeys = "jkq"

    private var selected = 0
    private let wasPlaying: Bool
    private var sparesPicture = false

    init(in model: Model) { wasPlaying = model.playback.isPlaying }

    /// A menu for the mouse, which scrolls rather than cover the picture.
    init(sparingPictureIn model: Model) {
        self.init(in: model)
        sparesPicture = true
    }

    var effectsOfOpening: [Effect] { [.setPlaying(false)] }
    var effectsOfClosing: [Effect] { [.setPlaying(wasPlaying)] }

    mutating func handle(_ key: Key, in model: Model) -> [Effect]? {
        let items = model.menu
        let last = items.count - 1
        selected = min(selected, last)
        switch key {
        case .up, .character("k"): selected = selected == 0 ? last : selected - 1
        case .down, .character("j"): selected = selected == last ? 0 : selected + 1
        case .left: selected = max(selected - grid(in: model).rows, 0)
        case .right: selected = min(selected + grid(in: model).rows, last)
        case .escape, .control("c"), .character("q"): return [.close]
        case .enter: return choose(items[selected])
        default:
            if case .character(let typed) = key,
                let item = items.first(where: { $0.key == typed || $0.directKey == typed })
            {
                return choose(item)
            }
            // The keys that act on the cluster work here as they do everywhere.
            let action = model.preferences.keyMap.action(of: key)
            guard let action, action.row.group == .cluster else { return nil }
            return action == Self.action ? [.close] : [.close, .trigger(action)]
        }
        return []
    }

    /// A click chooses an item, or closes the menu if it misses.
    mutating func handle(mouse event: MouseEvent, in model: Model) -> [Effect]? {
        if event.kind == .rightClick { return [.close, .resend(.mouse(event))] }
        guard event.kind == .click else { return scroll(by: event, in: model) }
        let grid = grid(in: model)
        let index = grid.shown.first { grid.rect(of: $0).contains(event.point) }
        return index.map { choose(model.menu[$0]) } ?? [.close]
    }

    func render(_ model: Model, in screen: Rect, on buffer: inout ScreenBuffer) {
        menu(in: model).render(in: screen, on: &buffer)
    }

    func spoken(in app: inout LinearApp) -> [String] { app.offerActions() }

    private func menu(in model: Model) -> ActionMenu {
        ActionMenu(model: model, selected: selected, sparesPicture: sparesPicture)
    }

    private func grid(in model: Model) -> ActionMenu.Grid {
        menu(in: model).grid(in: Rect(model.size))
    }

    private func choose(_ item: MenuItem) -> [Effect] {
        if let reason = item.disabledReason { return [.show(.error("\(item.title): \(reason)"))] }
        return [.close, .choose(item)]
    }
}
