import Debugger
import Narrators
import RaftSim
import TerminalUI

/// The tree of branches, in which the user switches to, renames, prunes and compares them.
struct BranchTree: KeyedOverlay {
    static let action = Action.branchTree

    private var selected: BranchID
    /// The branch that takes over the selection once the selected one is pruned.
    private var fallback: BranchID

    init(in model: Model) {
        selected = model.history.current
        fallback = selected
    }

    mutating func handle(_ key: Key, in model: Model) -> [Effect]? {
        let branch = selectedBranch(in: model.history)
        let ids: [BranchID] = BranchRow.all(model.history).map(\.id)
        let index = ids.firstIndex(of: branch.id) ?? 0
        let above = ids[max(index - 1, 0)]
        selected = branch.id
        switch key {
        case .up, .character("k"): selected = above
        case .down, .character("j"): selected = ids[min(index + 1, ids.count - 1)]
        case .home: selected = ids[0]
        case .end: selected = ids[ids.count - 1]
        case .enter: return [.close, go(to: branch, in: model)]
        case .character("r"): return [.open(Prompt(.rename(branch.name), text: branch.name))]
        case .character("x"), .character("d"):
            fallback = above
            return [prune(branch, in: model)]
        case .character("="), .character("c"): return compare(with: branch, in: model)
        case .escape, .character("q"), .character("B"), .control("c"): return [.close]
        default: return nil
        }
        return []
    }

    func reject(_ key: Key, _ l10n: Localizer) -> [Effect] {
        [.show(.error(l10n.say("notice.noSuchKeyInBranches", ["name": key.name])))]
    }

    func render(_ model: Model, in screen: Rect, on buffer: inout ScreenBuffer) {
        BranchesView(model: model, selected: selectedBranch(in: model.history).id)
            .render(in: screen, on: &buffer)
    }

    func spoken(in app: inout LinearApp) -> [String] { app.offerBranches() }

    private func selectedBranch(in history: History) -> Branch {
        history.branch(selected) ?? history.branch(fallback) ?? history.branch
    }

    private func go(to branch: Branch, in model: Model) -> Effect {
        guard branch.id != model.history.current else {
            return .show(Notice(model.l10n.say("notice.thisBranchAlready", ["name": branch.name])))
        }
        return .jump(to: Place(branch: branch.id, moves: branch.tip.moves))
    }

    private func prune(_ branch: Branch, in model: Model) -> Effect {
        let items = model.lessonState.presentation?.script.items ?? []
        let isPresented = items.contains { $0.place.branch == branch.id }
        guard isPresented else { return .prune(branch: branch.name) }
        let key = model.l10n.key(.present)
        return .show(
            .error(model.l10n.say("notice.toldBranch", ["name": branch.name, "key": key])))
    }

    /// Compares a branch with the current one, or the current one with its parent.
    private mutating func compare(with branch: Branch, in model: Model) -> [Effect] {
        let current = model.history.branch
        let other = branch.id == current.id ? current.parent.flatMap(model.history.branch) : branch
        guard let other else { return [.show(.error(model.l10n.say("notice.chooseAnother")))] }
        selected = current.id
        return ComparisonOverlay.compare(current.id, other.id, in: model, opening: Effect.push)
    }
}
