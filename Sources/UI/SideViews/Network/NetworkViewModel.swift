import Narrators
import RaftSim

/// Who reaches whom, and what the links between them do.
struct NetworkViewModel {
    /// The state of the link from one node to another.
    enum LinkState: Hashable, CaseIterable {
        /// The same node.
        case own
        case open
        /// It may pass, but this link has faults of its own.
        case faulty
        case cut
        /// Sender or receiver is down.
        case down
        /// The receiver is frozen: a message would wait there.
        case frozen
    }

    /// A link with faults of its own; one entry covers both directions if their faults are equal.
    struct OwnFaults: Hashable {
        let from: NodeID
        let to: NodeID
        /// Whether the reverse direction has the same faults.
        let isBothWays: Bool
        let faults: LinkFaults
    }

    let nodes: [NodeID]
    /// Nodes that reach each other, directly or through others, whether they are up or not.
    let groups: [NodeSet]
    /// Directions that are cut while the reverse direction is open.
    let oneWayCuts: [(from: NodeID, to: NodeID)]
    let ownFaults: [OwnFaults]
    @Shared private var world: Simulation

    init(_ world: Simulation) {
        self.world = world
        nodes = world.nodes.map { $0.id }
        groups = NetworkViewModel.groups(of: nodes, in: world.network)
        var cuts: [(from: NodeID, to: NodeID)] = []
        var own: [OwnFaults] = []
        for from in nodes {
            for to in nodes where to != from {
                let there = world.network[from, to]
                let back = world.network[to, from]
                if there.isCut, !back.isCut { cuts.append((from, to)) }
                guard there.faults != LinkFaults() else { continue }
                let isBothWays = there.faults == back.faults
                if isBothWays, to < from { continue }
                own.append(
                    OwnFaults(from: from, to: to, isBothWays: isBothWays, faults: there.faults))
            }
        }
        oneWayCuts = cuts
        ownFaults = own
    }

    static func groups(of nodes: [NodeID], in network: Network) -> [NodeSet] {
        NodeSet(first: nodes.count).groups { !network[$0, $1].isCut && !network[$1, $0].isCut }
    }

    /// The state of a link. A cut is reported before a crashed node, because it outlasts the crash.
    func linkState(from: NodeID, to: NodeID) -> LinkState {
        guard from != to else { return .own }
        let link = world.network[from, to]
        if link.isCut { return .cut }
        guard world.node(from)?.isUp == true, let receiver = world.node(to), receiver.isUp else {
            return .down
        }
        if receiver.isFrozen { return .frozen }
        return link.faults == LinkFaults() ? .open : .faulty
    }

    // MARK: Counters

    /// What became of one kind of messages, copies included.
    struct Traffic: Hashable {
        let kind: CargoKind
        let delivered: Int
        let lost: Int
        let flying: Int
        var sent: Int { delivered + lost + flying }
    }

    /// One for each kind that was sent.
    var traffic: [Traffic] {
        let flying = world.network.flying
        return CargoKind.allCases.map { kind in
            Traffic(
                kind: kind, delivered: world.network.delivered[kind],
                lost: world.network.lost[kind], flying: flying[kind])
        }.filter { $0.sent > 0 }
    }
}

extension NetworkViewModel.LinkState {
    func meaning(_ l10n: Localizer) -> String {
        switch self {
        case .own: l10n.say("network.theSameNode")
        case .open: l10n.say("network.open")
        case .faulty: l10n.say("network.openWithFaultsOf")
        case .cut: l10n.say("network.cut")
        case .down: l10n.say("network.senderOrReceiverIs")
        case .frozen: l10n.say("network.theReceiverIsFrozen")
        }
    }
}
