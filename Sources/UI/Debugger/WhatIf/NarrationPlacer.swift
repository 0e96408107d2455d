import Narrators
import RaftSim

/// Puts a branch's captions, marks and views on the branch that replays it.
///
/// In a story with captions, a line that stood at a stop goes to the same news about the same
/// subject. Any other line stays where the replay was when its time came, as far as that keeps it
/// between its neighbors.
struct NarrationPlacer: Sendable {
    private struct Line: Sendable {
        let item: Narrated
        let placeByTime: ExactPlace
        /// The original's stop that it stood at.
        let stop: StopList.Stop?
    }

    private let source: History
    private let fork: Int
    /// Nil if no caption follows the fork.
    private let original: StopList?
    private var lines: [Line] = []
    /// How many of the lines an action has already waited for.
    private var awaitedCount = 0

    init(for narration: [Narrated], of source: History, after fork: Int) {
        self.source = source
        self.fork = fork
        let hasCaptions: Bool = narration.contains(where: \.narration.isCaption)
        original = hasCaptions ? StopList(of: source, after: fork) : nil
    }

    /// Whether a line belongs to the story, unlike a check, which is about the original alone.
    private static func places(_ narration: Narration) -> Bool {
        switch narration {
        case .say, .mark, .ask, .wait, .look: true
        case .expect, .goal, .title, .teaches, .unsay, .forbid, .check: false
        }
    }

    /// - Parameters:
    ///   - time: the line's time in the original; nil if `place` is known to have its event.
    ///   - place: how far the replay has come.
    mutating func add(_ item: Narrated, from time: VirtualTime?, at place: ExactPlace) {
        guard Self.places(item.narration) else { return }
        let point: StopList.Point? = time.map { StopList.Point(moves: item.place.moves, time: $0) }
        lines.append(Line(item: item, placeByTime: place, stop: point.flatMap(stop)))
    }

    /// How many moves the replay needs for the news of the lines since the last call; nil if that
    /// news doesn't come by itself.
    mutating func takeAwaitedMoves(in replay: History) -> Int? {
        defer { awaitedCount = lines.count }
        return points(of: lines[awaitedCount...], in: replay).compactMap { $0?.moves }.max()
    }

    /// The same for all lines.
    func neededMoves(in replay: History) -> Int? {
        points(of: lines[...], in: replay).compactMap { $0?.moves }.max()
    }

    /// Adds the lines to a finished replay, whose cursor then returns to the tip.
    func write(to session: inout SessionRunner) {
        guard !lines.isEmpty, let replay = session.history else { return }
        let placesByNews: [ExactPlace?] = points(of: lines[...], in: replay).map { point in
            guard let point, point.moves <= replay.tipMoves else { return nil }
            session.history?.go(toMove: point.moves, clock: point.time)
            return session.history?.exactPlace
        }
        var previous: ExactPlace?
        for (index, line) in lines.enumerated() {
            let next: ExactPlace? = placesByNews[index...].lazy.compactMap(\.self).first
            let place: ExactPlace =
                placesByNews[index] ?? line.placeByTime.kept(after: previous, before: next)
            session.history?.go(to: place)
            _ = session.run(SessionLine(repeating: line.item))
            previous = place
        }
        session.history?.go(to: replay.exactPlace)
    }

    private func stop(at point: StopList.Point) -> StopList.Stop? {
        guard let stop = original?.stops.last(where: { $0.start == point || $0.end == point })
        else { return nil }
        guard stop.subject.isAftermath else { return stop }
        // The author saw no stop where only the next action has made a change the last one.
        var withoutAction: History = source
        withoutAction.forkTrial(afterMove: point.moves)
        return StopSubject(in: withoutAction) == nil ? nil : stop
    }

    /// Where each line's news is in the replay, which may be beyond its tip.
    private func points(of lines: ArraySlice<Line>, in replay: History) -> [StopList.Point?] {
        guard let original, lines.contains(where: { $0.stop != nil }) else {
            return lines.map { _ in nil }
        }
        let new = StopList(of: replay, after: fork)
        return lines.map { line in
            guard let old = line.stop, let stop = original.counterpart(of: old, in: new) else {
                return nil
            }
            return line.item.place.moves == old.end.moves ? stop.end : stop.start
        }
    }
}

extension ExactPlace {
    fileprivate func kept(after previous: ExactPlace?, before next: ExactPlace?) -> ExactPlace {
        if let previous, isBefore(previous) { return previous }
        if let next, next.isBefore(self) { return next }
        return self
    }
}
