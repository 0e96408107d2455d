import AttachCore
import Localization
import Narrators
import RaftCore

/// Says what a stalled cluster failed to do, and what its nodes did instead.
struct StallNarrator: Localizing {
    let l10n: Localizer

    private var messages: MessageDescription { MessageDescription(l10n: l10n) }

    func sentences(_ stall: Stall) -> [String] {
        // The other causes are only its consequences.
        if !stall.blocked.isEmpty { return sentences(stall.blocked) + [headline(stall)] }
        if let index = stall.slowlyReached {
            // Requests that look alike have carried different entries.
            let causes = stall.causes.filter { if case .repeated = $0 { false } else { true } }
            return [headline(stall), say("attach.stall.slow", "index" => index)]
                + causes.map(sentence)
        }
        let causes: [String] = stall.causes.map(sentence)
        guard let milliseconds = stall.observedAt else { return [headline(stall)] + causes }
        let time = (Double(milliseconds) / 1_000).fixed(3) + " s"
        return [headline(stall), say("attach.deadline.passed", "time" => time)]
            + (causes.isEmpty ? [] : [say("attach.deadline.situation", "time" => time)] + causes)
    }

    /// Who demands the progress: Raft, Raftarium, or a test of the lab.
    func rule(_ stall: Stall) -> String {
        if stall.slowlyReached != nil { return say("attach.deadline.own") }
        guard let test = stall.labTest else { return say("attach.progressRule") }
        return stall.goal == .catchUp
            ? say("attach.deadline.catchUp", "test" => test)
            : say("attach.deadline.agreement", "test" => test)
    }

    /// Such as "10 s" or "0.35 s".
    static func seconds(_ milliseconds: Int) -> String {
        let digits = milliseconds % 1_000 == 0 ? 0 : milliseconds >= 1_000 ? 1 : 2
        return (Double(milliseconds) / 1_000).fixed(digits) + " s"
    }

    private func sentences(_ blocked: [BlockedNode]) -> [String] {
        let first: BlockedNode = blocked[0]
        let last: BlockedNode = blocked[blocked.count - 1]
        let isCycle: Bool = blocked.count > 1 && last.blockage.callee == Int(first.node.rawValue)
        let node = first.node.description
        let message = first.blockage.message
        let cause: String =
            isCycle
            ? say(
                "attach.cause.lockCycle",
                "node" => node, "other" => "\(last.node)", "message" => message)
            : say("attach.cause.lockHeld", "node" => node, "message" => message)
        return [cause]
            + blocked.dropFirst().map {
                say(
                    "attach.cause.calleeBlocked",
                    "node" => "\($0.node)", "message" => $0.blockage.message)
            }
    }

    private func headline(_ stall: Stall) -> String {
        let (time, nodes) = (StallNarrator.seconds(stall.milliseconds), l10n.series(stall.behind))
        let what: String =
            switch stall.goal {
            case _ where stall.isCircling: say("attach.stall.circling", "time" => time)
            case .election: say("attach.stall.election", "time" => time)
            case .newCommand, .promptAgreement:
                say("attach.stall.newCommand", "nodes" => nodes, "time" => time)
            case .pendingEntry:
                say("attach.stall.pendingEntry", "index" => stall.index, "time" => time)
            case .applying: say("attach.stall.applying", "nodes" => nodes, "time" => time)
            case .stableLeader: say("attach.stall.stableLeader", "time" => time)
            case .heartbeats: say("attach.stall.heartbeats", "nodes" => nodes)
            case .catchUp: say("attach.stall.catchUp", "nodes" => nodes, "time" => time)
            }
        return stall.group.isEmpty
            ? say("attach.stall.inCluster", "what" => what)
            : say("attach.stall.inMajority", "what" => what, "nodes" => l10n.series(stall.group))
    }

    private func sentence(_ cause: Stall.Cause) -> String {
        switch cause {
        case .busy(let node): say("attach.cause.busy", "node" => "\(node)")
        case .leadsUnannounced(let node): say("attach.cause.leadsUnannounced", "node" => "\(node)")
        case .neverCampaigned(let nodes):
            say("attach.cause.neverCampaigned", "nodes" => l10n.series(nodes))
        case .votesIgnored(let candidate, let term, let voters):
            say(
                "attach.cause.votesIgnored",
                "node" => "\(candidate)", "term" => term, "voters" => l10n.series(voters))
        case .neverAsked(let candidate, let voter, let blocker):
            say("attach.cause.neverAsked", "node" => "\(candidate)", "other" => "\(voter)")
                + blocked(candidate, by: blocker)
        case .refused(let refusal): sentence(refusal)
        case .splitVotes(let terms): say("attach.cause.splitVotes", "terms" => terms)
        case .leadersChanged(let count): say("attach.cause.leadersChanged", "terms" => count)
        case .noHeartbeats: say("attach.cause.noHeartbeats")
        case .silent(let leader, let follower, let milliseconds, let blocker):
            say(
                "attach.cause.silent",
                "node" => "\(leader)", "other" => "\(follower)",
                "time" => StallNarrator.seconds(milliseconds))
                + blocked(leader, by: blocker)
        case .impatient(let follower, let leader, let milliseconds):
            say(
                "attach.cause.impatient",
                "node" => "\(follower)", "other" => "\(leader)",
                "time" => StallNarrator.seconds(milliseconds))
        case .repeated(let request, let times, let reply, let unanswered):
            repetition(of: request, times, reply, unanswered)
        default: replicationSentence(cause)
        }
    }

    private func replicationSentence(_ cause: Stall.Cause) -> String {
        switch cause {
        case .crawled(let leader, let follower, let from, let to, let requests):
            say(
                "attach.cause.crawled",
                "node" => "\(leader)", "other" => "\(follower)", "from" => from, "to" => to,
                "requests" => requests)
        case .behind(let follower, let own, let conflict, let last, let next):
            [
                say("attach.cause.behind", "node" => "\(follower)", "own" => own, "last" => last),
                conflict.map { say("attach.cause.conflict", "index" => $0) },
                next.map { say("attach.cause.next", "node" => "\(follower)", "next" => $0) },
            ].compactMap(\.self).joined(separator: " ")
        case .storedButNotApplied(let leader, let index, let holders):
            say(
                "attach.cause.storedButNotApplied",
                "node" => "\(leader)", "index" => index, "holders" => l10n.series(holders))
        case .compacted(let follower, let base, let previous):
            say(
                "attach.cause.compacted", "node" => "\(follower)", "base" => base,
                "index" => previous)
        case .notAccepted(let leader): say("attach.cause.notAccepted", "node" => "\(leader)")
        case .stillCandidate(let node): say("attach.cause.stillCandidate", "node" => "\(node)")
        case .notAppended(let leader): say("attach.cause.notAppended", "node" => "\(leader)")
        case .notCommitted(let leader, let index, let holders, let commit, let match):
            say(
                "attach.cause.notCommitted",
                "node" => "\(leader)", "index" => index, "holders" => l10n.series(holders),
                "commit" => commit)
                + matchIndexes(match, of: holders.subtracting([leader]))
        case .commitNotLearned(let follower, let commit, let leaderCommit, let actual):
            say(
                "attach.cause.commitNotLearned",
                "node" => "\(follower)", "commit" => commit, "actual" => actual)
                + lastRequest(with: leaderCommit)
        case .notApplied(let node, let commit, let applied):
            say(
                "attach.cause.notApplied",
                "node" => "\(node)", "commit" => commit, "applied" => applied)
        case .busy, .leadsUnannounced, .neverCampaigned, .votesIgnored, .neverAsked, .refused,
            .splitVotes, .leadersChanged, .noHeartbeats, .silent, .impatient, .repeated:
            sentence(cause)
        }
    }

    private func repetition(
        of request: MessageInFlight, _ times: Int, _ reply: NodeMessage?, _ unanswered: Int
    )
        -> String
    {
        let (from, to) = (request.from.description, request.to.description)
        let sent = say(
            "attach.cause.repeated", count: times,
            "node" => from, "other" => to, "message" => messages.text(request.message))
        guard let reply else { return sent }
        let answer = say("attach.cause.answer", "node" => to, "message" => messages.text(reply))
        // The last few requests may still be in flight.
        guard unanswered > 3 else { return "\(sent) \(answer)" }
        return "\(sent) \(answer) " + say("attach.cause.unanswered", "requests" => unanswered)
    }

    private func lastRequest(with leaderCommit: Int?) -> String {
        leaderCommit.map { " " + say("attach.cause.leaderCommit", "commit" => $0) } ?? ""
    }

    private func blocked(_ node: NodeID, by blocker: NodeID?) -> String {
        blocker.map { " " + say("attach.cause.blocked", "node" => "\(node)", "other" => "\($0)") }
            ?? ""
    }

    private func matchIndexes(_ match: [Int], of nodes: NodeSet) -> String {
        let values: [String] = nodes.filter { match.indices.contains($0.arrayIndex) }.map {
            say("attach.cause.matchOf", "index" => match[$0.arrayIndex], "node" => "\($0)")
        }
        return values.isEmpty
            ? "" : " " + say("attach.cause.match", "values" => l10n.series(values))
    }

    private func sentence(_ refusal: Stall.Refusal) -> String {
        let voter = refusal.voter.description
        let first = say(
            "attach.cause.refused", count: refusal.times,
            "node" => voter, "other" => "\(refusal.candidate)",
            "message" => messages.text(refusal.request))
        guard let state = refusal.state else { return first }
        let vote = state.vote.map { $0 == .none ? say("attach.cause.noVote") : $0.description }
        let lastTerm = state.log.flatMap { $0.terms.last ?? $0.baseTerm }
        let values: [String?] = [
            "currentTerm \(state.term)", vote.map { "votedFor \($0)" },
            state.log.map { "lastLogIndex \($0.lastIndex)" }, lastTerm.map { "lastLogTerm \($0)" },
        ]
        return first + " "
            + say(
                "attach.cause.voterState",
                "node" => voter, "values" => l10n.series(values.compactMap(\.self)))
    }
}
