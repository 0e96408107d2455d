import Narrators
import RaftSim
import TerminalUI
import UIState

/// Waits for the second key of a two-key binding, and lists the choices in a popup.
struct KeyChord: Mode {
    let layer = ModeLayer.chord
    let first: Key

    func handle(_ typed: Key, in state: ScreenState) -> [Effect]? {
        if typed == .escape || typed == .control("c") { return [.close] }
        let keyMap = state.preferences.keyMap
        let second = keyMap.boundForm(of: typed)
        let action = keyMap.continuations(of: first).first { $0.second == second }?.action
        return action.map { [.close, .trigger($0)] }
    }

    func reject(_ key: Key, _ l10n: Localizer) -> [Effect] {
        let name = first.name + l10n.keyMap.boundForm(of: key).name
        return [.close, .show(.unboundKey(named: name, l10n))]
    }

    func handle(mouse event: MouseEvent, in state: ScreenState) -> [Effect]? {
        [.close, .resend(.mouse(event))]
    }

    func handle(paste text: String, in state: ScreenState) -> [Effect]? {
        [.close, .resend(.paste(text))]
    }

    func hints(in state: ScreenState) -> Hints? { .own([.close(state.l10n)]) }

    func render(_ state: ScreenState, in screen: Rect, on buffer: inout ScreenBuffer) {
        let rect = screen.dropLast(rows: 1)
        let rows = state.preferences.keyMap.continuations(of: first)
        let box = rect.suffix(rows: min(rect.height, rows.count + 2))
            .suffix(columns: min(rect.width, 44))
        let inside = buffer.drawPopup(first.name, note: "", in: box)
        for (index, (key, action)) in rows.prefix(inside.height).enumerated() {
            let reason = action.disabledReason(in: state)
            var line = StyledLine(" " + TextMetrics.pad(key.name, columns: 5), .hintKey, .bold)
            line.append(
                reason ?? ActionFormatter(state.l10n).help(action),
                reason == nil ? .menu : .textDim)
            line.render(in: inside.row(index), on: &buffer)
            buffer.offer(.keys([key]), in: inside.row(index))
        }
        buffer.overlay(box, style: .menu, replacing: false)
    }
}
