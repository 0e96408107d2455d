import Localization
import Narrators
import RaftSim
import TerminalUI

/// What a focused page adds to a scene: words beside its nodes, and a line below them.
struct PageNotes: Localizing {
    let page: FocusedPage
    let cluster: ClusterOverview
    let l10n: Localizer

    /// The notes on one node, each with its forms from long to short.
    func notes(on node: NodeState, _ glyphs: Glyphs) -> [[String]] {
        var notes: [[String]] = []
        if page.shows(.progress), let known = cluster.progress(of: node.id)?.progress {
            let request = cluster.world.network.flightsInOrder.map { $0.message }.last {
                $0.to == node.id && $0.kind == .append
            }
            if l10n.wording == .tinykv {
                notes.append(
                    forms("focus.labProgress", "match" => known.match, "next" => known.next))
            } else if page.shows(.messages), let request {
                notes.append(
                    forms("focus.probe", "next" => known.next, "previous" => request.index))
            } else {
                notes.append(forms("focus.progress", "match" => known.match, "next" => known.next))
            }
        }
        if let new = page.newEntries(of: node) {
            notes.append(forms("focus.appended", count: new.count, "range" => new.text(glyphs)))
        }
        if page.shows(.values), node.isUp, let data = peer(node)?.machine.data, data.count > 0 {
            let pairs: [String] = DataFormatter(l10n, naming: []).formsNamingKeys(data)
            notes.append(pairs.map { say("data.labeled", "data" => $0) })
        }
        if page.shows(.config), case let members = cluster.members, members.isJoint {
            notes.append(
                halves { $0.voters.contains(node.id) }.map { [say("focus.in", "halves" => $0)] }
                    ?? [])
        }
        return notes
    }

    /// The fields that decide what a follower's newest message does, under TinyKV's names.
    func fieldsInFlight(at id: NodeID) -> [String] {
        guard page.shows(.progress), page.shows(.messages), l10n.wording == .tinykv,
            cluster.progress(of: id) != nil
        else { return [] }
        let messages = cluster.world.network.flightsInOrder.map { $0.message }
        guard let message = messages.last(where: { $0.to == id || $0.from == id }) else {
            return []
        }
        switch message.kind {
        case .append:
            return forms(
                "focus.labAppend",
                "index" => message.index, "term" => message.logTerm, "commit" => message.commit)
        case .heartbeat: return forms("focus.labHeartbeat", "commit" => message.commit)
        default: return message.reject ? forms("focus.labReject") : []
        }
    }

    /// The forms of what a node's snapshot holds; empty unless the page is about values.
    func snapshotContents(of node: NodeState) -> [String] {
        guard page.shows(.values),
            let file = peer(node)?.disk.files.last(where: { $0.position == node.log?.base }),
            !file.data.isEmpty
        else { return [] }
        return DataFormatter(l10n, naming: []).forms(file.data).flatMap {
            forms("focus.snapshot", "pairs" => $0)
        }
    }

    /// The end of the footnote, if the rest only leads up to it: the outcome of one request.
    var footnoteSubject: String? { page.shows(.client) ? subjectRequest.map(outcome) : nil }

    /// The only request among the page's entries; nil if there are several. On a page that names
    /// none of their entries, it is the one that was sent or answered last.
    private var subjectRequest: RequestRecord? {
        let named: [RequestRecord] = recentRequests.filter { request in
            request.position.map { page.focus.entries?.contains($0.index) == true } ?? false
        }
        guard named.isEmpty else { return named.count == 1 ? named[0] : nil }
        return recentRequests.max {
            ($0.answeredAt ?? $0.sentAt, $0.number) < ($1.answeredAt ?? $1.sentAt, $1.number)
        }
    }

    private var recentRequests: [RequestRecord] { cluster.world.requests.records.suffix(5) }

    /// The forms of the line below the table: what the clients were told, or who is a majority.
    var footnote: [String] {
        if page.shows(.client) {
            // The subject comes last, so that the shorter forms keep it.
            let subject: RequestRecord? = subjectRequest
            let others: [RequestRecord] = recentRequests.filter { $0.number != subject?.number }
            let requests: [String] = (others + [subject].compactMap { $0 }).map(outcome)
            return requests.indices.map {
                say("focus.client", "requests" => requests[$0...].joined(separator: ", "))
            }
        }
        guard page.shows(.config) else { return [] }
        guard cluster.members.isJoint else {
            return [say("focus.voters", "nodes" => l10n.list(cluster.quorum.voters))]
        }
        let sides = cluster.groups.compactMap { side in
            halves { $0.isReached(by: cluster.world.side(of: side).runningVoters) }.map {
                say("focus.majorityOf", "nodes" => l10n.list(side), "halves" => $0)
            }
        }
        return cluster.groups.count > 1 && page.shows(.quorum)
            ? [sides.joined(separator: "    ")] : []
    }

    private func outcome(of request: RequestRecord) -> String {
        let format = CommandFormatter(l10n)
        let command = format.short(request.payload)
        switch request.answer {
        case nil: return say("focus.waiting", "command" => command)
        case .result:
            guard let value = request.replies.compactMap(format.result).first else {
                return say("focus.done", "command" => command)
            }
            return say("focus.returned", "command" => command, "answer" => value)
        case let error? where l10n.wording == .tinykv:
            return say("focus.returned", "command" => command, "answer" => format.answer(error))
        default: return say("focus.failed", "command" => command)
        }
    }

    /// Names the halves of a joint configuration that pass a test; nil if neither does.
    private func halves(where test: (Majority) -> Bool) -> String? {
        let names =
            (cluster.quorum.outgoing.map(test) == true ? [say("focus.old")] : [])
            + (test(cluster.quorum.incoming) ? [say("focus.new")] : [])
        return names.isEmpty ? nil : l10n.series(names)
    }

    private func peer(_ node: NodeState) -> Peer? { cluster.world.node(node.id)?.simulatedPeer }
}
