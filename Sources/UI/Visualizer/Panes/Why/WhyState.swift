import Debugger
import Narrators
import RaftSim

/// The state of `why`: which causes the user followed, and from where.
struct WhyState: Sendable {
    /// The path that the user followed from effect to cause.
    var path = WhyPath()
    /// The events around the explained row, if they are no longer in the history's window.
    var replayedEvents: ReplayedEvents?
    /// The user's request whose answer has not been shown yet.
    var request: Int?
    private var origin: WhyOrigin?

    /// Remembers where a question was asked, before jumping to its answer.
    mutating func leave(_ new: WhyOrigin) {
        // After a follow-up question, esc still returns to where the first question was asked.
        if origin?.answer == new.place { origin?.answer = new.answer } else { origin = new }
    }

    /// Where the question was asked; nil if the cursor is not at its answer.
    func origin(in history: History) -> WhyOrigin? {
        guard let origin, origin.answer == history.place, history.branch(origin.place.branch) != nil
        else { return nil }
        return origin
    }

    mutating func forgetPath() { (path, origin) = (WhyPath(), nil) }
}

/// Where the user was before jumping to the answer to a question. Esc returns there.
struct WhyOrigin: Sendable {
    let place: Place
    let clock: VirtualTime
    let step: Int
    /// Where the answer is.
    fileprivate(set) var answer: Place
    let focus: PaneName
    let isZoomed: Bool
    let detail: Detail
    let filter: HistoryFilter
    /// The selected row, as a key, because a jump renumbers the rows.
    let row: RowKey?

    init(of model: Model, answer: Place) {
        let history = model.history
        place = history.place
        clock = model.world.now
        step = history.stepCount
        self.answer = answer
        focus = model.selection.focus
        isZoomed = model.selection.isZoomed
        detail = model.playback.detail
        filter = model.filter
        row = model.selection.rowKey
    }
}

/// The path the user took from a row to its cause, to that one's cause and so on, for going back.
struct WhyPath: Sendable {
    private var steps: [Step] = []

    struct Step: Sendable {
        let from: Int?
        let detail: Detail
        let filter: HistoryFilter
        let to: Int
        /// How the chain arrives at row `to`.
        var arrival: CauseStep
        /// Where the cursor is.
        let place: Place
        /// The session at row `to`; nil if the cursor has jumped there.
        let picture: Player?
    }

    var last: Step? { steps.last }

    mutating func updateLast(_ body: (inout Step) -> Void) {
        if let index = steps.indices.last { body(&steps[index]) }
    }

    /// Records a step from the selected row to its cause.
    mutating func add(_ step: Step) {
        if steps.last?.to != step.from { steps = [] }
        steps.append(step)
    }

    /// Removes and returns the last step; nil if it was a jump, or another row is selected.
    mutating func goBack(from row: Int?) -> Step? {
        if !leads(to: row) { steps = [] }
        return steps.popLast()
    }

    /// The steps that have led to `row` since the cursor came to `place`.
    func steps(to row: Int?, at place: Place) -> [Step] {
        guard leads(to: row) else { return [] }
        return steps.reversed().prefix { $0.picture != nil && $0.place == place }.reversed()
    }

    /// Whether the last step led to `row` without a jump.
    func leads(to row: Int?) -> Bool { last?.picture != nil && last?.to == row }
}
