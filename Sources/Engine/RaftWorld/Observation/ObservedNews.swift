import LogEvents
import RaftCore

/// An event in an observed cluster, as inferred from its log output.
public enum ObservedNews: Hashable, Sendable {
    /// `term` is nil if the log does not mention it.
    case became(Role, term: Term?)
    case termRose(to: Term)
    case voted(for: NodeID, term: Term?)
    case logGrew(to: Position, count: Int)
    /// The entries from this index on were deleted, or replaced by others.
    case logCut(from: LogIndex, through: LogIndex)
    case logReplaced(from: LogIndex, old: Term, new: Term)
    /// A snapshot covers everything up to this index.
    case logCompacted(through: LogIndex)
    case committed(through: LogIndex)
    case applied(LogIndex, command: String?)
    case tookCommand(LogIndex, command: String?)
    case tookSnapshot(through: LogIndex)
    case started
    case killed
    /// A goroutine of attached code is held at a place such as `raft.go:212`, or continues there.
    case paused(at: String)
    case resumed(at: String)
    /// A message was sent, but no line shows that it arrived.
    case lostSight(message: Int)
    /// A line of the log that is not an event.
    case noted(String)
    case misstep(ObservedMisstep)
}

/// A finding in an observed cluster: a rule that a server violated, or a failure of attached code.
public struct ObservedMisstep: Hashable, Sendable {
    package enum Subject: Hashable, Sendable {
        case rule(Rule)
        /// Something that no rule of Raft covers, such as `panic`.
        case problem(String)
    }

    /// The line of the log that shows it; 0 in an attached cluster.
    public var line: Int
    public var node: NodeID
    /// A sentence that says who did what, with the two values that were compared.
    public var says: String
    /// Whether the log allows another explanation.
    public var isDoubtful: Bool
    package var subject: Subject

    /// nil if the finding is about no rule of Raft, as for a panic.
    public var violatedRule: Rule? { if case .rule(let rule) = subject { rule } else { nil } }

    /// The name of the rule or of the problem.
    public var name: String {
        switch subject {
        case .rule(let rule): rule.name
        case .problem(let name): name
        }
    }
}

/// The changes between two states of a server. The most important comes last and titles the row.
struct ObservedChange {
    private(set) var news: [ObservedNews] = []

    init(from old: NodeState, to new: NodeState, logs: (old: EntryLog, new: EntryLog)) {
        // A field that was unknown does not count as changed.
        if let before = old.applied, let applied = new.applied, applied > before {
            news.append(.applied(applied, command: nil))
        }
        if old.log != nil, new.log != nil { compareLogs(logs.old, logs.new) }
        if let before = old.commit, let commit = new.commit, commit > before {
            news.append(.committed(through: commit))
        }
        let hasNewTerm = old.term != nil && new.term != nil && old.term != new.term
        let isNewRole = old.role != new.role
        if new.role == .follower, isNewRole, old.role != nil {
            news.append(.became(.follower, term: new.term))
        } else if hasNewTerm, let term = new.term, new.role == .follower || new.role == nil {
            news.append(.termRose(to: term))
        }
        let isNewVote = old.vote != new.vote || hasNewTerm
        if let vote = new.vote, vote != .none, vote != new.id, isNewVote {
            news.append(.voted(for: vote, term: new.term))
        }
        if let role = new.role, role != .follower, isNewRole || hasNewTerm {
            news.append(.became(role, term: new.term))
        }
    }

    private mutating func compareLogs(_ old: EntryLog, _ new: EntryLog) {
        if new.base.index > old.base.index {
            news.append(.logCompacted(through: new.base.index))
        }
        let first = max(old.base.index, new.base.index) + 1
        let end = min(old.lastIndex, new.lastIndex)
        // The digest at an index covers everything before it.
        let conflict = (first..<max(first, end + 1)).partitioningIndex {
            old.term(at: $0) != new.term(at: $0) || old.digest(at: $0) != new.digest(at: $0)
        }
        if conflict <= end, let one = old.term(at: conflict), let other = new.term(at: conflict) {
            news.append(.logReplaced(from: conflict, old: one, new: other))
        } else if new.lastIndex < old.lastIndex {
            news.append(.logCut(from: new.lastIndex + 1, through: old.lastIndex))
        } else if new.lastIndex > old.lastIndex {
            news.append(
                .logGrew(to: new.last, count: new.lastIndex - max(old.lastIndex, new.base.index)))
        }
    }
}
