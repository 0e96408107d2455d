import Localization
import Narrators
import RaftSim
import Scenes
import SideViews
import TerminalUI

/// The values of all fields for one node.
package struct NodeFacts {
    package let status: NodeState
    package let role: RoleLabel
    private let cluster: ClusterOverview
    private let l10n: Localizer

    package init(_ id: NodeID, in cluster: ClusterOverview, _ l10n: Localizer, _ glyphs: Glyphs) {
        (self.cluster, self.l10n) = (cluster, l10n)
        status = cluster.status(of: id)
        role = RoleLabel(cluster.world.nodes[id.arrayIndex], in: cluster, l10n)
    }

    private var node: Node { cluster.world.nodes[status.id.arrayIndex] }

    // MARK: In a column

    package func value(of field: NodeField) -> NodeValue {
        switch field {
        case .role: .text(role.text)
        case .note: .text(NodeLogNote(node, in: cluster, l10n)?.forms.first ?? "")
        default:
            cluster.value(of: field, at: status.id)
                ?? .text(details(of: field).joined(separator: "; "))
        }
    }

    package func text(of field: NodeField) -> String { value(of: field).text(l10n) }

    // MARK: Where there is room

    /// A field's value in full words; empty if there is nothing to say.
    package func details(of field: NodeField) -> [String] {
        let formatter = NodeDetailFormatter(l10n)
        return switch field {
        case .role: [role.spoken]
        case .persistent: ["\(variable(.term)), \(variable(.vote)), \(logExtent)"]
        case .volatile: [volatileState]
        case .onLeaders: [formatter.leaderState(of: node, in: cluster)]
        case .vote where status.vote == NodeID.none: [l10n.say("linear.none")]
        case .last: [last]
        case .leader where [nil, NodeID.none, status.id].contains(status.leader): []
        case .timer where cluster.world.isTimerBehind(at: status.id):
            cluster.world.timer(of: status.id) == nil ? [] : [l10n.say("linear.timerIsBehind")]
        case .timer:
            cluster.world.timer(of: status.id).map { [LinearFormatter(l10n).timer($0)] } ?? []
        case .messages:
            formatter.messages(of: status.id, in: cluster.flights.sorted { $0.number < $1.number })
        case .links: formatter.links(of: status.id, in: cluster.world)
        case .log: formatter.log(of: status, in: cluster.world)
        case .snapshot: status.snapshot.map { $0 == .zero ? [] : ["\($0)"] } ?? []
        case .data: formatter.data(of: status.id, in: cluster.world)
        case .client:
            cluster.world.requestsInNews[status.id].map {
                [UserRequestFormatter($0, l10n).labels[0]]
            }
                ?? []
        case .known: formatter.replication(of: node, in: cluster.world)
        case .work: formatter.work(of: node, in: cluster.world)
        case .bugs: bugs
        case .note where !status.isSimulated:
            [formatter.unloggedFields(status)].compactMap { $0 }
        default:
            value(of: field) == .unknown
                ? [l10n.unknown] : [text(of: field)].filter { !$0.isEmpty }
        }
    }

    /// A state variable with its value: `votedFor n3`.
    private func variable(_ field: NodeField) -> String {
        "\(field.label(l10n)) \(details(of: field).joined())"
    }

    private var logExtent: String {
        guard let last = status.lastIndex else {
            return l10n.say("nodePage.logUnknown", "unknown" => l10n.unknown)
        }
        return last == 0
            ? l10n.say("nodePage.logEmpty") : l10n.say("nodePage.logEnds", "index" => last)
    }

    /// These variables are volatile only under the paper's rules; etcd and TinyKV persist them.
    private var volatileState: String {
        let state = "\(variable(.commit)), \(variable(.applied))"
        guard status.isSimulated else { return state }
        if cluster.world.follows(.volatileCommit) {
            return status.isUp ? state : l10n.say("nodePage.lostInCrash", "state" => state)
        }
        return l10n.say(
            status.isUp ? "nodePage.alsoPersisted" : "nodePage.fromDisk", "state" => state)
    }

    /// The bugs injected into the node, or the violations found in its log.
    private var bugs: [String] {
        cluster.world.missteps.filter { $0.node == status.id }.map {
            $0.line == 0
                ? $0.says : l10n.say("explain.inLine", "says" => $0.says, "line" => $0.line)
        } + node.bugs.members.map { "\($0.name): \(RuleFormatter(l10n).summary($0))" }
    }

    private var last: String {
        guard let last = status.last else {
            return status.lastIndex.map { "\($0)" } ?? l10n.unknown
        }
        guard last.index > 0 else { return l10n.say("linear.none") }
        guard status.isSimulated, let log = status.log, last.index > log.base.index else {
            return "\(last)"
        }
        return "\(last) \(CommandFormatter(l10n).full(log[last.index].displayPayload))"
    }
}
