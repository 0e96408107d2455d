import Localization
import Narrators
import PictureParts
import RaftSim
import Scenes
import TerminalUI

/// Chooses the few words beside a node: its trouble, its tally, its vote, its snapshot or its
/// client.
struct SeatCaption: Localizing {
    private struct Line {
        /// The longest first.
        let forms: [Phrase]
        /// Whether it goes first if the slot has too few rows.
        var isMinor = false
    }

    let scene: Scene
    let node: SceneNode
    /// The size of its slot.
    let size: Size
    /// Whether the node's disc says its role.
    let isRoleShown: Bool

    var l10n: Localizer { scene.l10n }

    var lines: [Phrase] {
        let news: [Line] = failure + role + tally + snapshot + vote
        var shown: [Line] = (news + remarks + request + timer).filter {
            $0.forms.fitting(size.width, scene.glyphs) != nil
        }
        while shown.count > size.height, let minor = shown.lastIndex(where: { $0.isMinor }) {
            shown.remove(at: minor)
        }
        let phrases: [Phrase] = shown.prefix(size.height).compactMap {
            $0.forms.fitting(size.width, scene.glyphs)
        }
        guard node.emphasis == .nothing, node.failure == nil else { return phrases }
        return phrases.map { Phrase($0.parts.map { $0.text }.joined(), .gray) }
    }

    private func line(_ forms: [String], _ ink: Ink, isMinor: Bool = false) -> Line {
        Line(forms: forms.phrases(ink), isMinor: isMinor)
    }

    /// Two lines. In a slot of one row they are joined, or else the first stands alone.
    private func pair(_ first: [Phrase], _ second: [Phrase]) -> [Line] {
        guard size.height == 1 else { return [Line(forms: first), Line(forms: second)] }
        let joined: [Phrase] = first.flatMap { start in
            second.map { start + Phrase(" ", .text) + $0 } + [start]
        }
        return [Line(forms: joined + first)]
    }

    private var failure: [Line] {
        node.failure == nil ? [] : [line(forms("card.violated"), Ink(.noticeError, .bold))]
    }

    /// Beside small discs, the table of values names every role, so this only helps the eye. A
    /// crash or a freeze explains the other lines, so it never gives way to a client.
    private var role: [Line] {
        if node.isFrozen {
            // Without the word, a frozen leader's dark disc passes for a crashed one.
            let isLeader: Bool = node.status.role == .leader
            let yieldsToTally: Bool = size.height == 1 && !tally.isEmpty && !isLeader
            return [line(forms("nodes.frozen"), .soft, isMinor: yieldsToTally)]
        }
        guard !isRoleShown, node.status.role != .follower else { return [] }
        let style: StyleRole = scene.roleFill(of: node)?.style ?? node.role.style
        let ink = Ink(style, node.status.isUp ? .bold : [])
        return [line(node.role.forms, ink, isMinor: node.status.isUp)]
    }

    // MARK: Elections and commits

    private var tally: [Line] {
        let isLeader: Bool = scene.leaders.contains(node.id)
        let ofEntry: SceneTally? = isLeader ? scene.tally(ofLeader: node.id) : nil
        // Below a headline about its entry, a leader's votes would pass for acknowledgments.
        let isEntryTold: Bool = ofEntry != nil && scene.headlineIndex(at: node.id) != nil
        let own: Campaign? = scene.tabledCampaigns.last { $0.candidate == node.id }
        if let own, !isEntryTold,
            own.outcome == .running || own.outcome == .won && node.leadsOrCampaigns
        {
            let color = Ink(scene.roleFill(of: node)?.style ?? own.style)
            return lines(of: scene.tally(of: own), color)
        }
        return ofEntry.map { lines(of: $0, Ink(.roleLeader)) } ?? []
    }

    /// A count never stands without the name of its entry.
    private func lines(of tally: SceneTally, _ color: Ink) -> [Line] {
        let marks = TallyMarks(tally, color: color, isSubject: scene.isNamed(node.id), scene.glyphs)
        let named: [Phrase] = marks.namedForms(l10n)
        guard size.height > 1 else { return [Line(forms: marks.judgedForms(l10n) + named)] }
        guard named.fitting(size.width, scene.glyphs) != nil else {
            return [line(tally.subjectForms(l10n), color.bold), Line(forms: marks.forms)]
        }
        let verdict: [String] = tally.verdictForms(l10n)
        if size.height > 2, let shortest = verdict.last,
            verdict.fitting(size.width, scene.glyphs) == nil
        {
            let parts = TextMetrics.wrap(shortest, columns: size.width, glyphs: scene.glyphs)
            return [Line(forms: named)] + parts.map { line([$0], marks.verdictInk) }
        }
        return [Line(forms: named), line(verdict, marks.verdictInk)]
    }

    /// A vote matters while its candidate runs, or on a page that is about votes.
    private var vote: [Line] {
        guard let text = node.voteText(l10n) else { return [] }
        guard node.status.role == .follower else {
            return scene.isFocused && tally.isEmpty ? [line([text], .soft)] : []
        }
        if let style = scene.styleOfCandidate(backedBy: node) {
            let saving: [String] = scene.isSavingVote(node) ? forms("ring.savingVote") : []
            return [line([text], Ink(style)), line(saving, .dim, isMinor: true)]
        }
        return scene.isFocused ? [line([text], .text)] : []
    }

    /// A selected node, and a page that is about the timers, have their numbers.
    private var timer: [Line] {
        guard let timer = node.timer, timer.isElection else { return [] }
        if timer.isWaiting {
            return [line(forms("manual.ranOut", "key" => l10n.key(.campaign)), .soft)]
        }
        guard scene.isFocused || scene.cursor.node == node.id, !scene.isMoving else { return [] }
        let ink: Ink = scene.styleOfFirstTimer(at: node).map { Ink($0, [.solid, .bold]) } ?? .soft
        return [line([timer.text(l10n)], ink)]
    }

    // MARK: Snapshots, partitions and clients

    private var snapshot: [Line] {
        guard let progress = node.snapshotInNews else { return [] }
        let words = SnapshotWords(progress, l10n)
        let ink: Ink = words.ink.bold
        guard !progress.attempt.hasReplacedLog else { return [line(words.titles, ink)] }
        // In a single row, the boxes matter more than the snapshot's range. The reason for an
        // interruption is about another node, so it stays in the frame around the log.
        let named: [String] = size.height > 1 && !progress.isInterrupted ? words.titles : []
        return pair(
            (named + forms("snapshot.label.unnamed")).phrases(ink), words.bars(scene.glyphs))
    }

    private var request: [Line] {
        node.request.map { [Line(forms: RequestNote($0, at: node, l10n).forms)] } ?? []
    }

    /// A page's captions refer to these.
    private var remarks: [Line] {
        (node.remarks + [node.snapshotContents]).map { line($0, Ink.text.bold) }
    }
}
