import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import SideViews
@testable import UIState
@testable import Visualizer

@Suite("The message inspector")
struct MessageInspectorTests {
    static func text(_ model: Model) -> String {
        var buffer = ScreenBuffer(size: model.size)
        RootView(model).render(in: buffer.bounds, on: &buffer)
        return buffer.text
    }

    /// A model that has run a script, and every message seen in flight during `steps` more steps.
    static func watched(
        _ session: String, steps: Int, nodes: Int = 5
    ) -> (model: Model, seen: [Int: Message]) {
        var model = modelAfter(session, nodes: nodes)
        var seen: [Int: Message] = [:]
        for _ in 0..<steps {
            for flight in model.world.network.flights { seen[flight.number] = flight.message }
            model.perform("step")
        }
        return (model, seen)
    }

    @Test("a message's contents are available after it was delivered, or lost when sent")
    func contents() throws {
        let (model, seen) = MessageInspectorTests.watched(
            NetworkViewTests.unrest + "\npartition n1 n2 | n3 n4 n5", steps: 300)
        var unseen = 0
        for number in 1...model.world.network.sentCount {
            let trail = try MessageHistory(of: number, in: model.history)
            let message = try #require(trail.flight?.message, "m\(number)")
            if let before = seen[number] { #expect(message == before) } else { unseen += 1 }
            let isFlying = model.world.network.flight(number) != nil
            #expect((trail.end == nil) == isFlying)
            guard let end = trail.end else { continue }
            #expect(end.event.kind.isAbout(number))
            #expect(end.consequences.allSatisfy { $0.step <= model.world.steps })
            if end.event.node == .none { #expect(end.consequences.isEmpty) }
        }
        #expect(unseen > 0, "some were lost at a cut link as they were sent")
        #expect(seen.count > 50)
    }

    @Test("the page shows what a delivery caused, but nothing from the future")
    func fate() throws {
        var model = modelAfter("run until leader\nrun 100ms", nodes: 3)
        let whole = model.history
        let votes = whole.events.compactMap { event -> (Int, Int)? in
            guard case .network(.delivered(let message, .vote, _)) = event.kind else { return nil }
            return (message, event.step)
        }
        let (vote, step) = try #require(votes.first)
        let trail = try MessageHistory(of: vote, in: whole)
        let texts = MessageInspection(trail, model.l10n).rows.map(\.text).joined(separator: "\n")
        #expect(texts.contains("votes for"))
        #expect(texts.contains("sends RequestVote reply m"), "the answer that the vote caused")
        #expect(trail.end?.step == step)
        model.jump(toMove: whole.branch.moves(atStep: step) - 1)
        #expect(try MessageHistory(of: vote, in: model.history).end == nil)
        let later = model.world.network.sentCount + 1
        #expect(throws: MessageHistory.Missing.self) {
            try MessageHistory(of: later, in: model.history)
        }
        model.perform("step 3")
        #expect(model.history.moves < whole.moves)
        for event in try MessageHistory(of: vote, in: model.history).end?.consequences ?? [] {
            #expect(event.step <= model.world.steps)
        }
    }

    @Test("enter opens the selected message, and other keys scroll, navigate and close")
    func keys() throws {
        var model = modelAfter("run until leader\npropose leader put x 1\nrun 2ms", nodes: 3)
        while model.selection.focus != .messages { model.handle(.tab) }
        model.handle(.enter)
        #expect(model.modes.overlay == nil)
        #expect(model.input.notice?.isError == true, "nothing is selected: it says so")
        model.handle(.down)
        let number = try #require(model.selection.message)
        model.handle(.enter)
        #expect(MessageInspectorTests.text(model).contains("m\(number)  "))
        model.handle(.end)
        model.handle(.home)
        model.handle(.character("h"))
        #expect(MessageInspectorTests.text(model).contains("m\(number - 1)  "))
        model.handle(.escape)
        #expect(model.modes.overlay == nil)
        for key in ":inspect m1" { model.handle(.character(key)) }
        model.handle(.enter)
        #expect(MessageInspectorTests.text(model).contains("m1  RequestVote"))
        model.handle(.escape)
        for key in ":inspect m999" { model.handle(.character(key)) }
        model.handle(.enter)
        #expect(model.input.notice?.text.hasPrefix("there is no m999: only m1 to m") == true)
        for key in ":inspect seven" { model.handle(.character(key)) }
        model.handle(.enter)
        #expect(model.input.notice?.text.contains("expected inspect mN") == true)
    }

    @Test("every field of every message kind is explained, in every wording")
    func fields() throws {
        var seen: Set<MessageKind> = []
        let asking = "set prevote=on forward=on\ncrash n1\nrestart n1"
        for session in [NetworkViewTests.unrest, StoreViewTests.sending, asking] {
            var model = modelAfter(session, nodes: session == NetworkViewTests.unrest ? 5 : 3)
            var last = 0
            for step in 0..<300 {
                let node = 1 + step / 60 % 3
                if step % 60 == 59 { model.perform("propose n\(node) put x \(step)") }
                if step % 60 == 29 { model.perform("read n\(node) \"r\(step)\"") }
                if step % 60 == 44 { model.perform("transfer n\(node) n\(1 + node % 3)") }
                let new = model.world.network.flights.filter { $0.number > last }
                for flight in new where flight.kind != .chunkReply {
                    seen.insert(flight.message.kind)
                    for wording in Wording.allCases {
                        check(flight.message, in: model.world, Localizer(wording: wording))
                    }
                }
                last = new.last?.number ?? last
                model.runner.history?.stepForward()
            }
        }
        #expect(seen == Set(MessageKind.allCases))
    }

    private func check(_ message: Message, in world: Simulation, _ l10n: Localizer) {
        let reader = MessageInterpreter(message: message, world: world, l10n: l10n)
        let used = MessageField.used(by: message)
        #expect(Set(used).count == used.count)
        for field in used {
            #expect(!MessageFieldFormatter(l10n).name(field, in: message.kind).isEmpty)
            #expect(!MessageFieldFormatter(l10n).value(field, of: message).isEmpty)
            #expect(!reader.meaning(of: field).isEmpty)
        }
        for entry in message.entries where message.kind == .append && reader.receiver != nil {
            #expect(!reader.meaning(of: entry).isEmpty)
        }
    }

    @Test("the page shows an entry from another term exactly when the receiver deletes entries")
    func entries() throws {
        var model = modelAfter(ScreenFixture.overwritten, nodes: 5)
        var checked = 0
        for _ in 0..<120 {
            let world = model.world
            let next = world.network.flights.filter {
                $0.message.kind == .append && $0.message.to == NodeID(1)
                    && !$0.message.entries.isEmpty
            }
            model.perform("step")
            guard
                let flight = next.first(where: {
                    model.world.network.flight($0.number) == nil
                }), let node = model.world.node(NodeID(1))
            else { continue }
            let facts = model.history.events[model.history.lastMove].compactMap { event in
                if case .fact(let fact) = event.kind { return fact }
                return nil
            }
            let cut = facts.contains {
                if case .follower(.conflictTruncated) = $0 { true } else { false }
            }
            let reader = MessageInterpreter(
                message: flight.message, world: world, l10n: model.l10n)
            let showsOtherTerm = flight.message.entries.contains { entry in
                let text = reader.meaning(of: entry)
                return text.contains("is from term") && !text.hasSuffix("term \(entry.term).")
            }
            let refused = facts.contains {
                if case .follower(.appendRejected) = $0 { true } else { false }
            }
            guard !refused else { continue }
            #expect(cut == showsOtherTerm)
            #expect(node.peer.raft.log.entries.lastIndex >= flight.message.entries.count)
            checked += 1
        }
        #expect(checked > 0)
    }
}

extension Event.Kind {
    fileprivate func isAbout(_ message: Int) -> Bool {
        switch self {
        case .network(.delivered(message, _, _)), .network(.lost(message, _, _, _, _)),
            .transfer(.chunkDelivered(message, _, _, _)),
            .transfer(.replyDelivered(message, _, _, _)):
            true
        default: false
        }
    }
}
