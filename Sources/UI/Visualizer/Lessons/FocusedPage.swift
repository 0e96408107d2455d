import RaftSim

/// A page's `focus` as the screen applies it.
struct FocusedPage: Sendable {
    var focus: PageFocus
    /// The nodes as they were on the previous page.
    var before: StepChanges?

    func shows(_ field: PageFocus.Field) -> Bool { focus.fields.contains(field) }

    func isAbout(_ node: NodeID, in world: Simulation) -> Bool {
        focus.nodes.map { world.resolve($0).contains(node) } ?? true
    }

    /// The entries of a node's log that it did not have on the previous page.
    func newEntries(of node: NodeState) -> ClosedRange<LogIndex>? {
        guard shows(.changes), let old = before?.before(node.id)?.lastIndex, let log = node.log
        else { return nil }
        let first = max(log.firstIndex, before?.removed(from: node)?.lowerBound ?? old + 1)
        return first <= log.lastIndex ? first...log.lastIndex : nil
    }
}

/// What any page of a focused lesson needs room for. All pages reserve it, so that nothing moves.
struct LessonExtent: Sendable {
    var fields: Set<PageFocus.Field>
    var longestLog = 0
    /// The sides of the first partition that a page shows.
    var groups: [NodeSet]?

    /// Whether a page has a side view. The table then changes its shape between pages anyway, so it
    /// gives the logs all the room that a page doesn't use.
    var hasSideViews: Bool { fields.contains { $0.pane != nil } }
}

extension Model {
    /// The focus that applies now; nil if the table shows everything, as during an experiment.
    var focusedPage: FocusedPage? {
        var page: FocusedPage?
        if let last = lessonState.lastFocus, last.place == history.place {
            page = last.page
        } else if isOnScript {
            page = lessonState.presentation?.page
        }
        // The user can still move the cursor to what the page hides.
        if page != nil, selectedCampaign != nil { page?.focus.fields.insert(.ballots) }
        if isAmongMessages { page?.focus.fields.insert(.messages) }
        return page
    }

    var lessonExtent: LessonExtent? {
        lessonState.presentation?.script.extent
    }

    /// Whether the table keeps no room for the fields that the page hides.
    var isTableCompact: Bool {
        focusedPage.map { lessonExtent?.hasSideViews ?? ($0.focus.view != nil) } ?? false
    }

    /// Whether the screen has a field: it does unless a focused page leaves it out.
    func shows(_ field: PageFocus.Field) -> Bool { focusedPage?.shows(field) ?? true }

    /// The groups that the table's rows are in. A lesson's partition has its row from the start.
    var rowGroups: [NodeSet] {
        let groups = world.partitionGroups
        guard groups.count == 1, let reserved = lessonExtent?.groups,
            focusedPage?.focus.view == nil,
            reserved.reduce(0, { $0 + $1.count }) == world.nodes.count
        else { return groups }
        return reserved
    }
}
