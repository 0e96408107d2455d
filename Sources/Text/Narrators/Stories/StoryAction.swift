import Localization
import RaftSim

/// Something that a node does; nodes that do the same at once share a sentence.
struct StoryAction {
    let name: String
    let values: [MessageArgument]
    /// Whether this action is left out unless a bug shows in it.
    let isAside: Bool
    /// The key for comparing two runs, if the sentence has details that may differ incidentally.
    let comparisonKey: String?
    let claim: StoryClaim

    init(
        _ name: String, _ values: [MessageArgument] = [], isAside: Bool = false,
        gist: String? = nil,
        claim: StoryClaim = .other
    ) {
        (self.name, self.values, self.isAside) = (name, Array(values), isAside)
        (self.comparisonKey, self.claim) = (gist, claim)
    }

    var key: MessageKey { MessageKey(stringLiteral: "tale.deed.\(name)") }
}

/// What a story's sentence asserts about the nodes that it names. `StoryCondenser` merges sentences
/// by their claims, and a test checks each claim against the world at the sentence's step.
enum StoryClaim: Equatable {
    /// A node times out, while a leader or else a candidate can reach it.
    case timeout(NodeID, reachedBy: Role?)
    case campaign(Term)
    /// A denied vote, with the candidate and the term.
    case refusal(NodeID, Term)
    /// A vote request is ignored, by the leader itself or by a node that follows it.
    case lease(isOwn: Bool)
    case win(Term, voters: NodeSet)
    case defeat(Term)
    case deposed(by: Term)
    /// The node leads, although another node is in this later term.
    case staleLeader(newest: Term)
    /// The empty entry of a new leader, by its name in the story.
    case opening(String)
    /// A client sends a command.
    case order(String)
    case request(String, Position)
    case copy(through: Position)
    case commit(from: LogIndex, to: Position, holders: NodeSet)
    /// The leader has this entry, but does not know whether it is committed.
    case heldBack(Position)
    /// A leader's entry comes too late.
    case rejection(NodeID, Position)
    case removal(from: Position, through: LogIndex)
    /// The leader has compacted the entry at a follower's nextIndex.
    case compacted(LogIndex)
    case crash(CrashLoss)
    /// A crash loses writes, none of them with an entry, a term or a vote.
    case lostWrites(Int)
    /// One node is isolated, and the node that was isolated before rejoins the others.
    case isolation(NodeSet, rejoining: NodeSet)
    /// A message does not get through.
    case loss
    /// A slow node handles the messages that were queued.
    case backlog
    /// Nothing more than its event or its command says.
    case other
}
