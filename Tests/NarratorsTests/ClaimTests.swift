import RaftSim
import RaftTrials
import TestSupport
import Testing

@testable import Controls
@testable import Narrators
@testable import Panes
@testable import SideViews
@testable import UIState
@testable import Visualizer

/// The seeds that one of a test's two parallel cases tries.
///
/// `CLAIM_RUNS=1000` selects seeds 1 to 1000, and `CLAIM_RUNS=60..80` seeds 60 to 80.
struct ClaimSeeds {
    static let requested: [Int]? = requestedSeeds("CLAIM_RUNS")
    private static let usualCount = 30

    let values: [Int]
    /// Whether there are enough runs to expect most kinds of claims.
    let areMany: Bool

    /// - Parameter regressions: seeds that once failed. They are added to the default seeds.
    init(half: Int, regressions: [Int]) {
        let all = Self.requested ?? sample(4, of: Array(1...Self.usualCount) + regressions)
        values = all.filter { $0 % 2 != half }
        areMany = all.count >= Self.usualCount
    }
}

@Suite("Every claim is true at every step of a random run")
struct ClaimTests {
    @Test(
        "headlines, ballots, why not answers, timer races, requests and chains of causes", .slow,
        arguments: 0..<2)
    func claims(half: Int) {
        let seeds = ClaimSeeds(
            half: half, regressions: [69, 76, 163, 351, 510, 682, 774, 925])
        var counts: [String: Int] = [:]
        var failures: [String: Int] = [:]
        for seed in seeds.values {
            var audit = Audit(seed: UInt64(seed))
            audit.run()
            counts.merge(audit.counts, uniquingKeysWith: +)
            counts["claims", default: 0] += audit.checked
            for (kind, text) in audit.wrong {
                failures[kind, default: 0] += 1
                if failures[kind] ?? 0 <= 2 { Issue.record("seed \(seed), \(text)") }
            }
        }
        #expect(failures == [:])
        if seeds.areMany {
            #expect(counts.count > 45, "too few kinds of claims were made: \(counts.keys.sorted())")
        }
        if ClaimSeeds.requested != nil {
            print("\(counts["claims"] ?? 0) claims at \(counts["moments"] ?? 0) moments")
        }
    }
}

extension ClaimTests {
    @Test("the same under the other rule sets", .slow, arguments: [RuleSet.paper, .tinykv, .etcd])
    func claims(under rules: RuleSet) {
        for seed in ClaimSeeds.requested ?? sample(1, of: Array(1...10) + [36]) {
            var audit = Audit(seed: UInt64(seed), rules: rules)
            audit.run()
            #expect(audit.wrong == [:] && audit.checked > 100, "seed \(seed): \(audit.wrong)")
        }
    }
}

extension ClaimTests {
    @Test(
        "steps go to the row that they point at, and the frame shows that row's event", .slow,
        arguments: [RuleSet.default, .paper, .tinykv])
    func frames(under rules: RuleSet) {
        // With this seed, a node adopts a configuration long after the others have.
        let lateAdoption = 7
        for seed in ClaimSeeds.requested ?? sample(1, of: Array(1...3)) + [lateAdoption] {
            var audit = Audit(seed: UInt64(seed), rules: rules)
            audit.run(checksClaims: false)
            var frames = FrameAudit(audit.commands)
            frames.run()
            #expect(frames.wrong == [], "seed \(seed)")
        }
    }

    @Test("ballots in elections that keep colliding", .slow, arguments: RuleSet.allCases)
    func ballots(under rules: RuleSet) {
        for seed in ClaimSeeds.requested ?? sample(2, of: Array(1...12)) {
            var audit = Audit(seed: UInt64(seed), rules: rules)
            audit.runElections()
            #expect(audit.wrong == [:], "seed \(seed)")
        }
    }

    @Test("the same for log compaction and snapshots", .slow, arguments: ["paper", "tinykv"])
    func snapshotFrames(under rules: String) throws {
        let proposals = (1...8).map { "propose leader put k\($0) 1" }
        let lines =
            [
                "cluster nodes=3 seed=30 rules=\(rules) gc-limit=4", "campaign n3",
                "run until leader",
            ]
            + ["crash n1"] + proposals + ["run 400ms", "restart n1", "run 400ms"]
        var frames = FrameAudit(try lines.compactMap { try SessionParser().parseLine($0)?.command })
        frames.run()
        #expect(frames.wrong == [])
        #expect(frames.seen.isSuperset(of: ["compaction", "snapshot", "role", "vote", "commit"]))
    }
}

/// One random run, in which every claim is checked after every step and every input.
private struct Audit {
    /// How often each kind of claim was noted, and the first false claim of each kind.
    private(set) var counts: [String: Int] = [:]
    private(set) var wrong: [String: String] = [:]
    private(set) var checked = 0
    private let seed: UInt64
    private var truth: GroundTruth
    private var trouble: FaultGenerator
    private let l10n = Localizer()
    /// Claims about the future: entries that will never be committed, and hopeless campaigns.
    private var doomed: Set<Position> = []
    private var losers: [Term: NodeSet] = [:]
    /// The events that brief headlines have reported, in order.
    private var shown: [Int] = []
    private var isShowing = false
    /// The run as a script, for opening it on the screen.
    private(set) var commands: [Command]

    init(seed: UInt64, rules: RuleSet = .default) {
        self.seed = seed
        trouble = FaultGenerator(random: Random(seed: seed))
        var setup = FuzzCase(seed: seed, nodes: nil, members: true, rules: rules).setup
        // The ground truth counts entries from index 1.
        setup.options.start = .zero
        if rules != .default {
            (setup.options.sticky, setup.options.resend) = (seed % 4 == 2, seed % 3 == 1)
        }
        truth = GroundTruth(Simulation(setup))
        commands = [.cluster(ClusterPlan(setup))]
    }

    mutating func run(checksClaims: Bool = true) {
        let calm = [6, 12, 30][Int(seed % 3)]
        if seed.isMultiple(of: 5) {
            give(.workload(Workload(clients: 2, keys: 3, puts: 500_000, rate: 40)))
        }
        give(.campaign(NodeID(1)))
        for _ in 0..<500 where truth.world.violation == nil {
            while trouble.random.next(below: calm) == 0 {
                let isRare = trouble.random.next(below: 5) == 0
                (isRare ? trouble.rare(in: truth.world) : trouble.next(in: truth.world))
                    .map { give($0) }
            }
            let first = truth.events.endIndex
            guard truth.step() else { continue }
            commands.append(.step(count: 1, .event))
            guard checksClaims else { continue }
            checkRace(from: first)
            check()
        }
        guard checksClaims else { return }
        let entries = doomed.filter(truth.isCommitted)
        note("never committed", entries.isEmpty, "\(entries) was committed after all")
        let winners = truth.leaders.filter { losers[$0.key]?.contains($0.value) == true }
        note("cannot win", winners.isEmpty, "\(winners) won after all")
        checkCauses()
    }

    /// Starts many elections, and drops, duplicates and delays their messages.
    mutating func runElections() {
        for _ in 0..<250 where truth.world.violation == nil {
            let node = NodeID(1 + trouble.random.next(below: truth.world.nodes.count))
            let flights = truth.world.network.numbersInFlight + [0]
            let number = flights[trouble.random.next(below: flights.count)]
            switch trouble.random.next(below: 40) {
            case 0, 1: give(.campaign(node))
            case 2, 3: give(.message(number, .drop))
            case 4, 5: give(.message(number, .duplicate))
            case 6: give(.message(number, .delay(.milliseconds(40))))
            case 7: give(.crash(node, keep: 0, isTorn: false))
            case 8...10: give(.restart(node))
            case 11: trouble.next(in: truth.world).map { give($0) }
            default: if truth.step() { check() }
            }
        }
    }

    /// Follows `why` from the commits and from a sample of the other rows.
    private mutating func checkCauses() {
        var runner = SessionRunner(limits: nil)
        for command in commands { _ = runner.run(SessionLine(command)) }
        let model = Model(runner: runner, otherwise: ClusterSetup())
        note("replay", model.world.digest == truth.world.digest, "the script takes another path")
        let replayed = model.history.world(of: model.history.current, at: truth.world.now)
        note(
            "replayed ballots", replayed?.campaigns.all == truth.world.campaigns.all, "they differ")
        for row in model.state.story.rows.indices {
            let level = model.state.story.rows[row].level
            guard level < .phases, row.isMultiple(of: level == .story ? 3 : 17) else { continue }
            let (pages, fault) = truth.followCauses(ofRow: row, in: model)
            checked += pages
            note("why", fault == nil, fault ?? "")
        }
    }

    private mutating func checkRequests() {
        let records = truth.world.requests.records
        for record in records where record.isOpen || record.answeredAt == truth.world.now {
            let view = RequestViewModel(record, in: truth.world, l10n)
            let fault = truth.fault(in: view)
            checked += 1
            note("request", fault == nil, fault ?? "")
        }
    }

    private mutating func give(_ input: Input) {
        // A restart can undo the unwritten votes and entries from which a refusal was foreseen.
        if case .restart = input { forgetPredictions() }
        commands.append(Command(input))
        truth.apply(input)
        check()
    }

    private mutating func forgetPredictions() {
        losers = losers.filter { truth.leaders[$0.key] != nil }
    }

    private mutating func note(_ kind: String, _ isTrue: Bool, _ text: @autoclosure () -> String) {
        counts[kind, default: 0] += 1
        guard !isTrue, wrong[kind] == nil else { return }
        wrong[kind] = "step \(truth.world.steps), \(kind): \(text())"
    }

    /// Records a checked claim. Naming its kind and formatting it are slow, so for true claims that
    /// is done only at every twentieth step.
    private mutating func note(claim: @autoclosure () -> Any, _ isTrue: Bool, _ text: () -> String)
    {
        checked += 1
        guard !isTrue || truth.world.steps.isMultiple(of: 20) else { return }
        let claim = claim()
        let kind = Mirror(reflecting: claim).children.first?.label ?? "\(claim)"
        let name = "\(type(of: claim)).\(kind)"
        note(name, isTrue && !text().contains("{"), text())
    }

    private mutating func check() {
        guard truth.world.violation == nil else { return }
        counts["moments", default: 0] += 1
        checkHeadline()
        checkRequests()
        let faults = truth.ballots.faults(in: truth.world) { truth.raft($0).grants }
        note("ballots", faults.isEmpty, "\(faults)")
        let (world, l10n) = (truth.world, l10n)
        // Each step asks about a different node, and a different index near the commit index.
        let id = NodeID(1 + world.steps % world.nodes.count)
        let start = world.options.start.index
        let commit = truth.committed.keys.max() ?? start
        let index = max(start + 1, commit + [1, 2, 0][world.steps / 7 % 3])
        var answer = CommitClaim.whyNot(commit + 1, on: nil, in: world)
        if index >= truth.log(id).firstIndex, index <= truth.log(id).lastIndex {
            answer += CommitClaim.whyNot(index, on: id, in: world)
        }
        let waiting = CommitClaim.waiting(in: world)
        for claim in answer + waiting {
            note(claim: claim, truth.confirms(claim)) { CommitExplainer(l10n).line(claim) }
            if case .superseded(let entry, _) = claim { doomed.insert(entry) }
        }
        let readers = truth.nodes { truth.leads($0) && !truth.raft($0).reads.waiting.isEmpty }
        let named = waiting.compactMap { claim -> NodeID? in
            if case .readNeedsQuorum(let leader, _, _) = claim { leader } else { nil }
        }
        note("every waiting read", readers == NodeSet(named), "reads wait at \(readers)")
        guard let outlook = ElectionOutlook(world) else { preconditionFailure("not simulated") }
        for claim in outlook.whyNoVictory(of: id) + (truth.hasLeader ? [] : outlook.whyNoLeader) {
            note(claim: claim, truth.confirms(claim)) { ElectionExplainer(l10n).line(claim) }
            if case .cannotWin(let campaign, _) = claim { predictDefeat(of: [campaign], but: []) }
            if case .rivals(let rivals, let winners?) = claim {
                predictDefeat(of: rivals, but: winners)
            }
        }
    }

    private mutating func predictDefeat(of campaigns: [CampaignProgress], but winners: NodeSet) {
        for campaign in campaigns where !winners.contains(campaign.node) {
            losers[campaign.term, default: []].insert(campaign.node)
        }
    }

    private mutating func checkHeadline() {
        guard let access = truth.world.access else { preconditionFailure("not simulated") }
        let (claim, l10n) = (HeadlineClaim(of: truth.world, access, truth.events), l10n)
        func text() -> String {
            let headline = HeadlineFormatter(l10n).headline(claim)
            return "\(headline.text) / \(headline.more)"
        }
        if case .event(let news) = claim {
            note(claim: news.topic, truth.confirms(claim), text)
        } else {
            note(claim: claim, truth.confirms(claim), text)
        }
        switch claim {
        case .commandLost(_, let request): doomed.insert(request.position ?? .zero)
        case .lostContest(let rivals, _): predictDefeat(of: rivals, but: [])
        case .deletion(_, let lost, _): doomed.formUnion(lost.requests.compactMap(\.position))
        default: break
        }
        let news = HeadlineEvent.lastStop(in: truth.events, truth.world, access)
        let number = news.flatMap { $0.topic == .pending ? nil : $0.event.number }
        if let number, !isShowing || number != shown.last {
            // Commands at one instant may undo each other, and so restore an earlier headline.
            let isSameInstant = news?.event.time == truth.world.now
            note("no return", isSameInstant || !shown.contains(number), text())
            shown.append(number)
        }
        isShowing = number != nil
    }

    /// Compares what `why` says of an election timeout with the timers just before it.
    private mutating func checkRace(from first: Int) {
        guard truth.events.indices.contains(first), truth.events[first].kind.isElectionTimeout
        else { return }
        let (event, before) = (truth.events[first], truth.before)
        let row = EventRow(
            events: first..<truth.events.endIndex, step: event.step, time: event.time,
            level: .story, headline: first)
        guard let race = ElectionRace(row, of: truth.events, in: truth.world) else { return }
        let leader = truth.currentLeader.flatMap { truth.node($0).isRunning ? $0 : nil }
        let isRight = race.timers.dropFirst().allSatisfy { timer in
            let hasExpired = truth.events.reversed().contains {
                $0.node == timer.node && $0.time == timer.expiry && $0.kind.isElectionTimeout
            }
            let isDue = before.timer(of: timer.node).map { before.now + $0.left } == timer.expiry
            return (hasExpired || isDue) && leader.map { truth.isCut($0, timer.node) } ?? true
        }

        let isOrdered =
            race.lengths.map { $0.dropFirst().sorted() == Array($0.dropFirst()) } ?? true
        let text = ElectionExplainer(l10n).order(of: race) ?? ""
        note("timer race", isRight && isOrdered, text)
    }
}
