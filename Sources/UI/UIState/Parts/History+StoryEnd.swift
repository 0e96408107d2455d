import Debugger
import RaftSim

extension History {
    /// Where a recording's story ends if its author has only looked ahead after the last caption;
    /// nil if it continues.
    /// - Parameter items: the narration on the path to the tip, in order.
    package func endBeforeLookingAhead(of items: [Narrated]) -> ExactPlace? {
        guard let caption = items.last(where: { $0.narration.isCaption }) else { return nil }
        let hasLaterLine: Bool = items.contains {
            $0.narration.isPresented && caption.exactPlace.isBefore($0.exactPlace)
        }
        let hasLaterAction: Bool = actionMoves.contains { $0 > caption.place.moves }
        return hasLaterLine || hasLaterAction ? nil : caption.exactPlace
    }
}
