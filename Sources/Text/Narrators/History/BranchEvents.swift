import RaftSim

/// Everything that happened up to the cursor, as rows: the latest moves at every level of detail,
/// and before them the story-level rows from the start of the branch.
///
/// The latest rows take their events from the history, which eventually forgets them. Earlier rows
/// take theirs from the timeline.
package struct BranchEvents: Sendable {
    package let rows: Rows
    package let events: Events

    /// - Parameter subject: the index of an event that its row is about, whatever else is in it.
    package init(
        latest: borrowing EventList, timeline: borrowing Timeline, history: borrowing History,
        subject: Int?
    ) {
        var limit: Int?
        if let first = latest.rows.first {
            limit = history.move(ofEvent: first.events.lowerBound) - 1
        }
        rows = Rows(
            earlier: timeline.rows, earlierCount: timeline.rowCount(within: limit ?? history.moves),
            latest: latest.rows, subject: subject)
        events = Events(earlier: timeline.events, latest: history.events)
    }

    /// The last row that is shown at this level.
    package func lastRow(at level: Detail) -> Int? { rows.lastIndex { $0.level <= level } }

    /// Rows, indexed by number. A row keeps its number as long as it is among the latest rows.
    package struct Rows: RandomAccessCollection, Sendable {
        package let earlier: [Timeline.Row]
        fileprivate let earlierCount: Int
        fileprivate let latest: Window<EventRow>
        fileprivate let subject: Int?

        package var startIndex: Int { latest.startIndex - earlierCount }
        package var endIndex: Int { latest.endIndex }
        /// The number of the first row whose events come from the history.
        package var firstLatest: Int { latest.startIndex }

        package subscript(number: Int) -> EventRow {
            number < latest.startIndex
                ? earlier[timelineIndex(of: number)].row : latest[number].about(subject)
        }

        /// The index of an earlier row in the timeline.
        package func timelineIndex(of number: Int) -> Int {
            number - latest.startIndex + earlierCount
        }
    }

    /// The events of all rows, by the indices that the rows name.
    package struct Events: EventCollection, Sendable {
        fileprivate let earlier: Window<Event>
        fileprivate let latest: Window<Event>

        package var startIndex: Int { earlier.isEmpty ? latest.startIndex : earlier.startIndex }
        package var endIndex: Int { latest.endIndex }

        package subscript(index: Int) -> Event {
            index < earlier.endIndex ? earlier[index] : latest[index]
        }

        package func index(after index: Int) -> Int {
            index + 1 == earlier.endIndex ? latest.startIndex : index + 1
        }
    }
}

/// The numbers of the visible rows, oldest first. Without a filter all earlier rows are visible.
package struct VisibleRows: RandomAccessCollection {
    /// The earlier rows that match the filter; nil if there is no filter.
    private let filtered: ArraySlice<Int>?
    private let earlier: Range<Int>
    private let latest: [Int]

    /// - Parameter filtered: the timeline indexes of the matching rows; nil without a filter.
    package init(_ rows: BranchEvents.Rows, filtered: [Int]?, latest: [Int]) {
        earlier = rows.startIndex..<rows.firstLatest
        let count = earlier.count
        self.filtered = filtered.map { places in
            places[..<places.partitioningIndex { $0 >= count }]
        }
        self.latest = latest
    }

    private var earlierCount: Int { filtered?.count ?? earlier.count }
    package var startIndex: Int { 0 }
    package var endIndex: Int { earlierCount + latest.count }

    package subscript(place: Int) -> Int {
        guard place < earlierCount else { return latest[place - earlierCount] }
        return earlier.lowerBound + (filtered?[place] ?? place)
    }

    /// The position of a row, or of the last visible row before it; nil if there is none.
    package func offset(of row: Int) -> Int? {
        let next = partitioningIndex { $0 > row }
        return next > 0 ? next - 1 : nil
    }
}

/// A key that identifies a row even after the rows have been renumbered.
package struct RowKey: Equatable {
    /// The move with which it began.
    package let move: Int
    package let first: Event

    package init(move: Int, first: Event) {
        self.move = move
        self.first = first
    }
}
