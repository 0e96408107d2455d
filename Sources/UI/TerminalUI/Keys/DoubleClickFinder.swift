/// A terminal reports each click by itself. This tells which is the second of a double click.
package struct DoubleClickFinder: Sendable {
    private static let longestPause = 400

    private var first: (point: Point, milliseconds: Int)?

    package init() {}

    package mutating func key(for key: Key, at milliseconds: Int) -> Key {
        let earlier = first.take()
        guard case .mouse(let event) = key, event.kind == .click else { return key }
        if let earlier, earlier.point == event.point,
            milliseconds - earlier.milliseconds <= Self.longestPause
        {
            return .mouse(MouseEvent(.doubleClick, at: event.point))
        }
        first = (event.point, milliseconds)
        return key
    }
}
