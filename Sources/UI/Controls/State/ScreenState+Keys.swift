import Debugger
import Localization
import Narrators
import RaftSim
import TerminalUI
import UIState

extension ScreenState {
    package var menu: [MenuItem] { ActionMenuViewModel(state: self).items }

    /// What escape undoes in the view, in a word or two; nil if the view is the usual one.
    var wayOut: String? {
        var inner: Selection = selection
        if !hasChosenNode, inner.stepOut() { return l10n.say("status.close") }
        if !filter.isEmpty || !input.search.isEmpty { return l10n.say("status.clear") }
        return selectedNode.map { l10n.say("status.deselect", "node" => $0) }
    }
}
