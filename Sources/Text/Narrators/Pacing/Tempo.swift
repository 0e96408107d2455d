import RaftSim

/// A speed, and how the viewer has changed it. That change is never recorded.
package struct Tempo: Equatable, Sendable {
    package let speed: Speed
    /// How often the speed has been doubled; negative if it has been halved.
    package private(set) var doublings = 0

    /// Halving ends at this slowdown, or at the first one beyond it.
    private static let slowest: Double = 1_000

    package init(_ speed: Speed) { self.speed = speed }

    /// Nil if this is the slowest.
    package var slower: Tempo? { doublings > 0 || slowdown < Self.slowest ? doubled(-1) : nil }

    /// Nil if this is real time, or a faster speed that was asked for by its ratio.
    package var faster: Tempo? { doublings < 0 || slowdown > 1 ? doubled(1) : nil }

    /// Real time divided by virtual time; for the automatic speed, its usual value.
    package var slowdown: Double { adjusting(speed.slowdown) }

    /// Whether sentences get their reading time, divided by `factor`.
    package var isAutomatic: Bool { speed == .auto && !hasReachedRealTime }

    var factor: Double { doublings < 0 ? 1 / Double(1 << -doublings) : Double(1 << doublings) }

    /// Applies the viewer's change to a slowdown. Doubling stops at real time, except in a long
    /// wait, which passes faster than that anyway.
    func adjusting(_ slowdown: Double) -> Double {
        guard slowdown >= 1 else { return slowdown / factor }
        return hasReachedRealTime ? 1 : max(slowdown / factor, 1)
    }

    private var hasReachedRealTime: Bool { doublings > 0 && speed.slowdown <= factor }

    private func doubled(_ count: Int) -> Tempo {
        var changed: Tempo = self
        changed.doublings += count
        return changed
    }
}
