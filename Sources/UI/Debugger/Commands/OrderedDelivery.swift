import Localization
import Narrators
import RaftSim

/// A `deliver` on an ordered link, which delivers the earlier messages of that link first.
package struct OrderedDelivery {
    private let link: LinkReference
    private let earlier: [Flight]

    /// More messages than this are given as a count and a range.
    private static let mostNames = 6

    /// - Parameter world: the cluster before the command.
    /// - Returns: nil for any other command, and if the message is the next on its link.
    package init?(_ command: Command?, in world: Simulation) {
        guard case .message(let number, .deliver)? = command, !world.isObserved,
            let flight = world.network.flight(number),
            world.runningNodes.contains(flight.message.to)
        else { return nil }
        earlier = world.flights(aheadOf: flight)
        guard !earlier.isEmpty else { return nil }
        link = LinkReference(
            from: .node(flight.message.from), to: .node(flight.message.to), isOneWay: true)
    }

    package func sentence(_ l10n: Localizer) -> String {
        let names: [String] = earlier.map {
            l10n.say(
                "delivery.message", "number" => $0.number, "kind" => l10n.name($0.message.kind))
        }
        let range: String = l10n.say(
            "delivery.many",
            "count" => names.count, "first" => names[0], "last" => names[names.count - 1])
        let reorder = Command.link(link, LinkFaults(ordered: false))
        return l10n.say(
            "delivery.inOrder", count: names.count,
            "messages" => names.count > Self.mostNames ? range : l10n.series(names),
            "undo" => l10n.key(.visitedBack), "line" => l10n.nodeNames.displaying("\(reorder)"))
    }
}
