import RaftSim

/// How far a message has traveled, as shown to the user. A message that random loss will drop
/// halfway looks like any other.
package struct FlightProgress: Hashable {
    /// Virtual microseconds since it was sent, at most `total`.
    package let elapsed: Microseconds
    /// Virtual microseconds from sender to receiver; at least 1.
    package let total: Microseconds

    package init(_ flight: borrowing Flight, at now: VirtualTime) {
        let span = (flight.arrivesAt - flight.sentAt).microseconds
        total = max(1, flight.willBeLost ? 2 * span : span)
        elapsed = min(now.elapsed(since: flight.sentAt).microseconds, total)
    }

    private init(elapsed: Microseconds, total: Microseconds) {
        (self.elapsed, self.total) = (elapsed, total)
    }

    package static let halfWay = FlightProgress(elapsed: 1, total: 2)

    package var left: Duration { Duration(microseconds: total - elapsed) }

    /// How far it has come, from 0 to 1,000.
    package var perMille: Int { head(in: 1001) }

    /// Which of `width` cells holds the arrowhead.
    package func head(in width: Int) -> Int {
        guard width > 1 else { return 0 }
        return min(width - 1, elapsed.scaled(of: total, to: width))
    }
}
