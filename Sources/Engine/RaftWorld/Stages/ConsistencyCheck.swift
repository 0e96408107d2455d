import RaftCore

/// One round of a repair: a leader asks whether a follower has an entry, and gets an answer (§5.3).
package struct ConsistencyCheck: Equatable, Sendable {
    package enum Result: Equatable, Sendable {
        /// The request is still in flight.
        case pending
        case missing
        /// The follower's entry at that index is from this term instead.
        case otherTerm(Term)
        /// - Parameter deleted: the conflicting entries that came after the match.
        case match(deleted: ClosedRange<LogIndex>?)
    }

    /// prevLogIndex and prevLogTerm.
    package let previous: Position
    package let result: Result

    package var isRejected: Bool {
        switch result {
        case .missing, .otherTerm: true
        case .pending, .match: false
        }
    }
}

/// The latest answer of each follower whose log is being repaired.
struct CheckAnswers: Sendable {
    fileprivate struct Answer: Sendable {
        let follower: NodeID
        let check: ConsistencyCheck
        /// The number of the message that carries it; nil until that is sent.
        var reply: Int?
    }

    fileprivate var all: [Answer] = []
    /// The followers that have decided, but have not replied yet.
    private(set) var unsent: NodeSet = []
    /// A deletion is reported just before the acceptance that it is part of.
    private var deleted: ClosedRange<LogIndex>?

    mutating func note(_ fact: FollowerFact, at follower: NodeID) {
        switch fact {
        case .appendRejected(let previous, let ours, _, _):
            add(ours.term == 0 ? .missing : .otherTerm(ours.term), about: previous, by: follower)
        case .conflictTruncated(_, let first, let last, _): deleted = first.index...last
        case .appendAccepted(let previous, _, _, _, let isMatch):
            // Wrong code may accept a request that doesn't match.
            if isMatch { add(.match(deleted: deleted), about: previous, by: follower) }
            deleted = nil
        default: break
        }
    }

    mutating func note(reply: Message, number: Int) {
        guard unsent.contains(reply.from),
            let offset = all.firstIndex(where: { $0.follower == reply.from }),
            all[offset].check.isRejected == reply.reject
        else { return }
        all[offset].reply = number
        unsent.remove(reply.from)
    }

    mutating func keep(only followers: NodeSet) {
        all.removeAll { !followers.contains($0.follower) }
        unsent = unsent.intersection(followers)
    }

    private mutating func add(
        _ result: ConsistencyCheck.Result, about previous: Position, by follower: NodeID
    ) {
        let check = ConsistencyCheck(previous: previous, result: result)
        // Of several requests that fail together, the story tells the first.
        let followsRejection: Bool = all.contains {
            $0.follower == follower && $0.reply == nil && $0.check.isRejected
        }
        guard !followsRejection || !check.isRejected else { return }
        all.removeAll { $0.follower == follower }
        all.append(Answer(follower: follower, check: check))
        unsent.insert(follower)
    }
}

extension Simulation {
    /// The followers that the leader is repairing, until their last answer has reached it.
    package var nodesUnderRepair: NodeSet {
        let repair = stages.repair
        let answering = repair.answers.all.filter(isUnderWay).map { $0.follower }
        let nodes = NodeSet(repair.lagging.map { $0.id } + answering)
        return !nodes.isEmpty && leadership(of: repair.leader)?.term == repair.term ? nodes : []
    }

    /// The check of one of `nodesUnderRepair`, from the request's departure to the reply's arrival.
    package func consistencyCheck(of follower: NodeID) -> ConsistencyCheck? {
        let answer = stages.repair.answers.all.first { $0.follower == follower && isUnderWay($0) }
        if answer?.check.isRejected == true, isReceivingSnapshot(follower) { return nil }
        guard let asked = shownProbe(to: follower) else { return answer?.check }
        // A heartbeat may repeat the question while its answer is in flight.
        if let answer, answer.check.previous.index <= asked.index { return answer.check }
        return ConsistencyCheck(previous: asked, result: .pending)
    }

    private func isUnderWay(_ answer: CheckAnswers.Answer) -> Bool {
        answer.reply.map { network.flight($0) != nil } ?? true
    }

    /// Of several requests in flight, the one that the story tells, or else the newest.
    private func shownProbe(to follower: NodeID) -> Position? {
        if let told = latestProbe, told.follower == follower, network.flight(told.message) != nil {
            return told.previous
        }
        let probes = network.flights.filter { $0.message.to == follower }.compactMap {
            probe($0.message, $0.fields, number: $0.number)
        }
        return probes.max { $0.message < $1.message }?.previous
    }
}
