import Narrators
import RaftSim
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
    /// The marks since the last sentence. A mark after the final sentence gets no heading.
    private var headings: [String] = []
    /// Whether the article has any narration besides marks.
    private(set) var hasNarration = false
    /// The branches that the next sentences compare, and the same as JSON for the picture.
    var comparison: (sides: [PageComparison.Side], json: String)?
    var html: String { text.text }

    init(l10n: Localizer) { self.l10n = l10n }

    mutating func add(heading: String) { headings.append(heading) }

    mutating func add(sentence: String, stop: Int, _ world: Simulation) {
        addMoment(stop, world) { $0.element("p", words: sentence) }
    }

    /// Adds a question. Its answer is visible until the page's JavaScript hides it.
    mutating func add(question: String, answer: String, stop: Int, _ world: Simulation) {
        let answer = l10n.say("page.answer", ["answer": answer])
        addMoment(stop, world) { text in
            text.element("details", ["open": ""]) { text in
                text.element("summary", words: question)
                text.element("p", words: answer)
            }
        }
    }

    /// - Returns: the task in words.
    mutating func add(goal: Condition, within time: Duration?, stop: Int, _ world: Simulation)
        -> String
    {
        let task =
            time.map { l10n.say("page.taskWithin", ["goal": goal, "time": $0]) }
            ?? l10n.say("page.task", ["goal": goal])
        addMoment(stop, world) { $0.element("p", ["class": "task"], words: task) }
        return task
    }

    /// Adds the takeaway, which ends the article.
    mutating func add(point: String) { text.element("p", ["class": "point"], words: point) }

    // MARK: Moments

    mutating func addMoment(
        _ stop: Int, _ world: Simulation, _ body: (inout SVGWriter) -> Void
    ) {
        hasNarration = true
        for heading in headings {
            let isName = world.nodes.contains { heading.hasPrefix(l10n.name($0.id)) }
            text.element("h2", ["class": isName ? "node" : nil], words: heading)
        }
        headings = []
        // A table is left out if it is the same as the one before.
        let new =
            comparison?.sides.map { table(of: $0.world, caption: $0.name) }.joined()
            ?? table(of: world)
        let isChanged = new != lastTable
        lastTable = new
        let sides = comparison?.json
        text.element("div", ["class": "moment", "data-stop": "\(stop)", "data-sides": sides]) {
            text in
            body(&text)
            if isChanged { text.add(drawn: new) }
        }
    }

    private func table(of world: Simulation, caption: String? = nil) -> String {
        let cluster = NodeTableViewModel(world)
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
        _ id: NodeID, in world: Simulation, _ cluster: NodeTableViewModel, _ hasCommands: Bool,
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

/// Two branches side by side on a page.
struct PageComparison {
    struct Side {
        let name: String
        @Shared var world: Simulation
    }

    let sides: [Side]

    init(_ compared: ComparisonViewModel) {
        sides = [compared.other, compared.one].map { Side(name: $0.name, world: $0.world) }
    }

    /// What `look branches` shows: a branch and its parent, at the latest time that both reach.
    /// - Returns: nil for the first branch, which has no parent.
    init?(_ id: BranchID, in history: History) {
        guard let branch = history.branch(id), let parent = branch.parent.flatMap(history.branch)
        else { return nil }
        let time = min(branch.tip.time, parent.tip.time)
        sides = [parent, branch].compactMap { branch in
            history.world(of: branch.id, at: time).map { Side(name: branch.name, world: $0) }
        }
    }

    static func isSame(_ id: NodeID, on sides: [Side]) -> Bool {
        let nodes = sides.compactMap { $0.world.node(id) }
        return nodes.count == 2 && BranchComparison.differences(nodes[0], nodes[1]).isEmpty
            && NodeState(nodes[0]).log?.base == NodeState(nodes[1]).log?.base
    }

    /// Writes both runs on one time axis, as a grid of 100 columns.
    static func writeTimeline(
        _ sides: ComparisonViewModel, _ l10n: Localizer, to text: inout SVGWriter
    ) {
        let timeline = ComparisonTimeline(sides, columns: 100, l10n)
        text.element("div", ["class": "runs"]) { text in
            func put(_ words: String, _ row: Int, _ columns: Range<Int>, _ style: String) {
                let area =
                    "grid-area:\(row)/\(columns.lowerBound + 1)/auto/\(columns.upperBound + 1)"
                text.element("span", ["class": style, "style": area, "title": words], words: words)
            }
            for (side, away) in [(1, -1), (0, 1)] {
                put(sides.runs[side].name, 5 + 4 * away, 0..<100, "name")
                for (columns, term, leads, labels) in timeline.reigns(of: sides.runs[side]) {
                    let label = labels.first { 2 * $0.count <= columns.count } ?? ""
                    put(
                        label, 5 + away, columns,
                        "\(leads ? "solid" : "pale") \(HTMLPage.termClass(term))")
                }
                for mark in OutcomeFormatter(sides, l10n).marks(of: side) {
                    let (x, row) = (
                        timeline.column(of: mark.time), 5 + (mark.isAction ? 3 : 2) * away
                    )
                    put(
                        mark.text, row, x < 50 ? x..<100 : 0..<x + 1,
                        (x < 50 ? "from" : "until") + (mark.isAction ? " changed" : ""))
                }
            }
            for x in stride(from: 0, to: 100, by: 25) {
                put(l10n.time(timeline.time(ofColumn: x)), 5, x..<x + 25, "tick")
            }
        }
    }

    /// Name, time, nodes and facts of each side.
    func json(_ texts: inout PageStringTable) -> String {
        var json = JSONText()
        json.array { json in
            for side in sides {
                var state = PageState()
                json.array { json in
                    json.value(TextMetrics.escaped(side.name))
                    json.value(side.world.now.microseconds)
                    let change = state.difference(to: side.world, &texts)
                    json.value(raw: change.nodes ?? "{}")
                    json.value(raw: change.facts ?? "{}")
                }
            }
        }
        return json.text
    }
}
