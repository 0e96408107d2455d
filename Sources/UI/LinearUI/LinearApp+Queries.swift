import Controls
import Localization
import Narrators
import RaftSim
import SideViews
import UIState

/// The answers to queries in linear mode.
extension LinearApp {
    /// The node that a query is about: the named one, or else `model.target`.
    func node(_ rest: [String]) -> NodeID? {
        guard let name = rest.first else { return model.state.target }
        if name == "leader" { return model.world.leader }
        return model.state.node(named: name)
    }

    /// The lines of the Source pane.
    var sourceLines: [String] {
        let listing: SourceListing? = model.state.source?.listing(in: model.state)
        return (listing?.spoken ?? [l10n.say("live.notAttached")]).map { format.line(.done, $0) }
    }

    mutating func failToFind(_ question: String) -> [String] {
        fail(l10n.say("linear.noKeyAndNo", "filter" => question))
    }

    /// The help on a query, an action, or whatever `:help` knows.
    mutating func help(_ name: String) -> [String]? {
        if let query = LinearQuery.named(name) { return LinearHelp(l10n).usage(on: query) }
        if let action = LinearInput.action(named: name.lowercased()) {
            return [LinearHelp(l10n).summary(action)]
        }
        return perform(command: "help \(name)")
    }

    mutating func select(message name: String) -> [String]? {
        let digits = name.hasPrefix("m") ? name.dropFirst() : name[...]
        guard let number = Int(digits) else { return nil }
        guard let flight = model.world.network.flight(number) else {
            return fail(l10n.say("linear.isNotInFlight", "number" => number))
        }
        model.selection.focus = .messages
        model.selection.side = .messages
        model.selection.message = number
        return [LinearNetworkPresenter(model.state.sideContext).details(of: flight)]
    }

    /// Selects an event by its step and, optionally, its position among that step's visible rows.
    mutating func select(event rest: [String]) -> [String]? {
        let numbers = rest.compactMap { Int($0) }
        guard numbers.count == rest.count, let step = numbers.first else { return nil }
        model.state.scanWholeBranch()
        let rows = model.state.visibleRows.filter { model.state.story.rows[$0].step == step }
        let index = (numbers.count > 1 ? max(0, numbers[1]) : 1) - 1
        guard rows.indices.contains(index) else {
            return fail(l10n.say("linear.noEventOfStep", "step" => step))
        }
        model.state.selectedRow = rows[index]
        return []
    }

    mutating func side(_ side: SideView, _ rest: [String]) -> [String]? {
        guard let node = node(rest) else { return nil }
        if !rest.isEmpty { model.state.selectedNode = node }
        return LinearPresenter(model.state).sideView(side)
    }

    mutating func request(_ rest: [String]) -> [String]? {
        guard let name = rest.first else {
            return LinearNetworkPresenter(model.state.sideContext).request()
        }
        let digits = name.hasPrefix("r") ? name.dropFirst() : name[...]
        guard let number = Int(digits) else { return nil }
        guard model.world.requests.record(number) != nil else {
            return fail(l10n.say("linear.thereIsNoRequest", "number" => number))
        }
        model.selection.request = number
        return LinearNetworkPresenter(model.state.sideContext).request()
    }

    /// Two branches side by side.
    mutating func compare(_ names: [String]) -> [String]? {
        if [["next"], ["back"], ["first"]].contains(names),
            model.history.branch(named: names[0]) == nil,
            var sides = comparison
        {
            let (presenter, before) = (
                LinearHistoryPresenter(model.state), OutcomeFormatter(sides, l10n).sentences
            )
            repeatedLine = "compare \(names == ["back"] ? "back" : "next")"
            if names == ["first"] { sides.go(to: sides.divergence ?? .start) }
            let hasMoved =
                names == ["first"] || (names == ["next"] ? sides.stepForward() : sides.stepBack())
            (comparison, isComparing) = (sides, true)
            guard OutcomeFormatter(sides, l10n).sentences == before else {
                return presenter.comparison(sides)
            }
            return hasMoved ? presenter.sideBySide(sides) : []
        }
        // The comparison that this opens is then reported like any overlay.
        model.apply(ComparisonOverlay.compare(named: names, in: model.state))
        return []
    }
}
