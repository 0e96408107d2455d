import Narrators

/// The sentences of playback that an animation shows between one page and the next.
///
/// The way has the pace of a lesson, which may be too fast for all of them. Each sentence stays
/// until it has been read, and then the latest event takes its place.
struct SentencePlan {
    /// Its time is in microseconds since the animation's start.
    struct Sentence {
        let time: Int
        var commentary: Commentary
    }

    private var sentences: [Sentence] = []

    /// The reading time, less what rounding takes from a stretch that is planned to last that long.
    static let shortestStay = Int(Stretch.readingTime) * 19 / 20

    init() {}

    /// - Parameters:
    ///   - opening: what playback says before the first event.
    ///   - end: when the picture rests again.
    init(opening: Sentence, events: [Sentence], until end: Int) {
        var free: Int = opening.time
        let events: [Sentence] = events.filter { $0.time < end }
        for (index, event) in events.enumerated() {
            let time: Int = max(free, event.time)
            let isOutdated: Bool = index + 1 < events.count && events[index + 1].time <= time
            guard !isOutdated, end - time >= Self.shortestStay else { continue }
            sentences.append(Sentence(time: time, commentary: event.commentary))
            free = time + Self.shortestStay
        }
        // An event that goes untold could make the opening false, as with "Nobody leads".
        let endsInTime: Bool = events.isEmpty || !sentences.isEmpty
        let stay: Int = (events.first?.time ?? end) - opening.time
        // The page's own headline is newer than the last main event.
        if case .event = opening.commentary { return }
        if endsInTime, stay >= Self.shortestStay { sentences.insert(opening, at: 0) }
    }

    /// Nil before the first sentence.
    func commentary(at time: Int) -> Commentary? {
        sentences.last { $0.time <= time }?.commentary
    }

    /// The times in a range at which a sentence begins.
    func changes(in range: Range<Int>) -> [Int] { sentences.map(\.time).filter(range.contains) }
}
