import Localization
import RaftSim

/// Describes the keys and values of a state machine or a snapshot.
package struct DataFormatter: Localizing {
    package let l10n: Localizer
    /// The keys to name first.
    private let keys: [[UInt8]]

    /// More pairs than this turn a row into prose.
    private static let maxPairs = 6
    private static let maxPairsOfMany = 2
    private static let maxListedPairs = 60
    private static let maxShortPairLength = 7

    package init(_ l10n: Localizer, naming keys: [[UInt8]]) {
        self.l10n = l10n
        self.keys = keys
    }

    /// From the longest form to the shortest: `x=2 y=1 z=3`, `3 keys: x=2…`, `x=2…`, `3 keys`.
    package func forms(_ map: KeyValueMap) -> [String] {
        guard !map.isEmpty else { return [say("data.empty")] }
        let choices: [Selection] = selections(from: map)
        let size: String = say("grid.keys", count: map.count)
        let counted: [String] = choices.map {
            $0.isAll ? $0.text : say("data.some", "size" => size, "pairs" => $0.text)
        }
        let shortest = choices.suffix(1).filter { !$0.isAll }
        return counted + shortest.map { say("data.first", "pair" => $0.text) } + [size]
    }

    /// The same, for a reader who has to know which keys there are.
    package func formsNamingKeys(_ map: KeyValueMap) -> [String] {
        let usual: [String] = forms(map)
        return usual.prefix(1) + withoutLongValues(map) + usual.dropFirst()
    }

    /// All of a few keys, as in `x=2 z=…`; empty if there are many, or no value is long.
    private func withoutLongValues(_ map: KeyValueMap) -> [String] {
        guard (2...Self.maxPairs).contains(map.count) else { return [] }
        let pairs = map.firstKeys(Self.maxPairs).map { (key: $0, text: pair($0, map[$0] ?? [])) }
        func isLong(_ text: String) -> Bool { text.count > Self.maxShortPairLength }
        guard pairs.contains(where: { isLong($0.text) }) else { return [] }
        let texts: [String] = pairs.map { key, text in
            isLong(text) ? say("data.first", "pair" => "\(l10n.text(key))=") : text
        }
        return [texts.joined(separator: " ")]
    }

    /// All pairs, as far as a page has room for them.
    package func list(_ map: KeyValueMap) -> String {
        let known: [[UInt8]] = keys.filter { map[$0] != nil } + map.firstKeys(Self.maxListedPairs)
        let listed = known.uniqued().prefix(Self.maxListedPairs).sorted {
            $0.lexicographicallyPrecedes($1)
        }
        let pairs: String = listed.map { pair($0, map[$0] ?? []) }.joined(separator: " ")
        guard listed.count < map.count else { return pairs }
        return say("data.some", "size" => say("grid.keys", count: map.count), "pairs" => pairs)
    }

    /// Forms that can't be mistaken for commands: `data: x=2 y=1`, `data: x=2… (2 keys)`, `2 keys`.
    package func labeledForms(_ map: KeyValueMap) -> [String] {
        guard !map.isEmpty else { return [say("data.labeled", "data" => say("data.empty"))] }
        let size: String = say("grid.keys", count: map.count)
        let texts: [String] = selections(from: map).flatMap { selection -> [String] in
            guard !selection.isAll else { return [selection.text] }
            // A pair such as `j=(1KiB)…` says less than the number of keys does.
            guard !selection.hasFiller else { return [] }
            let some: String = say("data.first", "pair" => selection.text)
            return ["\(some) (\(size))", some]
        }
        return (texts + [size]).map { say("data.labeled", "data" => $0) } + [size]
    }

    private struct Selection {
        let text: String
        let isAll: Bool
        /// Whether one of its values is shown by its size.
        let hasFiller: Bool
    }

    /// Ever fewer of the most telling pairs, each selection in the order of its keys.
    private func selections(from map: KeyValueMap) -> [Selection] {
        let isFew: Bool = map.count <= Self.maxPairs
        let limit: Int = isFew ? Self.maxPairs : Self.maxPairsOfMany
        let named: [[UInt8]] = (keys.filter { map[$0] != nil } + map.firstKeys(limit)).uniqued()
        let pairs = named.prefix(limit).map { (key: $0, text: pair($0, map[$0] ?? [])) }
        let short: Int = pairs.prefix { $0.text.count <= Self.maxShortPairLength }.count
        let most: Int = min(max(1, short), Self.maxPairsOfMany, map.count - 1)
        let counts: [Int] = (isFew ? [map.count] : []) + stride(from: most, to: 0, by: -1)
        return counts.map { count in
            let sorted = pairs.prefix(count).sorted { $0.key.lexicographicallyPrecedes($1.key) }
            let hasFiller: Bool = sorted.contains {
                if case .filler = ProposedValue(map[$0.key] ?? []) { true } else { false }
            }
            return Selection(
                text: sorted.map { $0.text }.joined(separator: " "), isAll: count == map.count,
                hasFiller: hasFiller)
        }
    }

    /// Blanks separate the pairs, so a pair with blanks of its own is in quotes.
    private func pair(_ key: [UInt8], _ value: [UInt8]) -> String {
        let text: String = CommandFormatter(l10n).pair(key, value)
        return text.contains(" ") ? "\"\(text)\"" : text
    }

    /// The most columns that data takes inside a sentence.
    private static let maxPhraseLength = 20

    package func phrase(_ map: KeyValueMap) -> String {
        forms(map).first { $0.count <= Self.maxPhraseLength } ?? say("grid.keys", count: map.count)
    }
}
