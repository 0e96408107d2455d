import Localization
import Narrators
import RaftSim

/// What is wrong with a simulated node's disk, the worst first.
enum DiskTrouble: CaseIterable {
    case full
    /// A write takes longer than any election timeout.
    case stalled
    case slow

    /// Each trouble that occurs, with the nodes that have it.
    static func all(in world: Simulation) -> [(trouble: DiskTrouble, nodes: NodeSet)] {
        let troubles: [DiskTrouble?] = world.nodes.map { DiskTrouble($0.diskFaults, world.options) }
        let everyone = NodeSet(first: troubles.count)
        return allCases.compactMap { trouble in
            let nodes = NodeSet(everyone.filter { troubles[$0.arrayIndex] == trouble })
            return nodes.isEmpty ? nil : (trouble, nodes)
        }
    }

    private init?(_ faults: DiskFaults, _ options: Options) {
        let latency: DurationRange = faults.latency ?? options.disk
        let isSlowerThanOthers: Bool = latency.high > options.disk.high
        let outlastsHeartbeat: Bool = latency.high > options.tick * options.heartbeat
        if faults.isFull == true {
            self = .full
        } else if latency.low > options.tick * (2 * options.election) {
            self = .stalled
        } else if isSlowerThanOthers || outlastsHeartbeat {
            self = .slow
        } else {
            return nil
        }
    }

    /// The longest first.
    func forms(on nodes: NodeSet, _ l10n: Localizer) -> [String] {
        let names: String = l10n.names(nodes, most: 3)
        return switch self {
        case .full: l10n.forms("status.fullDisk", count: nodes.count, "nodes" => names)
        case .stalled: l10n.forms("status.stalledDisk", count: nodes.count, "nodes" => names)
        case .slow: l10n.forms("status.slowDisk", count: nodes.count, "nodes" => names)
        }
    }
}
