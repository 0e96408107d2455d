import Debugger
import Narrators
import RaftSim

/// What a backend finds in a line that begins with one of its own commands.
package enum OwnLine: Sendable { case valid, mistyped }

/// What panes and modes may ask whatever runs the cluster.
package protocol BackendFacts: AnyObject, Sendable {
    /// The user's own code, if that is what runs.
    var nodes: (any AttachedNodes)? { get }
    /// Whether the user's code is being built in the background.
    var isBuilding: Bool { get }
    /// Reads a line in the backend's own language; nil if its first word is not from that.
    func check(_ line: String) -> OwnLine?
    /// Why the nodes cannot do what this script command or action asks for; nil if they can.
    func refusal(ofCommand name: String, _ l10n: Localizer) -> String?
    func refusal(of action: Action, _ l10n: Localizer) -> String?
    /// What a forecast says after the last known step; nil for a simulation, which has no end.
    func endOfForecast(in world: Simulation, _ l10n: Localizer) -> String?
}
