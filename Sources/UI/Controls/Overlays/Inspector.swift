import Localization
import Narrators
import Panes
import RaftSim
import SideViews
import UIState

/// Finds the page about a node, a message, a ballot or an entry. Each function returns the effects
/// that open the page, or that say why there is none.
package struct Inspector: StateLocalizing {
    package let state: ScreenState

    package init(state: ScreenState) {
        self.state = state
    }

    private var world: Simulation { state.world }
    private var history: History { state.history }

    /// Opens what is selected: a ballot, the entry under the log cursor, a message or a node.
    package func openSelection() -> [Effect] {
        if let campaign = state.selectedCampaign {
            return open(ballotOf: state.target, in: campaign)
        }
        if state.selection.focus == .log, let index = state.selection.logCursor {
            return open(entry: index, on: state.target)
        }
        if let message = state.messageToInspect { return open(message: message) }
        return state.nodeToInspect.map(open(node:)) ?? []
    }

    /// `:inspect m87` and `:inspect n2`. Without a name, opens the selection.
    /// - Returns: nil if the arguments are not valid.
    package func open(named names: [String]) -> [Effect]? {
        guard let name = names.first else {
            let hasSelection = state.messageToInspect != nil || state.nodeToInspect != nil
            return hasSelection ? openSelection() : nil
        }
        guard names.count == 1 else { return nil }
        if let node = world.nodeID(named: name) { return open(node: node) }
        guard name.hasPrefix("m"), let number = Int(name.dropFirst()) else { return nil }
        return open(message: number)
    }

    /// `:entry INDEX [nN]`.
    /// - Returns: nil if the arguments are not valid.
    package func open(entryNamed words: [String]) -> [Effect]? {
        guard let index = words.first.flatMap(Int.init), index > 0, words.count <= 2 else {
            return nil
        }
        let node: NodeID? = words.count == 2 ? world.nodeID(named: words[1]) : state.target
        return node.map { open(entry: index, on: $0) }
    }

    /// The page that a caption has recorded; nil if this moment has no such page.
    package func overlay(about subject: ShownView.Inspected) -> AnyMode? {
        for case .openMode(let mode) in open(subject) { return mode.layer == .overlay ? mode : nil }
        return nil
    }

    private func open(_ subject: ShownView.Inspected) -> [Effect] {
        let answer: WhyResolver.Answer?
        switch subject {
        case .node(let node): return world.node(node) == nil ? [] : open(node: node)
        case .message(let number): return open(message: number)
        case .entry(let index, let node): return open(entryNamed: ["\(index)", "\(node)"]) ?? []
        case .ballot: return state.selectedCampaign == nil ? [] : openSelection()
        case .why(let question):
            let words: [String] = question.split(separator: " ").map(String.init)
            answer = WhyQuestion(words, among: world.nodes.map { $0.id }).map(state.resolve)
        case .whyNot: answer = state.answerToWhyNot
        }
        guard case .page(let page)? = answer else { return [] }
        return PageOverlay.pausing(for: page, about: subject)
    }

    package func open(message: Int) -> [Effect] {
        do {
            let events = try MessageHistory(of: message, in: history)
            guard events.flight != nil || world.source != .log else {
                return [.show(.error(say("seen.messageIsGone")))]
            }
            let page: MessageInspection = state.withOwnFields(MessageInspection(events, l10n))
            return [.open(MessageOverlay(page, about: .message(message)))]
        } catch {
            return [.show(.error(error.message(message, l10n)))]
        }
    }

    /// Opens a node's page, and makes that node the one that keys act on.
    package func open(node: NodeID) -> [Effect] {
        var state = state
        if state.commandTarget != node { state.selectedNode = node }
        if state.isAmongMessages { state.selection.focus = .nodes }
        var page = NodeDetailFormatter(l10n).page(of: state.facts(of: node))
        page.lines = ObservedNarrator(l10n).caveats(on: node, in: world) + page.lines
        for field in state.ownFields(of: node) { page.add(field, under: say("source.ownFields")) }
        return [.setSelection(state.selection)] + PageOverlay.pausing(for: page, about: .node(node))
    }

    /// Opens a vote request and its reply on one page. A cell without messages opens its column.
    private func open(ballotOf voter: NodeID, in campaign: Campaign) -> [Effect] {
        let pages = [campaign[voter].request, campaign[voter].reply].compactMap { message in
            message.flatMap { try? MessageHistory(of: $0.number, in: history) }
        }.map { state.withOwnFields(MessageInspection($0, l10n)) }
        let format = BallotFormatter(campaign, in: world, l10n)
        guard var page = pages.first else {
            let lines: [String] = world.nodes.map { format.line(of: $0.id) }
            return PageOverlay.pausing(
                for: TextPage(title: format.summary, lines: lines), about: .ballot)
        }
        page.rows.insert(.note(format.line(of: voter)), at: 0)
        for reply in pages.dropFirst() {
            page.title = say("ballot.withReply", "request" => page.title, "number" => reply.number)
            page.rows += [.heading(reply.title)] + reply.rows
        }
        return [.pause, .open(MessageOverlay(page, about: .ballot))]
    }

    /// Opens the story of an entry. Events that are no longer in memory are recreated by replay.
    private func open(entry index: LogIndex, on node: NodeID) -> [Effect] {
        if world.isObserved {
            let lines = ObservedNarrator(l10n).entries(index, in: world)
            guard !lines.isEmpty else { return [.show(.error(say("seen.noEntry")))] }
            let title = say("story.theStoryOfEntry", "index" => index)
            return PageOverlay.pausing(
                for: TextPage(title: title, lines: lines), about: .entry(index, node))
        }
        guard var story = EntryLifecycle(index, on: node, in: history) else {
            return [.show(.error(CommitExplainer(l10n).noEntry(index, in: world)))]
        }
        if story.appended == nil,
            let first = history.move(of: .proposed(index, term: story.position.term)),
            let whole = EntryLifecycle(
                index, on: node, in: history, events: history.pastEvents(from: first - 1))
        {
            story = whole
        }
        let page: TextPage = EntryNarrator(l10n, story: story).page(in: world)
        return PageOverlay.pausing(
            for: state.withVerdict(on: story.position, page), about: .entry(index, node))
    }
}
