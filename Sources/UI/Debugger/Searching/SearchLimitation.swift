import RaftSim
import RaftTrials

/// Something that can happen in a cluster but that `Explorer` does not try. A "no" does not cover
/// it, so the answer names each limitation that could matter. The raw values are message keys.
package enum SearchLimitation: String, CaseIterable, Sendable {
    case stands, oldCommitted
    case staysCut, staysFrozen, clientsWait
    case noCompaction, instantWrites, noResending, noDuplicates, noLeases, noTimedChecks
    case noVoteResending, noProposals, noOperations

    /// The limitations that could matter for a search from `world`.
    package static func all(in world: Simulation, of explorer: Explorer) -> [SearchLimitation] {
        allCases.filter { $0.matters(in: world, explorer.condition.parts, explorer.bounds) }
    }

    private func matters(in world: Simulation, _ conditions: [Condition], _ bounds: SearchBounds)
        -> Bool
    {
        let (options, isTimed) = (world.options, world.isTimed)
        guard let nodes = world.states(knowing: [.log, .commit]) else { return false }
        let links = nodes.flatMap { from in nodes.map { world.network[from.id, $0.id].faults } }
        switch self {
        case .stands: return world.violation != nil
        case .oldCommitted:
            return !world.setup.engine.countsCommitAtOnce
                && conditions.contains { if case .committed = $0 { true } else { false } }
        case .staysCut: return world.hasCutLink
        case .staysFrozen: return world.nodes.contains { $0.isFrozen || $0.isDiskFull }
        case .clientsWait:
            return world.workload != nil || world.clients.contains { $0.state != .idle }
        case .noCompaction:
            // Each step and each waiting request may append an entry.
            let growth = bounds.depth + world.count(of: .waiting)
            let last = (nodes.map { $0.knownLog.lastIndex }.max() ?? 0) + growth
            let isNear = nodes.contains { last - $0.knownLog.base.index > options.gcLimit }
            return isTimed && options.gcTick > .zero && isNear
                || conditions.contains { $0.isAboutCompaction }
        case .instantWrites:
            return isTimed
                && world.nodes.contains { ($0.diskFaults.latency ?? options.disk).high > .zero }
        case .noResending:
            let compacted = nodes.map { $0.knownLog.base.index }.max() ?? 0
            let needsSnapshot = nodes.contains { $0.commit ?? 0 < compacted }
            return isTimed && (world.count(of: .transfers) > 0 || needsSnapshot)
        case .noDuplicates:
            return isTimed
                && (options.duplicate > 0 || options.corrupt > 0
                    || links.contains { $0.duplicate ?? 0 > 0 || $0.corrupt ?? 0 > 0 })
        case .noLeases: return options.raft.protectsLeader && options.reads == .lease
        case .noVoteResending: return options.resend
        case .noTimedChecks:
            return conditions.contains(.violation) && world.nodes.contains { !$0.bugs.isEmpty }
        case .noProposals: return bounds.proposals == 0
        case .noOperations: return true
        }
    }
}

extension FieldReference {
    fileprivate var isAboutCompaction: Bool {
        [.first, .truncated, .deleted, .snapshot].contains(name)
    }
}

extension Condition {
    fileprivate var isAboutCompaction: Bool {
        switch self {
        case .number(_, let field, _, _): [.first, .truncated, .deleted, .snapshot].contains(field)
        case .changes(let field): field.isAboutCompaction
        case .fields(let one, _, let other): one.isAboutCompaction || other.isAboutCompaction
        case .sent(.snapshot), .sentBetween(.snapshot, _, _), .count(.transfers, _, _): true
        default: false
        }
    }

    /// The condition that a question in plain words, such as `n5 win`, most likely means.
    package init?(guessing question: Substring) {
        let words = question.lowercased().split { !$0.isLetter && !$0.isNumber }
        func mentions(_ stems: String...) -> Bool {
            words.contains { word in stems.contains(where: word.hasPrefix) }
        }
        guard !question.contains(where: "=<>.".contains), !mentions("not", "never") else {
            return nil
        }
        let nodes = words.compactMap { $0.first == "n" ? Int($0.dropFirst()) : nil }
        let numbers = words.compactMap { Int($0) }
        if nodes.count == 1, numbers.isEmpty, (1...63).contains(nodes[0]) {
            let node = NodeID(nodes[0])
            if mentions("step") {
                self = .role(.node(node), .different, .leader)
            } else if mentions("win", "won", "lead", "elected") {
                self = .leaderIs(.equal, node)
            } else if mentions("candidate", "campaign") {
                self = .role(.node(node), .equal, .candidate)
            } else if mentions("crash", "down") {
                self = .alive(.node(node), false)
            } else {
                return nil
            }
        } else if nodes.isEmpty, numbers.count == 1, mentions("commit") {
            self = .committed(numbers[0])
        } else if mentions("brain") || mentions("two", "2") && mentions("leader") {
            self = .leaders(.greaterOrEqual, 2)
        } else {
            return nil
        }
    }
}
