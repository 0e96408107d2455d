import Narrators
import RaftSim
import Scenes
import TerminalUI

/// Chooses the words beside a node's log, the most important first.
struct NodeNotes: Localizing {
    let scene: Scene
    let node: SceneNode
    let cards: CardColumns
    let band: Band
    /// Whether its timer is a bar in the race, which has the digits too.
    let isRacing: Bool

    var l10n: Localizer { scene.l10n }

    /// - Parameter leftByFrame: the words that a snapshot's frame has had no room for.
    func notes(leftByFrame: [[String]]) -> [Note] {
        var notes: [Note] = repair + snapshots(leftByFrame: leftByFrame)
        if node.status.lastIndex == nil { notes.append(Note(forms("card.unknownLog"), .dim)) }
        if let note = node.note, note.isUrgent {
            notes.append(Note(note.forms, Ink(note.style), isVital: true))
        }
        if let request = node.request { notes.append(note(on: request)) }
        if let note = node.note, !note.isUrgent {
            // The cells show a conflict too, so the bare word would add nothing.
            let isShown: Bool = note.style == .logConflict
            var words = Note(
                isShown ? Array(note.forms.prefix(1)) : note.forms,
                node.isGray ? .gray : Ink(note.style))
            words.mayHideLine = !isShown
            notes.append(words)
        }
        // A page's captions refer to these.
        notes += (node.remarks + [node.snapshotContents]).map { Note($0, .text, isVital: true) }
        notes += sentSnapshots + waitingTimer
        if let range = node.undeletedEntries {
            let forms: [String] = forms("grid.undeleted", ["range": range.text(scene.glyphs)])
            notes.append(Note(forms, Ink(.noticeWarning)))
        }
        for var detail in selectedFields + heartbeat + lastSeen {
            // On a wire, it would be read as a part of a message.
            detail.mayHideLine = false
            notes.append(detail)
        }
        return notes.filter { !$0.forms.isEmpty }
    }

    private var repair: [Note] {
        if let dropped = node.dropped {
            let forms: [String] =
                forms("rows.deletedEntries", ["entries": l10n.entries(dropped.indices)])
                + forms("rows.deletedEntries", ["entries": dropped.indices.text(scene.glyphs)])
                .suffix(1)
                + forms("focus.dropped")
            return [Note(forms, Ink(.noticeError, .bold), isVital: true)]
        }
        guard let check = node.check else { return [] }
        // Without a base, there is no mark at the entry.
        let forms: [String] = band.base == nil ? check.summary : check.locatedAnswer
        return [Note(forms, Ink(check.style, .bold), isVital: true)]
    }

    private func snapshots(leftByFrame: [[String]]) -> [Note] {
        guard let progress = node.incomingSnapshot else {
            guard node.needsSnapshot else { return [] }
            // Attached code may still have the entries in memory, and send them.
            let forms: [String] = forms(
                node.status.isSimulated ? "snapshot.label.needed" : "card.farBehind")
            return [Note(forms, node.isGray ? .gray : Ink(.noticeWarning))]
        }
        let ink = Ink(progress.isInterrupted ? .linkCut : .messageSnapshot, .bold)
        let (attempt, format) = (progress.attempt, SnapshotFormatter(progress, l10n))
        guard attempt.hasReplacedLog else {
            let restart: [String] = progress.isInterrupted ? [] : format.restartLabels
            return leftByFrame.map { Note($0, ink, isVital: true) } + [Note(restart, .soft)]
        }
        let isUnloaded: Bool =
            !attempt.hasReplacedData && attempt.formerData != nil && !format.isLoading
        return [
            Note(format.labels, ink, isVital: true),
            Note(isUnloaded ? forms("data.notLoaded") : [], Ink(.noticeWarning)),
        ]
    }

    /// Several receivers share a snapshot.
    private var sentSnapshots: [Note] {
        guard let newest = node.sentSnapshots.last else { return [] }
        let stage: SnapshotAttempt.Stage = newest.attempt.stage
        let nodes: String = l10n.list(
            NodeSet(node.sentSnapshots.filter { $0.attempt.stage == stage }.map(\.attempt.receiver))
        )
        let names: [String] = [SnapshotFormatter(newest, l10n).name, say("snapshot.label.unnamed")]
        if stage > .generating {
            let addressed: [String] = names.map {
                say("snapshot.label.addressed", ["name": $0, "nodes": nodes])
            }
            let contents: [String] = newest.attempt.data.map(scene.dataFormatter.forms) ?? []
            return [Note(contents.map { "\(addressed[0]): \($0)" } + addressed, .soft)]
        }
        return [Note(forms("card.generating", ["nodes": nodes]), .soft)]
    }

    private func note(on request: UserRequest) -> Note {
        let ink: Ink =
            switch request.outcome {
            case .waiting, .forwarded: .text
            case .unknown, .refusal(.staleCommand): Ink(.noticeWarning, .bold)
            default: Ink(request.isSuccess ? .messageReplyOK : .messageReplyNo, .bold)
            }
        let format = UserRequestFormatter(request, l10n)
        guard request.isSuccess, !request.hasValue else {
            return Note(format.labels, ink, isVital: true)
        }
        // Beside an entry that is not committed, a bare OK would seem to confirm that.
        let hasOpenEntry: Bool = node.log.last > node.status.commit ?? 0
        let named: [String] = [format.labels[0], format.reply].map {
            say("card.replyTo", ["command": format.command, "reply": $0])
        }
        return Note(hasOpenEntry ? named : named.prefix(1) + format.labels, ink, isVital: true)
    }

    /// A simulated node that has crashed shows its disk. What attached code has saved is unknown.
    private var lastSeen: [Note] {
        let isRemembered: Bool =
            !node.status.isUp && !node.status.isSimulated && node.log.knownRange != nil
        return isRemembered ? [Note(forms("card.lastSeen"), .gray)] : []
    }

    /// What the card of the selected node has no room for.
    private var selectedFields: [Note] {
        guard scene.cursor.node == node.id, !scene.isFocused else { return [] }
        var notes: [Note] = []
        if cards.data == nil, let data = node.data {
            notes.append(Note(scene.dataFormatter.labeledForms(data.map), .soft))
        }
        if cards.vote == nil, let vote = node.voteText(l10n) { notes.append(Note([vote], .soft)) }
        if let timer = node.timer, timer.isElection, !timer.isWaiting, !scene.isMoving, !isRacing {
            let left: String = timer.text(l10n)
            let words = forms(
                timer.isManual ? "manual.timerLeft" : "page.timeoutIn", ["left": left])
            notes.append(Note(words, .soft))
        }
        return notes
    }

    /// With manual timeouts, a timer that has run out waits for the user.
    private var waitingTimer: [Note] {
        guard node.timer?.isWaiting == true else { return [] }
        return [Note(forms("manual.ranOut", ["key": l10n.key(.campaign)]), .soft)]
    }

    /// A leader has no election timer. The digits of its other timer would flicker while it plays.
    private var heartbeat: [Note] {
        guard let timer = node.timer, !timer.isElection, !scene.isMoving, !node.isGray,
            scene.isFocused || scene.cursor.node == node.id
        else { return [] }
        return [Note(forms("grid.heartbeatIn", ["left": timer.text(l10n)]), .dim)]
    }

    /// The leader's matchIndex and nextIndex for the node, while they say more than its log does.
    var progress: Note? {
        guard let progress = node.progress else { return nil }
        let isSelected: Bool = scene.cursor.row == node.id
        let isReachable: Bool = scene.sides.contains {
            $0.contains(node.id) && $0.contains(progress.leader)
        }
        guard isSelected || scene.hasProgress && isReachable && isBehind else { return nil }
        let (match, next) = (progress.indexes.match, progress.indexes.next)
        var forms: [String] = forms(
            l10n.wording == .tinykv ? "wire.labProgress" : "wire.progress",
            ["match": match, "next": next])
        if let owner = progress.owner { forms = forms.map { "\(l10n.name(owner)): \($0)" } }
        let isOfInterest: Bool = isSelected || node.isUnderRepair && node.status.isUp
        return Note(forms, isOfInterest ? Ink(.roleLeader) : .dim, isVital: isOfInterest)
    }

    /// In tight rows, the numbers of an ordinary write would crowd out its messages.
    private var isBehind: Bool {
        guard let missing = node.log.standing?.missing else { return node.isUnderRepair }
        return band.top != nil || node.isUnderRepair
            || missing.entries.lowerBound <= scene.committed && node.arrivingAppends.isEmpty
    }
}
