import RaftSim

/// The kinds of events that a search for a cause looks for.
extension Event {
    var raisesTerm: Bool { roleChange.map { $0.term > $0.oldTerm } == true }

    var mayLoseState: Bool {
        switch kind {
        case .cluster(.wiped), .order(.crashed), .observed(.started): true
        default: false
        }
    }

    /// Whether the node crashes, freezes or steps down.
    var stops: Bool {
        if case .order(.crashed) = kind { return true }
        return kind == .order(.frozen) || kind == .observed(.killed)
            || roleChange?.isStepDown == true
    }

    /// The number of the cut or crash that lost a message; otherwise the event's own number.
    var onset: Int {
        guard let reason = lostMessage?.reason, cause > 0 else { return number }
        return reason == .linkCut || reason == .receiverDown ? cause : number
    }

    /// Whether a voter refuses or ignores a candidate, or the request or the reply is lost.
    func withholds(_ voter: NodeID, from candidate: NodeID) -> Bool {
        if let lost = lostMessage, lost.kind.isAboutVotes {
            let ends = lost.kind.isResponse ? (lost.to, lost.from) : (lost.from, lost.to)
            return ends == (candidate, voter)
        }
        guard let answer = voteAnswer, answer.verdict != .granted else { return false }
        return answer.candidate == candidate && node == voter
    }

    /// The message that is held or delayed.
    var postpones: Int? {
        switch kind {
        case .network(.held(let number)), .network(.delayed(let number, _)): number
        default: nil
        }
    }

    package func creates(_ entry: Position) -> Bool {
        guard case .fact(.leader(.proposalAppended(let first, let count))) = kind else {
            return false
        }
        return first.term == entry.term && (first.index..<first.index + count).contains(entry.index)
    }

    package func commits(_ index: LogIndex) -> Bool {
        commitAdvance?.entries?.contains(index) == true
    }

    var mayResetTimer: Bool {
        switch kind {
        case .network(.delivered(_, let kind, _)): kind.isFromLeader
        case .fact(.election(.voteGranted)), .timer(.electionTimedOut), .observed(.started): true
        // If a node's log is unknown, this is the only report of its vote.
        case .observed(.voted): true
        default: roleChange.map { $0.isStepDown && $0.leader == .none } == true
        }
    }

    package func castsVote(at voter: NodeID, in term: Term) -> Bool {
        if let answer = voteAnswer { return answer.isVote && answer.term == term && node == voter }
        if case .observed(.voted(_, term)) = kind { return node == voter }
        return node == voter && roleChange.map { $0.to == .candidate && $0.term == term } == true
    }
}
