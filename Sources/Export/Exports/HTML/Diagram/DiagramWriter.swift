import Localization
import Narrators
import RaftSim
import Scenes
import TerminalUI

/// Writes scenes as JSON, for recorded and live pages alike. `scene.js` documents the fields.
struct DiagramWriter {
    private var logWriter = DiagramLogWriter()
    /// The nodes and logs of the previous scene. One that has not changed is written as null.
    private var nodes: [String] = []
    private var logs: [String] = []

    /// What a web page shows unless it has a focus.
    static var viewpoint: Viewpoint {
        var viewpoint = Viewpoint()
        viewpoint.isPresenting = true
        return viewpoint
    }

    /// Writes the labels that are the same in every scene: the legend and the index heading.
    static func writeLegend(_ l10n: Localizer, to json: inout JSONText) {
        json.label("index", l10n.say("log.index"))
        for symbol in LegendSymbol.allCases {
            json.label(symbol.rawValue, symbol.meanings(l10n).prefix(2).last)
        }
    }

    mutating func write(_ scene: Scene, of world: Simulation, to json: inout JSONText) {
        let headline = DiagramHeadline(scene, of: world)
        json.time("time", world.now)
        json.label("headline", headline.text)
        json.label("detail", headline.detail)
        json.flag("isBroken", world.verdict.isStopped)
        json.flag("isFocused", scene.isFocused)
        json.label("footnote", scene.footnote.first)
        json.array("sides", of: scene.sides) { json, side in
            json.array { json in
                for id in side { json.value(Int(id.rawValue)) }
            }
        }
        if scene.sides.count > 1 { json.label("wall", scene.wallLabel) }

        let labeler = SceneLabeler(scene)
        let newNodes: [String] = scene.nodes.map { node in
            JSONText.object { json in
                Self.write(node, labeler, in: world, to: &json)
                json.color(scene.roleFill(of: node)?.style ?? node.role.style)
                json.label("fill", scene.fillClass(of: node))
            }
        }
        let columns = DiagramColumns(scene, contested: world.violation?.contestedIndex)
        let newLogs: [String] = scene.nodes.map { node in
            JSONText.object { logWriter.write(node, columns, in: scene, to: &$0) }
        }
        Self.write(newNodes, as: "nodes", after: nodes, to: &json)
        Self.write(newLogs, as: "logs", after: logs, to: &json)
        nodes = newNodes
        logs = newLogs
        columns.write(of: scene, to: &json)
        DiagramWires(scene: scene, network: world.network).write(to: &json)
        DiagramBallots(scene)?.write(to: &json)
    }

    private static func write(
        _ parts: [String], as key: String, after previous: [String], to json: inout JSONText
    ) {
        json.array(key, of: parts.indices) { json, index in
            let isUnchanged: Bool = index < previous.count && previous[index] == parts[index]
            json.value(raw: isUnchanged ? "null" : parts[index])
        }
    }

    private static func write(
        _ node: SceneNode, _ labeler: SceneLabeler, in world: Simulation, to json: inout JSONText
    ) {
        json.node("id", node.id)
        json.label("name", labeler.l10n.name(node.id))
        json.field("role", node.roleCode)
        json.label("roleLabel", node.role.text)
        json.label("spokenRole", node.role.spoken)
        json.field("term", node.status.term ?? 0)
        json.label("termLabel", labeler.term(of: node))
        json.flag("recedes", node.emphasis == .nothing)
        json.flag(
            "isViolator", world.violation?.node == node.id || world.violation?.other == node.id)
        json.objects("fields", of: labeler.fields(of: node)) { $1.write(to: &$0) }
        json.objects("notes", of: labeler.notes(on: node)) { $1.write(to: &$0) }
        guard let timer = node.timer, timer.startsElection else { return }
        json.object("timer") { json in
            json.time("endsAt", world.now + timer.left)
            json.time("longest", VirtualTime.start + timer.longest)
            json.flag("isFirst", timer.isFirst)
        }
    }
}

/// A violation, the page's own headline, or else who leads.
struct DiagramHeadline {
    let text: String
    let detail: String?

    init(_ scene: Scene, of world: Simulation) {
        let l10n = scene.l10n
        guard !scene.isFindingInCaption else {
            text = l10n.say("seen.ruleBroken")
            detail = nil
            return
        }
        guard !world.verdict.isStopped else {
            let headline = HeadlineFormatter(l10n).headline(of: world, Window<Event>())
            text = headline.text
            detail = headline.more
            return
        }
        text = scene.pageHeadline ?? Self.leadership(in: world, l10n)
        detail = scene.quorum.map { Self.majority(of: $0, l10n) }
    }

    private static func leadership(in world: Simulation, _ l10n: Localizer) -> String {
        let leaders = world.leaders
        guard let current = world.currentLeader else {
            return l10n.say(leaders.isEmpty ? "page.nobody" : "page.noCurrentLeader")
        }
        if let stale = leaders.first(where: \.isDeposed) {
            return l10n.say("page.leadsToo", "node" => current, "other" => stale.id)
        }
        // After a violation, one term can have several leaders.
        let term: String = world.currentTerm.map { "\($0)" } ?? "?"
        let clauses: [String] = leaders.map {
            l10n.say("page.leads", "node" => $0.id, "term" => term)
        }
        return l10n.typeset(clauses.joined(separator: "; "))
    }

    private static func majority(of quorum: Quorum, _ l10n: Localizer) -> String {
        let new = quorum.incoming
        guard let old = quorum.outgoing else {
            return l10n.say("rows.majority", "needed" => new.needed, "voters" => new.voters.count)
        }
        return l10n.say(
            "rows.twoMajorities",
            "old" => old.needed, "oldVoters" => old.voters.count, "new" => new.needed,
            "newVoters" => new.voters.count)
    }
}

extension Scene {
    var wallLabel: String { say("rows.wall") + (votersOnSides.map { ": \($0)" } ?? "") }

    /// The CSS class that fills a leader or candidate; nil for any other node.
    func fillClass(of node: SceneNode) -> String? {
        roleFill(of: node).map { $0.fill == .bright ? "bright" : "solid" }
    }

    /// The last entry that has a bright base in a node's log; 0 if the scene doesn't mark any.
    func lastApplied(at node: SceneNode) -> LogIndex {
        node.dataIndex ?? (marksCommitted ? node.log.applied ?? 0 : 0)
    }
}

extension SceneNode {
    var isCandidate: Bool { status.role == .candidate || status.role == .preCandidate }

    fileprivate var roleCode: String {
        guard status.isUp else { return "down" }
        if isCandidate { return "candidate" }
        return status.role == .leader ? "leader" : "follower"
    }
}

/// A scene omits what is false or empty.
extension JSONText {
    mutating func flag(_ key: String, _ value: Bool) {
        if value { field(key, true) }
    }

    mutating func label(_ key: String, _ text: String?) {
        if let text, !text.isEmpty { field(key, TextMetrics.escaped(text)) }
    }

    mutating func labels(_ key: String, _ forms: [String]) {
        if !forms.isEmpty { array(key, of: forms) { $0.value(TextMetrics.escaped($1)) } }
    }

    mutating func node(_ key: String, _ id: NodeID) { field(key, Int(id.rawValue)) }

    mutating func time(_ key: String, _ time: VirtualTime) {
        field(key, raw: String(time.microseconds))
    }

    /// Writes the name of the page's CSS variable for a style.
    mutating func color(_ style: StyleRole) {
        let color = PageColor(style)
        if color != .text { field("color", color.rawValue) }
    }
}

extension SceneLabel {
    fileprivate func write(to json: inout JSONText) {
        json.label("text", text)
        json.color(style)
        if kind != .plain { json.field("kind", kind.rawValue) }
        if let percent { json.field("percent", percent) }
    }
}
