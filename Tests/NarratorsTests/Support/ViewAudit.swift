import Foundation
import RaftSim
import TestSupport

@testable import Controls
@testable import Exports
@testable import LinearUI
@testable import Narrators
@testable import Panes
@testable import Scenes
@testable import UIState
@testable import Visualizer

/// Compares what several views show of one run with facts that it works out by brute force.
struct ViewAudit {
    private var truth: GroundTruth
    private var moves = 0
    private var wrong: [String] = []

    // The web page's data, and what its scripts have accumulated from the changes.
    private var page = PageState()
    private var texts = PageStringTable(l10n: Localizer())
    private var pageRows: [String: [String: Any]] = [:]
    private var pageFacts: [String: Any] = [:]

    init(_ history: History) { truth = GroundTruth(Simulation(history.world.setup)) }

    /// Catches up with the model, and returns what its views get wrong.
    mutating func disagreements(in model: Model) throws -> [String] {
        var past = model.history
        while moves < model.history.moves {
            moves += 1
            past.go(toMove: moves)
            let events = past.events[past.lastMove]
            truth.advance(to: past.world, by: Array(events))
            try updatePage(changedAt: PageState.nodes(changedBy: events))
        }
        wrong = []
        let table = model.state.overview
        for id in truth.all {
            checkRole(of: id, table, model)
            checkLog(of: id, table, model)
            checkSnapshot(at: id, model)
        }
        checkCopies()
        return wrong
    }

    private mutating func updatePage(changedAt nodes: NodeSet?) throws {
        func parse(_ json: String?) throws -> [String: Any] {
            try JSONSerialization.jsonObject(with: Data((json ?? "{}").utf8)) as? [String: Any]
                ?? [:]
        }
        let change = page.difference(to: truth.world, changedAt: nodes, &texts)
        for (id, fields) in try parse(change.nodes) {
            pageRows[id, default: [:]].merge(fields as? [String: Any] ?? [:]) { $1 }
        }
        pageFacts.merge(try parse(change.facts)) { $1 }
    }

    private func pageValue(_ key: String, of id: NodeID) -> Int {
        pageRows["\(id.rawValue)"]?[key] as? Int ?? 0
    }

    private mutating func expect<Value: Equatable>(_ shown: Value, _ real: Value, _ place: String) {
        if shown != real { wrong.append("\(place): \(shown) instead of \(real)") }
    }

    private mutating func checkRole(of id: NodeID, _ table: ClusterOverview, _ model: Model) {
        let isStale = truth.isDeposed(id)
        let label = RoleLabel(truth.node(id), in: table, model.l10n)
        expect(label.text.contains("stale"), isStale, "\(id) is stale in the grid")
        let number = Int(id.rawValue)
        expect(
            (pageFacts["stale"] as? [Int])?.contains(number), isStale, "\(id) is stale on the web")
        let leads = truth.currentLeader == id
        expect(pageFacts["leader"] as? Int == number, leads, "\(id) leads on the web")
        expect(
            LinearPresenter(model.state).statusLine().contains("\(id) leads"), leads,
            "\(id) leads in linear mode")
    }

    private mutating func checkLog(of id: NodeID, _ table: ClusterOverview, _ model: Model) {
        let entries = truth.log(id).entries(from: truth.log(id).firstIndex).map(\.position)
        let conflict = entries.first(where: conflicts)?.index
        let unwritten = entries.first { !truth.hasOnDisk(id, $0) }?.index
        let lastWritten = unwritten.map { $0 - 1 } ?? truth.log(id).lastIndex
        expect(table.logs[id.arrayIndex].conflict, conflict, "\(id)'s conflict in the grid")
        expect(table.logs[id.arrayIndex].lastWritten, lastWritten, "\(id)'s disk in the grid")
        expect(pageValue("k", of: id), conflict ?? 0, "\(id)'s conflict on the web")
        expect(pageValue("s", of: id), lastWritten, "\(id)'s disk on the web")

        let notes = model.state.facts(of: id).details(of: .log)
        func firstIndex(in lines: [String], _ words: String) -> LogIndex? {
            lines.first { $0.contains(words) }?.split { !$0.isNumber }.first.flatMap { Int($0) }
        }
        expect(firstIndex(in: notes, "conflict"), conflict, "\(id)'s conflict on its page")
        expect(firstIndex(in: notes, "not on disk"), unwritten, "\(id)'s disk on its page")
        expect(firstIndex(in: notes, "missing"), firstMissing(at: id), "\(id)'s gap on its page")
        let lines = LinearLogPresenter(model.state).log(of: id)
        expect(firstIndex(in: lines, "conflict"), conflict, "\(id)'s conflict in linear mode")
        expect(
            firstIndex(in: lines, "Not committed"), entries.first { !truth.isCommitted($0) }?.index,
            "\(id)'s uncommitted entry in linear mode")
    }

    /// The term at an index of the committed log, which the current leader's log extends.
    private func rightTerm(at index: LogIndex) -> Term? {
        truth.committed[index]?.term
            ?? truth.currentLeader.flatMap { truth.log($0).term(at: index) }
    }

    private func conflicts(_ entry: Position) -> Bool {
        rightTerm(at: entry.index) ?? entry.term != entry.term
    }

    private func firstMissing(at id: NodeID) -> LogIndex? {
        var index = 1
        while let term = rightTerm(at: index) {
            guard truth.has(id, Position(index: index, term: term)) else { return index }
            index += 1
        }
        return nil
    }

    private mutating func checkCopies() {
        guard let leader = truth.currentLeader else { return }
        let members = truth.raft(leader).configuration
        let halves = [members.voters, members.outgoing].filter { !$0.isEmpty }
        let counts = pageFacts["copies"] as? [[Int]] ?? []
        for entry in truth.log(leader).entries(from: truth.log(leader).firstIndex) {
            let holders = truth.nodes {
                truth.has($0, entry.position) && truth.hasOnDisk($0, entry.position)
            }
            let isMajority = halves.allSatisfy { 2 * $0.intersection(holders).count > $0.count }
            let shown = counts.first { $0[0] >= entry.index }?.suffix(2) ?? [0, 0]
            expect(
                shown, [holders.intersection(members.electors).count, isMajority ? 1 : 0],
                "the copies of entry \(entry.index) on the web")
        }
    }

    private mutating func checkSnapshot(at id: NodeID, _ model: Model) {
        let scene = Scene(model.history, Viewpoint(), model.l10n, .unicode)
        let inGrid = scene[id].incomingSnapshot
        expect(
            SceneLabeler(scene).notes(on: scene[id]).first { $0.kind == .chunks }?.text,
            inGrid.flatMap {
                $0.isOnItsWay && !$0.chunks.isEmpty
                    ? "snapshot: \($0.receivedChunks) of \($0.chunks.count) chunks" : nil
            },
            "\(id)'s snapshot on the web")
        // Whatever else is being sent, a transfer that the current leader can continue is shown.
        guard let leader = truth.currentLeader, truth.node(leader).isRunning, truth.isUp(id),
            !truth.isCut(leader, id),
            let transfer = truth.node(leader).peer.outgoing.first(where: { $0.to == id }),
            transfer.position.index > truth.raft(id).log.committed,
            inGrid?.attempt.hasReplacedLog != true
        else { return }
        // While it has no chunk in flight, a former leader's transfer that moves may replace it.
        let isSending: Bool = truth.isInFlight(.snapshot, from: leader, to: id) { _ in true }
        if !isSending, inGrid?.isOnItsWay == true, inGrid?.attempt.sender != leader { return }
        expect(inGrid?.attempt.position, transfer.position, "\(id)'s snapshot in the grid")
        let note: String = inGrid.map { SnapshotFormatter($0, model.l10n).status } ?? ""
        expect(model.state.facts(of: id).details(of: .known).contains(note), true, note)
    }
}
