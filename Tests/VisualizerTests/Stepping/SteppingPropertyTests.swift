import Narrators
import RaftSim
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Stepping follows a random story to its end")
struct SteppingPropertyTests {
    @Test(
        "it is idle only at the end, gets there, and finds the same stops backward", .slow,
        arguments: RuleSet.allCases)
    func story(under rules: RuleSet) throws {
        for seed in requestedSeeds("STEP_RUNS") ?? sample(2, of: 1...150) {
            var story = try RandomStory(seed: seed, rules: rules)
            for _ in 0..<6 { story.actAndStep() }
            story.liftFaultsAndFinish()
            try story.checkBackward()
        }
    }
}

private struct RandomStory {
    private var user: Stepper
    private var random: Random
    private var told: String
    /// Where `s` has stopped, and where an action has left the cursor.
    private var stops: [Int] = []
    private var actions: Set<Int> = []
    private var hasChangedMembers = false
    private var isLossy = false

    private var world: Simulation { user.model.world }

    init(seed: Int, rules: RuleSet) throws {
        var random = Random(seed: UInt64(seed * 4 + (RuleSet.allCases.firstIndex(of: rules) ?? 0)))
        let options = ["prevote=on", "ordered=on", "gc-limit=3", "disk=0", "latency=5ms"]
            .filter { _ in random.next(below: 3) == 0 }.joined(separator: " ")
        let count = 3 + random.next(below: 3)
        told = "cluster nodes=\(count) seed=\(seed) rules=\(rules.rawValue) \(options)"
        user = try Stepper(told)
        self.random = random
        press(times: 12)
    }

    mutating func actAndStep() {
        let number = 1 + random.next(below: world.nodes.count)
        let other = 1 + number % world.nodes.count
        switch random.next(below: 10) {
        case 0: act("crash n\(number)")
        case 1: act("crash leader")
        case 2: for node in world.nodes where !node.isUp { act("restart \(node.id)") }
        case 3: act("partition n\(number) n\(other)")
        case 4: act("isolate leader")
        case 5: act("heal")
        case 6:
            act("set loss=10%")
            isLossy = true
        case 7:
            let voters = world.configuration.voters
            let removes = voters.contains(NodeID(number)) && voters.count > 2
            act("change leader \(removes ? "r" : "v")\(number)")
            hasChangedMembers = true
        default: act("propose n\(number) put y \(stops.count)")
        }
        for _ in 0..<random.next(below: 3) { act("propose leader put x \(stops.count)") }
        press(times: 1 + random.next(below: 20))
    }

    mutating func liftFaultsAndFinish() {
        act("heal")
        act("set loss=0%")
        isLossy = false
        for node in world.nodes where !node.isUp { act("restart \(node.id)") }
        press(times: 200)
        guard user.isCalledIdle else {
            #expect(isInDocumentedStall, "\(told): \(user.headline); \(user.notice)")
            return
        }
        guard !hasChangedMembers else { return }
        // Without a no-op, a leader can't commit what only its predecessor knew to be committed.
        if let leader = world.currentLeader.map(world.state), leader.last?.term != leader.term {
            act("propose leader put z 1")
            press(times: 200)
        }
        #expect(Set(world.states.map(\.applied)).count == 1, "\(told)")
    }

    /// See "Stalls" in Differences.md.
    private var isInDocumentedStall: Bool {
        let isLeaderless = world.currentLeader == nil && world.isNobodyElectable
        return hasChangedMembers && (isLeaderless || hasUninformedOutsider)
    }

    /// A removed node that never learns of its removal keeps starting elections.
    private var hasUninformedOutsider: Bool {
        world.states.contains {
            $0.configuration.voters.contains($0.id)
                && !world.newestConfiguration.voters.contains($0.id)
        }
    }

    mutating func checkBackward() throws {
        let end = user.model.history.moves
        for var reader in [user, try user.reopened()] {
            #expect(reader.model.history.moves == end, "\(told)")
            var visited: Set<Int> = [end]
            while reader.step("S") { visited.insert(reader.model.history.moves) }
            let differing = visited.symmetricDifference(stops + [0]).subtracting(actions)
            #expect(differing.sorted() == [], "\(told)")
        }
    }

    private mutating func act(_ line: String) {
        let before = user.model.history.moves
        user.model.perform(line)
        told += "; \(line)"
        if user.model.history.moves > before { actions.insert(user.model.history.moves) }
    }

    private mutating func press(times: Int) {
        told += "; s*\(times)"
        for _ in 0..<times {
            let promised = user.model.playback.forecast?.rows.first
            guard user.step() else {
                #expect(promised == nil, "\(told)")
                return checkRefusal()
            }
            stops.append(user.model.history.moves)
            if let promised { #expect(promised.step <= world.steps, "\(told)") }
            checkCampaign()
        }
    }

    /// At a campaign's first stop, the candidate has asked every voter, and its own vote counts.
    private func checkCampaign() {
        guard let start = user.model.player.subject?.news, let change = start.roleChange,
            change.to == .candidate, world.state(of: start.node).role == .candidate,
            let campaign = world.campaigns.latest(of: start.node)
        else { return }
        let others = campaign.quorum.voters.subtracting([start.node])
        let hasAsked = others.allSatisfy { campaign[$0].stage != .unasked }
        #expect(
            hasAsked && (others.isEmpty || campaign.votes.granted.contains(start.node)), "\(told)")
    }

    /// Whatever a refusal says, it promises that nothing changes for 20 seconds.
    private func checkRefusal() {
        #expect(!isLossy || !user.isCalledIdle, "\(told)")
        var (later, trace) = (world, [Event]())
        later.setRecording(false)
        later.advance(to: world.now + .seconds(20), into: &trace)
        for (old, new) in zip(world.states, later.states) {
            let isSame =
                old.role == new.role && old.term == new.term && old.last == new.last
                && old.log?.base == new.log?.base && old.commit == new.commit
                && old.applied == new.applied
            #expect(isSame, "\(told): \(old.id) changes after \"\(user.notice)\"")
        }
    }
}
