import Narrators
import RaftSim
import TerminalUI

/// Waits for the second key of a two-key binding, and lists the choices in a popup.
struct KeyChord: Mode {
    let layer = ModeLayer.chord
    let first: Key

    func handle(_ typed: Key, in model: Model) -> [Effect]? {
        if typed == .escape || typed == .control("c") { return [.close] }
        let keyMap = model.preferences.keyMap
        let second = keyMap.boundForm(of: typed)
        let action = keyMap.continuations(of: first).first { $0.second == second }?.action
        return action.map { [.close, .trigger($0)] }
    }

    func reject(_ key: Key, _ l10n: Localizer) -> [Effect] {
        let name = first.name + l10n.keyMap.boundForm(of: key).name
        return [.close, .show(.unboundKey(named: name, l10n))]
    }

    func handle(mouse event: MouseEvent, in model: Model) -> [Effect]? {
        [.close, .resend(.mouse(event))]
    }

    func handle(paste text: String, in model: Model) -> [Effect]? {
        [.close, .resend(.paste(text))]
    }

    func render(_ model: Model, in screen: Rect, on buffer: inout ScreenBuffer) {
        let rect = screen.dropLast(rows: 1)
        let rows = model.preferences.keyMap.continuations(of: first)
        let box = rect.suffix(rows: min(rect.height, rows.count + 2))
            .suffix(columns: min(rect.width, 44))
        let inside = buffer.drawPopup(first.name, note: "", in: box)
        for (index, (key, action)) in rows.prefix(inside.height).enumerated() {
            let reason = action.disabledReason(in: model)
            var line = StyledLine(" " + TextMetrics.pad(key.name, columns: 5), .hintKey, .bold)
            line.append(
                reason ?? ActionFormatter(model.l10n).help(action),
                reason == nil ? .menu : .textDim)
            line.render(in: inside.row(index), on: &buffer)
        }
        buffer.overlay(box, style: .menu, replacing: false)
    }
}
