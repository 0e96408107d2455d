import Debugger
import Narrators
import RaftSim

/// The state of `why`: which causes the user followed, and from where.
package struct WhyState: Sendable {
    /// The path that the user followed from effect to cause.
    package var path = WhyPath()
    /// The events around the explained row, if they are no longer in the history's window.
    var replayedEvents: ReplayedEvents?
    /// The user's request whose answer has not been shown yet.
    package var request: Int?

    package init(
        path: WhyPath = WhyPath(), replayedEvents: ReplayedEvents? = nil, request: Int? = nil
    ) {
        self.path = path
        self.replayedEvents = replayedEvents
        self.request = request
    }
    private var origin: WhyOrigin?

    /// Remembers where a question was asked, before jumping to its answer.
    package mutating func leave(_ new: WhyOrigin) {
        // After a follow-up question, esc still returns to where the first question was asked.
        if origin?.answer == new.place { origin?.answer = new.answer } else { origin = new }
    }

    /// Where the question was asked; nil if the cursor is not at its answer.
    package func origin(in history: History) -> WhyOrigin? {
        guard let origin, origin.answer == history.place, history.branch(origin.place.branch) != nil
        else { return nil }
        return origin
    }

    package mutating func forgetPath() { (path, origin) = (WhyPath(), nil) }
}

/// Where the user was before jumping to the answer to a question. Esc returns there.
package struct WhyOrigin: Sendable {
    package let place: Place
    package let clock: VirtualTime
    package let step: Int
    /// Where the answer is.
    package fileprivate(set) var answer: Place
    package let focus: PaneName
    package let isZoomed: Bool
    package let detail: Detail
    package let filter: HistoryFilter
    /// The selected row, as a key, because a jump renumbers the rows.
    package let row: RowKey?

    package init(of state: ScreenState, answer: Place) {
        let history = state.history
        place = history.place
        clock = state.world.now
        step = history.stepCount
        self.answer = answer
        focus = state.selection.focus
        isZoomed = state.selection.isZoomed
        detail = state.playback.detail
        filter = state.filter
        row = state.selection.rowKey
    }
}

/// The path the user took from a row to its cause, to that one's cause and so on, for going back.
package struct WhyPath: Sendable {
    private var steps: [Step] = []

    package struct Step: Sendable {
        package let from: Int?
        package let detail: Detail
        package let filter: HistoryFilter
        package let to: Int
        /// How the chain arrives at row `to`.
        package var arrival: CauseStep
        /// Where the cursor is.
        package let place: Place
        /// The session at row `to`; nil if the cursor has jumped there.
        package let picture: Player?

        package init(
            from: Int?, detail: Detail, filter: HistoryFilter, to: Int, arrival: CauseStep,
            place: Place, picture: Player?
        ) {
            self.from = from
            self.detail = detail
            self.filter = filter
            self.to = to
            self.arrival = arrival
            self.place = place
            self.picture = picture
        }
    }

    package var last: Step? { steps.last }

    package mutating func updateLast(_ body: (inout Step) -> Void) {
        if let index = steps.indices.last { body(&steps[index]) }
    }

    /// Records a step from the selected row to its cause.
    package mutating func add(_ step: Step) {
        if steps.last?.to != step.from { steps = [] }
        steps.append(step)
    }

    /// Removes and returns the last step; nil if it was a jump, or another row is selected.
    package mutating func goBack(from row: Int?) -> Step? {
        if !leads(to: row) { steps = [] }
        return steps.popLast()
    }

    /// The steps that have led to `row` since the cursor came to `place`.
    package func steps(to row: Int?, at place: Place) -> [Step] {
        guard leads(to: row) else { return [] }
        return steps.reversed().prefix { $0.picture != nil && $0.place == place }.reversed()
    }

    /// Whether the last step led to `row` without a jump.
    package func leads(to row: Int?) -> Bool { last?.picture != nil && last?.to == row }
}
