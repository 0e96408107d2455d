import Debugger
import Localization
import Narrators
import RaftSim
import SideViews
import TerminalUI

extension ScreenState {
    package mutating func moveInLog(by change: Int) {
        let before: Selection = selection
        selection.moveInLog(by: change, in: world)
        guard selection == before, selection.focus != .log else { return }
        showNotice(
            l10n.say(
                "notice.nothingToScroll",
                "forward" => l10n.key(.stepForward), "back" => l10n.key(.stepBack)))
    }

    /// Shows only some rows of the history; an empty line shows all.
    package mutating func setFilter(to line: String) {
        filter = HistoryFilter(line, among: world.nodes.map { $0.id })
        selectedRow = nil
    }

    package func noMatch(forward: Bool) -> Notice {
        .error(
            l10n.say(
                forward ? "notice.noLaterRowSays" : "notice.noEarlierRowSays",
                "search" => input.search))
    }

    /// If a store has failed at the cursor, shows its disk.
    package mutating func showFailedStore() {
        guard world.attachedStore != nil, let node = world.stoppingFinding?.node, node != .none
        else { return }
        (selection.side, selection.sideOffset, selection.failedStore) = (.disk, 0, node)
        if selectedNode != node { selectedNode = nil }
        selection.focus = .messages
    }
}
