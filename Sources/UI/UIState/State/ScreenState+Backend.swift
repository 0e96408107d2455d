import Debugger
import Narrators
import RaftSim
import SideViews
import TerminalUI

extension ScreenState {
    /// False for a log, and for a recording of attached code.
    package var takesCommands: Bool { commands.canRun(in: world) }

    package var commands: CommandRunner {
        CommandRunner(attached: backend.nodes, task: searches.longTask, l10n: l10n)
    }

    /// A message's page with the fields of the user's own struct at its end.
    package func withOwnFields(_ inspection: MessageInspection) -> MessageInspection {
        var page = inspection
        let fields = source?.fields(ofMessage: page.number, in: self) ?? []
        if !fields.isEmpty { page.rows.append(.heading(l10n.say("source.ownMessage"))) }
        page.rows += fields.map { .field($0.name, $0.value, "") }
        return page
    }

    /// The node's own fields as lines of a page, with a mark on those that this step changed.
    package func ownFields(of node: NodeID) -> [String] {
        (source?.fields(of: node, in: self) ?? []).map {
            ($0.isChanged ? "\(glyphs.now) " : "") + $0.text
        }
    }

    package func parse(_ text: String) -> ParsedLine {
        ParsedLine(parsing: text, isAttached: world.source.isAttached, isTyped: true)
    }
}
