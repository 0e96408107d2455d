import Debugger
import Localization
import Narrators
import Panes
import RaftSim
import TerminalUI
import UIState

/// Two branches side by side, which the user steps through together.
package struct ComparisonOverlay: Overlay {
    package private(set) var sides: ComparisonViewModel
    /// 0 shows only the picture. From 1 on, a page covers it: the details or the explanation.
    private var offset = 0
    /// The answer to `w`, while it is shown instead of the details.
    package private(set) var explanation: [String]?

    private init(_ sides: ComparisonViewModel) { self.sides = sides }

    /// Opens the comparison of two branches, at their outcomes.
    /// - Parameter opening: `Effect.push` returns to the current overlay afterward.
    package static func compare(
        _ one: BranchID, _ other: BranchID, madeBy known: BranchEdit? = nil, in state: ScreenState,
        opening: (ComparisonOverlay) -> Effect = Effect.open
    ) -> [Effect] {
        let commands = state.commands
        // A lesson's branches are written by hand.
        let edit: BranchEdit? =
            known ?? (state.isPresenting ? nil : BranchEdit(of: one, in: state.runner, commands))
        guard let sides = ComparisonViewModel(state.history, one, other, commands, madeBy: edit)
        else { return [.setPlaying(false), .show(Notice(state.l10n.say("comparison.canceled")))] }
        return [.setPlaying(false), opening(ComparisonOverlay(sides))]
    }

    /// `:compare [[ONE] OTHER]`.
    package static func compare(named names: [String], in state: ScreenState) -> [Effect] {
        do {
            let (one, other) = try state.history.branchesToCompare(names, state.l10n)
            return compare(one, other, in: state)
        } catch {
            return [.show(error)]
        }
    }

    package mutating func handle(_ key: Key, in state: ScreenState) -> [Effect]? {
        if state.isOnScript, offset == 0, let turn = pageTurn(for: key, in: state) {
            return [.closeOverlays, .trigger(turn)]
        }
        if state.preferences.keyMap.action(of: key, isPresenting: false) == .whatIf {
            return [.closeOverlays, .trigger(.whatIf)]
        }
        switch key {
        case .escape where offset > 0:
            closePage()
            return []
        case .escape, .enter, .control("c"), .character("q"): return [.close]
        case .character("B"): return [.open(BranchTree(in: state))]
        case .character("u"):
            return [.closeOverlays, .run(.branch(.switchBranch(sides.other.name)))]
        default:
            // Stepping and explaining replay the branches. If the user cancels, nothing changes.
            var next = self
            guard let effects = next.navigate(by: key, in: state) else { return nil }
            guard state.commands.proceeds else {
                return [.show(Notice(state.l10n.say("whatIf.canceled")))]
            }
            self = next
            return effects
        }
    }

    /// On a lesson's page, a remote still turns the page.
    private func pageTurn(for key: Key, in state: ScreenState) -> Action? {
        if key == .right, sides.time >= sides.span.upperBound { return .nextStop }
        let action: Action? = state.preferences.keyMap.action(of: key, isPresenting: true)
        return [.nextStop, .previousStop, .playOrPause].contains(action) ? action : nil
    }

    private mutating func navigate(by key: Key, in state: ScreenState) -> [Effect]? {
        let timeBefore = sides.time
        var notice: String?
        switch key {
        case .character("s"), .right, .character("l"):
            if !sides.stepForward() { notice = state.l10n.say("comparison.bothBranchesEndHere") }
        case .character("S"), .left, .character("h"):
            if !sides.stepBack() { notice = state.l10n.say("comparison.theyAreTheSame") }
        case .home: sides.go(to: sides.divergence ?? .start)
        case .end, .character("G"): sides.go(to: .end)
        case .character("w"):
            explanation = ComparisonFormatter(state.l10n).explanation(sides)
            offset = 1
        default:
            guard let new = PageKeys.offset(offset, after: key, on: state.size) else { return nil }
            offset = new
        }
        let explainsAnotherTime = explanation != nil && sides.time != timeBefore
        if offset == 0 || explainsAnotherTime { closePage() }
        offset = min(offset, view(state).details.lastOffset(on: state.size, state.glyphs) + 1)
        return notice.map { [.show(Notice($0))] } ?? []
    }

    private mutating func closePage() {
        offset = 0
        explanation = nil
    }

    package func hints(in state: ScreenState) -> Hints? {
        let l10n: Localizer = state.l10n
        let step = KeyHint(.character("s"), l10n.say("button.stepBoth"))
        let back = KeyHint(.character("S"), ActionFormatter(l10n).hint(.stepBack))
        let why = KeyHint(.character("w"), ActionFormatter(l10n).hint(.why))
        let details = KeyHint(.down, l10n.say("button.details"))
        guard !state.isOnScript else {
            let next: KeyHint? = KeyHint(.nextStop, label: l10n.say("status.goOn"), in: state)
            return .own([next, step, back, why, details, .close(l10n)].compactMap { $0 })
        }
        let divergence = KeyHint(.home, l10n.say("button.divergence"))
        let undo = KeyHint(.character("u"), ActionFormatter(l10n).hint(.visitedBack))
        return .own([step, back, divergence, why, details, undo, .close(l10n)])
    }

    /// It fills the screen, so only its page has an outside.
    package mutating func handle(mouse event: MouseEvent, in state: ScreenState) -> [Effect]? {
        if event.isClick { closePage() }
        return scroll(by: event, in: state)
    }

    package func render(_ state: ScreenState, in screen: Rect, on buffer: inout ScreenBuffer) {
        let rows: Int =
            state.isOnScript && offset == 0 ? CaptionView.rows(state, in: screen.size) : 0
        CaptionView(state: state).render(in: screen.prefix(rows: rows), on: &buffer)
        view(state).render(in: screen.dropFirst(rows: rows), on: &buffer)
    }

    package var content: OverlayContent? { .comparison(sides) }

    private func view(_ state: ScreenState) -> ComparisonView {
        ComparisonView(sides: sides, state: state, offset: offset, explanation: explanation)
    }
}
