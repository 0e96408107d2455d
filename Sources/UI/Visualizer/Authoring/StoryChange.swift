import Narrators
import RaftSim

/// How a revision has changed what a caption is about. Any edit shifts times and indexes, and that
/// alone changes no story.
struct StoryChange: Localizing {
    /// The clusters at the caption, before and after the revision.
    let old: Simulation
    let new: Simulation
    let l10n: Localizer

    /// Nil if the same nodes lead, run and reach each other.
    var sentence: String? {
        let oldLeaders = old.leaders
        let newLeaders = new.leaders
        if let gone = oldLeaders.first(where: { !newLeaders.map(\.id).contains($0.id) }) {
            return say("revision.noLongerLeads", ["node": gone.id, "term": gone.term ?? 0])
        }
        if let other = newLeaders.first(where: { !oldLeaders.map(\.id).contains($0.id) }) {
            return say("revision.nowLeads", ["node": other.id, "term": other.term ?? 0])
        }
        if let node = old.runningNodes.subtracting(new.runningNodes).first {
            return say("revision.noLongerRuns", ["node": node])
        }
        if let node = new.runningNodes.subtracting(old.runningNodes).first {
            return say("revision.nowRuns", ["node": node])
        }
        if old.runningNodes.contains(where: { old.reachable(from: $0) != new.reachable(from: $0) })
        {
            return say("revision.otherLinks")
        }
        if old.clusterConfiguration.members != new.clusterConfiguration.members {
            return say("revision.otherMembers")
        }
        return old.verdict.isStopped == new.verdict.isStopped ? nil : say("revision.otherVerdict")
    }

    /// Whether a caption contains an index or a term that now stands for something else.
    /// - Parameter kept: the last index that the edit can't have moved.
    func movesNumber(in caption: String, keeping kept: LogIndex) -> Bool {
        let lastIndex: LogIndex = old.highestIndex
        return Self.numbers(in: caption).contains { number in
            guard number.isTerm else {
                return number.value > kept && number.value <= lastIndex
                    && new.highestIndex != lastIndex
            }
            return old.states.map(\.term) != new.states.map(\.term)
                && old.currentTerm != new.currentTerm
        }
    }

    /// The numbers that stand alone, unlike those in `n3`, `x=1`, `put x 1` and `50ms`.
    private static func numbers(in caption: String) -> [(value: Int, isTerm: Bool)] {
        let english = caption.lowercased().replacing("任期", with: " term ").replacing("’", with: "'")
        let words: [Substring] = english.split { character in
            let isInWord: Bool =
                character.isLetter || character.isNumber || "='".contains(character)
            return !(character.isASCII && isInWord)
        }
        return words.indices.compactMap { index in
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
    var highestIndex: LogIndex { states.compactMap(\.lastIndex).max() ?? 0 }
}
