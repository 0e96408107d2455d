import RaftSim

/// The events at which a step ends.
package enum StepTarget: Hashable, Sendable {
    /// Each `Milestone`, the other rows of the story, and the last change before a lull.
    case stages
    /// The rows up to a level of detail, optionally only those of one node.
    case rows(Detail, of: NodeID? = nil)

    /// The target of a plain step at a level of detail.
    package init(_ detail: Detail) { self = detail == .story ? .stages : .rows(detail) }

    package var isAboutOneNode: Bool {
        if case .rows(_, of: _?) = self { true } else { false }
    }

    /// The first event of a move or a row that ends a step.
    package func news(in events: [Event]) -> Event? {
        switch self {
        case .stages:
            let hasFurtherVote = events.contains { $0.isFurtherVote }
            return events.first { event in
                if event.milestone != nil { return true }
                return event.level == .story && !(hasFurtherVote && event.isPartOfVoting)
            }
        case .rows(let detail, let node):
            return events.first { event in
                if event.kind.isViolation || event.kind.finding != nil { return true }
                // The finer levels stop where a message arrives, even if sending it is a stage.
                let isSending = detail > .story && event.milestone?.isLeadersMessage == true
                let level = isSending ? nil : event.level
                return level ?? .phases <= detail && (node == nil || event.node == node)
            }
        }
    }
}

extension Event {
    /// Whether it grants a vote to a campaign that has had one before.
    fileprivate var isFurtherVote: Bool {
        if case .fact(.election(.voteGranted)) = kind { milestone == nil } else { false }
    }

    /// Whether a follower that grants a vote has this event as a matter of course.
    fileprivate var isPartOfVoting: Bool {
        switch kind {
        case .fact(.election(.voteGranted)), .observed(.voted): true
        case .fact(.election(.roleChanged(let change))):
            change.from == .follower && change.to == .follower
        default: false
        }
    }
}
