import RaftSim
import Narrators

/// A walkthrough as a presenter plays it: the stops, and the narration that leads to each.
struct PresentedScript: Sendable {
    let title: String?
    /// The narration that the audience sees, in order.
    private(set) var items: [Narrated]
    private(set) var stops: [Stop]
    /// Whether the script is a recording, whose author may have added a question but no `wait`.
    private let isRecording: Bool
    /// The place of the first item.
    let start: Place
    /// Nil if no page has a `focus`.
    private(set) var extent: LessonExtent?
    /// The nodes at each stop of a focused script.
    private var states: [Place: StepChanges] = [:]

    /// A place where the presentation waits for a key.
    struct Stop: Sendable {
        let place: Place
        /// The items that are presented after the previous stop, up to and including this one.
        fileprivate(set) var items: Range<Int>
        /// The question asked at this stop. The next key shows the answer.
        let question: Question?
    }

    struct Question: Hashable, Sendable {
        let text: String
        let answer: String
    }

    init(_ walkthrough: Walkthrough) {
        title = walkthrough.title
        items = walkthrough.presentedItems.filter { $0.narration.isPresented }
        let end = walkthrough.runner.history?.place ?? Place(branch: 0, moves: 0)
        start = items.first?.place ?? Place(branch: end.branch, moves: 0)
        isRecording = walkthrough.isLinear
        stops = PresentedScript.stops(items, end: end, isRecording)
        let focuses = items.compactMap(\.narration.focus)
        guard !focuses.isEmpty else { return }
        var extent = LessonExtent(fields: Set(focuses.flatMap(\.fields)))
        for stop in stops {
            guard let world = walkthrough.runner.history?.world(at: stop.place) else { continue }
            states[stop.place] = StepChanges(before: world)
            extent.longestLog = max(extent.longestLog, world.longestLog)
            if extent.groups == nil, world.partitionGroups.count > 1 {
                extent.groups = world.partitionGroups
            }
        }
        self.extent = extent
    }

    /// The focus of a stop, if it has one.
    func page(_ stop: Int) -> FocusedPage? {
        guard extent != nil, stops.indices.contains(stop),
            let focus = items[stops[stop].items].compactMap(\.narration.focus).last
        else { return nil }
        return FocusedPage(focus: focus, before: stop > 0 ? states[stops[stop - 1].place] : nil)
    }

    /// Changes the text of an item; nil removes it.
    mutating func replace(_ old: Narrated, with new: Narrated?) {
        items = items.compactMap { $0.order == old.order ? new?.moved(to: $0.place) : $0 }
        stops = PresentedScript.stops(items, end: stops.last?.place ?? start, isRecording)
    }

    private static func stops(_ items: [Narrated], end: Place, _ isRecording: Bool) -> [Stop] {
        var stops: [Stop] = []
        var first = 0
        // In a script without `wait` or `ask`, such as most recordings, every caption is a stop.
        let hasExplicitStops = items.contains { item in
            switch item.narration {
            case .wait: true
            case .ask: !isRecording
            default: false
            }
        }
        for (index, item) in items.enumerated() {
            var question: Question?
            switch item.narration {
            case .ask(let text, let answer): question = Question(text: text, answer: answer)
            case .wait:
                // A `wait` right after a question adds no stop: the answer already waits for a key.
                if let last = stops.last, last.question != nil, last.items.upperBound == index,
                    last.place == item.place
                {
                    stops[stops.count - 1].items = last.items.lowerBound..<index + 1
                    first = index + 1
                    continue
                }
            case .say where !hasExplicitStops: break
            default: continue
            }
            stops.append(Stop(place: item.place, items: first..<index + 1, question: question))
            first = index + 1
        }
        if first < items.count || stops.last?.place != end {
            stops.append(Stop(place: end, items: first..<items.count, question: nil))
        }
        return stops
    }

    /// Whether the script has pages to turn. Marks and `look` lines alone make none.
    var hasPages: Bool {
        items.contains { item in
            switch item.narration {
            case .say, .ask, .wait, .goal: true
            default: false
            }
        }
    }

    /// Whether a chapter begins after the first `count` items.
    func begins(chapter name: String, after count: Int) -> Bool {
        items.dropFirst(count).contains { $0.narration == .mark(name) }
    }

    /// The name of the chapter that an item belongs to: the last mark before it.
    func scene(at item: Int) -> String? {
        for index in items.indices.prefix(item).reversed() {
            if case .mark(let name) = items[index].narration { return name }
        }
        return nil
    }

    /// The last captions among the items `first..<end`. Captions at the same place are returned
    /// together.
    func captions(upTo end: Int, from first: Int) -> [String] {
        var captions: [String] = []
        var place: Place?
        for index in (first..<max(first, end)).reversed() {
            guard case .say(let text) = items[index].narration else { continue }
            if let place, place != items[index].place { break }
            place = items[index].place
            captions.insert(text, at: 0)
        }
        return captions
    }
}

extension Narration {
    /// Whether the audience notices this line. It does not notice assertions, for example.
    fileprivate var isPresented: Bool {
        switch self {
        case .say, .mark, .wait, .ask, .look, .goal, .forbid: true
        default: false
        }
    }
}

extension Presentation {
    /// `page 3 of 12`; before the first one `12 pages`.
    func pageLabel(_ l10n: Localizer) -> String {
        let count = script.stops.count
        guard let stop = stop else { return l10n.say("caption.pages", count: count) }
        return l10n.say("caption.stop", ["stop": stop + 1, "stops": count])
    }
}
