import Localization
import Narrators
import RaftSim

/// What a chain of causes explains, and how to recognize it in another run: as an event of the same
/// kind and subject, at about the same time.
package struct WhyEffect: Sendable {
    package let event: Event
    /// The number of moves after which it had happened.
    package let moves: Int
    /// Whether the question is why the event has not happened.
    private(set) var isAbsence = false
    /// Whether the chain passes through an election timeout, which any node could have had.
    var followsTimeout = false
    private var signature: Signature
    private var isNarrowed = false
    private var command: [UInt8]?
    private let electionTimeout: Duration
    /// The nodes from which the event's node was cut off in both directions.
    private let otherSide: [NodeID]

    /// What kind of event it is, as far as that is the same in every run.
    private enum Kind: Equatable {
        case becomes(Role)
        case stepDown, vote
        case refusal(VoteRefusal)
        case append, rejection, conflictDeleted
        /// A leader commits, a follower learns of that, or attached code reports either.
        case commit, commitLearned, commitReported
        case apply
        case snapshotSent, snapshotInstalled
        case lost(MessageKind)
        case violation(Rule)
        case finding(name: String)
        /// Any other event, by the name and the non-numeric operands of its descriptor.
        case other(name: String, words: [String])
    }

    /// An event without the numbers that differ between runs.
    private struct Signature {
        var kind: Kind
        /// The node that it is about.
        var subject = NodeID.none
        /// The nodes that take part in it only because of their roles.
        var others: [NodeID] = []
        var entries: ClosedRange<LogIndex>?
        var isElection = false
    }

    /// - Parameter world: the cluster right after the event.
    package init(_ event: Event, moves: Int, in world: Simulation) {
        (self.event, self.moves, signature) = (event, moves, Self.signature(of: event))
        command = signature.entries.flatMap { world.command(at: $0.upperBound, on: event.node) }
        electionTimeout = world.options.tick * world.options.election
        otherSide = world.nodes.map { $0.id }.filter {
            event.node != .none && world.network[$0, event.node].isCut
                && world.network[event.node, $0].isCut
        }
    }

    /// The effect that a node's entry is not committed at the cursor.
    package init(uncommitted index: LogIndex, on node: NodeID, in history: History) {
        let entry = Position(index: index, term: 0)
        let fact = Fact.leader(.commitAdvanced(from: index - 1, to: entry, term: 0, holders: []))
        self.init(
            Event(step: history.stepCount, time: history.world.now, node: node, kind: .fact(fact)),
            moves: history.moves, in: history.world)
        isAbsence = true
    }

    /// All acknowledgments look alike, so one is recognized by the append that it reports.
    mutating func narrow(to cause: Event, in world: @autoclosure () -> Simulation) {
        guard !isNarrowed, signature.entries == nil else { return }
        switch event.kind {
        case .network(.delivered(_, .appendResponse, cause.node))
        where Self.signature(of: cause).kind == .append: break
        // Nodes write and send all the time, so such a step stands for the decision behind it.
        case .loop where cause.node == event.node && cause.kind.isFact: break
        default: return
        }
        let origin = WhyEffect(cause, moves: moves, in: world())
        (signature, command, isNarrowed) = (origin.signature, origin.command, true)
    }

    package var isViolation: Bool { event.kind.isViolation || event.kind.finding != nil }

    package func name(_ l10n: Localizer) -> String {
        isAbsence
            ? l10n.say("why.check.stall", "index" => signature.entries?.upperBound ?? 0)
            : l10n.say("why.check.event", "step" => l10n.step(of: event))
    }

    /// The times that count as about the same. A randomized timeout may be twice the shortest one.
    package func window(after start: VirtualTime) -> ClosedRange<VirtualTime> {
        let margin = electionTimeout * (followsTimeout ? 2 : 1)
        let first = max(start.microseconds, event.time.microseconds - margin.microseconds)
        return VirtualTime(microseconds: isAbsence ? 0 : first)...event.time + margin
    }

    /// - Parameter loosely: whether the nodes may have other roles, as after an earlier change.
    package func matches(_ other: Event, in world: Simulation, loosely: Bool) -> Bool {
        // A lone candidate can fail just as well, but no event reports that.
        if loosely, case .termLost = event.kind, other.kind.isElectionTimeout { return true }
        let new = Self.signature(of: other)
        guard new.kind == signature.kind else { return false }
        if new.isElection, followsTimeout {
            // An election on the other side of a partition is another election.
            guard !loosely, world.node(event.node) != nil else { return true }
            return !world.network[other.node, event.node].isCut
                && !new.others.contains { otherSide.contains($0) && !signature.others.contains($0) }
        }
        guard new.subject == signature.subject, loosely || new.others == signature.others
        else { return false }
        guard let entries = new.entries, let wanted = signature.entries else { return true }
        guard let command, world.command(at: entries.upperBound, on: other.node) != nil else {
            return entries.upperBound >= wanted.upperBound
        }
        // All no-ops look alike, and that of an earlier leader is another entry.
        let first = command.isEmpty && !loosely ? wanted.upperBound : 0
        return entries.contains { $0 >= first && world.command(at: $0, on: other.node) == command }
    }

    private static func signature(of event: Event) -> Signature {
        let node = event.node
        if let peer = event.kind.snapshotReceiver {
            return Signature(kind: .snapshotSent, subject: peer)
        }
        if let answer = event.voteAnswer, answer.verdict == .granted {
            return Signature(kind: .vote, others: [answer.candidate], isElection: true)
        }
        if let answer = event.voteAnswer, let reason = answer.refusal {
            return Signature(
                kind: .refusal(reason), subject: answer.candidate, isElection: reason != .logBehind)
        }
        if let entries = event.commitAdvance?.entries {
            return Signature(kind: .commit, entries: entries)
        }
        if let entries = event.learnedCommit?.entries {
            return Signature(kind: .commitLearned, others: [node], entries: entries)
        }
        if let entries = event.acceptedAppend?.appended {
            return Signature(kind: .append, others: [node], entries: entries)
        }
        if let lost = event.lostMessage {
            return Signature(kind: .lost(lost.kind), others: [lost.from, lost.to])
        }
        switch event.kind {
        case .fact(.election(.roleChanged(let change))):
            return Signature(
                kind: change.isStepDown ? .stepDown : .becomes(change.to), others: [node],
                isElection: change.to != .follower)
        case .observed(.logGrew(let last, let count)) where count > 0:
            return Signature(
                kind: .append, others: [node], entries: last.index - count + 1...last.index)
        case .observed(.committed(let last)) where last > 0,
            .observed(.applied(let last, _)) where last > 0:
            return Signature(kind: .commitReported, others: [node], entries: 1...last)
        case .loop(.applied(let first, let last)) where first <= last:
            return Signature(kind: .apply, others: [node], entries: first...last)
        case .fact(.follower(.appendRejected)): return Signature(kind: .rejection, subject: node)
        case .fact(.follower(.conflictTruncated)):
            return Signature(kind: .conflictDeleted, subject: node)
        case .fact(.snapshot(.snapshotRestored)):
            return Signature(kind: .snapshotInstalled, subject: node)
        case .violated(let violation): return Signature(kind: .violation(violation.rule))
        case .observed(.misstep(let finding)): return Signature(kind: .finding(name: finding.name))
        default: return signature(fromDescriptorOf: event)
        }
    }

    private static func signature(fromDescriptorOf event: Event) -> Signature {
        let descriptor = event.kind.descriptor
        var words: [String] = []
        var nodes: [NodeID] = [event.node]
        for operand in descriptor.operands {
            switch operand.value {
            case .kind(let kind): words.append(kind.word)
            case .word(let word), .one(let word, _): words.append(word)
            case .node(let id): nodes.append(id)
            default: break
            }
        }
        return Signature(
            kind: .other(name: descriptor.name, words: words), others: nodes,
            isElection: event.kind.isElectionTimeout)
    }
}

extension Simulation {
    /// The command in a node's entry; nil if the entry is compacted or unknown.
    fileprivate func command(at index: LogIndex, on node: NodeID) -> [UInt8]? {
        guard let log = state(of: node).log, index > log.base.index, index <= log.lastIndex
        else { return nil }
        return Array(log[index].displayPayload)
    }
}
