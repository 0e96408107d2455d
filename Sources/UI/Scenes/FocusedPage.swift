import Narrators
import RaftSim

/// A page's `focus` as a scene applies it.
package struct FocusedPage: Sendable {
    package var focus: PageFocus
    /// The nodes as they were on the previous page.
    package var before: StepChanges?

    package init(focus: PageFocus, before: StepChanges? = nil) {
        self.focus = focus
        self.before = before
    }

    package func shows(_ field: PageFocus.Field) -> Bool { focus.fields.contains(field) }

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
package struct LessonExtent: Sendable {
    package var fields: Set<PageFocus.Field>
    package var longestLog = 0
    /// The sides of the first partition that a page shows.
    package var groups: [NodeSet]?

    package init(fields: Set<PageFocus.Field>) { self.fields = fields }

    /// Whether a page has a side view. The table then changes its shape between pages anyway, so it
    /// gives the logs all the room that a page doesn't use.
    var hasSideViews: Bool { fields.contains { $0.pane != nil } }
}
