import RaftSim

/// Describes the keys and values of a state machine or a snapshot.
package struct DataFormatter: Localizing {
    package let l10n: Localizer
    /// The keys to name first.
    private let keys: [[UInt8]]

    /// More pairs than this turn a row into prose.
    private static let maxPairs = 6
    private static let maxPairsOfMany = 2
    private static let maxShortPairLength = 7

    package init(_ l10n: Localizer, naming keys: [[UInt8]]) {
        self.l10n = l10n
        self.keys = keys
    }

    /// From the longest form to the shortest: `x=2 y=1 z=3`, `3 keys: x=2…`, `x=2…`, `3 keys`.
    package func forms(_ map: KeyValueMap) -> [String] {
        guard !map.isEmpty else { return [say("data.empty")] }
        let isFew: Bool = map.count <= Self.maxPairs
        let limit: Int = isFew ? Self.maxPairs : Self.maxPairsOfMany
        let named: [[UInt8]] = (keys.filter { map[$0] != nil } + map.firstKeys(limit)).uniqued()
        let pairs: [String] = named.prefix(limit).map { pair($0, map[$0] ?? []) }
        let size: String = say("grid.keys", count: map.count)
        let all: [String] = isFew ? [pairs.joined(separator: " ")] : []
        guard map.count > 1 else { return all + [size] }
        let short: Int = pairs.prefix { $0.count <= Self.maxShortPairLength }.count
        let some: [String] = (1...min(max(1, short), Self.maxPairsOfMany, map.count - 1)).reversed()
            .map {
                say("data.some", ["size": size, "pairs": pairs.prefix($0).joined(separator: " ")])
            }
        return all + some + [say("data.first", ["pair": pairs[0]]), size]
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
