import RaftSim

/// The fields of a message, in the order in which a page lists them.
package enum MessageField: CaseIterable, Hashable {
    case term, from, to, index, logTerm, entries, commit, reject, rejectHint
    case snapshot, snapshotTerm, members, digest
}

/// Formats the names and values of a message's fields.
package struct MessageFieldFormatter: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    package func name(_ field: MessageField, in kind: MessageKind) -> String {
        switch l10n.wording {
        case .paper: paperName(field, in: kind)
        case .etcd: codeName(field)
        case .tinykv: field == .rejectHint ? say("inspect.hintNotInTinykv") : codeName(field)
        }
    }

    private func codeName(_ field: MessageField) -> String {
        switch field {
        case .term: "Term"
        case .from: "From"
        case .to: "To"
        case .index: "Index"
        case .logTerm: "LogTerm"
        case .entries: "Entries"
        case .commit: "Commit"
        case .reject: "Reject"
        case .rejectHint: "RejectHint"
        case .snapshot: "Snapshot"
        case .snapshotTerm: "Metadata.Term"
        case .members: "ConfState"
        case .digest: "digest"
        }
    }

    private func paperName(_ field: MessageField, in kind: MessageKind) -> String {
        let isVote = kind == .vote || kind == .preVote
        switch field {
        case .term: return "term"
        case .from: return isVote ? "candidateId" : kind.isFromLeader ? "leaderId" : "from"
        case .to: return "to"
        case .index:
            switch kind.indexMeaning {
            case .last: return "lastLogIndex"
            case .answered: return "index"
            case .readable: return "readIndex"
            case .previous, .none: return "prevLogIndex"
            }
        case .logTerm:
            return isVote ? "lastLogTerm" : kind == .appendResponse ? "hintTerm" : "prevLogTerm"
        case .entries: return "entries[]"
        case .commit: return "leaderCommit"
        case .reject: return kind == .appendResponse ? "success" : "voteGranted"
        case .rejectHint: return "hint"
        case .snapshot: return "lastIncludedIndex"
        case .snapshotTerm: return "lastIncludedTerm"
        case .members: return "members"
        case .digest: return "digest"
        }
    }

    package func value(_ field: MessageField, of message: Message) -> String {
        switch field {
        case .term: "\(message.term)"
        case .from: l10n.name(message.from)
        case .to: l10n.name(message.to)
        case .index: "\(message.index)"
        case .logTerm: "\(message.logTerm)"
        case .entries: "\(message.entries.count)"
        case .commit: "\(message.commit)"
        case .reject: l10n.wording == .paper ? literal(!message.reject) : literal(message.reject)
        case .rejectHint: "\(message.rejectHint)"
        case .snapshot: message.snapshot.map { "\($0.position.index)" } ?? ""
        case .snapshotTerm: message.snapshot.map { "\($0.position.term)" } ?? ""
        case .members: message.snapshot.map { l10n.list($0.configuration.members) } ?? ""
        case .digest: message.snapshot.map { String($0.digest, radix: 16) } ?? ""
        }
    }

    /// The known fields of a message that an adapter or a log reports, under the paper's names.
    package func known(of flight: Flight) -> [(field: MessageField, name: String, value: String)] {
        guard let fields = flight.fields else { return [] }
        let kind = flight.message.kind
        let isSnapshot = kind == .snapshot
        // Some libraries send the same struct for every kind, with zeros in the unused fields.
        let hasIndex = isSnapshot || kind.indexMeaning != .none && fields.name == nil
        let all: [(MessageField, String?)] = [
            (.term, fields.term.map { "\($0)" }),
            (.from, kind.isFromLeader || kind == .vote ? l10n.name(flight.message.from) : nil),
            (
                .reject,
                kind.isResponse && kind != .heartbeatResponse ? fields.isSuccess.map(literal) : nil
            ),
            (isSnapshot ? .snapshot : .index, hasIndex ? fields.index.map { "\($0)" } : nil),
            (
                isSnapshot ? .snapshotTerm : .logTerm,
                hasIndex && !kind.isResponse ? fields.logTerm.map { "\($0)" } : nil
            ),
            (.entries, kind == .append ? fields.count.map { "\($0)" } : nil),
            (.commit, kind == .append || kind == .heartbeat ? fields.commit.map { "\($0)" } : nil),
        ]
        return all.compactMap { field, value in
            value.map { (field, paperName(field, in: kind), $0) }
        }
    }

    /// The same in one line: `term 2, voteGranted false`.
    package func list(of flight: Flight) -> String {
        known(of: flight).filter { $0.field != .from }.map { "\($0.name) \($0.value)" }
            .joined(separator: ", ")
    }

    private func literal(_ isTrue: Bool) -> String { isTrue ? "true" : "false" }
}
