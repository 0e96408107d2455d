import Localization
import Narrators
import RaftSim
import UIState

/// An entry of the action menu: an action from the key table, or a script command that has no key.
package struct MenuItem: Hashable, Sendable {
    package enum Effect: Hashable, Sendable {
        case action(Action)
        /// A command that has no key, or whose key means something else in the focused pane.
        case command(Command)
        /// Several commands, which a single step back undoes together.
        case commands([Command])
        /// The start of a command line for the user to finish.
        case draft(String, suggestion: String = "")
    }

    package let key: Character
    package let title: String
    package let effect: Effect
    /// Why it cannot be done now.
    package let disabledReason: String?
    /// The key that does the same outside the menu, if the menu has no other use for it.
    package var directKey: Character?
}

/// The items of the action menu, for the selected message and for the node that keys act on. An
/// item always has the same key, whichever other items are listed.
package struct ActionMenuViewModel: StateLocalizing {
    @Shared package var state: ScreenState

    package var world: Simulation { state.world }

    package var items: [MenuItem] {
        let listed: [MenuItem] = listedItems
        let taken: [Character] = listed.map { $0.key } + MenuOverlay.ownKeys
        return listed.map { item in
            guard let action = action(of: item),
                let name = state.preferences.keyMap.bindings(to: action).first?.name,
                name.count == 1, let key = name.first,
                key == item.key || !taken.contains(key)
            else { return item }
            var both: MenuItem = item
            both.directKey = key
            return both
        }
    }

    /// The action whose key does what an item does.
    private func action(of item: MenuItem) -> Action? {
        switch item.effect {
        case .action(let action): action
        case .command(.crash): .fault
        case .command(.restart): .undo
        case .command(.transfer): .transfer
        case .draft(let text, _) where text.hasPrefix("propose "): .propose
        case .command, .commands, .draft: nil
        }
    }

    private var listedItems: [MenuItem] {
        let nodeItems = items(forNode: state.target)
        if state.selection.isAmongLinks { return linkItems(of: state.target) + nodeItems }
        guard let number = state.messageInFocus else { return nodeItems }
        guard state.isAmongMessages else { return items(forMessage: number) + nodeItems }
        // The message's items replace crash, restart and the lecture items.
        return items(forMessage: number)
            + nodeItems.filter { !("12" + Self.lectureKeys).contains($0.key) }
    }

    /// - Parameter obstacle: why the item is disabled, if its effect gives no reason itself.
    package func item(
        _ key: Character, _ title: String, _ effect: MenuItem.Effect, _ obstacle: String? = nil
    ) -> MenuItem {
        let reason: String? =
            switch effect {
            case .action(let action): action.disabledReason(in: state)
            case .command(let command): command.forbiddenReason(in: state)
            case .commands(let commands):
                commands.compactMap { $0.forbiddenReason(in: state) }.first
            case .draft(let text, _):
                state.backend.refusal(ofCommand: String(text.prefix { $0 != " " }), l10n)
            }
        return MenuItem(key: key, title: title, effect: effect, disabledReason: reason ?? obstacle)
    }

    /// Keys that no other item has, and that don't act on the cluster.
    private static let linkKeys = "dghtuyzBCGIKMNOQ"

    /// Cuts or restores each direction of a node's links, as far as there are keys.
    private func linkItems(of node: NodeID) -> [MenuItem] {
        let directions: [(NodeID, NodeID)] = world.nodes.map { $0.id }.filter { $0 != node }.flatMap
        {
            [(node, $0), ($0, node)]
        }
        let items: [MenuItem] = zip(Self.linkKeys, directions).map { key, ends in
            let link = LinkReference(from: .node(ends.0), to: .node(ends.1), isOneWay: true)
            let isCut: Bool = world.network[ends.0, ends.1].isCut
            let title: String = say(
                isCut ? "screen.restoreLink" : "screen.cutLink", "from" => ends.0, "to" => ends.1)
            return item(key, title, .command(isCut ? .heal(link) : .cut(link)))
        }
        guard items.count < directions.count else { return items }
        return items + [item("-", say("screen.cutOtherLink"), .draft("cut \(node) -> "))]
    }

    private func items(forMessage number: Int) -> [MenuItem] {
        let isHeld = world.network.flight(number)?.isHeld == true
        let name = "m\(number)"
        let title: String = say("screen.drop", "message" => name)
        // In the ballot grid, x keeps crashing the node.
        let drop: MenuItem =
            state.isAmongMessages
            ? item("x", title, .action(.fault))
            : item("-", title, .command(.message(number, .drop)))
        let hold = say(isHeld ? "screen.letGoOn" : "screen.holdBack", "message" => name)
        return [
            drop,
            item("D", say("screen.deliverNow", "message" => name), .action(.deliver)),
            item("+", say("screen.double", "message" => name), .action(.duplicate)),
            item("h", hold, .command(.message(number, isHeld ? .release : .hold))),
            item(
                "d", say("screen.delayBy", "message" => name),
                .draft("delay \(name) ", suggestion: "50ms")),
        ]
    }

    private func items(forNode node: NodeID) -> [MenuItem] {
        let down = world.node(node)?.isUp == true ? nil : say("screen.isDown", "node" => node)
        let applied = world.node(node).flatMap { NodeState($0).applied } ?? 0
        let stopped = state.restartTarget ?? node
        let up = world.node(stopped)?.isUp == false ? nil : say("disabled.isUp", "node" => stopped)
        let noLeader = world.leader == nil ? say("disabled.nobodyLeads") : nil
        let first = [
            item(
                "1", say("screen.crash", "node" => node), .command(.crash(.node(node), keep: 0)),
                down),
            item(
                "2", say("screen.restart", "node" => stopped), .command(.restart(.node(stopped))),
                up),
            item("3", say("screen.electionTimeoutOfNow", "node" => node), .action(.campaign)),
            item(
                "4", say("screen.proposeACommandAt", "node" => node),
                .draft("propose \(node) ", suggestion: state.nextProposal),
                Command.propose(.node(node), .raw([])).disabledReason(in: world, l10n)),
            item(
                "5", say("screen.handOverTo", "node" => node),
                .command(.transfer(.leader, to: .node(node))), noLeader),
        ]
        let isolation = say(
            world.isIsolated(node) ? "screen.joinToEverybodyAgain" : "screen.cutOffFromEverybody",
            "node" => node)
        let faults = [
            item("8", isolation, .action(.isolate)),
            item("9", say("screen.freezeAliveDoingNothing", "node" => node), .action(.freeze)),
        ]
        let rest = [
            item("F", say("screen.thaw", "node" => node), .action(.thaw)),
            item(
                "n", say("screen.takeASnapshotOn", "node" => node),
                .command(.snapshot(.node(node))), down),
            item(
                "c", say("screen.truncateTheLogOf", "node" => node),
                .draft("compact \(node) ", suggestion: "\(applied)"), down),
            item("b", say("screen.breakARuleOn", "node" => node), .draft("break \(node) "), down),
            item("l", say("screen.faultsOfALink", "node" => node), .draft("link \(node) ")),
            item("J", say("screen.addNode", "node" => world.nextNode ?? node), .action(.addNode)),
        ]
        let whatIfs: [MenuItem] = [
            item("=", say("whatIf.menu"), .action(.whatIf)),
            item(";", say("whatIf.menuEdit"), .action(.edit)),
        ]
        let groups: [[MenuItem]] = [
            first, [trafficItem], memberItems(node, noLeader), faults, lectureItems(node, down),
            rest, demonstrations(at: node), whatIfs, [timeoutsItem], paceItems,
        ]
        return Array(groups.joined())
    }

    /// Switches between manual and automatic election timeouts.
    private var timeoutsItem: MenuItem {
        let isManual: Bool = world.options.timeouts == .manual
        let setting = OptionSetting(named: "timeouts", .timeouts(isManual ? .auto : .manual))
        return item(
            "T", say(isManual ? "manual.menuOff" : "manual.menuOn"), .command(.set([setting])))
    }

    /// Switches the pace, and stands in for the leader's timer while that is still.
    private var paceItems: [MenuItem] {
        guard !world.isObserved else { return [] }
        let isManual: Bool = world.pace == .manual
        let setting = OptionSetting(named: OptionRow.pace.name, .pace(isManual ? .auto : .manual))
        let switching: MenuItem = item(
            "0", say(isManual ? "pace.menuOff" : "pace.menuOn"), .command(.set([setting])))
        return isManual
            ? [item("^", say("pace.menuBeat"), .action(.beat)), switching] : [switching]
    }

    /// One client, which pauses for long enough that each write ends before the next begins.
    private var trafficItem: MenuItem {
        guard world.workload == nil else {
            return item("W", say("screen.stopTraffic"), .command(.workload(nil)))
        }
        var traffic = Workload(clients: 1, keys: 3, puts: 1_000_000, rate: 20)
        traffic.isShort = true
        return item("W", say("screen.startTraffic"), .command(.workload(traffic)))
    }

    /// What a node can become: a voter, a learner, or neither.
    private func memberItems(_ node: NodeID, _ noLeader: String?) -> [MenuItem] {
        let members = world.configuration
        if members.isJoint {
            return [
                item("m", say("screen.leaveJoint"), .command(.change(.leader, .leave)), noLeader)
            ]
        }
        var items: [MenuItem] = []
        func add(_ key: Character, _ title: String, _ step: ConfigurationChange.Step) {
            let command = Command.change(.leader, ConfigurationChange([step]))
            items.append(item(key, title, .command(command), noLeader))
        }
        if !members.voters.contains(node) {
            add("v", say("screen.makeVoter", "node" => node), .voter(node))
        }
        if !members.learners.contains(node) {
            add("6", say("screen.makeLearner", "node" => node), .learner(node))
        }
        if members.members.contains(node) {
            add("7", say("screen.removeMember", "node" => node), .removal(node))
        }
        return items
    }
}
