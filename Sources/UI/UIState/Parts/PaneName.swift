import Narrators
import RaftSim
import SideViews

/// A part of the screen that can have the focus.
package enum PaneName: String, Sendable, CaseIterable {
    case nodes, messages, snapshots, log, history, why, invariants, time

    package func title(side: SideView, _ l10n: Localizer) -> String {
        switch self {
        case .nodes: l10n.say("screen.nodes")
        case .messages: side.title(l10n)
        case .snapshots: l10n.say("screen.snapshots")
        case .log: l10n.say("screen.log")
        case .history: l10n.say("screen.history")
        case .why: l10n.say("screen.why")
        case .invariants: l10n.say("screen.invariants")
        case .time: l10n.say("screen.time")
        }
    }

    /// A title of at most six letters, for the row of tabs.
    package func shortTitle(_ l10n: Localizer) -> String {
        switch self {
        case .messages: l10n.say("screen.msgs")
        case .snapshots: l10n.say("screen.snap")
        case .history: l10n.say("screen.past")
        case .invariants: l10n.say("screen.inv")
        case .nodes, .log, .why, .time: title(side: .messages, l10n)
        }
    }
}

extension Detail {
    /// The name of a level of detail.
    package func name(_ l10n: Localizer) -> String {
        l10n.say(.member(rawValue, of: "screen.detail"))
    }
}

extension SideView {
    /// The title of a side view.
    package func title(_ l10n: Localizer) -> String {
        l10n.say(.member(rawValue, of: "view.title"))
    }

    /// A summary of what a side view tells you.
    package func summary(_ l10n: Localizer) -> String {
        l10n.say(.member(rawValue, of: "view.summary"))
    }
}
