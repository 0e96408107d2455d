import Foundation
import Testing

/// The tests have three tiers. `swift test` runs the quick tests, with a sample of each long search
/// or sweep. `RAFTARIUM_TESTS=ci` adds the slow tests, and `extended` also runs the sweeps in full.
package enum TestTier {
    private static let setting: String = {
        let setting = ProcessInfo.processInfo.environment["RAFTARIUM_TESTS"] ?? ""
        precondition(
            ["", "ci", "extended"].contains(setting),
            "RAFTARIUM_TESTS can only be \"ci\" or \"extended\"")
        return setting
    }()

    package static let isExtended: Bool = setting == "extended"
    /// An update must not miss the files of a slow test.
    fileprivate static let hasSlowTests: Bool = !setting.isEmpty || isUpdatingSnapshots
}

extension Trait where Self == ConditionTrait {
    /// Leaves a test that takes more than a second to CI.
    package static var slow: Self {
        .enabled(if: TestTier.hasSlowTests, "needs RAFTARIUM_TESTS=ci")
    }

    /// Runs a test in the extended tier only. Prefer `sample` for a test that has many cases.
    package static var extended: Self {
        .enabled(if: TestTier.isExtended, "needs RAFTARIUM_TESTS=extended")
    }
}

/// All cases in the extended tier. Otherwise `count` of them, evenly spaced from the first.
///
/// Do not sample snapshot tests: `UPDATE=1` would miss their other files.
package func sample<Case>(_ count: Int, of cases: some Sequence<Case>) -> [Case] {
    let all = Array(cases)
    guard !TestTier.isExtended, count < all.count else { return all }
    return (0..<count).map { all[$0 * all.count / count] }
}

/// A size or a number of repetitions that depends on the tier.
package func tiered<Value>(fast: Value, extended: Value) -> Value {
    TestTier.isExtended ? extended : fast
}

/// The seeds that an environment variable selects, or nil if it is not set: `1000` selects seeds
/// 1 to 1000, and `60..80` seeds 60 to 80.
package func requestedSeeds(_ variable: String) -> [Int]? {
    guard let setting = ProcessInfo.processInfo.environment[variable] else { return nil }
    let bounds = setting.split(separator: ".").map { Int($0) ?? -1 }
    let (first, last) = (bounds.count == 2 ? bounds[0] : 1, bounds.last ?? 0)
    precondition(
        bounds.count <= 2 && 0 <= first && first <= last,
        "\(variable)=\(setting) is neither a count such as 1000 nor a range such as 60..80")
    return Array(first...last)
}
