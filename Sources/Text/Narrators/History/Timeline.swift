import RaftSim

/// The story-level rows of the whole current branch, with its turning points: elections, crashes,
/// restarts and log repairs. It keeps events that the history has forgotten, and those that lie
/// ahead after the user steps back.
package struct Timeline: Sendable {
    package struct TurningPoint: Sendable {
        package let event: Event
        /// How many moves had been made on the branch once the event had happened.
        package let moves: Int
    }

    /// A row of the story; its event indexes refer to the timeline's `events`.
    package struct Row: Sendable {
        package let row: EventRow
        /// How many moves had been made when it began, and when its last event had happened.
        package let moves: ClosedRange<Int>
    }

    package private(set) var turningPoints: [TurningPoint] = []
    package private(set) var roles = RoleHistory()
    /// Every row of the story with the moves that it took.
    package private(set) var rows: [Row] = []
    /// The events of these rows, in row order.
    package private(set) var events = Window<Event>()
    /// The indexes of the rows that match the history filter.
    package private(set) var filteredIndexes: [Int] = []
    private var filter = HistoryFilter()
    private var branch: BranchID?
    /// How many moves have been processed, counted from the start of the branch.
    private var processedMoves = 0

    /// The row limit. Beyond it, only the turning points of the older half are kept, so that hours
    /// of a workload take no more memory than minutes.
    package var maxRows = 40_000

    /// Whether there are unprocessed moves whose events the history does not hold.
    package private(set) var isBehind = false

    /// The maximum number of moves to replay at once, which takes a few milliseconds. A long branch
    /// that was loaded is processed incrementally.
    private static let replayLimit = 2_500

    /// The timeline's event indexes start here, so they never collide with the history's.
    private static let firstEvent = Int.min / 2

    package init() { events.restart(at: Timeline.firstEvent) }

    /// Adds what is new on the current branch, provided that the history still holds the events.
    package mutating func follow(_ history: History, _ list: EventList, _ l10n: Localizer) {
        if branch != history.current { switchBranch(to: history) }
        isBehind = false
        guard processedMoves < history.tipMoves else { return }
        if history.isAtTip, let first = history.firstMoveInFull, first <= processedMoves + 1 {
            addNewRows(history, list, l10n)
            roles.follow(history)
        } else {
            isBehind = true
        }
    }

    /// Replays some of the moves that have not been processed yet.
    package mutating func catchUp(_ history: History, _ l10n: Localizer) {
        guard isBehind else { return }
        replay(history, l10n)
        isBehind = processedMoves < history.tipMoves
    }

    /// Switches to the history's current branch, keeping the moves that both branches share.
    private mutating func switchBranch(to history: History) {
        let old = branch.flatMap(history.branch)
        branch = history.current
        processedMoves = min(
            processedMoves, old.map { history.sharedMoves(of: $0, history.branch) } ?? 0)
        forget(from: processedMoves + 1)
        roles.forget(after: processedMoves)
    }

    private mutating func forget(from moves: Int) {
        while let last = turningPoints.last, last.moves >= moves { turningPoints.removeLast() }
        while let last = rows.last, last.moves.lowerBound >= moves {
            events.removeEnd(from: last.row.events.lowerBound)
            rows.removeLast()
        }
        while let last = filteredIndexes.last, last >= rows.count { filteredIndexes.removeLast() }
    }

    /// Keeps a row of the story together with its events.
    private mutating func keep(
        _ row: EventRow, of all: some EventCollection, moves: ClosedRange<Int>, _ l10n: Localizer
    ) {
        let copy = append(row, of: all, moves: moves)
        let headline = events[copy.headline]
        if EventRowViewModel.Marker(headline.kind, l10n) != nil {
            turningPoints.append(TurningPoint(event: headline, moves: moves.lowerBound))
        }
        if !filter.isEmpty, filter.shows(copy, of: events, l10n) {
            filteredIndexes.append(rows.count - 1)
        }
        if rows.count > maxRows { thin(l10n) }
    }

    /// Copies a row and its events, and returns the row with its new event indexes.
    @discardableResult
    private mutating func append(
        _ row: EventRow, of all: some EventCollection, moves: ClosedRange<Int>
    ) -> EventRow {
        let start = events.endIndex
        for index in row.events { events.append(all[index]) }
        var copy = row
        copy.events = start..<events.endIndex
        copy.headline = start + row.headline - row.events.lowerBound
        rows.append(Row(row: copy, moves: moves))
        return copy
    }

    private mutating func thin(_ l10n: Localizer) {
        let (old, all) = (rows, events)
        let middle = old[old.count / 2].moves.lowerBound
        turningPoints.removeAll { $0.moves < middle && !$0.event.news.isTurningPoint }
        // The kept events get fresh indexes, so that no index is ever reused.
        events.restart(at: all.endIndex)
        rows = []
        for (offset, row) in old.enumerated() {
            let isTurn = all[row.row.headline].news.isTurningPoint
            if isTurn || offset >= old.count / 2 { append(row.row, of: all, moves: row.moves) }
        }
        maxRows = max(maxRows, rows.count + rows.count / 4)
        filteredIndexes =
            filter.isEmpty
            ? [] : rows.indices.filter { filter.shows(rows[$0].row, of: events, l10n) }
    }

    /// How many of the rows began within the first `moves` moves.
    package func rowCount(within moves: Int) -> Int {
        rows.partitioningIndex { $0.moves.lowerBound > moves }
    }

    /// Sets the filter and finds all matching rows once. New rows are checked as they are added.
    package mutating func setFilter(_ new: HistoryFilter, _ l10n: Localizer) {
        guard new != filter else { return }
        filter = new
        filteredIndexes =
            new.isEmpty ? [] : rows.indices.filter { new.shows(rows[$0].row, of: events, l10n) }
    }

    /// Adds the story rows that come after the processed moves. The last row may still grow, so its
    /// moves are processed again next time.
    private mutating func addNewRows(_ history: History, _ list: EventList, _ l10n: Localizer) {
        forget(from: processedMoves + 1)
        var first = list.rows.endIndex
        while first > list.rows.startIndex,
            history.move(ofEvent: list.rows[first - 1].events.lowerBound) > processedMoves
        {
            first -= 1
        }
        for row in list.rows[first...] where row.level == .story {
            let start = history.move(ofEvent: row.events.lowerBound)
            let end = history.move(ofEvent: row.events.upperBound - 1)
            keep(row, of: history.events, moves: start...end, l10n)
        }
        guard let last = list.rows.last else { return }
        processedMoves = max(processedMoves, history.move(ofEvent: last.events.lowerBound) - 1)
    }

    private mutating func replay(_ history: History, _ l10n: Localizer) {
        var events = Window<Event>()
        var movesOfEvents: [Int] = []
        var moves = processedMoves
        history.forEachMove(of: history.current, from: processedMoves) { move in
            moves += 1
            roles.record(move, ofMove: moves)
            for event in move {
                events.append(event)
                movesOfEvents.append(moves)
            }
            return moves < processedMoves + Timeline.replayLimit
        }
        forget(from: processedMoves + 1)
        var list = EventList()
        list.follow(events, of: history)
        for row in list.rows where row.level == .story {
            let start = movesOfEvents[row.events.lowerBound]
            let end = movesOfEvents[row.events.upperBound - 1]
            keep(row, of: events, moves: start...end, l10n)
        }
        processedMoves = moves
    }
}
