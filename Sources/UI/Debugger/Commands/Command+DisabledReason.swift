import Localization
import Narrators
import RaftSim

extension Command {
    /// Why the node's state rules out this command; nil if it does not.
    package func disabledReason(in world: Simulation, _ l10n: Localizer) -> String? {
        switch self {
        case .restart(.node(let id)):
            return world.node(id)?.isUp == true ? l10n.say("disabled.isUp", "node" => id) : nil
        case .crash(.node(let id), _, _):
            return world.node(id)?.isUp == false
                ? l10n.say("disabled.isDown", "target" => id) : nil
        case .compact: return PartialCompaction(self, in: world)?.sentence(l10n)
        case .message(let number, .deliver):
            guard let id = world.network.flight(number)?.message.to, !world.isObserved,
                world.node(id)?.isFrozen == true
            else { return nil }
            return l10n.say("disabled.isFrozen", "id" => id)
        case .thaw(.node(let id)):
            return world.node(id)?.isFrozen == true
                ? nil : l10n.say("disabled.isNotFrozen", "target" => id)
        case .propose(.node(let id), _, _), .campaign(.node(let id)), .freeze(.node(let id)),
            .beat(.node(let id)):
            guard let node = world.node(id) else { return l10n.say("disabled.noSuchNode") }
            if !node.isUp { return l10n.say("disabled.isDown2", "id" => id) }
            return node.isFrozen ? l10n.say("disabled.isFrozen", "id" => id) : nil
        default: return nil
        }
    }
}
