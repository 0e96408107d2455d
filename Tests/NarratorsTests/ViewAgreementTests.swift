import RaftSim
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("The grid, a node's page, linear mode and the web page agree with the ground truth")
struct ViewAgreementTests {
    /// The start of a run. Random faults alone would rarely lead to these situations.
    enum Opening: String, CaseIterable {
        case onlyDeposedLeader = "only-a-deposed-leader"
        case grownCluster = "grown-cluster"
        case learners
        case jointConsensus = "joint-consensus"
        case overlappingTransfers = "overlapping-snapshots"
    }

    private static let checksPerRun = 25
    private static let mostStepsBetweenChecks = 20

    @Test(
        "in a situation from the gallery, and after random faults", .slow,
        arguments: Opening.allCases)
    func agreement(after opening: Opening) throws {
        let script = ScriptFixture("Tests/EndToEnd/gallery/\(opening.rawValue).raft")
        let start = Model(
            runner: try SessionRunner(ignoringFailuresIn: script.text), otherwise: ClusterSetup())
        for seed in ClaimSeeds.requested ?? sample(2, of: Array(1...30)) {
            var model = start
            var faults = FaultGenerator(random: Random(seed: UInt64(seed)))
            var audit = ViewAudit(model.history)
            for _ in 0..<Self.checksPerRun where model.world.violation == nil {
                let wrong = try audit.disagreements(in: model)
                try #require(wrong == [], "seed \(seed), step \(model.world.steps)")
                let isRare = faults.random.next(below: 3) == 0
                if let input = isRare ? faults.rare(in: model.world) : faults.next(in: model.world)
                {
                    model.runner.history?.perform(input)
                }
                for _ in 0..<faults.random.next(below: Self.mostStepsBetweenChecks) {
                    model.runner.history?.stepForward()
                }
            }
        }
    }
}
