import Debugger
import Narrators
import PictureParts
import RaftSim
import SideViews
import TerminalUI

/// The thing at a point of the screen. The mouse picks it, and the terminal's cursor is placed on
/// the selection so that screen readers and magnifiers follow it.
package enum PointerTarget: Hashable {
    case pane(PaneName)
    /// A node, an entry, a ballot or a message.
    case cluster(PictureTarget)
    case row(Int)
    case pastEntry(PastEntry)
    case action(Action)
    case tab(PaneName)
    /// A view's name; nil for History.
    case view(SideView?)
    /// A point on the current branch: a number of moves and, between two moves, a time.
    case moment(moves: Int, time: VirtualTime?)
}
