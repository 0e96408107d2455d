import RaftSim

/// The captions, marks and views of a replay, with their places. They are written at its end.
struct ReplayedNarration: Sendable {
    private struct Line: Sendable {
        let item: Narrated
        var place: ExactPlace
        /// Nil once its place is final.
        var anchor: StoryGuide.Anchor?
        var missed: Event?
    }

    private var lines: [Line] = []
    /// For the `order` of a written line, the event that it followed, and that no longer happens.
    private(set) var missedEvents: [Int: Event] = [:]

    /// Whether a line belongs to the story, unlike a check, which is about the original alone.
    static func keeps(_ narration: Narration) -> Bool {
        switch narration {
        case .say, .mark, .ask, .wait, .look: true
        case .expect, .goal, .title, .teaches, .unsay, .forbid, .check: false
        }
    }

    /// - Parameter anchor: if given, `follow` may yet move the line to its stop.
    mutating func add(
        _ item: Narrated, at place: ExactPlace, anchor: StoryGuide.Anchor?, missed: Event?
    ) {
        guard Self.keeps(item.narration) else { return }
        lines.append(Line(item: item, place: place, anchor: anchor, missed: missed))
    }

    /// The stops of the lines that are not final yet. They may lie ahead of the replay.
    func stops(by guide: inout StoryGuide, in replay: History) -> [StopList.Point?] {
        lines.map { line in
            guard let anchor = line.anchor else { return nil }
            let target = guide.target(of: anchor, from: replay.point, in: replay)
            return target.isAtStop ? target.point : nil
        }
    }

    /// Moves lines to those of their stops that the replay has reached. Any other line stays where
    /// its time came, as far as that keeps it between its neighbors.
    mutating func follow(_ stops: [StopList.Point?], in replay: History) {
        var copy: History = replay
        let places: [ExactPlace?] = stops.map { stop in
            guard let stop, stop.moves <= replay.moves else { return nil }
            copy.go(toMove: stop.moves, clock: stop.time)
            return copy.exactPlace
        }
        for index in lines.indices where lines[index].anchor != nil {
            var place: ExactPlace = places[index] ?? lines[index].place
            let next: ExactPlace? = places[index...].lazy.compactMap { $0 }.first
            if let next, next.isBefore(place) { place = next }
            if index > 0, place.isBefore(lines[index - 1].place) { place = lines[index - 1].place }
            lines[index].place = place
            lines[index].anchor = nil
        }
    }

    /// Adds the lines to a finished replay, whose cursor then returns to where it was.
    mutating func write(to session: inout SessionRunner) {
        guard !lines.isEmpty, let end = session.history?.exactPlace else { return }
        for line in lines {
            session.history?.go(to: line.place)
            _ = session.run(SessionLine(repeating: line.item))
            if let order = session.narration.last?.order, let missed = line.missed {
                missedEvents[order] = missed
            }
        }
        session.history?.go(to: end)
    }
}
