import RaftSim

/// The exercise that `--exercise` names. A solution contains a copy of it, which may be an earlier
/// version or an edited one, so the copy's goals and restrictions count for nothing.
struct Exercise {
    let walkthrough: Walkthrough
    private let session: Session

    init(_ source: ScriptSource) throws {
        walkthrough = try source.run()
        session = source.session
    }

    /// Whether a script has the same cluster and no fewer goals. Commands such as `run` and
    /// `branch` leave no action to judge, so a script must forbid them if the exercise does.
    func mayBeSolved(by solution: Session) -> Bool {
        let unjudged = Set(solution.lines.map(\.command).filter { !$0.kind.isAction }.map(\.name))
        return solution.cluster == session.cluster && solution.goalCount >= session.goalCount
            && session.forbidden.intersection(unjudged).isSubset(of: solution.forbidden)
    }

    /// Whether a solution has left the cluster alone until each goal was set.
    func startsLike(_ solution: Walkthrough) -> Bool {
        zip(walkthrough.goalItems, solution.goalItems).allSatisfy { set, own in
            set.place.moves == own.place.moves
                && walkthrough.digest(at: set.place) == solution.digest(at: own.place)
        }
    }
}

extension Walkthrough {
    fileprivate func digest(at place: Place) -> WorldDigest? {
        runner.history?.world(at: place)?.digest
    }
}

extension Session {
    /// The `cluster` line with its seed, which a recording names even if the exercise did not.
    fileprivate var cluster: String? {
        for case .cluster(let plan) in lines.map(\.command) {
            return "\(ClusterPlan(plan.setup(defaultSeed: ClusterSetup.defaultSeed)))"
        }
        return nil
    }

    fileprivate var goalCount: Int {
        lines.count { if case .narration(.goal) = $0.command { true } else { false } }
    }

    fileprivate var forbidden: Set<String> {
        var names: Set<String> = []
        for case .narration(.forbid(let name)) in lines.map(\.command) { names.insert(name) }
        return names
    }
}
