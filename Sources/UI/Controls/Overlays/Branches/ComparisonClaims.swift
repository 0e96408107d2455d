import RaftSim

/// How the outcomes of two runs differ, apart from the wording.
struct ComparisonClaims: Sendable {
    /// What one run has come to.
    struct Outcome: Sendable {
        /// The name of the violated invariant or of the finding.
        let violation: String?
        let fates: [String: RunSummary.WriteFate]
        let leader: NodeID?
        let hasMajority: Bool
        /// The elections that were won since the fork.
        let wins: [RunSummary.Decision]
        /// Whether each node is up, its term and its log.
        fileprivate let nodes: [String]

        init(_ run: ComparedRun) {
            violation =
                switch run.end.verdict {
                case .violated(let found), .overruled(let found):
                    run.commands.l10n.name(found.invariant)
                case .found(let finding, _): finding.name
                case .clear, .suspicious: nil
                }
            (fates, leader) = (run.summary.fates, run.end.currentLeader)
            hasMajority = leader.map(run.end.reachesMajority) ?? false
            wins = run.summary.decisions.map { $0.decision }.filter {
                if case .wins = $0 { true } else { false }
            }
            nodes = run.end.states.map { "\($0.isUp) \($0.term ?? 0) \($0.log?.lastDigest ?? 0)" }
        }

        func fate(of write: String) -> RunSummary.WriteFate { fates[write] ?? .absent }
    }

    /// A way in which outcomes can differ, most important first.
    enum Aspect: CaseIterable, Sendable { case violation, writes, leader, elections, nodes }

    let one: Outcome
    let other: Outcome
    /// The writes whose fates differ. Those that only one run commits come first.
    let writes: [String]
    private(set) var aspects: [Aspect] = []
    /// The aspects in which both runs can end alike if only the random numbers change; nil if that
    /// could not be tried.
    var chance: [Aspect]? = []
    /// Each run's first decision that the other doesn't make.
    let departures: [RunSummary.Made?]
    /// A vote that one run grants and the other refuses, to a candidate that wins only the former.
    /// It is empty if a write differs, which matters more.
    private(set) var votes: [RunSummary.Made] = []

    /// How many shifts `checkChance` tries, and how many moves of both runs it replays for each.
    private static let shifts = 6
    private static let moveLimit = 40_000

    init(_ runs: [ComparedRun]) {
        let (one, other) = (Outcome(runs[0]), Outcome(runs[1]))
        (self.one, self.other) = (one, other)
        var seen: Set<String> = []
        let names = runs.flatMap { $0.summary.writes }.map { $0.name }.filter {
            one.fate(of: $0) != other.fate(of: $0) && seen.insert($0).inserted
        }
        let isMajor = { [one.fate(of: $0), other.fate(of: $0)].contains(.committed(times: 1)) }
        writes = names.filter(isMajor) + names.filter { !isMajor($0) }
        let made = runs.map { $0.summary.decisions }
        let sets = made.map { Set($0.map { $0.decision }) }
        departures = [0, 1].map { side in made[side].first { !sets[1 - side].contains($0.decision) }
        }
        for side in [0, 1] where writes.isEmpty {
            for grant in made[side] where votes.isEmpty && !sets[1 - side].contains(grant.decision)
            {
                guard case .votes(let voter, let candidate, let term, true) = grant.decision,
                    sets[side].contains(.wins(candidate, term)),
                    !sets[1 - side].contains(.wins(candidate, term)),
                    let refusal = made[1 - side].first(where: {
                        $0.decision == .votes(voter, for: candidate, term, isGranted: false)
                    })
                else { continue }
                votes = side == 0 ? [grant, refusal] : [refusal, grant]
            }
        }
        aspects = Aspect.allCases.filter { !areAlike(one, other, in: $0) }
        // The lesser aspects follow from the others.
        if aspects.first == .violation, runs.contains(where: { $0.end.verdict.isStopped }) {
            aspects = [.violation]
        }
        if aspects.contains(.leader) { aspects.removeAll { $0 == .elections } }
        if aspects.count > 1 { aspects.removeAll { $0 == .nodes } }
    }

    private func areAlike(_ left: Outcome, _ right: Outcome, in aspect: Aspect) -> Bool {
        switch aspect {
        case .violation: left.violation == right.violation
        case .writes: writes.prefix(1).allSatisfy { left.fate(of: $0) == right.fate(of: $0) }
        case .leader:
            left.leader == right.leader && left.hasMajority == right.hasMajority
                && left.wins.isEmpty == right.wins.isEmpty
        case .elections: left.wins == right.wins
        case .nodes: left.nodes == right.nodes
        }
    }

    /// Replays both runs with shifted random numbers, to see which differences need the edit.
    mutating func checkChance(_ runs: [ComparedRun]) {
        guard !aspects.isEmpty, runs[0].end.pace != .manual else { return }
        let fork = runs[0].summary.fork
        let limit = Self.moveLimit / min(10, runs[0].commands.stepCost)
        let moves = runs[0].history.tipMoves + runs[1].history.tipMoves - 2 * fork
        let start = runs[0].history.world(at: Place(branch: runs[0].history.current, moves: fork))
        guard moves <= limit, start?.canShiftRandomNumbers == true,
            runs.allSatisfy({ $0.canGoOn && $0.end.canShiftRandomNumbers })
        else {
            chance = nil
            return
        }
        var (lefts, rights) = ([one], [other])
        for shift in 1...Self.shifts where chance != aspects {
            if let run = runs[0].shifted(by: shift) { lefts.append(Outcome(run)) }
            if let run = runs[1].shifted(by: shift) { rights.append(Outcome(run)) }
            chance = aspects.filter { aspect in
                lefts.contains { left in rights.contains { areAlike(left, $0, in: aspect) } }
            }
        }
        if chance == [], min(lefts.count, rights.count) == 1 || !runs[0].commands.proceeds {
            chance = nil
        }
    }
}
