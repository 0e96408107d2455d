import RaftSim

/// What a story says about one instant.
struct StoryMoment {
    let time: VirtualTime
    var parts: [Part] = []

    /// One sentence, or a few that belong together.
    struct Part {
        var text: String
        let time: VirtualTime
        /// The step in which it first happened.
        let step: Int
        var claim = StoryClaim.other
        /// Whether this part is left out unless a bug shows in it.
        var isAside = false
        /// Whether it points out a bug, and so gets a page of its own.
        var isRemark = false
        /// The remark that points out the bug, if it shows in this part.
        var remark: String?
        /// This part's actions, node by node, for comparison with another run.
        var actions: [NodeAction] = []
        /// The annotator's number for the command that it belongs to.
        var cue = 0

        var nodes: NodeSet { NodeSet(actions.map { $0.node }) }
    }

    /// What one node did.
    struct NodeAction {
        let node: NodeID
        let action: StoryAction
        /// The comparison key: equal in two runs if the node does the same thing in both.
        let comparisonKey: String
        let text: String
        let step: Int

        func isAmong(_ others: [NodeAction]) -> Bool {
            others.contains { $0.node == node && $0.comparisonKey == comparisonKey }
        }
    }

    /// All actions of this instant. Asides come last, because they explain less.
    fileprivate var actions: [NodeAction] {
        (parts.filter { !$0.isAside } + parts.filter { $0.isAside }).flatMap { $0.actions }
    }
}

/// The first thing that a run with a bug does differently from the same run without it.
struct BugDivergence {
    let time: VirtualTime
    let step: Int
    /// What happens only with the bug.
    let extra: StoryMoment.NodeAction?
    /// What happens only without it.
    let missing: StoryMoment.NodeAction?
}

extension [StoryMoment] {
    /// - Parameter stop: the step at which a violation stopped this run.
    func divergence(from control: [StoryMoment], stop: Int) -> BugDivergence? {
        for time in Set((self + control).map { $0.time }).sorted() {
            let own = first { $0.time == time }?.actions ?? []
            let usual = control.first { $0.time == time }?.actions ?? []
            let difference = own.first { !$0.isAmong(usual) }
            let missing = usual.first {
                $0.step <= stop && $0.node == (difference ?? $0).node && !$0.isAmong(own)
            }
            if let step = (difference ?? missing)?.step {
                return BugDivergence(time: time, step: step, extra: difference, missing: missing)
            }
        }
        return nil
    }

    /// Makes the story report the divergence, even if it would otherwise be an aside.
    mutating func show(_ divergence: BugDivergence, _ remark: String?) {
        guard let action = divergence.extra else {
            if let remark { insert(remark, behindStep: divergence.step, at: divergence.time) }
            return
        }
        guard let offset = firstIndex(where: { $0.time == divergence.time }),
            let index = self[offset].parts.firstIndex(where: { action.isAmong($0.actions) })
        else { return }
        var parts = self[offset].parts
        (parts[index].isAside, parts[index].claim) = (false, .other)
        (parts[index].remark, parts[index].isRemark) = (remark, remark != nil)
        // What the node had just heard explains what it does; a read is answered within an apply.
        if index > 0, action.action.name != "answersRead",
            parts[index - 1].actions.contains(where: { $0.step == action.step })
        {
            parts[index - 1].isAside = false
        }
        self[offset].parts = parts
    }

    /// - Parameter node: the remark's subject. At least one of its actions in that step is
    ///   reported.
    mutating func insert(
        _ remark: String, behindStep step: Int, at time: VirtualTime, of node: NodeID = .none
    ) {
        let offset = firstIndex { $0.time >= time } ?? count
        if offset == count || self[offset].time != time {
            insert(StoryMoment(time: time), at: offset)
        }
        var parts = self[offset].parts
        let own = parts.indices.filter { index in
            parts[index].actions.contains {
                $0.node == node && $0.step == step && $0.action.name != "arrivesLate"
            }
        }
        if own.allSatisfy({ parts[$0].isAside }), let cause = own.first {
            parts[cause].isAside = false
        }
        parts.insert(
            StoryMoment.Part(text: remark, time: time, step: step, isRemark: true),
            at: parts.firstIndex { $0.step > step } ?? parts.count)
        self[offset].parts = parts
    }
}
