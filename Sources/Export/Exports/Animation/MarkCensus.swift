import Scenes

/// Samples the marks that an animation draws, for a legend that holds still.
struct MarkCensus {
    private var counts: [LegendSymbol: Int] = [:]
    private var nextSample = 0

    /// In microseconds of the animation.
    private static let shortestInterval = 700_000
    /// The interval grows with the time, so that a long animation takes few more samples.
    private static let growth = 20

    /// The commonest first.
    var marks: [LegendSymbol] {
        LegendSymbol.allCases.filter { counts[$0] != nil }
            .sorted { counts[$0, default: 0] > counts[$1, default: 0] }
    }

    func isDue(at time: Int) -> Bool { time >= nextSample }

    mutating func add(_ symbols: Set<LegendSymbol>, at time: Int) {
        for symbol in symbols { counts[symbol, default: 0] += 1 }
        nextSample = time + max(Self.shortestInterval, time / Self.growth)
    }
}
