import Narrators
import RaftSim

/// Finds out whether a caption names a number of the picture that a revision has changed.
struct CaptionNumbers {
    /// The clusters at the caption, before and after the revision.
    let old: Simulation
    let new: Simulation
    /// The cluster at the edit. The indexes and messages that it has can't have moved.
    let kept: Simulation
    let l10n: Localizer

    /// The words for what a picture counts. A caption may count it without a digit, as in "the
    /// first chunk" or "the last vote".
    private static let chunkWords = ["chunk", "块"]
    private static let voteWords = ["vote", "票"]

    func haveChanged(in caption: String) -> Bool {
        let words: [Substring] = Self.words(in: caption)
        let lowercased: String = caption.lowercased()
        if Self.chunkWords.contains(where: lowercased.containsSubstring), old.chunks != new.chunks {
            return true
        }
        if Self.voteWords.contains(where: lowercased.containsSubstring), old.tallies != new.tallies
        {
            return true
        }
        let clock: String = l10n.time(old.now)
        if caption.containsSubstring(String(clock.dropLast())), clock != l10n.time(new.now) {
            return true
        }
        if words.contains(where: isRenumberedMessage) { return true }
        return Self.numbers(among: words, of: caption).contains { number in
            number.isTerm ? hasChanged(term: number.value) : hasMoved(index: number.value)
        }
    }

    /// Whether the cluster is in another term now, or a node has left this one.
    private func hasChanged(term: Term) -> Bool {
        old.currentTerm != new.currentTerm
            || zip(old.states, new.states).contains { $0.term == term && $1.term != term }
    }

    /// Whether the index stands for another entry now, or a node's marker has left it.
    private func hasMoved(index: LogIndex) -> Bool {
        let isInsertedBefore: Bool =
            index > kept.highestIndex && index <= old.highestIndex
            && new.highestIndex != old.highestIndex
        return isInsertedBefore
            || zip(old.markedIndexes, new.markedIndexes).contains { $0 == index && $1 != index }
    }

    /// Whether a word such as `m12` may be another message now.
    private func isRenumberedMessage(_ word: Substring) -> Bool {
        guard word.first == "m", let number = Int(word.dropFirst()) else { return false }
        return number > kept.network.sentCount && old.network.sentCount != new.network.sentCount
    }

    private static func words(in caption: String) -> [Substring] {
        let english = caption.lowercased().replacing("任期", with: " term ").replacing("’", with: "'")
        return english.split { character in
            let isInWord: Bool =
                character.isLetter || character.isNumber || "='".contains(character)
            return !(character.isASCII && isInWord)
        }
    }

    /// The numbers that stand alone, unlike those in `n3`, `x=1`, `put x 1` and `50ms`.
    private static func numbers(among words: [Substring], of caption: String)
        -> [(value: Int, isTerm: Bool)]
    {
        words.indices.compactMap { index in
            let word: Substring = words[index]
            let numbersCaption: Bool = index == 0 && caption.hasPrefix(word + ".")
            let isValue: Bool =
                index > 0 && words[index - 1].count == 1 && Int(words[index - 1]) == nil
            if numbersCaption || isValue { return nil }
            if word.first == "t", let term = Int(word.dropFirst()) { return (term, true) }
            let followsTerm: Bool = index > 0 && ["term", "terms"].contains(words[index - 1])
            let number: Int? = Int(word) ?? spelledIndex(at: index, among: words)
            return number.map { ($0, followsTerm) }
        }
    }

    private static let numberWords: [Substring] = [
        "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten",
    ]

    /// The number in `entry three`, `term two` or `three entries`. Other words count other things.
    private static func spelledIndex(at index: Int, among words: [Substring]) -> Int? {
        let followsNoun: Bool = index > 0 && ["entry", "index", "term"].contains(words[index - 1])
        let countsEntries: Bool = words.dropFirst(index + 1).first == "entries"
        guard followsNoun || countsEntries else { return nil }
        return numberWords.firstIndex(of: words[index]).map { $0 + 1 }
    }
}

extension Simulation {
    var highestIndex: LogIndex { states.compactMap { $0.lastIndex }.max() ?? 0 }

    /// For each node, its commit, applied, last and compacted index, and the leader's matchIndex
    /// and nextIndex for it.
    fileprivate var markedIndexes: [LogIndex?] {
        states.flatMap { node -> [LogIndex?] in
            let progress: FollowerIndexes? = leader.flatMap { indexes(of: node.id, at: $0) }
            return [
                node.commit, node.applied, node.lastIndex, node.log?.base.index, progress?.match,
                progress?.next,
            ]
        }
    }

    /// For each node, how many chunks of a snapshot it has, and how many there are.
    fileprivate var chunks: [[Int]] {
        let snapshots: [NodeID: SnapshotProgress] = incomingSnapshots
        return nodes.map { node in
            snapshots[node.id].map { [$0.receivedChunks, $0.chunks.count] } ?? []
        }
    }

    /// For each candidate, the votes that it has.
    fileprivate var tallies: [NodeSet?] {
        states.map { $0.role == .leader ? nil : votes(for: $0.id)?.granted }
    }
}
