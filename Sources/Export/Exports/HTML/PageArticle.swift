import Narrators
import RaftSim
import Scenes
import TerminalUI
import Visualizer

/// A script's narration as HTML that can be read, printed and searched on its own. Marks become
/// headings; each sentence or question comes with a table of the cluster at that point.
///
/// Each sentence carries its stop's number, so that the page's JavaScript can draw that state.
struct PageArticle {
    /// The most entries of a log that a table shows. It shows the newest ones.
    private static let maxEntries = 8

    private let l10n: Localizer
    private var text = SVGWriter()
    private var lastTable = ""
    /// The side view of the next sentences, as HTML.
    var sideView: String?
    /// Whether the article has any narration besides marks.
    private(set) var hasNarration = false
    /// The branches that the next sentences compare, and the same as JSON for the picture.
    var comparison: (sides: [PageComparison.Side], json: String)?
    var html: String { text.text }

    init(l10n: Localizer) { self.l10n = l10n }

    mutating func add(heading: String) { text.element("h2", caption: heading) }

    mutating func add(sentence: String, stop: Int, _ world: Simulation) {
        addMoment(stop, world) { $0.element("p", caption: sentence) }
    }

    /// Adds a question. Its answer is visible until the page's JavaScript hides it.
    mutating func add(question: String, answer: String, stop: Int, _ world: Simulation) {
        let answer = l10n.say("page.answer", ["answer": answer])
        addMoment(stop, world) { text in
            text.element("details", ["open": ""]) { text in
                text.element("summary", caption: question)
                text.element("p", caption: answer)
            }
        }
    }

    mutating func add(task: String, stop: Int, _ world: Simulation) {
        addMoment(stop, world) { $0.element("p", ["class": "task"], words: task) }
    }

    /// Adds the takeaway, which ends the article.
    mutating func add(point: String) { text.element("p", ["class": "point"], caption: point) }

    // MARK: Moments

    mutating func addMoment(
        _ stop: Int, _ world: Simulation, _ body: (inout SVGWriter) -> Void
    ) {
        hasNarration = true
        // A table is left out if it is the same as the one before.
        let new =
            comparison?.sides.map { table(of: $0.world, caption: $0.name) }.joined()
            ?? table(of: world)
        let isChanged = new != lastTable
        lastTable = new
        let (sides, sideView) = (comparison?.json, sideView)
        text.element("div", ["class": "moment", "data-stop": "\(stop)", "data-sides": sides]) {
            text in
            body(&text)
            if isChanged { text.add(drawn: new) }
            if let sideView { text.add(drawn: sideView) }
        }
    }

    private func table(of world: Simulation, caption: String? = nil) -> String {
        let cluster = ClusterOverview(world)
        let notes = BallotNotes(world, l10n).texts.merging(
            world.incomingSnapshots.mapValues { PageStoreNotes.Card($0, l10n).label }
        ) { $1 }
        let hasCommands = world.nodes.contains { node in
            newest(of: node).contains { !$0.isNoOp } || NodeState(node).log?.base.index ?? 0 > 0
        }
        // Compared tables keep their rows in the same order.
        let groups = comparison == nil ? cluster.groups : [NodeSet(first: world.nodes.count)]
        var table = SVGWriter()
        table.element("table") { table in
            if let caption { table.element("caption", words: caption) }
            table.element("thead") { table in
                table.element("tr") { table in
                    table.element("th", words: l10n.say("page.node"))
                    for field in [NodeField.role, .term, .commit, .applied] {
                        table.element("th", words: field.title(l10n))
                    }
                    table.element(
                        "th",
                        words: hasCommands ? l10n.say("page.log") : NodeField.vote.title(l10n))
                }
            }
            table.element("tbody") { table in
                for (number, side) in groups.enumerated() {
                    if number > 0 {
                        table.element("tr", ["class": "wall"]) {
                            $0.element("td", ["colspan": "6"], words: l10n.say("rows.wall"))
                        }
                    }
                    for id in side {
                        add(id, in: world, cluster, hasCommands, notes[id], to: &table)
                    }
                }
            }
        }
        return table.text
    }

    private func add(
        _ id: NodeID, in world: Simulation, _ cluster: ClusterOverview, _ hasCommands: Bool,
        _ ballots: String?, to table: inout SVGWriter
    ) {
        let node = world.nodes[id.arrayIndex]
        let facts = NodeFacts(id, in: cluster, l10n, .unicode)
        let leads = cluster.currentLeader == id && !node.isFrozen
        let role = leads ? l10n.say("page.leader") : facts.value(of: .role).text(l10n)
        let color = HTMLPage.termClass(facts.status.term ?? 0)
        let isPale = facts.status.role == .candidate || facts.status.role == .preCandidate
        let block = facts.status.role == .leader ? "solid" : isPale ? "pale" : nil
        let isSame = comparison.map { PageComparison.isSame(id, on: $0.sides) } == true
        table.element("tr", ["class": isSame ? "same" : nil]) { table in
            table.element("th", ["scope": "row"], words: l10n.name(id))
            table.element(
                "td", ["class": block.map { "\($0) \(color)" }],
                words: ballots.map { "\(role) (\($0))" } ?? role)
            for field in [NodeField.term, .commit, .applied] {
                table.element("td", words: facts.value(of: field).text(l10n))
            }
            guard hasCommands else {
                return table.element("td", words: facts.value(of: .vote).text(l10n))
            }
            table.element("td") { table in
                for range in omissions(from: NodeState(node).log ?? EntryLog()) {
                    table.element("i", words: range)
                }
                let standing = cluster.standing(of: id)
                for entry in newest(of: node) {
                    let isUnwritten = standing?.unwritten?.contains(entry.index) == true
                    let isCommitted = entry.index <= facts.status.commit ?? 0
                    let fill = isUnwritten ? "outlined" : isCommitted ? "solid" : "pale"
                    let isInConflict = standing?.conflict?.entries.contains(entry.index) == true
                    let cell = l10n.say(
                        "page.cell",
                        [
                            "index": entry.index, "term": entry.term,
                            "command": CommandFormatter(l10n).cell(entry),
                        ])
                    let style = "\(fill) \(HTMLPage.termClass(entry.term))"
                    table.element("i", ["class": style], words: cell)
                    if isInConflict { table.element("b", ["class": "clash"], words: "!") }
                }
            }
        }
    }

    private func newest(of node: Node) -> some Sequence<Entry> {
        let log = NodeState(node).log ?? EntryLog()
        let first = max(log.firstIndex, log.lastIndex - PageArticle.maxEntries + 1)
        return log.entries(from: first)
    }

    /// Accounts for the entries before the newest ones.
    private func omissions(from log: EntryLog) -> [String] {
        let hidden = log.lastIndex - log.base.index - PageArticle.maxEntries
        return
            (log.base.index > 0
            ? [l10n.say("page.compactedThrough", ["index": log.base.index])] : [])
            + (hidden > 0 ? [l10n.say("page.moreEntries", count: hidden)] : [])
    }
}
