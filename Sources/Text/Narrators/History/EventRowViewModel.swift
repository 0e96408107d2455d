import RaftSim
import TerminalUI

/// The content of a history row, computed once for the screen and all exports: its sentence, and
/// what it draws on the nodes' lanes.
package struct EventRowViewModel: Sendable {
    /// A message between two lanes.
    package struct Arrow: Hashable, Sendable {
        package let message: Int
        /// The short name of its kind.
        package let label: String
        /// Whether it answers a request.
        package let isReply: Bool
        package let from: NodeID
        package let to: NodeID
        package let arrives: Bool
        /// The color for this kind of message.
        fileprivate let kindStyle: StyleRole

        /// How it is drawn: on the screen, in a figure and on a page.
        package var style: StyleRole { arrives ? kindStyle : .messageLost }
        /// A cut link loses dozens of heartbeats.
        package var isLostHeartbeat: Bool { !arrives && kindStyle == .messageHeartbeat }
    }

    /// A client's request to a node, or the node's answer.
    package struct Call: Hashable, Sendable {
        package let label: String
        package let node: NodeID
        package let isAnswer: Bool
    }

    /// A marker on the lane of the node where it happened.
    package struct Marker: Hashable, Sendable {
        package let text: String
        package let style: StyleRole
    }

    package let sentence: String
    package let style: StyleRole
    /// The node that it happened at; none for the network and the world as a whole.
    package let node: NodeID
    package let arrow: Arrow?
    package let call: Call?
    package let marker: Marker?
    /// The rule that the row's deciding fact follows.
    package let rule: Rule?

    /// - Parameter events: the history's events; only the row's own are read.
    package init(_ row: EventRow, of events: some EventCollection, _ l10n: Localizer) {
        let headline = events[row.headline]
        let first = events[row.events.lowerBound]
        sentence = EventNarrator(l10n).sentence(of: row, in: events)
        // In a repair, a missing entry is the point of the story.
        style = headline.milestone == .rejectedAsMissing ? .messageReplyNo : headline.kind.style
        node = first.node
        // The delivery of a reply does not show its answer, but the count does.
        let refuses = row.events.contains { events[$0].voteCount?.isGranted == false }
        let isCounted = row.events.contains { events[$0].voteCount != nil }
        arrow = Arrow(first, l10n).map { arrow in
            if refuses {
                return arrow.named(l10n.say("message.short.voteRefused"), .messageReplyNo)
            }
            if first.isAboutRejection {
                return arrow.named(l10n.say("message.short.rejection"), .messageReplyNo)
            }
            // A reply that no candidate counts may say yes or no.
            let readsAsGrant: Bool = l10n.wording == .paper || l10n.source != .simulated
            guard first.endsVoteReply, !isCounted, readsAsGrant else { return arrow }
            return arrow.named(l10n.say("wire.reply"), .messageReply)
        }
        call =
            Call(first, l10n)
            ?? row.events.lazy.compactMap { Call(answering: events[$0]) }.first
        let markers = row.events.lazy.compactMap { Marker(events[$0].kind, l10n) }
        marker = first.node == .none ? nil : markers.first
        rule = EventRowViewModel.rule(of: row, events)
    }

    /// The facts behind a row's sentence, each with the values compared, and its other events.
    package static func reasons(
        of row: EventRow, in events: some EventCollection, _ l10n: Localizer
    ) -> [String] {
        let hints = events[row.headline].kind.finding.map { RuleFormatter(l10n).hints(on: $0) }
        return row.events.compactMap { index in
            guard index != row.headline else { return nil }
            let event = events[index]
            switch event.kind {
            case .network(.sent), .violated: return nil
            case .observed where row.events.contains { events[$0].kind.restates(event.kind) }:
                return nil
            default: return EventNarrator(l10n).sentence(event)
            }
        } + (hints ?? [])
    }

    /// The rule of the headline, or else of the first fact that decided something, or else of the
    /// first one that only explains.
    private static func rule(of row: EventRow, _ events: some EventCollection) -> Rule? {
        switch events[row.headline].kind {
        case .fact(let fact): return fact.rule
        case .observed(.misstep(let finding)): return finding.violatedRule
        case .violated(let violation): return violation.rule
        default: break
        }
        var explained: Rule?
        for index in events.related(in: row) {
            guard case .fact(let fact) = events[index].kind else { continue }
            if fact.level != nil { return fact.rule }
            explained = explained ?? fact.rule
        }
        return explained
    }
}

extension EventRowViewModel.Arrow {
    /// The arrow for the message that an event is about; nil for other events.
    package init?(_ event: Event, _ l10n: Localizer) {
        func name(_ kind: MessageKind) -> String {
            MessageFormatter(l10n).shortName(
                event.isAboutSnapshotReply ? .chunkReply : .message(kind))
        }
        switch event.kind {
        case .network(.delivered(let message, let kind, let from)):
            self.init(
                message: message, label: name(kind), isReply: kind.isResponse, from: from,
                to: event.node, arrives: true, kindStyle: kind.style)
        case .network(.lost(let message, let kind, let from, let to, _)):
            self.init(
                message: message, label: name(kind), isReply: kind.isResponse, from: from, to: to,
                arrives: false, kindStyle: kind.style)
        case .transfer(.chunkDelivered(let message, _, _, let from)):
            self.init(
                message: message, label: l10n.shortName(.snapshot), isReply: false, from: from,
                to: event.node, arrives: true, kindStyle: .messageSnapshot)
        case .transfer(.replyDelivered(let message, _, _, let from)):
            self.init(
                message: message, label: MessageFormatter(l10n).shortName(.chunkReply),
                isReply: true, from: from, to: event.node, arrives: true, kindStyle: .messageReply)
        default: return nil
        }
    }

    fileprivate func named(_ label: String, _ style: StyleRole) -> Self {
        Self(
            message: message, label: label, isReply: isReply, from: from, to: to, arrives: arrives,
            kindStyle: style)
    }
}

extension EventRowViewModel.Call {
    /// The client request that an event is about; nil for other events.
    package init?(_ event: Event, _ l10n: Localizer) {
        switch event.kind {
        // The label of a read or a deletion, as its log cell shows it.
        case .observed(.tookCommand(_, let command?))
        where command.hasPrefix("?") || command.hasPrefix("-"):
            self.init(
                label: CommandFormatter(l10n).spelledOut(label: command), node: event.node,
                isAnswer: false)
        case .order(.proposed), .observed(.tookCommand):
            self.init(label: l10n.say("screen.put"), node: event.node, isAnswer: false)
        case .client(.clientSent(let client, _, let node, _)):
            self.init(label: client.description, node: node, isAnswer: false)
        case .client(.requestArrived(_, let client)):
            self.init(label: client.description, node: event.node, isAnswer: false)
        default: return nil
        }
    }

    /// The answer that leaves a node.
    package init?(answering event: Event) {
        guard case .client(.answered(let request, _)) = event.kind, event.node != .none else {
            return nil
        }
        self.init(label: "r\(request)", node: event.node, isAnswer: true)
    }
}

extension EventRowViewModel.Marker {
    package init?(_ kind: Event.Kind, _ l10n: Localizer) {
        switch kind {
        case .fact(.election(.roleChanged(let change))) where change.to != .follower:
            self.init(
                text: l10n.letter(change.to),
                style: change.to == .leader ? .roleLeader : .roleCandidate)
        case .observed(let news): self.init(news, l10n)
        case .order(.crashed): self.init(text: "X", style: .roleDown)
        case .order(.restarted): self.init(text: "R", style: .roleFollower)
        case .fact(.leader(.commitAdvanced)): self.init(text: "^", style: .logCommitted)
        case .fact(.follower(.conflictTruncated)): self.init(text: "#", style: .logConflict)
        case .fact(.election(.voteRefused)), .fact(.follower(.appendRejected)):
            guard !kind.isHarmlessRefusal else { return nil }
            self.init(text: "!", style: .messageReplyNo)
        default: return nil
        }
    }
}

extension Event {
    fileprivate var endsVoteReply: Bool {
        if case .network(.delivered(_, .voteResponse, _)) = kind { return true }
        return lostMessage?.kind == .voteResponse
    }
}

extension Event.Kind {
    /// The style of a row that has this event as its headline.
    package var style: StyleRole {
        switch self {
        case _ where isHarmlessRefusal: .textDim
        case .fact(.election(.roleChanged(let change))) where change.to != .follower:
            change.to.style
        case .fact(.leader(.commitAdvanced)), .fact(.follower(.commitLearned)): .logCommitted
        case .fact(.election(.voteRefused)), .fact(.follower(.appendRejected)),
            .fact(.follower(.conflictTruncated)),
            .fact(.leader(.proposalDropped)):
            .messageReplyNo
        case .order(.crashed): .roleDown
        case .network(.partitioned), .network(.isolated): .linkCut
        case .network(.lost), .network(.linkChanged(_, _, true)): .messageLost
        case .violated, .order(.broke), .order(.wentOn): .invariantBroken
        case .termLost: .roleCandidate
        case .observed(let news): news.style
        default: .event
        }
    }
}

extension Role {
    /// The style of a node in this role.
    package var style: StyleRole {
        switch self {
        case .follower: .roleFollower
        case .preCandidate: .rolePreCandidate
        case .candidate: .roleCandidate
        case .leader: .roleLeader
        }
    }
}
