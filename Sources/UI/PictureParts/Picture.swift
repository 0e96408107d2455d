import RaftSim
import Scenes
import TerminalUI

/// A `Scene` that is fitted into a part of the screen. It knows where everything is without
/// drawing it.
package protocol Picture: AnyObject {
    @discardableResult
    func render(on buffer: inout ScreenBuffer) -> DrawnMarks

    /// Explains some symbols as this picture draws them.
    func legend(of symbols: Set<LegendSymbol>) -> Legend

    /// What is at a point of the screen.
    func target(at point: Point) -> PictureTarget?

    /// The place of the terminal's own cursor: on the selected message, ballot, entry or node.
    var cursor: Point? { get }

    /// The place of a node's name; nil if the node has no room.
    func point(of node: NodeID) -> Point?
}

/// Something in a picture that the user can point at.
package enum PictureTarget: Hashable {
    case node(NodeID)
    case entry(NodeID, LogIndex)
    case ballot(NodeID, campaign: Int)
    case message(Int)
}
