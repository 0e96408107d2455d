import Localization
import Narrators
import RaftSim
import Scenes

/// A walkthrough as a presenter plays it: the stops, and the narration that leads to each.
package struct PresentedScript: Sendable {
    package let title: String?
    /// Whether it is a recording, which presents only the branch on which it ended.
    package let isLinear: Bool
    /// The narration that the audience sees, in order.
    package private(set) var items: [Narrated]
    package private(set) var stops: [ScriptPage]
    /// The place of the first item.
    package let start: ExactPlace
    private let end: ExactPlace
    /// The items as the script has them, so that one that was removed can return to its position.
    private let original: [Narrated]
    /// Nil if no page has a `focus`.
    package private(set) var extent: LessonExtent?
    /// The nodes at each stop of a focused script.
    private var states: [Place: StepChanges] = [:]

    init(_ walkthrough: Walkthrough) {
        title = walkthrough.title
        items = walkthrough.presentedItems.filter { $0.narration.isPresented }
        original = items
        isLinear = walkthrough.isLinear
        let history: History? = walkthrough.runner.history
        end =
            (isLinear ? history?.endBeforeLookingAhead(of: items) : nil) ?? history?.exactPlace
            ?? ExactPlace(Place(branch: 0, moves: 0))
        start = items.first?.exactPlace ?? ExactPlace(Place(branch: end.place.branch, moves: 0))
        stops = ScriptPage.pages(of: items, end: end)
        let focuses = items.compactMap { $0.narration.focus }
        guard !focuses.isEmpty else { return }
        var extent = LessonExtent(fields: Set(focuses.flatMap { $0.fields }))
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
    package func page(_ stop: Int) -> FocusedPage? {
        guard extent != nil, stops.indices.contains(stop),
            let focus = stops[stop].focus
        else { return nil }
        return FocusedPage(focus: focus, before: stop > 0 ? states[stops[stop - 1].place] : nil)
    }

    /// Follows the edits and removals that the user has made.
    package mutating func update(from narration: [Narrated]) {
        let current = Dictionary(narration.map { ($0.order, $0) }) { $1 }
        items = original.compactMap { current[$0.order]?.moved(to: $0.place) }
        stops = ScriptPage.pages(of: items, end: end)
    }

    /// Whether the script has pages to turn. Marks and `look` lines alone make none.
    package var hasPages: Bool {
        items.contains { item in
            switch item.narration {
            case .say, .ask, .wait, .goal: true
            default: false
            }
        }
    }

    var isExercise: Bool { items.contains { $0.narration.isGoal } }

    /// Whether a chapter begins after the first `count` items.
    func begins(chapter name: String, after count: Int) -> Bool {
        items.dropFirst(count).contains { $0.narration == .mark(name) }
    }

    /// The name of the chapter that an item belongs to: the last mark before it. An exercise goes
    /// by its title instead.
    package func scene(at item: Int) -> String? {
        guard !isExercise || title == nil else { return nil }
        for index in items.indices.prefix(item).reversed() {
            if case .mark(let name) = items[index].narration { return name }
        }
        return nil
    }

    /// The last captions among the items `first..<end`. Captions at the same place are returned
    /// together.
    package func captions(upTo end: Int, from first: Int) -> [String] {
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

extension Presentation {
    /// `page 3 of 12`; before the first one `12 pages`.
    package func pageLabel(_ l10n: Localizer) -> String {
        let count = script.stops.count
        guard let stop = stop else { return l10n.say("caption.pages", count: count) }
        return l10n.say("caption.stop", "stop" => stop + 1, "stops" => count)
    }
}
