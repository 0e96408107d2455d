import Localization
import RaftSim

/// Writes the last pages of a story that ends in an invariant violation.
struct VerdictNarrator: Localizing {
    let l10n: Localizer
    let violation: Violation
    let world: Simulation
    let access: SimulatorAccess
    private var phrases: StoryPhrases { StoryPhrases(l10n) }

    /// The last pages of a story: what is wrong now, without the screen's short forms.
    func pages(_ context: StoryContext) -> [[String]] {
        let action =
            simplified() ?? expanded(ViolationNarrator(l10n, violation: violation).details())
        let wrong = [say("tale.broken", "deed" => action)]
        return [logContents(), wrong]
            + (context.isStory ? [] : [[BugNarrator(l10n).invariantStatement(of: violation)]])
    }

    /// What each log has at the index in question, where the story is about logs.
    private func logContents() -> [String] {
        let aboutLogs: [Invariant] = [
            .logMatching, .stateMachineSafety, .leaderCompleteness, .matchIsDurable,
            .electableIsComplete,
        ]
        let index = violation.contestedIndex
        // If a node's disk contradicts its memory, these two checks have found the fault on disk.
        let isOnDisk =
            [.logMatching, .matchIsDurable].contains(violation.invariant)
            && [violation.node, violation.other].compactMap(world.node).contains { node in
                let stored = node.peer(access).disk.raft.durable.entries.term(at: index)
                return stored != nil && stored != node.peer(access).raft.log.entries.term(at: index)
            }
        let logs = world.nodes.map {
            isOnDisk ? $0.peer(access).disk.raft.durable.entries : $0.peer(access).raft.log.entries
        }
        guard aboutLogs.contains(violation.invariant), logs.count <= 5,
            logs.allSatisfy({ $0.base.index < index })
        else { return [] }
        let contents: [String] = logs.map { log in
            guard let term = log.term(at: index) else { return say("tale.there.nothing") }
            guard let payload = log.payload(at: Position(index: index, term: term)) else {
                let isChange = log[index].change != nil
                return say(isChange ? "tale.there.change" : "tale.there.empty", "term" => term)
            }
            return say("tale.there.command", "command" => phrases.quoted(payload), "term" => term)
        }
        // Nodes with the same entry share a sentence.
        let sentences = contents.uniqued().map { entry in
            let same = zip(world.nodes, contents).filter { $0.1 == entry }.map { $0.0.id }
            return say(
                "tale.has", count: same.count,
                "nodes" => l10n.series(NodeSet(same)), "entry" => entry)
        }
        return [say(isOnDisk ? "tale.lookAtDisks" : "tale.lookAtLogs", "index" => index)]
            + sentences
    }

    /// A plainer sentence for a violation whose usual one assumes too much; otherwise nil.
    private func simplified() -> String? {
        let action: StoryAction? =
            switch violation.breach {
            case .term(let breach): simplified(breach)
            case .commit(let breach): simplified(breach)
            case .store(let breach): simplified(breach)
            case .answer(let breach): simplified(breach)
            case .members(let breach): simplified(breach)
            case .leading(let breach): simplified(breach)
            case .index(.commitBeyondLog(let last)):
                StoryAction(last > 0 ? "commitBeyondLog" : "commitWithoutLog", ["last" => last])
            case .log(.differs(let own, let theirs)) where violation.other != .none:
                StoryAction(
                    "logsDiffer", ["first" => own.index, "own" => own.term, "theirs" => theirs])
            case .index, .log: nil
            }
        guard let action else { return nil }
        let (index, term) = (violation.position.index, violation.position.term)
        let payload: [UInt8]? =
            world.nodes.compactMap {
                $0.peer(access).raft.log.entries.payload(at: violation.position)
            }
            .first
        let location = say("tale.place", "index" => index, "term" => term)
        let entry = payload.map {
            say("tale.entryWith", "index" => index, "command" => phrases.quoted($0))
        }
        let always: [MessageArgument] = [
            "node" => violation.node, "other" => violation.other, "index" => index, "term" => term,
            "place" => location, "entry" => entry ?? location,
        ]
        let phrase = MessageKey(stringLiteral: "tale.verdict.\(action.name)")
        return say(phrase, count: nil, action.values + Array(always))
    }

    private func simplified(_ breach: TermBreach) -> StoryAction? {
        switch breach {
        case .wentBack(let from, let to, _):
            StoryAction("termWentBack", ["from" => from, "to" => to])
        case .forgotten(let now): StoryAction("termForgotten", ["now" => now])
        case .ledByFew(let votes, _, _) where votes.isEmpty: StoryAction("noVoteStored")
        case .ledByFew(let votes, let voters, let lack):
            StoryAction("votes.\(lack)", ["votes" => l10n.series(votes), "voters" => voters])
        default: nil
        }
    }

    private func simplified(_ breach: CommitBreach) -> StoryAction? {
        switch breach {
        case .countedMissing: return StoryAction("counted")
        case .missingAtLeader: return StoryAction("leaderLacks")
        case .ofAnother(let own)
        where own.index == violation.position.index && own.term != violation.position.term:
            return StoryAction("commitsOther", ["own" => own.term])
        case .missingAtElectable(let all) where all.count > 1:
            let last = world.nodes[violation.node.arrayIndex].peer(access).raft.log.entries.last
            let voters = all.subtracting([violation.node])
            let isLater = voters.allSatisfy {
                world.nodes[$0.arrayIndex].peer(access).raft.log.entries.last.term < last.term
            }
            return StoryAction(
                isLater ? "electableByTerm" : "electable",
                ["voters" => l10n.series(voters), "last" => last.term])
        case .heldByFew(let holders, let voters, let lack)
        where !holders.isEmpty && (lack == .voters || lack == .disk):
            return StoryAction(
                "heldByFew",
                ["holders" => l10n.series(holders), "few" => holders.count, "voters" => voters])
        default: return nil
        }
    }

    private func simplified(_ breach: LeadingBreach) -> StoryAction? {
        let tick = world.options.tick
        let first = world.nodes[violation.node.arrayIndex].peer(access).raft.log.entries.firstIndex
        return switch breach {
        case .inVain(let times): StoryAction("inVain", ["times" => times])
        case .unheard(let ticks, _): StoryAction("unheard", ["span" => tick * ticks])
        case .windowExceeded(let open, let limit):
            StoryAction("window", ["open" => open, "limit" => limit])
        case .olderSnapshot(let chosen):
            StoryAction(
                first > violation.position.index + 1 ? "snapshotGap" : "olderSnapshot",
                ["chosen" => chosen, "first" => first])
        case .steppedDown(let heard):
            StoryAction(
                "steppedDown", ["heard" => l10n.series(heard.subtracting([violation.node]))])
        }
    }

    private func withoutOld(_ voters: NodeSet, _ old: NodeSet) -> StoryAction {
        let unaware = old.subtracting(voters).filter { id in
            guard let raft = world.node(id)?.peer(access).raft else { return false }
            return raft.configuration.voters == old && raft.log.committed < violation.position.index
        }
        let rivals = NodeSet(unaware)
        return StoryAction(
            Quorum(of: Configuration(voters: old)).isReached(by: rivals)
                ? "withoutOldApart" : "withoutOld",
            [
                "voters" => l10n.series(voters), "old" => l10n.series(old),
                "rivals" => l10n.series(rivals),
            ])
    }

    private func simplified(_ breach: MemberBreach) -> StoryAction? {
        switch breach {
        case .withoutOld(let voters, let old): withoutOld(voters, old)
        case .staleRead: StoryAction("staleRead")
        case .orderedTooEarly: StoryAction("tooEarly")
        case .secondChange(let first): StoryAction("secondChange", ["first" => first])
        case .others(let voters, let expected) where voters != expected:
            StoryAction(
                "otherVoters",
                [
                    "voters" => phrases.clause(voters: voters),
                    "expected" => phrases.clause(voters: expected),
                ])
        default: nil
        }
    }

    private func simplified(_ breach: AnswerBreach) -> StoryAction? {
        let log = world.nodes[violation.node.arrayIndex].peer(access).raft.log.entries
        let isReplaced =
            log.term(at: violation.position.index).map { $0 != violation.position.term } ?? false
        let (name, number): (String?, Int) =
            switch breach {
            case .stale(let number, _): ("staleAnswer", number)
            case .never(let number): (isReplaced ? "neverAnswered" : nil, number)
            case .uncommitted(let number): (isReplaced ? "overwritten" : "uncommitted", number)
            case .other(let number, _): ("readOther", number)
            case .unordered(let number, _): ("unordered", number)
            case .again(let number), .voided(let number): (nil, number)
            }
        guard let name, let request = world.requests.record(number) else { return nil }
        return StoryAction(name, ["command" => phrases.quoted(request.payload)])
    }

    private func simplified(_ breach: StoreBreach) -> StoryAction? {
        switch breach {
        case .dataDiffers(let isOnDisk): wrongData(isOnDisk: isOnDisk)
        case .entriesLeftBehind(let through): StoryAction("leftBehind", ["through" => through])
        case .truncatedBeyondApplied(let applied):
            StoryAction(
                "truncatedBeyondApplied",
                ["applied" => applied, "first" => violation.position.index + 1])
        case .deletedUntruncated(let truncated):
            StoryAction(
                "deletedUntruncated",
                [
                    "first" => truncated + 1,
                    "entries" => phrases.entries(truncated + 1, violation.position.index),
                ])
        case .lastNotKept(let noted) where noted.index == violation.position.index:
            StoryAction("lastTerm", ["noted" => noted.term])
        case .cannotStart(.appliedBeyondCommit(let applied, let commit)):
            StoryAction("appliedBeyondCommit", ["applied" => applied, "commit" => commit])
        case .cannotStart(.lastBelowApplied(let last, let applied)):
            StoryAction(
                last > 0 ? "appliedBeyondLog" : "appliedWithoutLog",
                ["applied" => applied, "last" => last])
        case .standsStill(.snapshots): StoryAction("snapshots")
        case .standsStill(.transfer): StoryAction("transfer")
        default: nil
        }
    }

    /// Describes wrong data, next to the data of another node with the same applied index, if any.
    private func wrongData(isOnDisk: Bool) -> StoryAction {
        let peer = world.nodes[violation.node.arrayIndex].peer(access)
        let data = isOnDisk ? peer.disk.keyValue.durable.data : peer.machine.data
        let own = phrases.contents(of: data)
        let twin = world.nodes.first {
            $0.id != violation.node && $0.isUp
                && $0.peer(access).machine.position.index == violation.position.index
        }
        guard let twin else {
            return StoryAction(isOnDisk ? "dataOnDisk" : "data", ["data" => own])
        }
        let theirs = phrases.contents(of: twin.peer(access).machine.data)
        if own != theirs {
            return StoryAction(
                isOnDisk ? "dataOnDiskBeside" : "dataBeside",
                ["data" => own, "twin" => twin.id, "theirs" => theirs])
        }
        let forgets = data.sessions.all.count < twin.peer(access).machine.data.sessions.all.count
        return StoryAction(
            forgets ? "sessions" : isOnDisk ? "dataOnDisk" : "data",
            ["data" => own, "twin" => twin.id])
    }

    /// Expands `2 t3` to `entry 2 of term 3`, `n1 n2` to `n1 and n2`, and `r1` to its command.
    private func expanded(_ text: String) -> String {
        var tokens: [String] = []
        // The nodes at the end of `tokens`, while more may follow.
        var nodes: [String] = []
        for word in text.split(separator: " ") {
            let digits = word.dropFirst().prefix { $0.isNumber }
            let rest = word.dropFirst(1 + digits.count)
            if word.hasPrefix("n"), !digits.isEmpty {
                if !nodes.isEmpty { tokens.removeLast() }
                nodes.append(String(word))
                tokens.append(l10n.series(nodes))
                if !rest.isEmpty { nodes = [] }
                continue
            }
            nodes = []
            if word.hasPrefix("r"), let request = Int(digits).flatMap(world.requests.record) {
                tokens.append(phrases.quoted(request.payload) + rest)
            } else if word.hasPrefix("t"), !digits.isEmpty, let index = Int(tokens.last ?? "") {
                let location = say("tale.place", "index" => index, "term" => String(digits))
                tokens.removeLast()
                if let last = tokens.last, location.hasPrefix(last + " ") { tokens.removeLast() }
                tokens.append(location + rest)
            } else {
                tokens.append(String(word))
            }
        }
        return tokens.joined(separator: " ")
    }
}
