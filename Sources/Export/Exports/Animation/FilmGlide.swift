import NodeRing
import RaftSim
import Visualizer

/// Follows the ring's sides from frame to frame of a film, and says where the gliding discs are.
///
/// A glide takes none of the film's time, so subtitles are in step without drawing any frame.
struct FilmGlide {
    private var shownSides: [NodeSet]?
    private var running: (glide: SeatGlide, start: Int)?

    /// Whether the last frame had discs between their seats.
    var isRunning: Bool { running != nil }

    /// The glide of a frame; nil if every disc is on its seat.
    /// - Parameter interval: the microseconds between two frames.
    mutating func glide(in model: Model, at time: Int, interval: Int) -> SeatGlide? {
        let sides: [NodeSet]? = model.state.ringSides
        if sides != shownSides {
            running = model.state.glide(from: shownSides).map { ($0, time - interval) }
            shownSides = sides
        }
        guard let (glide, start) = running, time - start < SeatGlide.duration else {
            running = nil
            return nil
        }
        var current: SeatGlide = glide
        current.elapsed = time - start
        return current
    }
}
