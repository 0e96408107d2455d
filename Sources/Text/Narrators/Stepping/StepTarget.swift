import RaftSim

/// The events at which a step ends.
package enum StepTarget: Hashable, Sendable {
    /// Each `Milestone`, the other rows of the story, and the last change before a lull. Minor
    /// events are passed.
    case stages
    /// The rows up to a level of detail, optionally only those of one node.
    case rows(Detail, of: NodeID? = nil)

    /// The target of a plain step at a level of detail.
    package init(_ detail: Detail) { self = detail == .story ? .stages : .rows(detail) }

    package var isAboutOneNode: Bool {
        if case .rows(_, of: _?) = self { true } else { false }
    }

    /// The event of a move or a row that ends a step.
    package func news(in events: [Event]) -> Event? {
        switch self {
        case .stages:
            let subject: Event? = MoveNews(in: events).subject()
            if let subject, subject.milestone != .campaignBegun { return subject }
            return events.first { $0.milestone == .votesRequested && !$0.isMinor }
        case .rows(let detail, let node):
            return events.first { event in
                if event.kind.isViolation || event.kind.finding != nil { return true }
                if event.isRepeat, detail == .story { return false }
                // The finer levels stop where a message arrives, even if sending it is a stage.
                let isSending = detail > .story && event.milestone?.isLeadersMessage == true
                let level = isSending ? nil : event.level
                return level ?? .phases <= detail && (node == nil || event.node == node)
            }
        }
    }
}
