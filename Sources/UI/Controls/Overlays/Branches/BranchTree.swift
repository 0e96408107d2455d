import Debugger
import Localization
import Narrators
import RaftSim
import TerminalUI
import UIState

/// The tree of branches, in which the user switches to, renames, prunes and compares them.
package struct BranchTree: KeyedOverlay {
    package static let action = Action.branchTree

    private var selected: BranchID
    /// The branch that takes over the selection once the selected one is pruned.
    private var fallback: BranchID
    /// The branch whose captions the last key has warned of.
    private var warned: BranchID?

    package init(in state: ScreenState) {
        selected = state.history.current
        fallback = selected
    }

    package mutating func handle(_ key: Key, in state: ScreenState) -> [Effect]? {
        let branch = selectedBranch(in: state.history)
        let ids: [BranchID] = BranchRow.all(state.history).map { $0.id }
        let index = ids.firstIndex(of: branch.id) ?? 0
        let above = ids[max(index - 1, 0)]
        let isWarned: Bool = warned.take() == branch.id
        selected = branch.id
        switch key {
        case .up, .character("k"): selected = above
        case .down, .character("j"): selected = ids[min(index + 1, ids.count - 1)]
        case .home: selected = ids[0]
        case .end: selected = ids[ids.count - 1]
        case .enter: return [.close, go(to: branch, in: state)]
        case .character("r"): return [.open(Prompt(.rename(branch.name), text: branch.name))]
        case .character("x"), .character("d"):
            fallback = above
            return [prune(branch, isWarned: isWarned, in: state)]
        case .character("="), .character("c"): return compare(with: branch, in: state)
        case .escape, .character("q"), .character("B"), .control("c"): return [.close]
        default: return nil
        }
        return []
    }

    package func reject(_ key: Key, _ l10n: Localizer) -> [Effect] {
        [.show(.error(l10n.say("notice.noSuchKeyInBranches", "name" => key.name)))]
    }

    /// A click selects a branch, and a second one switches to it.
    package mutating func handle(item: Int, in state: ScreenState) -> [Effect]? {
        let clicked: BranchID = BranchRow.all(state.history)[item].id
        if clicked == selected { return handle(.enter, in: state) }
        selected = clicked
        return []
    }

    package func hints(in state: ScreenState) -> Hints? {
        let l10n: Localizer = state.l10n
        return .own([
            .close(l10n), KeyHint(.enter, l10n.say("button.switch")),
            KeyHint(.character("r"), l10n.say("button.rename")),
            KeyHint(.character("x"), l10n.say("button.prune")),
            KeyHint(.character("="), l10n.say("button.compare")),
        ])
    }

    package func render(_ state: ScreenState, in screen: Rect, on buffer: inout ScreenBuffer) {
        BranchesView(state: state, selected: selectedBranch(in: state.history).id)
            .render(in: screen, on: &buffer)
    }

    package var content: OverlayContent? { .branches }

    private func selectedBranch(in history: History) -> Branch {
        history.branch(selected) ?? history.branch(fallback) ?? history.branch
    }

    private func go(to branch: Branch, in state: ScreenState) -> Effect {
        guard branch.id != state.history.current else {
            return .show(Notice(state.l10n.say("notice.thisBranchAlready", "name" => branch.name)))
        }
        return .jump(to: Place(branch: branch.id, moves: branch.tip.moves))
    }

    /// Pruning can't be undone, so a branch with the user's words takes a second key.
    private mutating func prune(_ branch: Branch, isWarned: Bool, in state: ScreenState) -> Effect {
        let items = state.lessonState.presentation?.script.items ?? []
        if items.contains(where: { $0.place.branch == branch.id }) {
            let key = state.l10n.key(.present)
            return .show(
                .error(state.l10n.say("notice.toldBranch", "name" => branch.name, "key" => key)))
        }
        guard !isWarned, hasOwnText(branch, in: state) else { return .prune(branch: branch.name) }
        warned = branch.id
        return .show(.error(state.l10n.say("notice.wouldPruneCaptions", "name" => branch.name)))
    }

    /// Whether a caption, a question or a mark exists only on this branch.
    private func hasOwnText(_ branch: Branch, in state: ScreenState) -> Bool {
        func isOnBranch(_ item: Narrated) -> Bool {
            item.place.branch == branch.id && item.place.moves > branch.forkMoves
        }
        let written: [Narrated] = state.runner.narration.filter {
            $0.narration.removableText != nil
        }
        let elsewhere = Set(written.filter { !isOnBranch($0) }.map { $0.narration })
        let canBePruned: Bool = branch.parent != nil && branch.id != state.history.current
        return canBePruned && written.contains { !elsewhere.contains($0.narration) }
    }

    /// Compares a branch with the current one, or the current one with its parent.
    private mutating func compare(with branch: Branch, in state: ScreenState) -> [Effect] {
        let current = state.history.branch
        let other = branch.id == current.id ? current.parent.flatMap(state.history.branch) : branch
        guard let other else { return [.show(.error(state.l10n.say("notice.chooseAnother")))] }
        selected = current.id
        return ComparisonOverlay.compare(current.id, other.id, in: state, opening: Effect.push)
    }
}
