import Localization
import Narrators
import Panes
import RaftSim
import Scenes
import SideViews
import UIState
import Visualizer

/// Presents the nodes in linear mode.
struct LinearNodePresenter: StateLocalizing {
    let state: ScreenState
    private var world: Simulation { state.world }
    private var format: LinearFormatter { LinearFormatter(l10n) }

    init(_ state: ScreenState) { self.state = state }

    /// The headline for this moment, then the nodes and campaigns in the order of the screen.
    func nodes() -> [String] {
        let viewModel = state.overview
        let nodes = viewModel.groups.flatMap(Array.init)
        // The elections behind typed logs would give their history away.
        let campaigns: [Campaign] = state.isAtGivenLogs ? [] : world.campaigns.inOrder
        return [line(state.headline(l10n))]
            + nodes.map { node in
                row(NodeFacts(node, in: viewModel, l10n, state.glyphs))
            } + campaigns.map { ballots(of: nodes, in: $0) }
    }

    func line(_ headline: Headline) -> String {
        let more = headline.more.isEmpty ? "" : " " + l10n.capitalized(headline.more)
        return format.line(.now, format.punctuated(headline.text) + more)
    }

    /// A column of the ballot grid, or some of its cells.
    func ballots(of voters: [NodeID], in campaign: Campaign) -> String {
        let words = BallotFormatter(campaign, in: world, l10n)
        return ([say("ballot.campaign", "summary" => words.summary)] + voters.map(words.line))
            .map(format.punctuated).joined(separator: " ")
    }

    /// A node's row as sentences: `Node n1. Role: follower. currentTerm: 1. …`
    private func row(_ facts: NodeFacts) -> String {
        say("linear.node2", "id" => facts.status.id) + " "
            + format.fields(
                NodeField.rowFields.map { field in
                    let lines = facts.details(of: field).joined(separator: "; ")
                    return (field.label(l10n), lines)
                })
    }

    /// Everything about one node.
    func details(_ id: NodeID) -> [String] {
        guard state.world.node(id) != nil else { return [] }
        let more = NodeDetailFormatter(l10n).page(
            of: state.facts(of: id), telling: NodeField.cardFields)
        return [row(of: id)] + more.lines.map(format.punctuated)
    }

    func row(of id: NodeID) -> String { row(state.facts(of: id)) }

    func selection(of node: NodeID?) -> String {
        guard let node, state.world.node(node) != nil else {
            return format.line(.selected, say("linear.noNodeKeysAct", "target" => state.target))
        }
        return format.line(.selected, row(of: node))
    }

}
